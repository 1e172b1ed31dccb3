/**
 * The wall clock and the monotonic clock of a real machine. The monotonic clock supplies the wall clock's microseconds.
 *
 * Invariant: `wallMicros` and `Date.now()` give the same millisecond at the same time, even after the clock jumped.
 */
import { performance } from 'node:perf_hooks';
import { type Micros, type UnixMs, micros, unixMs } from '../core/units.ts';

/** How far the microsecond estimate may differ from `Date.now()`, by drift or a jump, before it is reset. */
const DRIFT_MICROS_MAX = 5000;
/** How long a wall-clock reading is reused. One reading was measured at a tenth of the time of a short command. */
const WALL_CACHE_MICROS = 100;

export class NodeClock {
  private offsetMicros = 0;
  /** When `wallMsAt` last read the wall clock, and the value that it read. */
  private cachedAtMicros = -Infinity;
  private cachedWallMs: UnixMs = unixMs(0);
  /** The last result of `monotonicMicros`, or null if it has not been called in this turn. */
  private last: Micros | null = null;

  wallMs(): UnixMs {
    return unixMs(Date.now());
  }

  wallMicros(): number {
    const floorMicros = Date.now() * 1000;
    const elapsedMicros = this.monotonicMicros();
    const estimate = elapsedMicros + this.offsetMicros;
    const stray = estimate - floorMicros;
    if (stray < -DRIFT_MICROS_MAX || stray > DRIFT_MICROS_MAX) {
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
   * Returns the last monotonic time read in this turn, because a new reading was measured at a twentieth of the time of
   * a short command. A pipelined command's duration therefore includes parsing it.
   */
  turnMicros(): Micros {
    return this.last ?? this.monotonicMicros();
  }

  endTurn(): void {
    this.last = null;
  }

  wallMsAt(now: Micros): UnixMs {
    if (now - this.cachedAtMicros >= WALL_CACHE_MICROS) {
      this.cachedAtMicros = now;
      this.cachedWallMs = this.wallMs();
    }
    return this.cachedWallMs;
  }
}
