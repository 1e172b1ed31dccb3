/**
 * Decides which requests a simulated client skips while the deployment is undisturbed, to speed up the run.
 * `sim/run/thinning.ts` determines when skipping is allowed.
 */
import { MICROS_PER_SECOND } from '../../../engine/core/units.ts';

/** How long a client skips no requests after one has failed. This is long enough for it to use each of its keys. */
const FULL_RATE_MICROS = 1.5 * MICROS_PER_SECOND;

export class RequestThinning {
  /**
   * The gaps that skipping has left. Each entry maps the time of the last request before a gap to the time of the first
   * request after it.
   */
  readonly pauses: Map<number, number> = new Map();
  /** The times of the skipped requests. */
  readonly leftOut: number[] = [];
  /** Whether an unexpected failure began while requests were being skipped, so that its start time is unknown. */
  wasSurprised = false;
  private readonly sendsEvery: number;
  private readonly isCalm: () => boolean;
  private sentAt = 0;
  private lastFailedAt = 0;
  private inARow = 0;
  private isSampling = false;

  /** While `isCalm` returns true, the client sends only one request in `sendsEvery`. */
  constructor(sendsEvery: number, isCalm: () => boolean) {
    this.sendsEvery = sendsEvery;
    this.isCalm = isCalm;
  }

  /**
   * Returns whether to skip the request due now. `isServed` means that the client is connected and that its last
   * request succeeded.
   */
  skips(now: number, isServed: boolean): boolean {
    if (!isServed) this.lastFailedAt = now;
    this.wasSurprised ||= !isServed && this.isSampling;
    const mayPause = now - this.lastFailedAt >= FULL_RATE_MICROS && this.isCalm();
    const skips = mayPause && this.inARow < this.sendsEvery - 1;
    this.isSampling = mayPause && !skips;
    if (skips || this.inARow > 0) this.pauses.set(this.sentAt, now);
    if (skips) this.leftOut.push(now);
    else this.sentAt = now;
    this.inARow = skips ? this.inARow + 1 : 0;
    return skips;
  }
}
