/**
 * The time that it takes to remove all keys. A replica does that before it loads the snapshot of its primary. From Redis
 * 8 on its clients get LOADING meanwhile; before, they get no reply until all keys are gone.
 * Source: replicationEmptyDbCallback in replication.c of Redis 8, emptyData in db.c.
 */
import { ms } from '../../core/units.ts';
import { waitFor } from '../../core/waitFor.ts';
import type { HeldHost } from '../cluster/heldHost.ts';

/** Clients are served each time so many keys are gone. */
const SLICE_KEYS = 65_536;

export class Emptying {
  /** What was removed and has not been paid for yet; null: it is paid for immediately. */
  private unpaid: { keys: number; ballastBytes: number } | null = null;
  private readonly host: HeldHost;

  constructor(host: HeldHost) {
    this.host = host;
  }

  /** So many keys were removed, with so much ballast. */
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
   * `flush` removes the keys; `done` is called when that time has passed, immediately if there are few. Clients are
   * served meanwhile.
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

  /** The same, but only `progress` runs meanwhile. */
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
