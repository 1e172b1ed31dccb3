/** Which of its requests a client leaves out while nothing happens. `sim/run/thinning.ts` says when that is allowed. */
import { MICROS_PER_SECOND } from '../../engine/core/units.ts';

/** A client that was not served sends every request for this long: more than it takes to use all of its keys. */
const WARY_MICROS = 1.5 * MICROS_PER_SECOND;

export class Pace {
  /** By the time of the last request before a pause: the time of the first one after it. */
  readonly pauses: Map<number, number> = new Map();
  /** The times of the requests that were left out. */
  readonly leftOut: number[] = [];
  /** Whether trouble began unannounced during a pause, so that its beginning is unknown. */
  wasSurprised = false;
  private readonly sendsEvery: number;
  private readonly isCalm: () => boolean;
  private sentAt = 0;
  private troubledAt = 0;
  private inARow = 0;
  private isSampling = false;

  /** While `isCalm`, it sends one request in `sendsEvery`. */
  constructor(sendsEvery: number, isCalm: () => boolean) {
    this.sendsEvery = sendsEvery;
    this.isCalm = isCalm;
  }

  /** Whether to leave out the request that is due now. `isServed`: it is connected, and its last request succeeded. */
  skips(now: number, isServed: boolean): boolean {
    if (!isServed) this.troubledAt = now;
    this.wasSurprised ||= !isServed && this.isSampling;
    const mayPause = now - this.troubledAt >= WARY_MICROS && this.isCalm();
    const skips = mayPause && this.inARow < this.sendsEvery - 1;
    this.isSampling = mayPause && !skips;
    if (skips || this.inARow > 0) this.pauses.set(this.sentAt, now);
    if (skips) this.leftOut.push(now);
    else this.sentAt = now;
    this.inARow = skips ? this.inARow + 1 : 0;
    return skips;
  }
}
