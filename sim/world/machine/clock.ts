/**
 * The clocks of one machine: a wall clock, which may be wrong, drift and jump, and a monotonic one, which only drifts.
 * Drift also makes timers faster or slower, since the timers and both clocks use the same oscillator.
 */
import { assert } from '../../../engine/core/errors.ts';
import { type Micros, micros } from '../../../engine/core/units.ts';

const DRIFT_PPM_MAX = 500_000;

export class MachineClock {
  /** Clock drift in parts per million. Positive means that the machine's clocks run fast. */
  private driftPpm = 0;
  /** The simulated time at which the clock's drift was last set. */
  private anchor = 0;
  private wallAtAnchor: number;
  private monotonicAtAnchor = 0;

  /** `startMicros` is the wall-clock time at simulated time 0, in microseconds since the Unix epoch. */
  constructor(startMicros: number, driftPpm = 0) {
    this.wallAtAnchor = startMicros;
    this.setDrift(0, driftPpm);
  }

  /** Returns the wall-clock time at a simulated time, in microseconds since the Unix epoch. */
  wallMicros(now: number): number {
    return this.wallAtAnchor + this.elapsed(now);
  }

  monotonicMicros(now: number): Micros {
    return micros(this.monotonicAtAnchor + this.elapsed(now));
  }

  /** Returns the simulated time that it takes this machine's clock to advance by `delayMicros`. */
  virtualDelay(delayMicros: number): number {
    if (this.driftPpm === 0) return delayMicros;
    return Math.ceil((delayMicros * 1_000_000) / (1_000_000 + this.driftPpm));
  }

  setDrift(now: number, driftPpm: number): void {
    assert(Number.isInteger(driftPpm) && Math.abs(driftPpm) <= DRIFT_PPM_MAX, 'drift out of range');
    this.wallAtAnchor = this.wallMicros(now);
    this.monotonicAtAnchor = this.monotonicMicros(now);
    this.anchor = now;
    this.driftPpm = driftPpm;
  }

  /** Moves the wall clock forwards, or backwards if `byMicros` is negative. */
  jump(byMicros: number): void {
    this.wallAtAnchor += byMicros;
  }

  private elapsed(now: number): number {
    const passed = now - this.anchor;
    return this.driftPpm === 0 ? passed : passed + Math.floor((passed * this.driftPpm) / 1_000_000);
  }
}
