/**
 * The digest of a collection: a hash of its contents, made of two independent 32-bit hashes (lanes). It is computed on
 * first use and then updated incrementally, so that the cost of a dataset's digest is proportional to its changes.
 */
import type { Bytes } from '../core/bytes.ts';
import { hashText } from '../core/hash.ts';

/** The seeds of the digest's two 32-bit halves. They differ so that the halves are independent hashes. */
const LANE_LO = 0x51ed270b;
const LANE_HI = 0x2c1b3c6d;

export const laneLo = (text: Bytes): number => hashText(text, LANE_LO);
export const laneHi = (text: Bytes): number => hashText(text, LANE_HI);

export abstract class RunningDigest {
  /** The two 32-bit halves of the digest. Valid only while `isKept` is true. */
  protected lo = 0;
  protected hi = 0;
  /** Whether the digest is up to date. False until first use, and after a change for which recomputing is cheaper. */
  protected isKept = false;

  get digestLo(): number {
    if (!this.isKept) this.begin();
    return this.lo;
  }

  get digestHi(): number {
    if (!this.isKept) this.begin();
    return this.hi;
  }

  /** Adds all elements to `lo` and `hi`, which start at 0. */
  protected abstract compute(): void;

  private begin(): void {
    this.lo = 0;
    this.hi = 0;
    this.compute();
    this.isKept = true;
  }
}
