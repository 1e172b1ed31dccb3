/**
 * Executes the steps of an outage, and notes each as the call of `sim`, and of pytest's fixture, that does the same.
 *
 * Invariant: an outage acts only through steps of the plan, so a recording replays it.
 */
import { inspect } from 'node:util';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { MICROS_PER_MS, MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { InteractiveRun, Step, StrikeReport } from '../../../sim/index.ts';
import { SETTLED_MICROS, isHealthy } from '../../../sim/run/live/liveState.ts';
import type { World } from '../../../sim/run/world.ts';

/** How a round lets simulated time pass, and changes the run. */
export interface RoundClock {
  /** The time that the clients feel, from any origin. */
  nowMs(): number;
  /** Waits while the clients are at work. */
  sleep(ms: number): Promise<void>;
  /** Waits for the servers, which needs no real time. */
  skip(ms: number): Promise<void>;
  /** Calls a function that injects a step. */
  act(change: () => void): void;
  /** How long clients may take to reconnect after each kind of fault, if that costs real time. */
  readonly reconnectMsMax?: { readonly atCommand?: number; readonly outage?: number };
}

/** A line of a regression test. */
export type CodeLine = readonly [javaScript: string, python: string];

/** The deployment has not done what an outage needs, so the run shows nothing. The message says what. */
export class OutageError extends ScenarioError {}

export const SERVER_POLL_MS = 100;
export const HEALTHY_MS_MAX = 60_000;
const REPLY_MS_MAX = 10_000;
const MINUTE_TEXT = 'within a minute';
/** The steps that have a method of `sim` with a target and options. */
const METHODS: Readonly<Record<string, string>> = {
  kill: 'kill',
  pause: 'pause',
  terminate: 'terminate',
  newAddress: 'newAddress',
  reset: 'resetConnections',
  repair: 'heal',
};

const code = (value: unknown): string => inspect(value, { breakLength: Infinity, depth: null, compact: true });

/** Returns the call of `sim` for a step. `target` is the code for its target. */
const callOf = (step: Omit<Step, 'target'>, target: string): string => {
  const [method, { forMs }] = [METHODS[step.do], step];
  const options = { ...step.with, ...(forMs !== undefined && { forMs }) };
  if (method !== undefined)
    return `sim.${method}(${target}${Object.keys(options).length === 0 ? '' : `, ${code(options)}`})`;
  return `sim.inject({ do: '${step.do}', target: ${target}${step.with === undefined ? '' : `, with: ${code(step.with)}`} })`;
};

const pythonCode = (value: unknown): string =>
  Array.isArray(value) ? `[${value.map(pythonCode).join(', ')}]` : value === true ? 'True' : code(value);

/** Returns the call of pytest's fixture for a step. */
const pythonCallOf = (step: Omit<Step, 'target'>, target: string): string => {
  const options = { ...(step.forMs !== undefined && { seconds: step.forMs / MS_PER_SECOND }), ...step.with };
  const words = Object.entries<unknown>(options).map(([name, value]) => `, ${name}=${pythonCode(value)}`);
  return `faultline.inject('${step.do}', ${target}${words.join('')})`;
};

export const sleepLine = (ms: number): CodeLine => [`await sim.sleep(${ms});`, `faultline.skip(${ms / MS_PER_SECOND})`];

export const waitLine = (event: string): CodeLine => [`await sim.wait('${event}');`, `faultline.wait('${event}')`];

export const commandStep = (...argv: readonly string[]): Omit<Step, 'target'> => ({ do: 'command', with: { argv } });

export class OutageSteps {
  /** Whether the tested code opens a connection that the outage has come too early for. */
  isTooEarly = false;
  /** When the outage was found to be over. */
  endedMs: number | null = null;
  /** The code that repeats the steps so far. */
  readonly lines: CodeLine[];
  /** The indexes of the plan's steps that are the outage itself, and of those that only prepare it or clean up. */
  readonly main: number[];
  readonly chores: number[];
  readonly clock: RoundClock;
  private readonly run: InteractiveRun;

  /** It continues the notes of `earlier`. */
  constructor(run: InteractiveRun, clock: RoundClock, earlier: OutageSteps | null = null) {
    this.lines = earlier?.lines ?? [];
    this.main = earlier?.main ?? [];
    this.chores = earlier?.chores ?? [];
    this.run = run;
    this.clock = clock;
  }

  get world(): World {
    return this.run.world;
  }

  get nowMs(): number {
    return this.run.nowMicros / MICROS_PER_MS;
  }

  /** Injects a fault at each of the targets. */
  inject(step: Omit<Step, 'target'>, targets: readonly string[], role: 'main' | 'chores' = 'main'): void {
    this.note(step, targets);
    for (const target of targets) this[role].push(this.add({ ...step, target }));
  }

  /** Performs an action at each of the targets, and waits until it is done. Throws if it is refused. */
  async perform(
    step: Omit<Step, 'target'>,
    targets: readonly string[],
    role: 'main' | 'chores' = 'main',
  ): Promise<void> {
    this.note(step, targets);
    for (const target of targets) await this.complete(this.begin({ ...step, target }, role));
  }

  /** Begins an action, and returns a function that waits until it is done. */
  start(step: Omit<Step, 'target'>, target: string, variable: string): () => Promise<void> {
    this.lines.push([`const ${variable} = ${callOf(step, code(target))};`, pythonCallOf(step, code(target))]);
    const index = this.begin({ ...step, target }, 'main');
    return async () => {
      const fromMs = this.nowMs;
      await this.complete(index);
      this.lines.push([`await ${variable};`, sleepLine(Math.ceil(this.nowMs - fromMs) + SERVER_POLL_MS)[1]]);
    };
  }

  /** Sends a command that a regression test does not need. Resolves to its reply, or to undefined if it gets none. */
  async ask(target: string, ...argv: readonly string[]): Promise<StrikeReport['reply']> {
    const index = this.begin({ ...commandStep(...argv), target }, 'chores');
    await this.poll(() => this.reportOf(index).endedMs !== undefined, REPLY_MS_MAX, 1);
    return this.reportOf(index).reply;
  }

  async sleep(ms: number): Promise<void> {
    this.lines.push(sleepLine(ms));
    await this.clock.skip(ms);
  }

  /** Waits for a state of the servers. `line` is the code that does so, and `problem` says what has not happened. */
  async until(
    isMet: () => boolean,
    line: CodeLine | null,
    problem: string,
    limitMs: number = HEALTHY_MS_MAX,
  ): Promise<void> {
    if (line !== null) this.lines.push(line);
    if (!(await this.poll(isMet, limitMs, SERVER_POLL_MS))) throw new OutageError(problem);
  }

  async healthy(): Promise<void> {
    const isSettled = (): boolean => this.run.nowMicros - this.world.plan.changedAt >= SETTLED_MICROS;
    await this.until(
      () => isSettled() && isHealthy(this.world),
      waitLine('healthy'),
      `the deployment did not become healthy again ${MINUTE_TEXT}`,
    );
  }

  private async poll(isMet: () => boolean, limitMs: number, everyMs: number): Promise<boolean> {
    for (let ms = 0; ms < limitMs && !isMet(); ms += everyMs) await this.clock.skip(everyMs);
    return isMet();
  }

  private note(step: Omit<Step, 'target'>, targets: readonly string[]): void {
    this.lines.push(
      targets.length === 1
        ? [`await ${callOf(step, code(targets[0]))};`, pythonCallOf(step, code(targets[0]))]
        : [
            `for (const name of ${code(targets)}) await ${callOf(step, 'name')};`,
            `for name in ${pythonCode(targets)}: ${pythonCallOf(step, 'name')}`,
          ],
    );
  }

  private begin(step: Step, role: 'main' | 'chores'): number {
    const index = this.add(step);
    this[role].push(index);
    return index;
  }

  private add(step: Step): number {
    this.clock.act(() => void this.run.inject(step));
    return this.world.plan.length - 1;
  }

  private reportOf(index: number): StrikeReport {
    return this.world.plan.report(index);
  }

  private async complete(index: number): Promise<void> {
    await this.poll(() => this.reportOf(index).endedMs !== undefined, REPLY_MS_MAX, 1);
    const { entry, refused, endedMs, outcome } = this.reportOf(index);
    const argv = entry.with?.['argv'];
    const what = Array.isArray(argv) ? argv.slice(0, 2).join(' ') : entry.do;
    if (refused === true || endedMs === undefined)
      throw new OutageError(`${what} failed on ${entry.target} (${outcome})`);
  }
}
