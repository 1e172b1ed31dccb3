/**
 * The data set at one point in time, read in slices while the node continues to work. Redis uses fork for this.
 *
 * Each database's list of entries is read from the end to the start. Entries only ever move towards the start, so none
 * is missed. An entry that changes before it has been read is copied here first. Entries that were added later have the
 * snapshot's own generation and are skipped. FLUSHALL replaces the databases, so the snapshot continues to read the old
 * ones.
 */
import type { Bytes } from '../core/bytes.ts';
import type { Database } from './database.ts';
import { type Entry, Packed } from './entry.ts';
import { type Value, copyValue } from './value.ts';

export interface SnapshotItem {
  readonly key: Bytes;
  readonly value: Value | Packed;
  /** The expiry in wall-clock ms, or -1 if there is none. */
  readonly expireAtMs: number;
}

export class Snapshot {
  readonly generation: number;
  /** For each database, the number of keys and of keys with an expiry, as stored in the RDB file. */
  readonly sizes: readonly { readonly database: number; readonly keys: number; readonly expiring: number }[];
  /** The source code of the function libraries. */
  readonly libraries: readonly Bytes[];
  protected readonly databases: readonly Database[];
  private readonly kept: Map<Database, SnapshotItem[]>;
  private readonly closed: () => void;
  private isOpen = true;
  /** Number of entries read so far. */
  taken = 0;

  constructor(databases: readonly Database[], libraries: readonly Bytes[], generation: number, closed: () => void) {
    this.libraries = libraries;
    this.databases = databases;
    this.generation = generation;
    this.closed = closed;
    this.kept = new Map(databases.map((database) => [database, []]));
    this.sizes = databases.map((database) => ({
      database: database.id,
      keys: database.size,
      expiring: database.expiringSize,
    }));
  }

  /** Copies an entry before its first change since the snapshot was opened. */
  keep(database: Database, entry: Readonly<Entry>): void {
    const kept = this.kept.get(database);
    if (!this.isOpen || kept === undefined || entry.generation >= this.generation) return;
    const { key, stored, expireAtMs } = entry;
    kept.push({ key, value: stored instanceof Packed ? stored : copyValue(stored), expireAtMs });
  }

  /** Iterates over all entries of one database, in no particular order. The node may keep working between entries. */
  *items(id: number): Generator<SnapshotItem, void> {
    const database = this.databases[id] as Database;
    const entries = database.entries();
    const kept = this.kept.get(database) as SnapshotItem[];
    for (let index = entries.length - 1; ; index--) {
      while (kept.length > 0) {
        this.taken++;
        yield kept.pop() as SnapshotItem;
      }
      index = Math.min(index, entries.length - 1);
      if (index < 0) return;
      const entry = entries[index] as Entry;
      if (entry.generation >= this.generation) continue;
      entry.generation = this.generation;
      this.taken++;
      yield { key: entry.key, value: entry.stored, expireAtMs: entry.expireAtMs };
    }
  }

  close(): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.closed();
  }
}

/** A snapshot without copy-on-write, to be read in full before any change. It can coexist with an open snapshot. */
export class ImmediateSnapshot extends Snapshot {
  override *items(id: number): Generator<SnapshotItem, void> {
    for (const { key, stored: value, expireAtMs } of (this.databases[id] as Database).entries()) {
      this.taken++;
      yield { key, value, expireAtMs };
    }
  }
}
