/**
 * The event loop of the simulated processes of one run. Each iteration of Node's event loop (a turn) either runs one of
 * their callbacks, or advances the simulation until one is due. The resulting ticks and microtasks run before the next
 * iteration. The loop's owner decides which turns there are, and when they end.
 *
 * Invariant: simulated time does not advance while a script (the code of a process) has work to do, or while it waits for
 * a module, a file or a native add-on. The scripts' timers are not simulation events, so a recording of the run replays
 * without them.
 */
import timers from 'node:timers';
import { micros } from '../../../engine/core/units.ts';
import { EventQueue } from '../../../sim/base/time/eventQueue.ts';
import { KIND } from '../../../sim/base/time/kinds.ts';
import { ClosureEvent, type SimEvent } from '../../../sim/base/time/simEvent.ts';
import type { InteractiveRun } from '../../../sim/index.ts';
import type { DrivenRun } from '../../../sim/run/live/drivenRun.ts';
import { isClientCode } from './context.ts';
import type { LoopHooks, ScriptFailure } from './loopHooks.ts';
import { RealWaits } from './realWaits.ts';
import { SharedState } from './sharedState.ts';

/** The phases of an iteration of Node's event loop, in their order. They order the callbacks of one instant. */
export const PHASE = { timers: 0, poll: 1, check: 2, close: 3 } as const;
export type Phase = (typeof PHASE)[keyof typeof PHASE];
const PHASES = 4;
/** An event's sequence number is its phase, counted over all iterations of its instant, times this, plus a counter. */
const EVENTS_MAX = 2 ** 30;

/** Marks the event of a timer, unless a Redis client has set it. */
const OWN_TIMER = 1;

interface Waiter {
  readonly isMet: () => boolean;
  readonly call: () => void;
}

/** The kinds of turn. An owner yields after each, so that its ticks and microtasks run. */
export interface Turns {
  /** Runs the next callback, or advances the simulation. */
  any(): void;
  /**
   * Like `any`, but only for I/O and the timers of Redis clients, and no further than `untilMicros`. Any other timer that
   * is due goes to `setAside`. Returns whether a callback has run.
   */
  io(untilMicros: number, setAside: (fire: () => void) => void): boolean;
  /** Runs the callbacks of `afterEachTurn`. */
  watch(): void;
}

/**
 * Runs one step, and may run the queues of Node.js and further steps while `canGoOn`. If it stops a script in the middle
 * of a turn, it calls `abandon`, which drops the queued callbacks. An error that it throws is no failure of a script.
 */
export type StepRunner = (step: () => void, canGoOn: () => boolean, abandon: () => void) => void;

export class EventLoop<Run extends DrivenRun = InteractiveRun> {
  readonly run: Run;
  readonly hooks: LoopHooks;
  readonly waits: RealWaits = new RealWaits();
  /** What programs may have changed in Node.js. */
  readonly shared: SharedState = new SharedState();
  #state: EventLoop['state'] = 'waiting';
  #isAbandoned = false;
  #runSteps: StepRunner = (step) => step();
  readonly #queue = new EventQueue();
  readonly #waiters: Waiter[] = [];
  readonly #watchers: (() => void)[] = [];
  readonly #cleanups: (() => void)[] = [];
  #sequence = 0;
  /** The event that was fired last. */
  #current: { readonly time: number; readonly sequence: number } = { time: -1, sequence: 0 };
  #steps = 0;

  constructor(run: Run, hooks: LoopHooks) {
    this.run = run;
    this.hooks = hooks;
  }

  /**
   * - `inTurn`: an iteration is in progress.
   * - `waiting`: the only scripts that may run are a loading module and a callback of real work.
   * - `asleep`: no script may run, since it is between two iterations and awaits no real work.
   */
  get state(): 'inTurn' | 'waiting' | 'asleep' | 'ended' {
    return this.#state;
  }

  /** Calls `call` after a simulated delay, in its own event loop iteration. Returns a function that cancels it. */
  schedule(delayMicros: number, call: () => void, phase: Phase = PHASE.poll): () => void {
    // A cancelled event stays in the queue, and must not keep the process of its callback in memory.
    let pending: (() => void) | null = call;
    const mark = phase === PHASE.timers && !isClientCode() ? OWN_TIMER : 0;
    const event = new ClosureEvent(KIND.timer, 0, mark, 0, () => pending?.());
    event.time = micros(this.run.nowMicros + delayMicros);
    event.sequence = this.#sequenceOf(event.time, phase);
    this.#queue.push(event);
    this.waits.noteSimulatedWork();
    return () => {
      pending = null;
      this.#queue.cancel(event);
    };
  }

  /** Calls `call` once, as soon as `isMet` returns true. `isMet` runs after every event, so it must be cheap. */
  when(isMet: () => boolean, call: () => void): void {
    this.#waiters.push({ isMet, call });
  }

  /** Adds a callback that runs after each iteration. It fails the run by throwing. */
  afterEachTurn(watcher: () => void): void {
    this.#watchers.push(watcher);
  }

  /** Adds a callback that runs when the loop has ended, after or before those that it has so far. */
  atEnd(cleanup: () => void, place: 'first' | 'last' = 'last'): void {
    this.#cleanups[place === 'first' ? 'unshift' : 'push'](cleanup);
  }

  /** Reports a failure to the owner, whether or not the script catches the error. Returns the error, for `throw`. */
  fail<Failure>(error: Failure, escaped?: ScriptFailure['escaped']): Failure {
    this.hooks.failed({ error, escaped });
    return error;
  }

  /** Calls a script, and reports what it throws. */
  guard(call: () => void): void {
    try {
      if (!this.#isAbandoned) call();
    } catch (error) {
      if (this.#state === 'ended') throw error;
      this.fail(error);
    }
  }

  /** Counts a new promise or a clock read. If the owner takes this turn for an endless loop, returns its error. */
  countStep(): Error | null {
    this.#steps++;
    return this.hooks.checkSteps?.(this.#steps) ?? null;
  }

  /** Puts all further steps under a supervisor, such as the watchdog. */
  supervise(runSteps: StepRunner): void {
    this.#runSteps = runSteps;
  }

  /** Runs the owner's turns to their end. Rejects only if the simulation or the supervisor throws. */
  complete(turnsOf: (turns: Turns) => Iterator<void, void>): Promise<void> {
    // Keep the real timer functions, since other code may replace them with fake timers.
    const { setImmediate, setTimeout } = timers;
    const turns = turnsOf({
      any: () => this.#anyTurn(),
      io: (untilMicros, setAside) => this.#ioTurn(untilMicros, setAside),
      watch: () => {
        for (const watcher of this.#watchers) this.guard(watcher);
      },
    });
    let isOver = false;
    const step = (): void => void (isOver = this.hooks.isCancelled() || turns.next().done === true);
    const canGoOn = (): boolean => !isOver && this.waits.isEmpty && !this.#isWaiting();
    const abandon = (): void => void (this.#isAbandoned = true);
    return new Promise((resolve, reject) => {
      // Use two immediates, so that the turn ends right after `next` and its microtasks, before any real I/O callback.
      const proceed = (): void => {
        setImmediate(next);
        setImmediate(() => void (this.#state === 'ended' || (this.#state = this.waits.isEmpty ? 'asleep' : 'waiting')));
      };
      const next = (): void => {
        try {
          this.#state = 'waiting';
          if (this.#isWaiting()) return void setTimeout(proceed, 1);
          this.#state = 'inTurn';
          this.#runSteps(step, canGoOn, abandon);
          if (!isOver) return proceed();
          this.#close();
          resolve();
        } catch (error) {
          this.#close();
          reject(error);
        }
      };
      proceed();
    });
  }

  #close(): void {
    this.#state = 'ended';
    for (const cleanUp of this.#cleanups.splice(0)) cleanUp();
    this.shared.undo(null);
  }

  /**
   * Returns the place of a new event among those of its instant. As in libuv, only I/O can join the phase that is
   * running, and handles close in reverse order.
   */
  #sequenceOf(time: number, phase: Phase): number {
    const running = this.#current.time === time ? Math.floor(this.#current.sequence / EVENTS_MAX) : -1;
    const first = Math.max(0, phase === PHASE.poll ? running : running + 1);
    const place = ++this.#sequence;
    const next = first + ((phase - (first % PHASES) + PHASES) % PHASES);
    return next * EVENTS_MAX + (phase === PHASE.close ? EVENTS_MAX - place : place);
  }

  #isWaiting(): boolean {
    const { waits, hooks } = this;
    // Real work is awaited also after a failure, so that its callbacks still run as the script's.
    const isWaiting = waits.workCount > 0 || (waits.hasImports && hooks.abandonsImports?.() !== true);
    waits.poll(isWaiting && this.#steps === 0, this.#failStalled);
    this.#steps = 0;
    return isWaiting;
  }

  readonly #failStalled = (error: Error | undefined): void =>
    void this.fail(error ?? this.hooks.thread?.unfinishedImport(this));

  #anyTurn(): void {
    const index = this.#waiters.findIndex(({ isMet }) => isMet());
    if (index >= 0) return this.#waiters.splice(index, 1)[0]?.call();
    const event = this.#queue.pop(this.run.nowMicros);
    if (event === null) this.#advance(Infinity);
    else this.#fire(event);
  }

  #ioTurn(untilMicros: number, setAside: (fire: () => void) => void): boolean {
    const event = this.#queue.pop(this.run.nowMicros);
    if (event === null) this.#advance(untilMicros);
    else if (event.a === OWN_TIMER) setAside(() => event.fire());
    else this.#fire(event);
    return event !== null && event.a !== OWN_TIMER;
  }

  #fire(event: SimEvent): void {
    this.#current = event;
    event.fire();
  }

  /**
   * Advances the simulation until a callback is due, an event such as a failover is reported, or the deployment's state
   * is next sampled.
   */
  #advance(untilMicros: number): void {
    const { run } = this;
    const { nextSampleMicros, world, lastEventId } = run;
    do {
      const stop = Math.min(this.#queue.peek()?.time ?? Infinity, nextSampleMicros, untilMicros);
      if (run.nowMicros >= stop) return;
      run.advance(Math.min(stop, Math.max(run.nowMicros + 1, world.kernel.nextAt() ?? stop)));
    } while (run.lastEventId === lastEventId && !this.#waiters.some(({ isMet }) => isMet()));
  }
}
