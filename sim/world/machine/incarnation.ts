/**
 * One life of a process, from its start to its exit. It queues and times the process's event loop iterations, called
 * turns.
 *
 * A turn runs the callbacks of one piece of work, then the program's turn-end handler. It executes at a single
 * simulated instant, but keeps the process busy for the sum of its costs, and its output is sent at the end. Work that
 * becomes due meanwhile is queued in order, and gets one turn each when the process is free.
 *
 *     free --submit--> turn --> busy until its end --> next waiting turn, or free
 *     paused: all work waits; on resume, overdue timers run before input (after it with `resumesWithInput`), and
 *             both keep the order in which they became due
 *     held (by a stuck disk): like busy, but with an unknown end
 *     dead: no turn ever runs again
 */
import { hashText } from '../../../engine/core/hash.ts';
import { type CauseId, type Micros, NO_CAUSE, micros } from '../../../engine/core/units.ts';
import type { Owner, TurnWork } from '../net/owner.ts';
import type { SimSocket } from '../net/simSocket.ts';
import type { Kernel } from '../../base/time/kernel.ts';
import { KIND } from '../../base/time/kinds.ts';
import { ClosureEvent, SimEvent } from '../../base/time/simEvent.ts';
import { TURN_NANOS } from './costs.ts';
import type { Machine } from './machine.ts';
import type { SimChild } from './simChild.ts';
import type { SimProcess } from './simProcess.ts';
import type { SimTimer } from './simTimer.ts';

/** The work queue is compacted when it has more than this many consumed slots at its head. */
const CONSUMED_SLOTS_MAX = 256;
/** An event loop iteration of at least this length counts as blocking the process. */
const LONG_TURN_MICROS = 100_000;

export class Incarnation implements Owner {
  readonly process: SimProcess;
  readonly machine: Machine;
  readonly kernel: Kernel;
  readonly node: number;
  readonly nameHash: number;
  readonly pid: number;
  readonly children: Set<SimChild> = new Set();
  /** Pending timers, as a linked list. */
  timers: SimTimer | null = null;
  isAlive = true;
  onTurnEnd: (() => void) | null = null;
  /** The program's SIGTERM handler. If `null`, the signal terminates the process. */
  onTerminate: (() => void) | null = null;
  /** The exit status that the program has requested. */
  exitStatus: number | null = null;
  private isPaused = false;
  private isHeld = false;
  private isInTurn = false;
  private isResumeArmed = false;
  private costNanos = 0;
  private turnAt: Micros = micros(0);
  private busyUntil: Micros = micros(0);
  private waiting: TurnWork[] = [];
  private waitingHead = 0;
  /**
   * The sockets to flush when the event loop iteration ends: the first `touchedCount` entries. The array is reused and
   * never shrinks.
   */
  private readonly touched: SimSocket[] = [];
  private touchedCount = 0;
  private readonly resumption: SimEvent;

  constructor(process: SimProcess) {
    this.process = process;
    this.machine = process.machine;
    this.kernel = process.machine.kernel;
    this.node = process.node;
    this.nameHash = hashText(process.name);
    this.pid = process.machine.newPid();
    this.resumption = new ClosureEvent(KIND.resume, this.node, 0, 0, () => this.resumeDue());
  }

  submit(work: TurnWork): void {
    if (!this.isAlive) return;
    work.cause = this.kernel.cause();
    const mustWait =
      this.isInTurn ||
      this.isPaused ||
      this.isHeld ||
      this.exitStatus !== null ||
      this.waitingHead < this.waiting.length ||
      this.kernel.now < this.busyUntil;
    if (mustWait) {
      this.waiting.push(work);
      this.armResumption();
    } else {
      this.runTurn(work);
    }
  }

  /** Whether the process's event loop is blocked, for example by a slow command or a wait for the disk. */
  get isBlocked(): boolean {
    const { now } = this.kernel;
    return (this.isHeld || now < this.busyUntil) && Math.max(now, this.busyUntil) - this.turnAt >= LONG_TURN_MICROS;
  }

  get defersClose(): boolean {
    return this.process.readsInRounds && this.waitingHead < this.waiting.length;
  }

  touch(socket: SimSocket): void {
    if (socket.isTouched) return;
    socket.isTouched = true;
    this.touched[this.touchedCount] = socket;
    this.touchedCount++;
  }

  isHeldByChild(socket: SimSocket): boolean {
    for (const child of this.children) if (child.holds(socket)) return true;
    return false;
  }

  nextConnection(endpoint: string): number {
    return this.process.nextConnection(endpoint);
  }

  /** Adds CPU time, multiplied by the process's slowdown factor. */
  cost(nanos: number): void {
    this.costNanos += Math.floor(nanos * this.process.slowness);
  }

  /** Adds time that does not depend on CPU speed. */
  costExact(nanos: number): void {
    this.costNanos += nanos;
  }

  /** Returns the simulated time, including the time spent so far in the current event loop iteration. */
  currentMicros(): Micros {
    return this.isInTurn ? micros(this.kernel.now + Math.floor(this.costNanos / 1000)) : this.kernel.now;
  }

  /**
   * Runs a child process's `work`, and returns its cost in nanoseconds. That cost is not charged to this process,
   * because the child runs in parallel with it.
   */
  measure(work: () => void): number {
    this.costNanos = 0;
    work();
    const nanos = this.costNanos;
    this.costNanos = 0;
    return nanos;
  }

  pause(): void {
    this.isPaused = true;
  }

  unpause(): void {
    this.isPaused = false;
    const waiting = this.waiting.slice(this.waitingHead);
    const [timers, input] = [waiting.filter((work) => work.isTimer), waiting.filter((work) => !work.isTimer)];
    this.waiting = this.process.resumesWithInput ? [...input, ...timers] : [...timers, ...input];
    this.waitingHead = 0;
    if (this.waiting.length > 0 || this.exitStatus !== null) this.armResumption();
  }

  /** Blocks the process's event loop until `release` is called. */
  hold(): void {
    this.isHeld = true;
  }

  release(): void {
    if (!this.isAlive || !this.isHeld) return;
    this.isHeld = false;
    if (this.busyUntil < this.kernel.now) this.busyUntil = this.kernel.now;
    this.endTurn();
  }

  /** Called when the process is no longer busy. Runs the next queued work, or carries out a requested exit. */
  private resumeDue(): void {
    this.isResumeArmed = false;
    if (!this.isAlive || this.isPaused || this.isHeld) return;
    if (this.exitStatus !== null) {
      this.process.exited(this.exitStatus);
      return;
    }
    for (let work = this.nextWaiting(); work !== null; work = this.nextWaiting()) {
      if (!work.isDue()) continue;
      this.kernel.resumeCause(work.cause);
      this.runTurn(work);
      return;
    }
  }

  /**
   * Marks the process as exited, so that none of its callbacks run again. The caller must close its connections. If
   * `isOutlived` is set, its children keep running.
   */
  die(isOutlived: boolean): void {
    this.isAlive = false;
    this.waiting = [];
    this.waitingHead = 0;
    for (let timer = this.timers; timer !== null; timer = timer.next) this.kernel.cancel(timer);
    this.timers = null;
    for (const child of [...this.children]) {
      if (isOutlived) child.outlive();
      else child.vanish();
    }
  }

  private runTurn(work: TurnWork): void {
    this.isInTurn = true;
    this.turnAt = this.kernel.now;
    this.costNanos = 0;
    this.cost(TURN_NANOS);
    work.runTurn();
    if (this.onTurnEnd !== null) this.onTurnEnd();
    this.isInTurn = false;
    this.busyUntil = micros(this.kernel.now + Math.ceil(this.costNanos / 1000));
    this.costNanos = 0;
    if (!this.isHeld) this.endTurn();
  }

  private endTurn(): void {
    for (let index = 0; index < this.touchedCount; index++) {
      const socket = this.touched[index] as SimSocket;
      socket.isTouched = false;
      socket.flush(this.busyUntil);
    }
    this.touchedCount = 0;
    if (this.waitingHead < this.waiting.length || this.exitStatus !== null) this.armResumption();
  }

  private nextWaiting(): TurnWork | null {
    if (this.waitingHead >= this.waiting.length) {
      if (this.waiting.length > 0) this.waiting.length = 0;
      this.waitingHead = 0;
      return null;
    }
    const work = this.waiting[this.waitingHead] as TurnWork;
    this.waitingHead++;
    if (this.waitingHead === this.waiting.length || this.waitingHead > CONSUMED_SLOTS_MAX) {
      this.waiting.splice(0, this.waitingHead);
      this.waitingHead = 0;
    }
    return work;
  }

  private armResumption(): void {
    if (this.isResumeArmed || this.isInTurn || this.isPaused || this.isHeld) return;
    this.isResumeArmed = true;
    this.kernel.schedule(this.resumption, micros(Math.max(this.kernel.now, this.busyUntil)));
  }
}

/**
 * A pending callback into a simulated program. It is scheduled as an event, and runs in its own event loop iteration.
 */
export class Callback extends SimEvent implements TurnWork {
  declare readonly isTimer: boolean;
  declare cause: CauseId;
  declare private readonly running: Incarnation;
  declare private readonly call: () => void;
  declare private isCancelled: boolean;

  constructor(kind: number, running: Incarnation, a: number, call: () => void, b = 0) {
    super(kind, running.node, a, b);
    this.isTimer = false;
    this.cause = NO_CAUSE;
    this.running = running;
    this.call = call;
    this.isCancelled = false;
  }

  override fire(): void {
    this.running.submit(this);
  }

  /** Prevents the callback from being called. */
  cancel(): void {
    this.isCancelled = true;
  }

  isDue(): boolean {
    return !this.isCancelled;
  }

  runTurn(): void {
    if (!this.isCancelled) this.call();
  }
}
