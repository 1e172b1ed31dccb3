/** What a client went through: for how long it had no answer, and the errors that it got. */
import { ErrorCounts } from './errorCounts.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

/** A pause between two answers that is no longer than this, or than two of its periods, is none. */
const PAUSE_MS_MIN = 500;

/** Errors that no server answers. */
export const TIMEOUT = 'timeout';
export const DISCONNECTED = 'disconnected';

export class ClientRecord {
  /** Error counts, keyed by error prefix. */
  readonly errors: ErrorCounts = new ErrorCounts();
  /** The number of its operations that got a reply without an error. */
  answers = 0;
  private readonly pauseMicros: number;
  private outageMicros = 0;
  private lastMicros: number;

  /** `periodMs` is the interval between the client's operations. */
  constructor(startedMicros: number, periodMs: number) {
    this.lastMicros = startedMicros;
    this.pauseMicros = Math.max(PAUSE_MS_MIN, 2 * periodMs) * MICROS_PER_MS;
  }

  answered(at: number): void {
    this.answers++;
    this.outageMicros += this.pauseUntil(at);
    this.lastMicros = at;
  }

  failed(error: string): void {
    this.errors.add(error);
  }

  /** Returns the client's total downtime, assuming that it stops working at `until`. */
  outageMs(until: number): number {
    return Math.ceil((this.outageMicros + this.pauseUntil(until)) / MICROS_PER_MS);
  }

  private pauseUntil(at: number): number {
    const pause = at - this.lastMicros;
    return pause > this.pauseMicros ? pause : 0;
  }
}
