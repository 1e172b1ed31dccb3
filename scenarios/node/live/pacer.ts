/**
 * Advances an interactive run at the pace of the real clock.
 *
 * Invariant: simulated time is at most `AHEAD_MICROS` ahead of real time. If it falls behind, it catches up in steps,
 * and real I/O is handled between them. A stall of the real machine therefore delays all simulated servers equally, and
 * causes no failover.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { InteractiveRun } from '../../../sim/index.ts';

/** How far simulated time may run ahead of real time: enough to answer a simple request without a timer. */
const AHEAD_MICROS = 100;
const STEP_MICROS_MAX = 250_000;
/**
 * If a simulation event is due within this time after a client request, the pacer waits for it with `setImmediate`
 * instead of a timer. Timers have only millisecond resolution.
 */
const POLLED_MICROS = 200;
/** The idle time after which events are fired in batches, to save wake-ups. */
const IDLE_AFTER_MICROS = 50_000;
const IDLE_TICK_MS = 20;

export interface PacerEvents {
  /** Called after the run has advanced. */
  advanced(): void;
  /** Called if the run throws. The pacer has stopped. */
  failed(error: unknown): void;
}

export class Pacer {
  private readonly run: InteractiveRun;
  private readonly events: PacerEvents;
  /** Simulated time minus `performance.now()`, in microseconds; null while stopped. */
  private offsetMicros: number | null = null;
  private activeAt = -Infinity;
  private timer: NodeJS.Timeout | null = null;
  private timerAt = Infinity;
  private immediate: NodeJS.Immediate | null = null;

  constructor(run: InteractiveRun, events: PacerEvents) {
    this.run = run;
    this.events = events;
  }

  get isRunning(): boolean {
    return this.offsetMicros !== null;
  }

  /** Starts pacing, with the simulated time `atMicros` corresponding to the current real time. */
  start(atMicros: number = this.run.nowMicros): void {
    this.offsetMicros = atMicros - performance.now() * MICROS_PER_MS;
    this.arm();
  }

  stop(): void {
    this.offsetMicros = null;
    if (this.timer !== null) clearTimeout(this.timer);
    if (this.immediate !== null) clearImmediate(this.immediate);
    [this.timer, this.timerAt, this.immediate] = [null, Infinity, null];
  }

  /**
   * Applies a change to the run at the current time, and fires its immediate effects. Do not call it from run
   * callbacks.
   */
  act(change: () => void): void {
    this.advance(0);
    change();
    this.activeAt = this.run.nowMicros;
    this.pump(AHEAD_MICROS);
  }

  private get realMicros(): number {
    return Math.floor(performance.now() * MICROS_PER_MS + (this.offsetMicros ?? 0));
  }

  private pump(aheadMicros: number): void {
    this.advance(aheadMicros);
    if (!this.isRunning) return;
    this.events.advanced();
    this.arm();
  }

  /** Advances the run towards real time, then fires any events that are due within the next `aheadMicros`. */
  private advance(aheadMicros: number): void {
    if (!this.isRunning) return;
    const { run, realMicros } = this;
    const { kernel } = run.world;
    const until = Math.min(realMicros, run.nowMicros + STEP_MICROS_MAX);
    try {
      run.advance(until);
      for (let next = kernel.nextAt(); next !== null && next <= until + aheadMicros; next = kernel.nextAt())
        run.advance(Math.max(next, run.nowMicros + 1));
    } catch (error) {
      this.stop();
      this.events.failed(error);
    }
  }

  private arm(): void {
    const { run, realMicros } = this;
    const waitMicros = (run.world.kernel.nextAt() ?? realMicros + STEP_MICROS_MAX) - realMicros;
    const sinceActive = realMicros - this.activeAt;
    const isBehind = realMicros - run.nowMicros > STEP_MICROS_MAX;
    if (isBehind || (waitMicros <= POLLED_MICROS && sinceActive <= POLLED_MICROS)) {
      this.immediate ??= setImmediate(() => {
        this.immediate = null;
        this.pump(AHEAD_MICROS);
      });
      return;
    }
    const waitMs = Math.max(sinceActive > IDLE_AFTER_MICROS ? IDLE_TICK_MS : 1, Math.ceil(waitMicros / MICROS_PER_MS));
    const at = realMicros + waitMs * MICROS_PER_MS;
    if (this.timerAt <= at) return;
    if (this.timer !== null) clearTimeout(this.timer);
    this.timerAt = at;
    this.timer = setTimeout(() => {
      [this.timer, this.timerAt] = [null, Infinity];
      this.pump(AHEAD_MICROS);
    }, waitMs);
  }
}
