/**
 * The event loop of a `simulate()` test body. Each iteration of Node's event loop (a turn) either runs one of the
 * test's callbacks, or advances the simulation until one is due. The resulting ticks and microtasks run before the next
 * iteration.
 *
 * Invariant: simulated time does not advance while the script (the test's code) has work to do, or while it waits for a
 * module, a file or a native add-on. The script's timers are not simulation events, so a recording of the run
 * replays without them.
 */
import timers from 'node:timers';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { MICROS_PER_MS, MS_PER_SECOND, micros } from '../../../engine/core/units.ts';
import type { InteractiveRun } from '../../../sim/index.ts';
import { EventQueue } from '../../../sim/base/time/eventQueue.ts';
import { KIND } from '../../../sim/base/time/kinds.ts';
import { ClosureEvent, type SimEvent } from '../../../sim/base/time/simEvent.ts';
import type { ActionLog } from '../../../sim/applications/outside/actionLog.ts';
import { CommandOrigins } from './commandOrigins.ts';
import { isClientCode } from './context.ts';
import { Drain, isFailedCheck } from './drain.ts';
import { unfinishedImport } from './modules/failedReloads.ts';
import type { ClientWatch } from './sweep/clientWatch.ts';
import type { DrivenRun } from '../../../sim/run/live/drivenRun.ts';
import { SharedState } from './program/sharedState.ts';

/** How long, in real time, the script may wait for a module or other real work before it is assumed to hang. */
const STALL_MS_MAX = 30_000;
/** The same for a module that has begun to wait for the simulation, while no real work is known that could wake it. */
const BLOCKED_MS_MAX = 500;
/**
 * The maximum number of promises and clock reads in one event loop iteration. Beyond it, the test is assumed to loop
 * forever.
 */
const STEPS_PER_TURN_MAX = 1_000_000;

/** The phases of an iteration of Node's event loop, in their order. They order the callbacks of one instant. */
export const PHASE = { timers: 0, poll: 1, check: 2, close: 3 } as const;
export type Phase = (typeof PHASE)[keyof typeof PHASE];
const PHASES = 4;
/** An event's sequence number is its phase, counted over all iterations of its instant, times this, plus a counter. */
const EVENTS_MAX = 2 ** 30;

/** Marks an event that still fires after the body has returned. */
const DRAINS = 1;

export interface ScriptFailure {
  readonly error: unknown;
  /** Set if a task of `sim.spawn` threw the error, or if nothing caught it. */
  readonly escaped?: 'task' | 'uncaught' | undefined;
}

interface Waiter {
  readonly isMet: () => boolean;
  readonly call: () => void;
}

/** What the event loop of a test has, and that of a scenario's applications lacks. */
export interface TestSettings {
  /** The simulated time that the body may take. */
  readonly limitMs: number;
  readonly isSilent: boolean;
}

export class EventLoop<Run extends DrivenRun = InteractiveRun> {
  readonly run: Run;
  /** Whether it runs a test. Otherwise it runs only applications, which no limit but their watchdog stops. */
  readonly isTest: boolean;
  /** What programs may have changed in Node.js. */
  readonly shared: SharedState = new SharedState();
  /** The first failure. It is wrapped, because a script can throw `undefined`. */
  failure: ScriptFailure | null = null;
  /**
   * The state of the event loop. `ending` means that the test body has returned or failed, and this iteration is the
   * last of the test proper. While `draining`, only a failed check can fail the test.
   */
  state: 'running' | 'ending' | 'draining' | 'ended' = 'running';
  /** Callbacks that run after each event loop iteration. They fail the test by throwing. */
  readonly watchers: (() => void)[] = [];
  /** How many connection attempts of the test's machines have succeeded, and how many have failed. */
  readonly connections: { opened: number; failed: number } = { opened: 0, failed: 0 };
  /** The unsettled promises of `import()`. */
  readonly imports: Set<object> = new Set();
  /** The unfinished real work of those imports. It keeps the work whose end cannot be seen until they have settled. */
  readonly loadWork: Set<object> = new Set();
  /** The unfinished real work, such as a request to the file system. Each has the error for its never finishing. */
  readonly realWork: Map<object, () => Error> = new Map();
  /** The promises of the commands that Redis clients have been given since the current turn began. */
  readonly commands: unknown[] = [];
  /** Receives the promise of each such command, with the first argument of the client's method. */
  onCall: ((promise: unknown, command: unknown) => void) | null = null;
  /** Receives each environment variable that a program gets or sets. */
  onVariable: (name: string, value: string) => void = () => {};
  /** Whether the test has ended. The script is then stopped before its next callback. */
  isCancelled: () => boolean = () => false;
  /** Receives the calls of Redis clients. */
  readonly origins: CommandOrigins;
  /** Follows the Redis clients, in a run with a fault of a sweep. */
  clients: ClientWatch | null = null;
  /** What the body is waiting for, if that is known. The error for running out of time names it. */
  unsettled: string | null = null;
  /**
   * Runs one step, and may run the queues of Node.js and further steps while `canGoOn`. An error that it throws ends
   * `complete`, and is no failure of the script.
   */
  supervise: (step: () => void, canGoOn: () => boolean) => void = (step) => step();
  /** Called when the body and the checks that it has left behind are over. It may call `resume`. */
  afterBody: () => void = () => {};
  /** The turns that follow all others. */
  lastTurns: () => Iterable<void> = () => [];
  /** Whether the result is final, so that further failures are ignored. */
  isJudged = false;
  /** Callbacks that run when the script has ended. */
  readonly cleanups: (() => void)[] = [];
  /**
   * Whether an iteration of this event loop is in progress. Otherwise, the only test code that may run is a loading
   * module or a callback of `realWork`.
   */
  isInTurn = false;
  /** Whether no test code may run, since no iteration is in progress and no real work is awaited. */
  isAsleep = false;
  /** Whether the script was stopped in the middle of a turn. Its queued callbacks are then dropped. */
  isAbandoned = false;
  /** The native add-ons that the test allows. */
  addOns: readonly string[] = [];
  /** The number of `require` calls on the stack. */
  requireDepth = 0;
  /** Whether the test's output is dropped, because an earlier run with the same seed has already printed it. */
  isSilent: boolean;
  /** Receives the failures once the loop has been resumed after the body. They no longer end it. */
  private onLaterFailure: ((failure: ScriptFailure) => void) | null = null;
  /** The timers that became due after the body. They fire only if the loop is resumed. */
  private readonly overdue: SimEvent[] = [];
  private readonly queue = new EventQueue();
  private readonly waiters: Waiter[] = [];
  private readonly limitMs: number;
  private limitMicros: number;
  private sequence = 0;
  /** The event that was fired last. */
  private current: { readonly time: number; readonly sequence: number } = { time: -1, sequence: 0 };
  private sequenceAtImport = 0;
  private steps = 0;
  private stalledMs = 0;

  constructor(run: Run, test: TestSettings | null) {
    const { limitMs = Infinity, isSilent = false } = test ?? {};
    this.run = run;
    this.isTest = test !== null;
    this.origins = new CommandOrigins(run.world.applications.log as ActionLog);
    this.limitMs = limitMs;
    this.limitMicros = run.nowMicros + limitMs * MICROS_PER_MS;
    this.isSilent = isSilent;
  }

  /** Calls `call` after a simulated delay, in its own event loop iteration. Returns a function that cancels it. */
  schedule(delayMicros: number, call: () => void, phase: Phase = PHASE.poll): () => void {
    // A cancelled event stays in the queue, and must not keep the process of its callback in memory.
    let pending: (() => void) | null = call;
    const drains = phase !== PHASE.timers || isClientCode() ? DRAINS : 0;
    const event = new ClosureEvent(KIND.timer, 0, drains, 0, () => pending?.());
    event.time = micros(this.run.nowMicros + delayMicros);
    event.sequence = this.sequenceOf(event.time, phase);
    this.queue.push(event);
    return () => {
      pending = null;
      this.queue.cancel(event);
    };
  }

  /** Calls `call` once, as soon as `isMet` returns true. `isMet` runs after every event, so it must be cheap. */
  when(isMet: () => boolean, call: () => void): void {
    this.waiters.push({ isMet, call });
  }

  /** Notes the promise of a command that a Redis client has been given. */
  addCall(promise: unknown, command: unknown): void {
    this.commands.push(promise);
    this.onCall?.(promise, command);
  }

  /** Call it when an `import()` has reserved the turn in which it resumes. */
  beginImport(): void {
    this.sequenceAtImport = this.sequence;
  }

  extendLimit(ms: number): void {
    this.limitMicros += ms * MICROS_PER_MS;
  }

  end(): void {
    if (this.state === 'running') this.state = 'ending';
  }

  get hasResumed(): boolean {
    return this.onLaterFailure !== null;
  }

  /** Lets the script continue after its body, with a new time limit, until `end` is called. */
  resume(onFailure: (failure: ScriptFailure) => void): void {
    this.onLaterFailure = onFailure;
    this.state = 'running';
    this.limitMicros = this.run.nowMicros + this.limitMs * MICROS_PER_MS;
    for (const event of this.overdue.splice(0)) this.schedule(0, () => event.fire(), PHASE.timers);
  }

  /** Fails the script, whether or not it catches the error. Returns the error, for `throw`. */
  fail<Failure>(error: Failure, escaped?: ScriptFailure['escaped']): Failure {
    if (this.isJudged) return error;
    if (this.onLaterFailure !== null) {
      this.onLaterFailure({ error, escaped });
      return error;
    }
    if (this.state === 'draining' ? isFailedCheck(error) : this.state !== 'ended') this.failure ??= { error, escaped };
    this.end();
    return error;
  }

  /** Calls script code, and fails the script if the code throws. */
  guard(call: () => void): void {
    try {
      if (!this.isAbandoned) call();
    } catch (error) {
      if (this.state === 'ended') throw error;
      this.fail(error);
    }
  }

  /**
   * Counts a new promise or a clock read, to detect endless loops. If this event loop iteration has had too many, fails
   * the test and returns the error.
   */
  countStep(): Error | null {
    if (++this.steps <= STEPS_PER_TURN_MAX || !this.isTest) return null;
    return this.fail(
      new ScenarioError(
        'the body did not finish: a loop never lets simulated time pass; add await sim.sleep(10) to it',
      ),
    );
  }

  /** Runs until the script has ended. Rejects only if the simulation itself throws. */
  complete(): Promise<void> {
    // Keep the real timer functions, since the test may replace them with fake timers.
    const { setImmediate, setTimeout } = timers;
    const turns = this.turns();
    let isOver = false;
    const step = (): void => void (isOver = this.isCancelled() || turns.next().done === true);
    const canGoOn = (): boolean => !isOver && this.imports.size + this.realWork.size === 0 && !this.isWaiting();
    return new Promise((resolve, reject) => {
      // Use two immediates, so that `isInTurn` is cleared right after `next` and its microtasks, before any real I/O
      // callback.
      const proceed = (): void => {
        setImmediate(next);
        setImmediate(() => {
          this.isInTurn = false;
          this.isAsleep = this.imports.size + this.realWork.size === 0;
        });
      };
      const next = (): void => {
        try {
          this.isAsleep = false;
          this.isInTurn = !this.isWaiting();
          if (!this.isInTurn) return void setTimeout(proceed, 1);
          this.supervise(step, canGoOn);
          if (!isOver) return proceed();
          this.close();
          resolve();
        } catch (error) {
          this.close();
          reject(error);
        }
      };
      proceed();
    });
  }

  /**
   * Runs the event loop's iterations until the test ends. Yields to let microtasks run after each iteration, and again
   * after `watchers`, which can resolve promises.
   */
  private *turns(): Generator<void, void> {
    yield* this.untilEnd();
    this.watch();
    yield;
    yield* this.drain();
    yield this.afterBody();
    yield* this.untilEnd();
    yield* this.lastTurns();
  }

  private *untilEnd(): Generator<void, void> {
    while (this.state === 'running') {
      yield this.turn();
      yield this.watch();
    }
  }

  private close(): void {
    this.state = 'ended';
    for (const cleanUp of this.cleanups.splice(0)) cleanUp();
    this.shared.undo(null);
  }

  private *drain(): Generator<void, void> {
    const { run, queue } = this;
    const drain = new Drain(run.nowMicros, this.commands);
    this.state = 'draining';
    for (let end = drain.endMicros(); this.failure === null && run.nowMicros < end;) {
      const event = queue.pop(run.nowMicros);
      if (event === null) this.advance(end);
      else if (event.a !== DRAINS) this.overdue.push(event);
      else {
        this.current = event;
        drain.countTurn(run.nowMicros);
        yield event.fire();
        end = drain.endMicros();
      }
    }
  }

  /**
   * Returns the place of a new event among those of its instant. As in libuv, only I/O can join the phase that is
   * running, and handles close in reverse order.
   */
  private sequenceOf(time: number, phase: Phase): number {
    const running = this.current.time === time ? Math.floor(this.current.sequence / EVENTS_MAX) : -1;
    const first = Math.max(0, phase === PHASE.poll ? running : running + 1);
    const place = ++this.sequence;
    const next = first + ((phase - (first % PHASES) + PHASES) % PHASES);
    return next * EVENTS_MAX + (phase === PHASE.close ? EVENTS_MAX - place : place);
  }

  private watch(): void {
    for (const watcher of this.watchers) this.guard(watcher);
  }

  private isWaiting(): boolean {
    // Real work is awaited also after a failure, so that its callbacks still run as the script's.
    const isWaiting = this.realWork.size > 0 || ((this.failure === null || this.hasResumed) && this.imports.size > 0);
    this.stalledMs = isWaiting && this.steps === 0 ? this.stalledMs + 1 : 0;
    this.steps = 0;
    if (this.imports.size === 0) this.loadWork.clear();
    const isBlocked =
      this.realWork.size + this.loadWork.size === 0 &&
      (this.sequence > this.sequenceAtImport || this.commands.length > 0);
    if (this.stalledMs > (isBlocked ? BLOCKED_MS_MAX : STALL_MS_MAX)) {
      const [errorOf] = this.realWork.values();
      this.realWork.clear();
      this.fail(errorOf?.() ?? unfinishedImport(this));
      this.imports.clear();
    }
    return isWaiting;
  }

  private turn(): void {
    const { run, waiters } = this;
    this.commands.length = 0;
    if (run.nowMicros > this.limitMicros) {
      const seconds = this.limitMs / MS_PER_SECOND;
      this.fail(
        new ScenarioError(
          `${this.unsettled ?? 'the body'} did not finish within ${seconds} s of simulated time. It may await a reply or an event that never comes, or a promise from outside the body; if it only needs longer, raise limitMs`,
        ),
      );
      return;
    }
    const index = waiters.findIndex(({ isMet }) => isMet());
    if (index >= 0) return waiters.splice(index, 1)[0]?.call();
    const event = this.queue.pop(run.nowMicros);
    if (event === null) return this.advance();
    this.current = event;
    event.fire();
  }

  /**
   * Advances the simulation until one of the test's callbacks is due, an event such as a failover is reported, or the
   * deployment's state is next sampled.
   */
  private advance(untilMicros: number = Infinity): void {
    const { run, queue, waiters } = this;
    const { nextSampleMicros, world, lastEventId } = run;
    do {
      const stop = Math.min(queue.peek()?.time ?? Infinity, nextSampleMicros, untilMicros);
      if (run.nowMicros >= stop) return;
      run.advance(Math.min(stop, Math.max(run.nowMicros + 1, world.kernel.nextAt() ?? stop)));
    } while (run.lastEventId === lastEventId && !waiters.some(({ isMet }) => isMet()));
  }
}
