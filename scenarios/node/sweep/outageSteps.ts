/**
 * Executes the steps of an outage.
 *
 * Invariant: an outage acts only through steps of the plan, so a recording replays it.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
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

/** The deployment has not done what an outage needs, so the run shows nothing. The message says what. */
export class OutageError extends ScenarioError {}

export const SERVER_POLL_MS = 100;
export const HEALTHY_MS_MAX = 60_000;
const REPLY_MS_MAX = 10_000;
const MINUTE_TEXT = 'within a minute';

export const commandStep = (...argv: readonly string[]): Omit<Step, 'target'> => ({ do: 'command', with: { argv } });

export class OutageSteps {
  /** Whether the tested code opens a connection that the outage has come too early for. */
  isTooEarly = false;
  /** When the outage was found to be over. */
  endedMs: number | null = null;
  /** The indexes of the plan's steps that are the outage itself, and of those that only prepare it or clean up. */
  readonly main: number[];
  readonly chores: number[];
  readonly clock: RoundClock;
  private readonly run: InteractiveRun;

  /** It continues the notes of `earlier`. */
  constructor(run: InteractiveRun, clock: RoundClock, earlier: OutageSteps | null = null) {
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
    for (const target of targets) this[role].push(this.add({ ...step, target }));
  }

  /** Performs an action at each of the targets, and waits until it is done. Throws if it is refused. */
  async perform(
    step: Omit<Step, 'target'>,
    targets: readonly string[],
    role: 'main' | 'chores' = 'main',
  ): Promise<void> {
    for (const target of targets) await this.complete(this.begin({ ...step, target }, role));
  }

  /** Begins an action, and returns a function that waits until it is done. */
  start(step: Step): () => Promise<void> {
    const index = this.begin(step, 'main');
    return () => this.complete(index);
  }

  /** Sends a command that only prepares or reads. Resolves to its reply, or to undefined if it gets none. */
  async ask(target: string, ...argv: readonly string[]): Promise<StrikeReport['reply']> {
    const index = this.begin({ ...commandStep(...argv), target }, 'chores');
    await this.poll(() => this.reportOf(index).endedMs !== undefined, REPLY_MS_MAX, 1);
    return this.reportOf(index).reply;
  }

  /** Waits for a state of the servers. `problem` says what has not happened. */
  async until(isMet: () => boolean, problem: string, limitMs: number = HEALTHY_MS_MAX): Promise<void> {
    if (!(await this.poll(isMet, limitMs, SERVER_POLL_MS))) throw new OutageError(problem);
  }

  async healthy(): Promise<void> {
    const isSettled = (): boolean => this.run.nowMicros - this.world.plan.changedAt >= SETTLED_MICROS;
    await this.until(
      () => isSettled() && isHealthy(this.world),
      `the deployment did not become healthy again ${MINUTE_TEXT}`,
    );
  }

  private async poll(isMet: () => boolean, limitMs: number, everyMs: number): Promise<boolean> {
    for (let ms = 0; ms < limitMs && !isMet(); ms += everyMs) await this.clock.skip(everyMs);
    return isMet();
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
