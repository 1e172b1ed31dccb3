/**
 * The two clocks of a real machine. For microseconds, the wall clock's milliseconds are refined by the monotonic clock.
 *
 * Always holds: `wallMicros` and `Date.now()` give the same millisecond at the same time, even after the clock jumped.
 */
import { performance } from 'node:perf_hooks';
import { type Micros, type UnixMs, micros, unixMs } from '../core/units.ts';

/** If the refined clock differs by more than this (drift, a jump), it is set again. */
const STRAY_MICROS_MAX = 5000;
/**
 * Commands that begin within this time have the same wall clock, since asking it takes as long as a tenth of a short
 * command (measured).
 */
const SAME_MICROS = 100;

export class NodeClock {
  private offsetMicros = 0;
  /** When `wallMsAt` last asked the wall clock, and what that said. */
  private askedMicros = -Infinity;
  private askedMs: UnixMs = unixMs(0);
  /** What `monotonicMicros` said last; null: not in this turn. */
  private last: Micros | null = null;

  wallMs(): UnixMs {
    return unixMs(Date.now());
  }

  wallMicros(): number {
    const floorMicros = Date.now() * 1000;
    const elapsedMicros = this.monotonicMicros();
    const estimate = elapsedMicros + this.offsetMicros;
    const stray = estimate - floorMicros;
    if (stray < -STRAY_MICROS_MAX || stray > STRAY_MICROS_MAX) {
      this.offsetMicros = floorMicros - elapsedMicros;
      return floorMicros;
    }
    return Math.min(Math.max(estimate, floorMicros), floorMicros + 999);
  }

  monotonicMicros(): Micros {
    this.last = micros(Math.floor(performance.now() * 1000));
    return this.last;
  }

  /**
   * Asking for the time takes as long as a twentieth of a short command (measured). The time of a pipelined command
   * includes reading it, therefore.
   */
  turnMicros(): Micros {
    return this.last ?? this.monotonicMicros();
  }

  endTurn(): void {
    this.last = null;
  }

  wallMsAt(now: Micros): UnixMs {
    if (now - this.askedMicros >= SAME_MICROS) {
      this.askedMicros = now;
      this.askedMs = this.wallMs();
    }
    return this.askedMs;
  }
}
