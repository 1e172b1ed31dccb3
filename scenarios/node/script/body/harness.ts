/**
 * Owns the event loop of one run of a `simulate()` test body, and takes it through these stages:
 *
 * | Stage      | What runs                                                     | A failure                         |
 * | ---------- | ------------------------------------------------------------- | --------------------------------- |
 * | `running`  | everything                                                    | fails the test                    |
 * | `ending`   | the rest of the turn in which the body has returned or failed | fails the test                    |
 * | `draining` | I/O and the timers of Redis clients                           | fails the test if it is a check's |
 *
 * The loop can then be resumed, which repeats the first two stages with a listener for failures.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { MICROS_PER_MS, MS_PER_SECOND } from '../../../../engine/core/units.ts';
import type { InteractiveRun } from '../../../../sim/index.ts';
import { EventLoop, PHASE, type Turns } from '../../loop/eventLoop.ts';
import type { LoopHooks, ScriptFailure } from '../../loop/loopHooks.ts';
import { Drain, isFailedCheck } from './drain.ts';
import { Traffic } from './traffic.ts';

/** The most promises and clock reads in one turn. Beyond it, the test is assumed to loop forever. */
const STEPS_PER_TURN_MAX = 1_000_000;

export interface HarnessSettings extends Required<Pick<LoopHooks, 'isCancelled' | 'variableSet' | 'thread'>> {
  /** The simulated time that the body may take. */
  readonly limitMs: number;
  /** Whether the test's output is dropped, because an earlier run with the same seed has already printed it. */
  readonly isSilent: boolean;
}

/** What follows a body. */
export interface Epilogue {
  /** Called when the body and the checks that it has left behind are over. It may call `resume`. */
  afterBody(): void;
  /** The turns that follow all others. */
  lastTurns(): Iterable<void>;
}

export class Harness {
  readonly loop: EventLoop;
  readonly traffic: Traffic;
  #failure: ScriptFailure | null = null;
  #stage: 'running' | 'ending' | 'draining' = 'running';
  #isSilent: boolean;
  #isJudged = false;
  /** What the body is waiting for. The error for running out of time names it. */
  #awaited: string | null = null;
  /** Receives the failures once the loop has been resumed after the body. They no longer end it. */
  #onLaterFailure: ((failure: ScriptFailure) => void) | null = null;
  /** The timers that became due after the body. They fire only if the loop is resumed. */
  readonly #overdue: (() => void)[] = [];
  readonly #limitMs: number;
  #limitMicros: number;

  constructor(run: InteractiveRun, { limitMs, isSilent, ...hooks }: HarnessSettings) {
    this.#isSilent = isSilent;
    this.#limitMs = limitMs;
    this.#limitMicros = run.nowMicros + limitMs * MICROS_PER_MS;
    this.traffic = new Traffic(run);
    this.loop = new EventLoop(run, {
      ...hooks,
      traffic: this.traffic,
      failed: (failure) => this.#failed(failure),
      isRunning: () => this.isRunning,
      isSilent: () => this.#isSilent,
      abandonsImports: () => this.#failure !== null && !this.hasResumed,
      checkSteps: (count) => (count <= STEPS_PER_TURN_MAX ? null : this.loop.fail(endlessError())),
    });
    this.traffic.followFetches(this.loop);
  }

  /** The first failure. */
  get failure(): ScriptFailure | null {
    return this.#failure;
  }

  get isRunning(): boolean {
    return this.#stage === 'running' && this.loop.state !== 'ended';
  }

  get hasResumed(): boolean {
    return this.#onLaterFailure !== null;
  }

  get isSilent(): boolean {
    return this.#isSilent;
  }

  setSilent(isSilent: boolean): void {
    this.#isSilent = isSilent;
  }

  /** Names what the body is waiting for, or nothing. */
  setAwaited(what: string | null): void {
    this.#awaited = what;
  }

  extendLimit(ms: number): void {
    this.#limitMicros += ms * MICROS_PER_MS;
  }

  end(): void {
    if (this.#stage === 'running') this.#stage = 'ending';
  }

  /** Fails the test in any stage, unless it has failed already. */
  reject(error: unknown): void {
    this.#failure ??= { error };
  }

  /** Makes the result final, so that the failures and the output of scripts are ignored. */
  seal(): void {
    this.#isSilent = this.#isJudged = true;
  }

  /** Lets the scripts continue after the body, with a new time limit, until `end` is called. */
  resume(onFailure: (failure: ScriptFailure) => void): void {
    this.#onLaterFailure = onFailure;
    this.#stage = 'running';
    this.#limitMicros = this.loop.run.nowMicros + this.#limitMs * MICROS_PER_MS;
    for (const fire of this.#overdue.splice(0)) this.loop.schedule(0, fire, PHASE.timers);
  }

  /** Runs until the test has ended. Rejects only if the simulation itself throws. */
  complete(epilogue: Epilogue): Promise<void> {
    return this.loop.complete((turns) => this.#turns(turns, epilogue));
  }

  #failed(failure: ScriptFailure): void {
    if (this.#isJudged) return;
    if (this.#onLaterFailure !== null) return this.#onLaterFailure(failure);
    if (this.loop.state !== 'ended' && (this.#stage !== 'draining' || isFailedCheck(failure.error)))
      this.#failure ??= failure;
    this.end();
  }

  /** Yields after each turn, and again after the watchers, which can resolve promises. */
  *#turns(turns: Turns, epilogue: Epilogue): Generator<void, void> {
    yield* this.#untilEnd(turns);
    yield turns.watch();
    yield* this.#drain(turns);
    yield epilogue.afterBody();
    yield* this.#untilEnd(turns);
    yield* epilogue.lastTurns();
  }

  *#untilEnd(turns: Turns): Generator<void, void> {
    while (this.#stage === 'running') {
      this.traffic.beginTurn();
      yield this.loop.run.nowMicros > this.#limitMicros ? this.#failLate() : turns.any();
      yield turns.watch();
    }
  }

  *#drain(turns: Turns): Generator<void, void> {
    const { run } = this.loop;
    const drain = new Drain(run.nowMicros, this.traffic.latestCalls);
    const setAside = (fire: () => void): void => void this.#overdue.push(fire);
    this.#stage = 'draining';
    for (let end = drain.endMicros(); this.#failure === null && run.nowMicros < end;) {
      const { nowMicros } = run;
      if (!turns.io(end, setAside)) continue;
      drain.countTurn(nowMicros);
      yield;
      end = drain.endMicros();
    }
  }

  #failLate(): void {
    this.loop.fail(
      new ScenarioError(
        `${this.#awaited ?? 'the body'} did not finish within ${this.#limitMs / MS_PER_SECOND} s of simulated time. It may await a reply or an event that never comes, or a promise from outside the body; if it only needs longer, raise limitMs`,
      ),
    );
  }
}

const endlessError = (): Error =>
  new ScenarioError('the body did not finish: a loop never lets simulated time pass; add await sim.sleep(10) to it');
