/** Keeps one program of `sim.start` running: whenever the process of its machine starts, it begins from scratch. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { MICROS_PER_SECOND } from '../../../../engine/core/units.ts';
import type { SimProcess } from '../../../../sim/world/machine/simProcess.ts';
import { withoutAnsi } from '../../../../sim/base/text/withoutAnsi.ts';
import { isLoopback } from '../../../../sim/model/topology/addresses.ts';
import { escapeControls } from '../../io/language.ts';
import { AppDisk } from '../../runtime/disk/appDisk.ts';
import { framesOf, withFrames } from '../../errors/callSites.ts';
import { messageOf, namedMessageOf } from '../../errors/errorText.ts';
import type { StartOptions, StartedProgram } from '../body/simulation.ts';
import type { Tasks } from '../body/tasks.ts';
import { redactText } from '../body/testSteps.ts';
import { Program, type ProgramExit, type ProgramSetup } from '../../loop/program/program.ts';
import { type MachineLog, withoutTimes } from './programLog.ts';
import { guardModule } from '../../loop/intercept/clients.ts';
import { failedAssertionIn } from '../../../../sim/applications/crashes.ts';
import type { Harness } from '../body/harness.ts';
import { OUTPUT_HEADING } from '../../errors/failureText.ts';

const RESTART_MICROS = MICROS_PER_SECOND;
const READY_SECONDS = 60;
const LINES_KEPT = 1000;
const LINES_SHOWN = 20;
const LINE_LENGTH_MAX = 10_000;
const SHOWN_LENGTH_MAX = 500;
/** The module loader and the disk name the options of `--app` in their advice. */
const MOCK_OPTIONS = '--mocks FILE, or the mocks option of app()';
const MOCK_OPTION = 'the mocks option of sim.start';

/** An error is wrapped, because a program can throw `undefined`. */
interface Thrown {
  readonly error: unknown;
}

const stackOf = (error: unknown): readonly string[] =>
  typeof (error as Error | null)?.stack === 'string' ? framesOf(error as Error) : [];

export class Supervisor {
  readonly view: StartedProgram;
  /** Whether a kill is followed by a restart. */
  restartsAfterKill = false;
  /** Whether an error leaves out the lines of the first start, because the test passes with them. */
  hidesStartUp = false;
  private startUp: ReadonlySet<string> | null = null;
  /** While Redis is `away`, the program may exit, and stays down. Once it is `back`, it may exit, and starts again. */
  private redis: 'away' | 'back' | null = null;
  private readonly harness: Harness;
  private readonly tasks: Tasks;
  private readonly simulated: SimProcess;
  private readonly options: StartOptions;
  private readonly output: string[] = [];
  private readonly exits: number[] = [];
  private readonly log: MachineLog;
  private program: Program | null = null;
  /** The stream that has printed the last line of `output`, if that line has no end yet. */
  private unfinished: string | null = null;
  /** The error of the latest start that failed to load. A later start that loads clears it. */
  private loadFailure: Thrown | null = null;
  /** The last uncaught error that a handler of the program has received. */
  private handled: Thrown | null = null;

  constructor(harness: Harness, tasks: Tasks, simulated: SimProcess, options: StartOptions, log: MachineLog) {
    this.log = log;
    this.harness = harness;
    this.tasks = tasks;
    this.simulated = simulated;
    this.options = options;
    this.view = { output: this.output, exits: this.exits };
    harness.loop.afterEachTurn(() => this.watch());
  }

  /** Starts the program as soon as its machine has power. */
  start(parts: Pick<ProgramSetup, 'code' | 'env'>): void {
    const { simulated, options } = this;
    const setup: ProgramSetup = {
      ...parts,
      args: options.args ?? [],
      disk: new AppDisk(),
      cutsStacks: false,
      say: (text, stream) => this.say(text, stream),
      refused: (error) => this.log.refused(error.message.replace(MOCK_OPTIONS, MOCK_OPTION), framesOf(error)),
      watch: () => (path, exports) => guardModule(path, () => exports),
      mocked: () => {},
      handling: (error) => {
        this.handled = { error };
        this.checkAssertion(namedMessageOf(error), { error });
      },
      failedToLoad: (error) => (this.loadFailure = { error }),
      exited: (exit) => this.exited(exit),
    };
    this.tasks.atEachStart(simulated, (script) => {
      simulated.whenEnded(() => {
        this.program = null;
        this.endLines();
        if (this.restartsAfterKill) this.restartLater();
      });
      (this.program = new Program(script, setup)).start();
    });
  }

  /** Resolves once the program has loaded and listens on its port. Fails the test if that takes too long. */
  ready(): Promise<void> {
    const [{ loop }, { options }] = [this.harness, this];
    const isReady = (): boolean => {
      const { program } = this;
      if (options.port === undefined && this.exits.at(-1) === 0 && this.loadFailure === null) return true;
      if (program?.isLoaded !== true || program.script.isKilled) return false;
      const { places } = program.script.peers;
      return (
        options.port === undefined || places.some(({ address, port }) => port === options.port && !isLoopback(address))
      );
    };
    const cancel = loop.schedule(READY_SECONDS * MICROS_PER_SECOND, () => this.failNotReady());
    return new Promise((resolve) =>
      loop.when(isReady, () => {
        cancel();
        this.startUp ??= new Set(this.output.map(withoutTimes));
        resolve();
      }),
    );
  }

  /** Lets the program exit at its start. Returns a function for when Redis is back, which resolves once it is ready. */
  allowExits(): () => Promise<void> {
    this.redis = 'away';
    return async () => {
      this.redis = 'back';
      this.tasks.revive(this.simulated);
      await this.ready();
    };
  }

  forbidExits(): void {
    this.redis = null;
  }

  /** A program whose handler has swallowed an error of its loading would never become ready. */
  private watch(): void {
    const { program, options, harness } = this;
    program?.exitIfIdle();
    if (program?.isLoaded === true) this.loadFailure = null;
    if (this.loadFailure !== null && options.restart !== true && this.redis === null && harness.failure === null)
      this.failNotReady();
  }

  private restartLater(): void {
    this.harness.loop.schedule(RESTART_MICROS, () => this.tasks.revive(this.simulated));
  }

  private exited({ status, crash }: ProgramExit): void {
    this.exits.push(status);
    this.endLines();
    const mayFail = (this.options.restart === true || this.redis !== null) && crash?.isFatal !== true;
    if (crash !== undefined && !mayFail)
      return this.fail(`crashed: ${(crash.isFatal ? messageOf : namedMessageOf)(crash.error)}`, crash, 'uncaught');
    if (crash !== undefined)
      this.say(`${[`Uncaught ${namedMessageOf(crash.error)}`, ...stackOf(crash.error)].join('\n')}\n`, 'stderr');
    if (this.simulated.isStopping || this.redis === 'away') return;
    if (mayFail) this.restartLater();
    else if (this.loadFailure !== null) this.failNotReady();
    else if (status !== 0) this.failAfterHandler(`exited with status ${status}; set restart: true if that is expected`);
  }

  private failNotReady(): void {
    const { loadFailure } = this;
    if (loadFailure === null) this.failAfterHandler(this.whyNotReady());
    else this.fail(`threw an error while loading: ${namedMessageOf(loadFailure.error)}`, loadFailure);
  }

  private failAfterHandler(problem: string): void {
    const { handled } = this;
    if (handled === null) this.fail(problem);
    else
      this.fail(
        `${problem}\nIts handler of uncaught errors last received this: ${namedMessageOf(handled.error)}`,
        handled,
      );
  }

  private whyNotReady(): string {
    const { program } = this;
    if (program === null) return `was not running ${READY_SECONDS} s after its start`;
    if (!program.isLoaded) return `was still in a top-level await after ${READY_SECONDS} s`;
    const places = program.script.peers.places.map(({ address, port }) => `${address}:${port}`);
    const instead = places.length === 0 ? '' : `, but on ${places.join(', ')}`;
    return `did not listen on 0.0.0.0:${this.options.port} within ${READY_SECONDS} s${instead}`;
  }

  private fail(problem: string, cause?: Thrown, escaped?: 'uncaught'): void {
    const [{ loop }, { output, simulated }] = [this.harness, this];
    const { redactor } = loop.run.world.applications.secrets;
    const lines = output
      .filter((line) => !this.hidesStartUp || this.startUp?.has(withoutTimes(line)) !== true)
      .slice(-LINES_SHOWN)
      .map((line) => redactText(redactor, line))
      .map((line) => `\n  ${line.length > SHOWN_LENGTH_MAX ? `${line.slice(0, SHOWN_LENGTH_MAX)}…` : line}`);
    const text = `the program on ${simulated.name} ${problem.replace(MOCK_OPTIONS, MOCK_OPTION)}${lines.length === 0 ? '' : OUTPUT_HEADING + lines.join('')}`;
    loop.fail(withFrames(new ScenarioError(escapeControls(redactor.text(text))), stackOf(cause?.error)), escaped);
  }

  private endLines(): void {
    this.unfinished = null;
    this.log.close();
  }

  private say(text: string, stream: 'stdout' | 'stderr'): void {
    const { output } = this;
    this.log.write(stream, text);
    if (text === '') return;
    const start = this.unfinished === stream ? output.pop() : '';
    this.unfinished = text.endsWith('\n') ? null : stream;
    for (const line of `${start}${text}`.replace(/\n$/, '').split('\n').slice(-LINES_KEPT))
      output.push(withoutAnsi(line.slice(0, LINE_LENGTH_MAX)));
    output.splice(0, output.length - LINES_KEPT);
    for (const line of text.split('\n')) this.checkAssertion(withoutAnsi(line));
  }

  /** As in an application, a failed assertion counts even if the program only prints it, or starts again. */
  private checkAssertion(text: string, cause?: Thrown): void {
    const assertion = failedAssertionIn(text);
    if (assertion !== null)
      this.fail(`failed an assertion: ${assertion.slice(0, SHOWN_LENGTH_MAX)}`, cause, 'uncaught');
  }
}
