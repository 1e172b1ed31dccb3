/**
 * Models the time taken to remove all keys, which a replica does before it loads its primary's snapshot. From Redis 8,
 * clients get LOADING meanwhile. In earlier versions, they get no reply until all keys are gone.
 * Source: replicationEmptyDbCallback in replication.c of Redis 8, emptyData in db.c.
 */
import { ms } from '../../core/units.ts';
import { waitFor } from '../../core/waitFor.ts';
import type { HeldHost } from '../cluster/heldHost.ts';

/** The number of keys freed before the flush yields to serve clients. */
const SLICE_KEYS = 65_536;

export class FlushTiming {
  /** The removed data whose time cost `measure` is collecting, or null if removals are charged immediately. */
  private unpaid: { keys: number; ballastBytes: number } | null = null;
  private readonly host: HeldHost;

  constructor(host: HeldHost) {
    this.host = host;
  }

  /** Charges the time to free `keys` keys and `ballastBytes` of ballast (simulated bulk data). */
  removed(keys: number, ballastBytes: number): void {
    if (this.unpaid !== null) {
      this.unpaid.keys += keys;
      this.unpaid.ballastBytes += ballastBytes;
      return;
    }
    this.host.cost('keyFreed', keys);
    this.host.ballast?.spend('flush', ballastBytes);
  }

  /**
   * Runs `flush`, and calls `done` after the time that freeing the keys takes (immediately if there are few). Clients
   * are served meanwhile.
   */
  inSlices(flush: () => void, progress: () => void, done: () => void): void {
    const { keys, waitMs } = this.measure(flush);
    let left = keys;
    const slice = (): void => {
      this.host.cost('keyFreed', Math.min(left, SLICE_KEYS));
      left -= SLICE_KEYS;
      if (left <= 0) waitFor(this.host, waitMs, progress, done);
      else this.host.setTimer(ms(0), slice);
    };
    slice();
  }

  /** Like `inSlices`, but blocks the process while the keys are freed: only `progress` runs. */
  blocking(flush: () => void, progress: () => void, done: () => void): void {
    const { keys, waitMs } = this.measure(flush);
    this.host.cost('keyFreed', keys);
    this.host.holdFor(waitMs, progress, done);
  }

  private measure(flush: () => void): { readonly keys: number; readonly waitMs: number } {
    const unpaid = { keys: 0, ballastBytes: 0 };
    this.unpaid = unpaid;
    flush();
    this.unpaid = null;
    return { keys: unpaid.keys, waitMs: this.host.ballast?.begin('flush', unpaid.ballastBytes) ?? 0 };
  }
}
