/** Records one client's downtime and the errors that it received. */
import { ErrorCounts } from './errorCounts.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

/**
 * A gap between two replies counts as downtime only if it is longer than this value, and also longer than twice the
 * interval between the client's operations.
 */
const PAUSE_MS_MIN = 500;

/** The names of client-side errors, which do not come from a server. */
export const TIMEOUT = 'timeout';
export const DISCONNECTED = 'disconnected';

export class ClientRecord {
  /** Error counts, keyed by error prefix. */
  readonly errors: ErrorCounts = new ErrorCounts();
  /** The number of the client's operations that got a non-error reply. */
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
