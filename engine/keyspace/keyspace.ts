/**
 * All databases of a node, and what they share: the time of the running command, how expired keys are treated, the open
 * snapshot, and the digest: a running hash of all data, by which the simulator compares nodes.
 */
import type { Ballast } from '../core/ballast.ts';
import { type Bytes, bytes } from '../core/bytes.ts';
import { assert } from '../core/errors.ts';
import { ENGINE_DEFAULT_VERSION, type Version } from '../versions.ts';
import { Database } from './database.ts';
import type { Entry } from './entry.ts';
import type { KeyEventListener } from './keyEvents.ts';
import type { Lfu } from './lfu.ts';
import { MemoryLedger } from './memoryLedger.ts';
import { type LibraryCodes, NO_LIBRARIES } from './libraries.ts';
import type { ImportedSlots, SlotIndex, SlotKeys, SlotOf } from './slotKeys.ts';
import { ImmediateSnapshot, Snapshot } from './snapshot.ts';
import { PRODUCER_LIMITS_DEFAULT, type ProducerLimits } from './streamProducers.ts';
import { StreamValue } from './streamValue.ts';
import { ENCODING_LIMITS_DEFAULT, type EncodingLimits } from './value.ts';

/**
 * How expired keys are treated.
 *
 * - `delete`: they are deleted, and the deletion is propagated.
 * - `hide`: they are hidden from commands, but deleted only when the primary replicates the deletion.
 * - `hideFromReaders`: like `hide`, but write commands delete them. Used on writable replicas.
 * - `pause`: they are hidden from commands, and deleted once clients are no longer paused, as by CLIENT PAUSE.
 * - `ignore`: they are treated as existing. Used for commands replicated from the primary, and while loading.
 */
export type ExpiryMode = 'delete' | 'hide' | 'hideFromReaders' | 'pause' | 'ignore';

/** The command that is propagated for each cause of deletion: UNLINK if `lazyfree-lazy-…` is on, otherwise DEL. */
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
   * Called when a key is changed, added or removed. Flags watching clients and, with `isNew`, also serves blocked
   * clients. `isNew` is set for a key that did not exist before, for each new stream entry, and for a stream in a
   * flushed database, but not when one value replaces another.
   */
  touched(database: Database, key: Bytes, isNew: boolean): void;
  /**
   * Removes an expired key, and records the time taken for the latency monitor. Without this hook, the keyspace removes
   * the key itself and records nothing.
   */
  expiring?(database: Database, key: Bytes, isLazy: boolean): void;
  /** Called after an expired key is deleted. The deletion is propagated. */
  expired(database: Database, key: Bytes): void;
  /** Called after expired hash fields are removed. The removal is propagated. */
  fieldsExpired?(database: Database, key: Bytes, fields: readonly Bytes[]): void;
  /** Called after SWAPDB has swapped two databases. */
  swapped?(one: Database, two: Database): void;
  /**
   * Called after databases holding `keys` keys are flushed. With `isLazy`, memory is freed in the background; otherwise
   * freeing it blocks the process.
   */
  flushed?(keys: number, isLazy: boolean, ballastBytes: number): void;
}

export class Keyspace {
  /** Wall-clock time of the running command. The server sets it before each command. */
  nowMs = 0;
  /** Whether the current command does not count as an access (CLIENT NO-TOUCH). */
  keepsAccess = false;
  /** Whether only modifications count as accesses, as when `maxmemory-policy` ends in `lrm`. */
  ignoresReads = false;
  expiryMode: ExpiryMode = 'delete';
  readonly keepsDigest: boolean;
  /**
   * Whether the hash of the data (the digest) covers the expiry times, or only which keys have an expiry. Set it before
   * the first key is added.
   */
  hasExactExpiry = true;
  readonly limits: EncodingLimits = { ...ENCODING_LIMITS_DEFAULT };
  /** How long and how many IDs of idempotent XADDs are remembered, for streams that do not set their own limits. */
  producerLimits: Readonly<ProducerLimits> = PRODUCER_LIMITS_DEFAULT;
  readonly deletionNames: DeletionNames = { expire: DEL, userDel: DEL, serverDel: DEL, eviction: DEL };
  /** Whether FLUSHALL and FLUSHDB are lazy by default. */
  flushesLazily = false;
  /** Set by DEBUG SET-SKIP-CHECKSUM-VALIDATION: checksums of snapshots and RESTORE payloads are not verified. */
  skipsChecksums = false;
  /** The server version, which determines the format in which values are dumped. */
  version: Version = ENGINE_DEFAULT_VERSION;
  /** Function libraries, which are saved and loaded with the data. */
  libraries: LibraryCodes = NO_LIBRARIES;
  /**
   * Keys whose expiry was set by clients of a writable replica, with their databases. The primary does not know of
   * these expiries, so the replica must delete the keys itself.
   */
  readonly ownExpiring: Map<Bytes, Set<Database>> = new Map();
  /**
   * The slots that an atomic slot migration is still importing, or `null`. Their keys are not listed, counted, expired
   * or evicted.
   */
  importedSlots: ImportedSlots | null = null;
  /** Receives keyspace notifications. `null` if they are disabled. */
  keyEvents: KeyEventListener | null = null;
  /** The estimated memory usage of all keys. Null unless there is a memory limit or a simulated dataset size. */
  ledger: MemoryLedger | null = null;
  /**
   * The host's model of how long work takes on ballast (data with a size but no content), if there is any. Set by
   * `holdBallast`.
   */
  ballast: Ballast | undefined = undefined;
  /** Encodes accesses under an LFU policy. If `null`, the last access time is stored instead. */
  lfu: Lfu | null = null;
  /**
   * Called for every changed key, whatever the cause, except when whole databases are flushed or swapped. `null` if not
   * needed.
   */
  keyChanged: ((key: Bytes) => void) | null = null;
  /** Number of read lookups that found a key: `keyspace_hits` in INFO. `misses` is `keyspace_misses`. */
  hits = 0;
  misses = 0;
  /** Keys whose memory redis-server would have freed in the background: `lazyfreed_objects` in INFO. */
  lazilyFreed = 0;
  /** Incremented by each snapshot. Entries with a lower generation must be copied before they change. */
  generation = 0;
  /**
   * A hash of all data, as two 32-bit halves: the sum of the databases' hashes. The database number is mixed in, so
   * that equal keys in two databases do not cancel out.
   */
  digestLo = 0;
  digestHi = 0;
  /**
   * Whether the current command may have changed data: set by any change, and when a collection is looked up for
   * writing. `server/dispatch.ts` clears it before and after each command. If a command throws unexpectedly while it is
   * set, data may be half changed, so the server exits instead of replying with an error. Deleting an expired key does
   * not set it, because that deletion is complete and propagated whatever the command does next.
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
    slots: () => this.slotIndex.used(),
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

  /** Prepares an empty keyspace to hold placeholder data (ballast), if the host simulates a dataset size. */
  holdBallast(ballast: Ballast | undefined): void {
    this.ballast = ballast;
    if (ballast !== undefined) this.ledger = new MemoryLedger();
  }

  /** The size of the dataset if it consists of placeholder data (ballast), otherwise 0. */
  get ballastBytes(): number {
    return this.ballast === undefined ? 0 : (this.ledger?.total ?? 0);
  }

  /** Returns the number of keys that placeholder data represents in a database. All of it is in database 0. */
  ballastKeys({ id }: Database): number {
    return id === 0 ? (this.ballast?.keysIn(this.ballastBytes) ?? 0) : 0;
  }

  /** Updates the hash of all data after the two halves of database `id`'s hash have changed by `lo` and `hi`. */
  addToDigest(id: number, lo: number, hi: number): void {
    this.digestLo = (this.digestLo + Math.imul(lo, id * 2 + 1)) | 0;
    this.digestHi = (this.digestHi + Math.imul(hi, id * 2 + 1)) | 0;
  }

  /** Recomputes the digest after databases are replaced or renumbered. */
  private sumDigests(): void {
    this.digestLo = 0;
    this.digestHi = 0;
    for (const { id, digestLo, digestHi } of this.databaseList) this.addToDigest(id, digestLo, digestHi);
  }

  /**
   * Flushes one database, or all if `id` is -1. An open snapshot continues to use the old databases. Returns the number
   * of keys removed.
   */
  flush(id: number, isLazy = false): number {
    this.isChanged = true;
    if (id === -1) this.ownExpiring.clear();
    const { ballastBytes } = this;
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
    this.hooks.flushed?.(removed, isLazy, ballastBytes - this.ballastBytes);
    this.sumDigests();
    return removed;
  }

  /**
   * Returns an empty keyspace with the same settings, for loading in the background. Its changes trigger no
   * notifications.
   */
  emptyTwin(): Keyspace {
    const clone = new Keyspace(this.databaseList.length, NO_HOOKS, this.keepsDigest, this.slotOf);
    Object.assign(clone.limits, this.limits);
    clone.nowMs = this.nowMs;
    clone.holdBallast(this.ballast);
    clone.hasExactExpiry = this.hasExactExpiry;
    return clone;
  }

  /**
   * Replaces the databases with those of `clone`, a keyspace from `emptyTwin`, which must not be used afterwards. All
   * keys in both count as changed for WATCH.
   */
  takeOver(clone: Keyspace): void {
    assert(clone.databaseList.length === this.databaseList.length, 'a twin must have the same number of databases');
    this.flush(-1, true);
    this.databaseList = clone.databaseList;
    clone.databaseList = [];
    this.sumDigests();
    for (const database of this.databaseList) {
      database.moveTo(this);
      for (const { key } of database.entries()) this.hooks.touched(database, key, true);
    }
    this.recount();
  }

  /** Recomputes the estimated memory usage after whole databases are replaced. */
  recount(): void {
    this.ledger?.recount(this.databaseList.flatMap((database) => database.entries()));
  }

  /**
   * Returns the new `accessedMs` for an access at the current time. `before` is the old value, or `null` for a new
   * entry.
   */
  access(before: number | null): number {
    if (before !== null && this.keepsAccess) return before;
    if (this.lfu === null) return this.nowMs;
    return before === null ? this.lfu.forNew(this.nowMs) : this.lfu.touched(before, this.nowMs);
  }

  /** Swaps two databases, as SWAPDB does. */
  swap(first: number, second: number): void {
    this.isChanged = true;
    const database = this.database(first);
    const two = this.database(second);
    this.databaseList = [...this.databaseList];
    this.databaseList[first] = two;
    this.databaseList[second] = database;
    two.id = first;
    database.id = second;
    this.sumDigests();
    this.hooks.swapped?.(database, two);
  }

  /** Opens a snapshot of the current data. As in Redis, only one can be open at a time. */
  openSnapshot(): Snapshot {
    assert(this.snapshot === null, 'a snapshot is open already');
    this.generation++;
    this.snapshot = new Snapshot(this.databaseList, this.libraries.codes(), this.generation, () => {
      this.snapshot = null;
    });
    return this.snapshot;
  }

  /** Returns a snapshot that copies nothing, and so must be read in full before the data changes. */
  stillSnapshot(): Snapshot {
    return new ImmediateSnapshot(this.databaseList, this.libraries.codes(), this.generation, () => {});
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

  /** Called after expired hash fields are removed. */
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

const NO_HOOKS: KeyspaceHooks = { touched: () => {}, expired: () => {} };
