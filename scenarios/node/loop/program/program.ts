/**
 * One start of a program of `sim.start`, or of an application: its modules, globals and `process`, until it ends.
 *
 * Invariant: modules load synchronously and in no simulated time. So a top-level `await` is ordinary code of the process,
 * and a cached compilation cannot be told from a new one.
 */
import type { EventEmitter } from 'node:events';
import { resolve } from 'node:path';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { consoleOf } from '../../runtime/console.ts';
import { randomFraction } from '../../runtime/crypto.ts';
import { ModuleLoader, insidePath } from '../../runtime/moduleLoader.ts';
import type { AppDisk } from '../../runtime/disk/appDisk.ts';
import { addOnKind, addOnName, addOnRefusal } from '../../runtime/knownAddOns.ts';
import { LoadProblems } from '../../runtime/modules/loadProblems.ts';
import { nodeRequire } from '../../runtime/modules/nodeRequire.ts';
import { Exited, type UncaughtErrorOrigin, signalStatus, uncaughtListeners } from '../../runtime/processEnd.ts';
import { signalNumber } from '../../runtime/processFacts.ts';
import type { InsideGlobals } from '../../runtime/runtime.ts';
import { framesOf, locatedFrames } from '../../errors/callSites.ts';
import { runOutsideScript } from '../context.ts';
import type { ProcessOwner, ScriptProcess } from '../scriptProcess.ts';
import { builtinsOf } from './programBuiltins.ts';
import type { ProgramCode } from './programCode.ts';
import { createProcess } from './programProcess.ts';
import { bridgeClasses, createRealm } from './programRealm.ts';
import type { Mocks } from '../../runtime/mocks.ts';
import { shownPath } from '../../io/files.ts';
import { userFrames } from '../../runtime/userFrames.ts';

const STATUS_MASK = 0xff;

const mocksError = (file: string, error: unknown): ScenarioError =>
  new ScenarioError([`${shownPath(file)}: ${String(error)}`, ...userFrames(error).slice(0, 1)].join(', at '));

/** How a program has ended by itself. */
export interface ProgramExit {
  readonly status: number;
  /** The signal that has ended it, for which it had no listener. */
  readonly signal?: string;
  /** The error that nothing caught. `isFatal` means that the program cannot run in the simulation. */
  readonly crash?: { readonly error: unknown; readonly isFatal: boolean; readonly origin: UncaughtErrorOrigin };
}

export interface ProgramSetup {
  readonly code: ProgramCode;
  readonly env: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  readonly disk: AppDisk;
  /** Whether its stacks end where Faultline calls it, as they must if its output is part of the run. */
  readonly cutsStacks: boolean;
  readonly say: (text: string, stream: 'stdout' | 'stderr') => void;
  /** Returns the function that receives the exports of each CommonJS module, in which it finds Redis clients. */
  readonly watch: (modules: ModuleLoader) => ModuleLoader['loaded'];
  /** Receives the mocks, once the entry module has begun. */
  readonly mocked: (mocks: Mocks) => void;
  /** Receives the error of an unsupported call, and the frames of its caller. */
  readonly refused: (error: Error, frames: readonly string[]) => void;
  /** Receives an uncaught error before a handler of the program does. */
  readonly handling: (error: unknown) => void;
  /** Receives the error that has ended the loading of its modules, before a handler of the program does. */
  readonly failedToLoad: (error: unknown) => void;
  readonly exited: (exit: ProgramExit) => void;
}

export class Program implements ProcessOwner {
  readonly script: ScriptProcess;
  readonly Error: ErrorConstructor;
  directory: string = runOutsideScript(() => resolve());
  /** Whether its modules have been evaluated, including their top-level `await`. */
  isLoaded = false;
  private readonly setup: ProgramSetup;
  private readonly process: NodeJS.Process;
  private readonly modules: ModuleLoader;
  private readonly problems: LoadProblems;
  /** Whether its mocks, if any, have loaded. */
  private hasMocks = false;
  private isSignalled = false;
  private isExiting = false;

  constructor(script: ScriptProcess, setup: ProgramSetup) {
    const { code, env, args, disk } = setup;
    const { shared } = script.loop;
    shared.compare();
    script.cleanups.add(() => void (script.loop.state === 'ended' || shared.undo(script)));
    const realm = createRealm(script);
    const say = (text: string, stream: 'stdout' | 'stderr' = 'stdout'): void =>
      void (script.isKilled || setup.say(text, stream));
    const builtin = builtinsOf(() => ({ script, realm, modules: this.modules, disk, say }));
    this.script = script;
    this.setup = setup;
    this.Error = realm.global['Error'] as ErrorConstructor;
    this.problems = new LoadProblems(realm, code.sources);
    this.modules = Object.assign(new ModuleLoader(realm, code.compiled, this.problems, builtin), {
      main: code.entry.file,
      failed: (error: unknown) => this.failToLoad(error),
      loadAddOn: (path: string) => this.loadAddOn(path),
    });
    this.process = createProcess(script, {
      ...{ env, builtin, say, argv: [code.entry.file, ...args] },
      cwd: () => this.directory,
      chdir: (path) => void (this.directory = resolve(this.directory, path)),
      signal: (name) => this.signal(name),
      exit: (status) => {
        this.exit({ status: Number(status ?? this.process.exitCode ?? 0) });
        throw new Exited('process.exit');
      },
    });
    const { stdout, stderr } = this.process;
    const stack = (): string => framesOf(new this.Error()).join('\n');
    const console = consoleOf({ stdout, stderr, nowMs: () => performance.now(), stack });
    Object.assign(realm.global, { global: realm.global, process: this.process, console });
    const globals = this.modules.load(insidePath('globals')) as InsideGlobals;
    const { now } = Date;
    globals.simulate(
      () => now(),
      () => randomFraction(script.host),
      code.sources.shown,
      setup.cutsStacks,
    );
    bridgeClasses(realm);
    this.modules.loaded = setup.watch(this.modules);
  }

  /** Runs the program's modules. Call it as code of its process. */
  start(): void {
    const { script, modules, setup } = this;
    script.program = this;
    runOutsideScript(() =>
      script.loop.run.trap(script.simulated.name, () => script.post(() => this.signal('SIGTERM'))),
    );
    const load = (work: () => void): void => {
      try {
        work();
      } catch (error) {
        this.failToLoad(error);
      }
    };
    const { mocks, entry } = setup.code;
    const begin = (installed: Mocks): void => {
      this.hasMocks = true;
      modules.start(entry, () => {
        this.isLoaded = true;
        script.loop.shared.compare();
      });
      setup.mocked(installed);
    };
    load(() => modules.installMocks(mocks, (installed) => load(() => begin(installed))));
  }

  refused(error: Error): void {
    if (!this.script.isKilled) this.setup.refused(error, this.frames());
  }

  frames(): readonly string[] {
    return locatedFrames(this.Error);
  }

  /** After a signal, the program exits as soon as nothing keeps it alive. Call it after each turn. */
  exitIfIdle(): void {
    const { script } = this;
    if (!this.isSignalled || script.realm.waiting > 0) return;
    this.isSignalled = false;
    // Callbacks that are already due, such as those of closed sockets, come first.
    script.post(() => {
      if (script.realm.waiting > 0) this.isSignalled = true;
      else this.exit({ status: Number(this.process.exitCode ?? 0) });
    }, 1);
  }

  uncaught(error: unknown, origin: UncaughtErrorOrigin, promise?: unknown): void {
    if (error instanceof Exited || this.script.isKilled || this.script.loop.state === 'ended') return;
    const fatal = error instanceof ScenarioError ? error : this.problems.explanationOf(error);
    const notify = uncaughtListeners(this.process, error, origin, promise);
    let last = fatal ?? error;
    try {
      if (fatal === null && notify !== null) {
        this.setup.handling(error);
        return notify();
      }
    } catch (other) {
      last = other;
    }
    if (!(last instanceof Exited)) this.exit({ status: 1, crash: { error: last, isFatal: fatal !== null, origin } });
  }

  /** An add-on loads once for the whole real process. A package may catch its refusal, and fall back to JavaScript. */
  private loadAddOn(path: string): unknown {
    const name = addOnName(path);
    if (addOnKind(name) !== 'unknown' || this.script.addOns.includes(name))
      return runOutsideScript(() => nodeRequire(path));
    const error = this.problems.native(addOnRefusal(name));
    this.refused(error);
    throw error;
  }

  private failToLoad(thrown: unknown): void {
    const { mocks } = this.setup.code;
    const isOfMocks = mocks !== undefined && !this.hasMocks && !(thrown instanceof ScenarioError);
    const error = isOfMocks ? (this.problems.explanationOf(thrown) ?? mocksError(mocks.file, thrown)) : thrown;
    if (!(error instanceof Exited) && !this.script.isKilled) this.setup.failedToLoad(error);
    this.uncaught(error, 'uncaughtException');
  }

  private signal(name: string): void {
    this.isSignalled = true;
    if (!(this.process as EventEmitter).emit(name, name, signalNumber(name)))
      this.end({ status: signalStatus(name), signal: name });
  }

  private exit(exit: ProgramExit): void {
    try {
      if (!this.isExiting && !this.script.isKilled) {
        this.isExiting = true;
        this.process.emit('exit', exit.status);
      }
    } catch {
      // The process ends all the same.
    }
    this.end(exit);
  }

  private end(exit: ProgramExit): void {
    const { script } = this;
    if (script.isKilled) return;
    const status = exit.status & STATUS_MASK;
    script.isKilled = true;
    this.setup.exited({ ...exit, status });
    script.loop.run.exit(script.simulated.name, status);
  }
}
