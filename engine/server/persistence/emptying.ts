/**
 * A replica empties itself before it loads the snapshot of its primary. From Redis 8 on its clients hear LOADING
 * meanwhile; before, they hear nothing until all keys are gone.
 * Source: replicationEmptyDbCallback in replication.c of Redis 8, emptyData in db.c.
 */
import type { Host } from '../../host.ts';
import { ms } from '../../core/units.ts';

/** Clients are served each time so many keys are gone. */
const SLICE_KEYS = 65_536;

export class Emptying {
  /** Keys whose removal has not been paid for yet; null: each is paid for at once. */
  private unpaid: number | null = null;
  private readonly host: Host;

  constructor(host: Host) {
    this.host = host;
  }

  /** So many keys were removed. */
  removed(keys: number): void {
    if (this.unpaid === null) this.host.cost('keyFreed', keys);
    else this.unpaid += keys;
  }

  /** `flush` removes the keys; `done` is called when that time has passed, at once if there are few. */
  inSlices(flush: () => void, done: () => void): void {
    this.unpaid = 0;
    flush();
    let left = this.unpaid;
    this.unpaid = null;
    const slice = (): void => {
      this.host.cost('keyFreed', Math.min(left, SLICE_KEYS));
      left -= SLICE_KEYS;
      if (left <= 0) done();
      else this.host.setTimer(ms(0), slice);
    };
    slice();
  }
}
