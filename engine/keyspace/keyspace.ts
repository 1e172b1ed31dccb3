/**
 * All databases of a node, and what they share: the time of the running command, how expired keys are treated, the
 * digest, and the open snapshot.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import { assert } from '../core/errors.ts';
import { OWN_VERSION, type Version } from '../versions.ts';
import { Database } from './database.ts';
import type { Entry } from './entry.ts';
import type { KeyEventListener } from './keyEvents.ts';
import type { Lfu } from './lfu.ts';
import type { MemoryLedger } from './memoryLedger.ts';
import { type LibraryCodes, NO_LIBRARIES } from './libraries.ts';
import type { SlotIndex, SlotKeys, SlotOf } from './slotKeys.ts';
import { Snapshot, StillSnapshot } from './snapshot.ts';
import { PRODUCER_LIMITS_DEFAULT, type ProducerLimits } from './streamProducers.ts';
import { StreamValue } from './streamValue.ts';
import { ENCODING_LIMITS_DEFAULT, type EncodingLimits } from './value.ts';

/**
 * How expired keys are treated. `delete`: they are deleted, and the deletion goes into the stream. `hide`: commands do
 * not see them, but only our primary's stream deletes them. `hideFromReaders`: so on a writable replica, where commands
 * that write delete them. `pause`: commands do not see them, and they are deleted after the pause. `ignore`: they are
 * treated as existing (our primary's stream, loading).
 */
export type ExpiryMode = 'delete' | 'hide' | 'hideFromReaders' | 'pause' | 'ignore';

/** The command that stands for a deletion in the stream, by cause: UNLINK if `lazyfree-lazy-…` is on, else DEL. */
export interface DeletionNames {
  expire: Bytes;
  userDel: Bytes;
  serverDel: Bytes;
  eviction: Bytes;
}

export const DEL: Bytes = bytes('DEL');
export const UNLINK: Bytes = bytes('UNLINK');

export interface KeyspaceHooks {
  /**
   * A key was changed, added or removed; marks watching clients. `isNew`: also serves blocked clients. That is so if
   * the key did not exist before, for each new entry of a stream, and for a stream in a database that is emptied, but
   * not if a value replaces another.
   */
  touched(database: Database, key: Bytes, isNew: boolean): void;
  /** Removes an expired key, and measures that; without it nobody does. */
  expiring?(database: Database, key: Bytes, isLazy: boolean): void;
  /** An expired key was deleted; the deletion goes into the stream. */
  expired(database: Database, key: Bytes): void;
  /** Fields of a hash have expired and were removed; that goes into the stream too. */
  fieldsExpired?(database: Database, key: Bytes, fields: readonly Bytes[]): void;
  /** SWAPDB has exchanged the numbers of two databases. */
  swapped?(one: Database, two: Database): void;
  /**
   * Databases with this many keys were emptied. `isLazy`: their memory is freed in the background, else the process is
   * busy with that.
   */
  flushed?(keys: number, isLazy: boolean): void;
}

export class Keyspace {
  /** Wall-clock time of the running command. The server sets it before each command. */
  nowMs = 0;
  /** The present command does not count as an access (CLIENT NO-TOUCH). */
  keepsAccess = false;
  /** Only changes count as accesses: `maxmemory-policy` ends with `lrm`. */
  ignoresReads = false;
  expiryMode: ExpiryMode = 'delete';
  readonly keepsDigest: boolean;
  readonly limits: EncodingLimits = { ...ENCODING_LIMITS_DEFAULT };
  /** Of streams without limits of their own. */
  producerLimits: Readonly<ProducerLimits> = PRODUCER_LIMITS_DEFAULT;
  readonly deletionNames: DeletionNames = { expire: DEL, userDel: DEL, serverDel: DEL, eviction: DEL };
  /** Whether FLUSHALL and FLUSHDB are lazy by default. */
  flushesLazily = false;
  /** DEBUG SET-SKIP-CHECKSUM-VALIDATION: checksums of snapshots and RESTORE payloads are not checked. */
  skipsChecksums = false;
  /** Of the server: which format its values are dumped in. */
  version: Version = OWN_VERSION;
  /** Function libraries, which are saved and loaded with the data. */
  libraries: LibraryCodes = NO_LIBRARIES;
  /** Keys that clients of a writable replica gave an expiry, with their databases: our primary does not delete them. */
  readonly ownExpiring: Map<Bytes, Set<Database>> = new Map();
  /** Gets keyspace notifications; null: they are disabled. */
  keyEvents: KeyEventListener | null = null;
  /** Estimated memory of all keys, kept while there is a limit; null: there is none. */
  ledger: MemoryLedger | null = null;
  /** Encodes accesses for an LFU policy; null: the time of the last access is stored. */
  lfu: Lfu | null = null;
  /**
   * Called for every changed key, whatever changed it, but not if whole databases are emptied or swapped; null: not
   * needed.
   */
  keyChanged: ((key: Bytes) => void) | null = null;
  /** Lookups for reading that found a key, and that did not: `keyspace_hits` and `keyspace_misses` in INFO. */
  hits = 0;
  misses = 0;
  /** Keys whose memory redis-server would have freed in the background: `lazyfreed_objects` in INFO. */
  lazilyFreed = 0;
  /** Increased by each snapshot. Entries with a smaller generation must be copied before they change. */
  generation = 0;
  /**
   * Sums over the databases. The database number is mixed in, so that equal keys in two databases do not cancel out.
   */
  digestLo = 0;
  digestHi = 0;
  /**
   * Set if anything was changed, or a collection was handed out for a change; the user of this field resets it. Expired
   * keys do not count, because their deletion is complete in itself.
   */
  isChanged = false;
  private databaseList: Database[];
  private snapshot: Snapshot | null = null;
  private readonly hooks: KeyspaceHooks;
  /** Returns the hash slot of a key; null outside a cluster. */
  readonly slotOf: SlotOf | null;

  constructor(databaseCount: number, hooks: KeyspaceHooks, keepsDigest: boolean, slotOf: SlotOf | null = null) {
    this.hooks = hooks;
    this.keepsDigest = keepsDigest;
    this.slotOf = slotOf;
    this.databaseList = Array.from({ length: databaseCount }, (_, id) => new Database(this, id));
  }

  get databases(): readonly Database[] {
    return this.databaseList;
  }

  database(id: number): Database {
    const database = this.databaseList[id];
    assert(database !== undefined, 'no such database');
    return database;
  }

  /** The keys by hash slot. A cluster has one database. */
  readonly slotKeys: SlotKeys = {
    count: (slot) => this.slotIndex.count(slot),
    keys: (slot, max) => this.slotIndex.keys(slot, max),
  };

  private get slotIndex(): SlotIndex {
    const { slots } = this.database(0);
    assert(slots !== null, 'keys have slots in a cluster');
    return slots;
  }

  get size(): number {
    let size = 0;
    for (const database of this.databaseList) size += database.size;
    return size;
  }

  /** Adds a change of one database's digest. */
  addToDigest(id: number, lo: number, hi: number): void {
    this.digestLo = (this.digestLo + Math.imul(lo, id * 2 + 1)) | 0;
    this.digestHi = (this.digestHi + Math.imul(hi, id * 2 + 1)) | 0;
  }

  /** After databases were replaced or renumbered. */
  private sumDigests(): void {
    this.digestLo = 0;
    this.digestHi = 0;
    for (const { id, digestLo, digestHi } of this.databaseList) this.addToDigest(id, digestLo, digestHi);
  }

  /**
   * Empties one database, or all (-1). An open snapshot continues with the old ones. Returns the number of keys
   * removed.
   */
  flush(id: number, isLazy = false): number {
    this.isChanged = true;
    if (id === -1) this.ownExpiring.clear();
    let removed = 0;
    this.databaseList = this.databaseList.map((database) => {
      if (id !== -1 && database.id !== id) return database;
      if (database.size === 0) return database;
      removed += database.size;
      const fresh = new Database(this, database.id);
      for (const { key, value } of database.entries())
        this.hooks.touched(fresh, key, value instanceof StreamValue && !this.version.behaviour.waitsThroughReload);
      return fresh;
    });
    if (isLazy) this.lazilyFreed += removed;
    if (removed > 0) this.recount();
    this.hooks.flushed?.(removed, isLazy);
    this.sumDigests();
    return removed;
  }

  /** An empty keyspace with the same settings, for loading in the background. Its changes are reported to nobody. */
  emptyTwin(): Keyspace {
    const twin = new Keyspace(this.databaseList.length, UNHEARD, this.keepsDigest, this.slotOf);
    Object.assign(twin.limits, this.limits);
    twin.nowMs = this.nowMs;
    return twin;
  }

  /**
   * Replaces our databases by the twin's. All keys of both count as changed for WATCH. The twin must not be used any
   * more.
   */
  takeOver(twin: Keyspace): void {
    assert(twin.databaseList.length === this.databaseList.length, 'a twin must have the same number of databases');
    this.flush(-1, true);
    this.databaseList = twin.databaseList;
    twin.databaseList = [];
    this.sumDigests();
    for (const database of this.databaseList) {
      database.moveTo(this);
      for (const { key } of database.entries()) this.hooks.touched(database, key, true);
    }
    this.recount();
  }

  /** Computes the estimated memory again, after whole databases were replaced. */
  recount(): void {
    this.ledger?.recount(this.databaseList.flatMap((database) => database.entries()));
  }

  /** The value of `accessedMs` for an access now. `before`: the old value; null for a new entry. */
  access(before: number | null): number {
    if (before !== null && this.keepsAccess) return before;
    if (this.lfu === null) return this.nowMs;
    return before === null ? this.lfu.forNew(this.nowMs) : this.lfu.touched(before, this.nowMs);
  }

  /** SWAPDB: exchanges the numbers of two databases. */
  swap(first: number, second: number): void {
    this.isChanged = true;
    const one = this.database(first);
    const two = this.database(second);
    this.databaseList = [...this.databaseList];
    this.databaseList[first] = two;
    this.databaseList[second] = one;
    two.id = first;
    one.id = second;
    this.sumDigests();
    this.hooks.swapped?.(one, two);
  }

  /** Opens a snapshot of the present data. As in Redis, there is only one at a time. */
  openSnapshot(): Snapshot {
    assert(this.snapshot === null, 'a snapshot is open already');
    this.generation++;
    this.snapshot = new Snapshot(this.databaseList, this.libraries.codes(), this.generation, () => {
      this.snapshot = null;
    });
    return this.snapshot;
  }

  /** The present data, to be read at once. */
  stillSnapshot(): Snapshot {
    return new StillSnapshot(this.databaseList, this.libraries.codes(), this.generation, () => {});
  }

  /** Copies an entry for the open snapshot if needed; called before a change. */
  preserve(database: Database, entry: Entry): void {
    if (this.snapshot !== null) this.snapshot.keep(database, entry);
    entry.generation = this.generation;
  }

  touched(database: Database, key: Bytes, isNew: boolean): void {
    this.isChanged = true;
    this.keyChanged?.(key);
    this.hooks.touched(database, key, isNew);
  }

  /** Fields of a hash were removed, because their time has passed. */
  fieldsExpired(database: Database, key: Bytes, fields: readonly Bytes[]): void {
    this.hooks.fieldsExpired?.(database, key, fields);
  }

  expire(database: Database, key: Bytes): void {
    const { isChanged } = this;
    const isLazy = this.deletionNames.expire === UNLINK;
    if (this.hooks.expiring === undefined) database.remove(key, isLazy);
    else this.hooks.expiring(database, key, isLazy);
    database.notify('x', 'expired', key);
    this.hooks.expired(database, key);
    this.isChanged = isChanged;
  }
}

const UNHEARD: KeyspaceHooks = { touched: () => {}, expired: () => {} };
