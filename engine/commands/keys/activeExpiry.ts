/**
 * Active expiry: deletes expired keys that no client accesses. The slow cycle runs in the server's cron, and the fast
 * cycle at the end of an event loop turn.
 *
 * Redis limits the cycles by time (25 % of a cron period, 1 ms). Here they are limited by a number of keys, so that a
 * run does not depend on the machine. Each database has a cursor, from which samples are taken in the order of the
 * list, similar to Redis's buckets.
 * Source: activeExpireCycle in expire.c of Redis 7.0, for behaviour.
 */
import type { Database } from '../../keyspace/database.ts';
import type { Entry } from '../../keyspace/entry.ts';
import type { Keyspace } from '../../keyspace/keyspace.ts';
import { scanDown } from '../../core/indexedSet.ts';

const DATABASES_PER_CALL = 16;
const KEYS_PER_LOOP = 20;
/** If more than this percentage of a sample has expired, another sample is taken immediately. */
const ACCEPTABLE_STALE_PERCENT = 10;
/** The percentage of a cron period that a slow cycle may use. A fast cycle may use 1 ms. Each key counts as 1 µs. */
const SLOW_CYCLE_PERCENT = 25;
const FAST_CYCLE_KEYS_MAX = 1_000;
const MICROS_PER_PERCENT = 10_000;
/** The number of sampling loops between checks of the cycle's budget. */
const LOOPS_PER_CHECK = 16;
/** Weight of the newest sample in the average of expired keys. */
const STALE_WEIGHT = 0.05;

/** The settings that control active expiry: `active-expire-effort` and `hz`. */
export interface ExpiryPace {
  readonly effort: number;
  readonly hz: number;
}

const DEFAULT_PACE: ExpiryPace = { effort: 1, hz: 10 };

export interface ExpiryCycleResult {
  readonly expired: number;
  readonly sampled: number;
}

export class ActiveExpiry {
  /**
   * Estimated percentage of keys that have expired but still exist: `expired_stale_perc` in INFO. Nothing depends on
   * it.
   */
  stalePercent = 0;
  /** Number of cycles that have reached the limit: `expired_time_cap_reached_count` in INFO. */
  capReachedCount = 0;
  private nextDatabase = 0;
  private wasCapped = false;
  private lastFastMs = 0;
  private readonly cursors: Map<number, number> = new Map();

  /** Runs one cycle at `keyspace.nowMs` and deletes keys by `keyspace.expire`. Do not call it on a replica. */
  cycle(keyspace: Keyspace, kind: 'slow' | 'fast', pace: ExpiryPace = DEFAULT_PACE): ExpiryCycleResult {
    const extra = pace.effort - 1;
    const fastKeysMax = FAST_CYCLE_KEYS_MAX + (FAST_CYCLE_KEYS_MAX / 4) * extra;
    if (kind === 'fast' && !this.fastIsDue(keyspace.nowMs, fastKeysMax)) return { expired: 0, sampled: 0 };
    const budget =
      kind === 'fast' ? fastKeysMax : Math.floor(((SLOW_CYCLE_PERCENT + 2 * extra) * MICROS_PER_PERCENT) / pace.hz);
    const perLoop = KEYS_PER_LOOP + (KEYS_PER_LOOP / 4) * extra;
    const count = keyspace.databases.length;
    const visits = this.wasCapped ? count : Math.min(DATABASES_PER_CALL, count);
    this.wasCapped = false;
    let sampled = 0;
    let expired = 0;
    let loops = 0;
    for (let visit = 0; visit < visits && !this.wasCapped; visit++) {
      const database = keyspace.database(this.nextDatabase % count);
      this.nextDatabase = (this.nextDatabase + 1) % count;
      while (++loops > 0 && database.expiringSize > 0) {
        const round = this.sample(keyspace, database, perLoop);
        sampled += round.sampled;
        expired += round.expired;
        if (loops % LOOPS_PER_CHECK === 0 && sampled >= budget) {
          this.wasCapped = true;
          this.capReachedCount++;
          break;
        }
        if (Math.floor((round.expired * 100) / round.sampled) <= ACCEPTABLE_STALE_PERCENT - extra) break;
      }
    }
    const stale = sampled === 0 ? 0 : (expired / sampled) * 100;
    this.stalePercent = stale * STALE_WEIGHT + this.stalePercent * (1 - STALE_WEIGHT);
    return { expired, sampled };
  }

  /** Whether the last cycle ran out of budget. A fast cycle runs only in that case. */
  get hasWorkLeft(): boolean {
    return this.wasCapped;
  }

  /** Whether a fast cycle should run: work is left, and twice its time limit has passed since the last fast cycle. */
  private fastIsDue(nowMs: number, micros: number): boolean {
    if (!this.hasWorkLeft) return false;
    // If the clock was set back, do not wait for it to catch up.
    if (nowMs >= this.lastFastMs && nowMs < this.lastFastMs + micros / 500) return false;
    this.lastFastMs = nowMs;
    return true;
  }

  private sample(keyspace: Keyspace, database: Database, keysMax: number): ExpiryCycleResult {
    const due: Entry[] = [];
    let sampled = 0;
    const cursor = this.cursors.get(database.id) ?? 0;
    const next = scanDown(database.expiringEntries(), cursor, keysMax, (entry) => {
      sampled++;
      if (database.isExpired(entry) && !database.isImported(entry.key)) due.push(entry);
    });
    this.cursors.set(database.id, next);
    // Delete the keys after the scan, because a deletion changes the list.
    for (const entry of due) keyspace.expire(database, entry.key);
    return { expired: due.length, sampled };
  }
}
