/**
 * An application's simulated process, from start to exit: its globals, its `process` object and its output. An uncaught
 * error terminates it, as in Node.
 */
import { EventEmitter } from 'node:events';
import type stream from 'node:stream';
import { utf8 } from '../../../engine/core/bytes.ts';
import { ScenarioError } from '../../../engine/core/errors.ts';
import type { AppHost } from '../../../sim/applications/appHost.ts';
import { type InsideHttp, builtinsOf } from '../runtime/appBuiltins.ts';
import { cryptoOf, randomFraction } from '../runtime/appCrypto.ts';
import { AppModules, insidePath } from '../runtime/appModules.ts';
import type { Said } from '../../../engine/core/said.ts';
import { ApplicationError } from '../../../sim/applications/applicationError.ts';
import type { Destinations } from '../runtime/destinations.ts';
import type { Watchdog } from '../runtime/watchdog/watchdog.ts';
import type { AppDisk } from '../runtime/disk/appDisk.ts';
import type { CompiledModules } from '../runtime/modules/compiledModules.ts';
import { LoadProblems } from '../runtime/modules/loadProblems.ts';
import type { AppSpec } from '../runtime/appSpec.ts';
import { CLASSES, fetchClasses } from './appClasses.ts';
import { type ConsoleDependencies, consoleOf } from '../runtime/appConsole.ts';
import { AppTimers, hrtimeOf } from '../runtime/appTimers.ts';
import { withPaths } from '../runtime/modules/scriptNames.ts';
import { userFrames } from '../runtime/userFrames.ts';
import { mockAdviceFor, unsupportedError } from '../runtime/unsupportedError.ts';
import { withLongStacks } from '../runtime/longStacks.ts';
import { Exited, signalStatus, uncaughtListeners } from '../runtime/processEnd.ts';
import { processFacts, signalNumber } from '../runtime/processFacts.ts';
import { Realm, type UncaughtErrorOrigin } from '../runtime/realm.ts';
import type { InsideGlobals } from '../runtime/runtime.ts';
import type { SourceMaps } from '../runtime/sourceMaps.ts';
import type { AppMocks } from '../runtime/appMocks.ts';
import { MICROS_PER_MS, MICROS_PER_SECOND, NANOS_PER_MICRO } from '../../../engine/core/units.ts';

export interface AppProcessDependencies {
  readonly spec: AppSpec;
  readonly name: string;
  readonly compiled: CompiledModules;
  readonly sources: SourceMaps;
  readonly disk: AppDisk;
  readonly watchdog: Watchdog;
  /** The router of the application's connections, or `null` before a run, when there is no deployment. */
  readonly destinations: Destinations | null;
}

/** The function that `inside/calls.cjs` exports. */
type InsideCalls = (
  asked: AppHost['call'],
  subscribes: (channel: string, isWanted: boolean) => void,
) => (path: string, exports: unknown) => void;

const IN_PACKAGE = /[\\/]node_modules[\\/]/;

export class AppProcess {
  private readonly host: AppHost;
  private readonly life: AppProcessDependencies;
  private readonly realm: Realm;
  private readonly problems: LoadProblems;
  private readonly process: EventEmitter = new EventEmitter();
  /** The errors about unsupported features thrown so far, so that each is logged at most once. */
  private readonly refused: Set<string> = new Set();
  private isOver = false;
  /** Returns whether timers, connections or servers still keep the process alive. */
  private isWaiting: () => boolean = () => true;

  constructor(host: AppHost, life: AppProcessDependencies) {
    this.host = host;
    this.life = life;
    this.realm = new Realm((...failure) => this.uncaught(...failure));
    this.problems = new LoadProblems(this.realm, life.sources);
    const watched = { name: life.name, frames: () => this.locatedFrames() };
    this.realm.onTurn = (isInside) => life.watchdog.setRunning(isInside ? watched : null);
  }

  start(): void {
    const {
      life: { spec },
      realm,
      host,
    } = this;
    const modules = this.installGlobals();
    this.isWaiting = () =>
      realm.waiting > 0 || ((modules.exportsOf(insidePath('http')) as InsideHttp | undefined)?.servers.size ?? 0) > 0;
    host.onTerminate(() => this.signal('SIGTERM'));
    realm.enter(() =>
      modules.installMocks(this.life.spec.standIns, ({ users }) => {
        modules.start(spec, () => {});
        if (users === null) return;
        const { request } = modules.load(insidePath('http')) as InsideHttp;
        realm.asUsers(true, () => users({ request: (asked: unknown) => realm.asUsers(false, () => request(asked)) }));
      }),
    );
  }

  /**
   * Loads only the mocks, since the bundler must know which modules they replace. Returns `null` if the mocks module
   * waits for a timer or a connection.
   */
  readMocks(): AppMocks | null {
    const modules = this.installGlobals();
    let found: AppMocks | null = null;
    this.realm.enter(() =>
      modules.installMocks(this.life.spec.standIns, (standIns) => {
        found = standIns;
      }),
    );
    return found;
  }

  /** Installs the application's globals and built-in modules, and returns its module loader. */
  private installGlobals(): AppModules {
    const {
      host,
      realm,
      life: { compiled, name, disk, destinations },
    } = this;
    const timers = new AppTimers(host, realm);
    const timerFunctions = timers.functions();
    const performance = {
      now: () => host.monotonicMicros() / MICROS_PER_MS,
      timeOrigin: 0,
      mark: () => {},
      measure: () => {},
    };
    const say = (text: string): void => void this.say(text.replace(/\n$/, ''));
    const refuse = (call: string, what: string, wayOut: string): never =>
      this.refuse(unsupportedError(call, what, wayOut));
    this.describeProcess(say);
    const modules: AppModules = new AppModules(realm, compiled, this.problems, (module) => builtin(module));
    const inside = (module: string): unknown => modules.load(insidePath(module));
    const { webcrypto } = cryptoOf({ host, realm });
    Object.defineProperties(realm.global, fetchClasses());
    Object.assign(realm.global, CLASSES, timerFunctions, {
      global: realm.global,
      process: this.process,
      console: this.console(),
      performance,
      crypto: webcrypto,
      fetch: () => refuse('fetch', 'HTTP requests', mockAdviceFor('fetch')),
    });
    const globals = inside('globals') as InsideGlobals;
    globals.isolate();
    globals.simulate(
      () => host.wallMs(),
      () => randomFraction(host),
      this.life.sources.shown,
    );
    modules.loaded = (inside('calls') as InsideCalls)(
      (command, role) => host.call(command, role),
      (channel, isWanted) => host.subscribes(utf8(channel), isWanted),
    );
    const builtin = builtinsOf({
      host,
      realm,
      timers,
      timerFunctions,
      performance,
      process: this.process,
      name,
      inside,
      streams: () => inside('streams') as typeof stream,
      say,
      refuse,
      disk,
      destinations,
      abort: (problem: Said) => realm.abort(new ApplicationError(problem, this.locatedFrames())),
      requireFor: (path) => modules.requireFor(path),
    });
    return modules;
  }

  /**
   * Throws an error about an unsupported feature. If the caller is the application's own code, the error is also
   * logged, in case it is caught. Libraries may probe for features silently.
   */
  private refuse(error: ScenarioError): never {
    const frames = this.frames();
    error.stack = [`${error.name}: ${error.message}`, ...frames].join('\n');
    const line = `[${error.message}]`;
    if (!this.refused.has(line) && !IN_PACKAGE.test(frames[0] ?? '')) this.say(line);
    this.refused.add(line);
    throw error;
  }

  /** Returns the caller's stack frames, one per line. */
  private frames(): readonly string[] {
    const Own = this.realm.global['Error'] as ErrorConstructor;
    return String(new Own().stack).split('\n').slice(1);
  }

  /** Returns a deeper stack than `frames`, to reach past library code, and drops the frames that have no file. */
  private locatedFrames(): readonly string[] {
    const Own = this.realm.global['Error'] as ErrorConstructor;
    return withLongStacks(Own, () => this.frames()).filter((frame) => /[\\/].*:\d+:\d+\)?$/.test(frame));
  }

  private describeProcess(say: (text: string) => void): void {
    const {
      host,
      realm,
      life: { spec, destinations },
    } = this;
    const env = { NODE_ENV: 'production', ...spec.env };
    const uptime = (): number => host.monotonicMicros() / MICROS_PER_SECOND;
    const write = (text: unknown, ...rest: readonly unknown[]): true => {
      say(String(text));
      const done = rest.at(-1);
      if (typeof done === 'function') realm.tick(() => void done(null));
      return true;
    };
    const output = (fd: number): object =>
      Object.assign(new EventEmitter(), { write, end: write, writable: true, isTTY: false, fd, _isStdio: true });
    Object.assign(this.process, processFacts(), {
      env: destinations?.watchedEnv(env) ?? env,
      argv: ['node', spec.file],
      execArgv: [],
      execPath: 'node',
      title: 'node',
      exitCode: undefined,
      version: process.version,
      versions: process.versions,
      platform: 'linux',
      arch: 'x64',
      release: { name: 'node' },
      pid: host.pid,
      ppid: 1,
      stdout: output(1),
      stderr: output(2),
      cwd: () => process.cwd(),
      uptime,
      emitWarning: (warning: unknown) => void this.say(`Warning: ${String(warning)}`),
      hrtime: Object.assign((since?: readonly [number, number]) => hrtimeOf(host.monotonicMicros(), since), {
        bigint: () => BigInt(host.monotonicMicros()) * BigInt(NANOS_PER_MICRO),
      }),
      nextTick: (call: (...values: readonly unknown[]) => void, ...values: readonly unknown[]) =>
        realm.tick(realm.inContext(() => call(...values))),
      exit: (status?: number) => this.exit(status),
      kill: (pid: number, name: string | number = 'SIGTERM') => {
        if (pid !== host.pid)
          throw unsupportedError('process.kill', 'signalling other processes', 'use kill or terminate in the plan');
        if (name !== 0) this.signal(String(name));
        return true;
      },
    });
  }

  private console(): object {
    const { host, process } = this;
    return consoleOf({
      ...(process as unknown as Pick<ConsoleDependencies, 'stdout' | 'stderr'>),
      nowMs: () => host.monotonicMicros() / MICROS_PER_MS,
      stack: () => this.frames().join('\n'),
    });
  }

  private say(text: string): true {
    for (const line of text.split('\n')) this.host.say(line);
    return true;
  }

  /**
   * Delivers a signal as Node does. Without a listener, the process is terminated immediately. With one, it exits once
   * nothing keeps it alive.
   */
  private signal(name: string): void {
    const { realm, process, host } = this;
    if (process.listenerCount(name) === 0) {
      if (this.isOver) return;
      this.isOver = true;
      this.say(`[terminated by ${name}]`);
      host.exit(signalStatus(name));
      return;
    }
    realm.atRest = () => {
      if (!this.isWaiting()) this.end(this.exitCode());
    };
    realm.enter(() => void process.emit(name, name, signalNumber(name)));
  }

  private exitCode(): number {
    const code = (this.process as unknown as { readonly exitCode: unknown }).exitCode;
    return typeof code === 'number' ? code : 0;
  }

  private exit(status?: number): never {
    this.end(status ?? this.exitCode());
    throw new Exited('process.exit');
  }

  private end(status: number): void {
    if (this.isOver) return;
    this.isOver = true;
    this.process.emit('exit', status);
    this.say(`[exited with status ${status}]`);
    this.host.exit(status);
  }

  private uncaught(error: unknown, origin: UncaughtErrorOrigin, promise?: unknown): void {
    if (error instanceof Exited || this.isOver) return;
    // An error about an unsupported feature ends the whole run, and is reported to the user.
    if (error instanceof ScenarioError) throw error;
    const explanation = this.problems.explanationOf(error);
    if (explanation !== null) throw explanation;
    const notify = uncaughtListeners(this.process, error, origin, promise);
    if (notify !== null) {
      // Log an assertion error even if a handler catches it, because a failed assertion must fail the run.
      if (String((error as Error | null)?.name).endsWith('AssertionError')) this.say(`[handled ${String(error)}]`);
      this.realm.enter(notify);
      return;
    }
    const unset = this.life.destinations?.explain(String(error)) ?? null;
    if (unset !== null)
      throw new ApplicationError(
        unset,
        withPaths(String((error as Error | null)?.stack))
          .split('\n')
          .filter((line) => /^\s+at /.test(line)),
      );
    this.say(
      `Uncaught ${origin === 'unhandledRejection' ? '(in a promise) ' : ''}${String(error)}${userFrames(error)
        .map((frame) => `\n    at ${frame}`)
        .join('')}`,
    );
    this.end(1);
  }
}
