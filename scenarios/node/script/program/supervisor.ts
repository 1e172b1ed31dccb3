/** Keeps one program of `sim.start` running: whenever the process of its machine starts, it begins from scratch. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { MICROS_PER_SECOND } from '../../../../engine/core/units.ts';
import type { SimProcess } from '../../../../sim/world/machine/simProcess.ts';
import { withoutAnsi } from '../../../../sim/base/text/withoutAnsi.ts';
import { isLoopback } from '../../../../sim/model/topology/addresses.ts';
import { AppDisk } from '../../runtime/disk/appDisk.ts';
import { framesOf, withFrames } from '../callSites.ts';
import { runOutsideScript } from '../context.ts';
import { messageOf } from '../errorText.ts';
import type { EventLoop } from '../eventLoop.ts';
import type { StartOptions, StartedProgram } from '../simulation.ts';
import type { Tasks } from '../tasks.ts';
import { Program, type ProgramExit, type ProgramSetup } from './program.ts';

const RESTART_MICROS = MICROS_PER_SECOND;
const READY_SECONDS = 60;
const LINES_KEPT = 1000;
const LINES_SHOWN = 20;
const LINE_LENGTH_MAX = 10_000;
/** The module loader and the disk name the options of `--app` in their advice. */
const MOCK_OPTIONS = '--mocks FILE, or the standIns option of app()';

export class Supervisor {
  readonly view: StartedProgram;
  /** Whether a kill is followed by a restart. */
  restartsAfterKill = false;
  private readonly loop: EventLoop;
  private readonly tasks: Tasks;
  private readonly simulated: SimProcess;
  private readonly options: StartOptions;
  private readonly output: string[] = [];
  private readonly exits: number[] = [];
  private program: Program | null = null;

  constructor(loop: EventLoop, tasks: Tasks, simulated: SimProcess, options: StartOptions) {
    this.loop = loop;
    this.tasks = tasks;
    this.simulated = simulated;
    this.options = options;
    this.view = { output: this.output, exits: this.exits };
    loop.watchers.push(() => this.program?.exitIfIdle());
  }

  /** Starts the program as soon as its machine has power. */
  start(parts: Pick<ProgramSetup, 'code' | 'env'>): void {
    const { loop, simulated, options } = this;
    const setup: ProgramSetup = {
      ...parts,
      args: options.args ?? [],
      disk: new AppDisk(),
      say: (text) => this.say(text),
      exited: (exit) => this.exited(exit),
    };
    loop.when(
      () => simulated.machine.isUp,
      () => this.revive(),
    );
    this.beginWhenRunning(setup);
  }

  /** Resolves once the program has loaded and listens on its port. Fails the test if that takes too long. */
  ready(): Promise<void> {
    const { loop, options } = this;
    const isReady = (): boolean => {
      const { program } = this;
      if (options.port === undefined && this.exits.at(-1) === 0) return true;
      if (program?.isLoaded !== true || program.script.isKilled) return false;
      const { places } = program.script.peers;
      return (
        options.port === undefined || places.some(({ address, port }) => port === options.port && !isLoopback(address))
      );
    };
    const cancel = loop.schedule(READY_SECONDS * MICROS_PER_SECOND, () => this.fail(this.whyNotReady()));
    return new Promise((resolve) =>
      loop.when(isReady, () => {
        cancel();
        resolve();
      }),
    );
  }

  private beginWhenRunning(setup: ProgramSetup): void {
    const { loop, simulated } = this;
    loop.when(
      () => simulated.state === 'running',
      () => {
        const script = this.tasks.processOf(simulated);
        simulated.whenEnded(() => {
          this.program = null;
          if (this.restartsAfterKill) this.restartLater();
          this.beginWhenRunning(setup);
        });
        script.enter(() => (this.program = new Program(script, setup)).start());
      },
    );
  }

  private revive(): void {
    const { loop, simulated } = this;
    if (simulated.state === 'dead' && simulated.machine.isUp)
      runOutsideScript(() => loop.run.inject({ do: 'start', target: simulated.name }));
  }

  private restartLater(): void {
    this.loop.schedule(RESTART_MICROS, () => this.revive());
  }

  private exited({ status, crash }: ProgramExit): void {
    this.exits.push(status);
    const mayFail = this.options.restart === true && crash?.isFatal !== true;
    if (crash !== undefined && !mayFail)
      return this.fail(`crashed: ${crash.isFatal ? messageOf(crash.error) : String(crash.error)}`, crash.error);
    if (crash !== undefined) this.say(`Uncaught ${String((crash.error as Error | null)?.stack ?? crash.error)}`);
    if (this.simulated.isStopping) return;
    if (mayFail) this.restartLater();
    else if (status !== 0) this.fail(`exited with status ${status}; set restart: true if that is expected`);
  }

  private whyNotReady(): string {
    const { program } = this;
    if (program === null) return `was not running ${READY_SECONDS} s after its start`;
    if (!program.isLoaded) return `was still in a top-level await after ${READY_SECONDS} s`;
    const places = program.script.peers.places.map(({ address, port }) => `${address}:${port}`);
    const instead = places.length === 0 ? '' : `, but on ${places.join(', ')}`;
    return `did not listen on 0.0.0.0:${this.options.port} within ${READY_SECONDS} s${instead}`;
  }

  private fail(problem: string, cause?: unknown): void {
    const { loop, output, simulated } = this;
    const { redactor } = loop.run.world.applications.secrets;
    const lines = output.slice(-LINES_SHOWN).map((line) => `\n  ${line}`);
    const text = `the program on ${simulated.name} ${problem.replace(MOCK_OPTIONS, 'the mocks option of sim.start')}${lines.length === 0 ? '' : `\n\nIts last output:${lines.join('')}`}`;
    const frames = typeof (cause as Error | null)?.stack === 'string' ? framesOf(cause as Error) : [];
    loop.fail(withFrames(new ScenarioError(redactor.text(text)), frames), cause === undefined ? undefined : 'uncaught');
  }

  private say(text: string): void {
    const { output } = this;
    for (const line of text.replace(/\n$/, '').split('\n').slice(-LINES_KEPT))
      output.push(withoutAnsi(line.slice(0, LINE_LENGTH_MAX)));
    output.splice(0, output.length - LINES_KEPT);
  }
}
