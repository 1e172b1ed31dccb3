/**
 * The clocks and the alarm of PostgreSQL. Computing takes no time, except that each reading of the wall clock is later
 * than the last. PGlite waits, as in `pg_sleep`, by reading the monotonic clock in a loop, so that one moves in steps.
 */
const WAIT_STEP_MICROS = 1000;

export class BackendClock {
  /** The time that PostgreSQL has waited since the latest `set`. */
  waitedMicros = 0;
  private givenMicros = 0;
  private lastMicros = 0;
  private monotonic = 0;
  private alarmAtMicros = Infinity;

  /** Gives the clock the time of its machine. */
  set(wallMicros: number): void {
    if (wallMicros < this.givenMicros) this.lastMicros = 0;
    [this.givenMicros, this.waitedMicros] = [wallMicros, 0];
  }

  readWall(): number {
    return (this.lastMicros = Math.max(this.lastMicros + 1, this.givenMicros + this.waitedMicros));
  }

  /** Calls `ring` if the alarm is due. So a timeout can end only a wait. */
  readMonotonic(ring: () => void): number {
    this.waitedMicros += WAIT_STEP_MICROS;
    if (this.givenMicros + this.waitedMicros >= this.alarmAtMicros) {
      this.alarmAtMicros = Infinity;
      ring();
    }
    return (this.monotonic += WAIT_STEP_MICROS);
  }

  /** A delay of 0 cancels the alarm. */
  setAlarm(delayMicros: number): void {
    this.alarmAtMicros = delayMicros === 0 ? Infinity : this.lastMicros + delayMicros;
  }

  copy(): BackendClock {
    return Object.assign(new BackendClock(), this);
  }
}
