/**
 * One numbered database: keys, values, expiry.
 *
 * Invariant: `preserve` is called before every change of an entry, so that an open snapshot keeps the old value, and
 * `changed` after it, for WATCH and the digest (a running hash of the data). `lookupWrite`, `put`, `remove` and
 * `setExpiry` call `preserve`; handlers that change a collection in place call `changed`. The hooks for notifications,
 * client-side caching and `maxmemory` are set only while those features are in use, so they cost nothing otherwise.
 * Source: lookupKey, dbAdd, dbAddRDBLoad, dbOverwrite, setExpire and expireIfNeeded in db.c of Redis 7.0.
 */
import { type Bytes, detach } from '../core/bytes.ts';
import { hashText, mix32 } from '../core/hash.ts';
import type { Random } from '../core/random.ts';
import { Entry, NO_EXPIRY, type Packed } from './entry.ts';
import { HashValue } from './hashValue.ts';
import type { EventClass } from './keyEvents.ts';
import { KeyIndex } from './keyIndex.ts';
import type { Keyspace } from './keyspace.ts';
import { isFreedLazily } from './lazyFree.ts';
import { SlotIndex } from './slotKeys.ts';
import { type Value, valueDigestHi, valueDigestLo } from './value.ts';

export class Database {
  /** The database number. SWAPDB changes it. */
  id: number;
  /**
   * A hash of this database's contents, as two 32-bit halves: the sum of the entries' hashes. It stays 0 unless
   * `Keyspace.keepsDigest` is set.
   */
  digestLo = 0;
  digestHi = 0;
  private keyspace: Keyspace;
  private readonly index: KeyIndex<Entry> = new KeyIndex();
  private readonly expiring: Entry[] = [];
  /** Keys of hashes that have, or once had, expiring fields. */
  readonly fieldExpiring: Set<Bytes> = new Set();
  /** Keys by hash slot; null outside a cluster. */
  readonly slots: SlotIndex | null;

  constructor(keyspace: Keyspace, id: number) {
    this.keyspace = keyspace;
    this.id = id;
    this.slots = keyspace.slotOf === null ? null : new SlotIndex(keyspace.slotOf);
  }

  /** Moves the database with all its entries to another keyspace. */
  moveTo(keyspace: Keyspace): void {
    this.keyspace = keyspace;
  }

  get size(): number {
    return this.index.items.length;
  }

  /** The number of keys, excluding those in slots that an atomic slot migration is still importing. */
  get visibleSize(): number {
    const { importedSlots } = this.keyspace;
    return this.size - (importedSlots === null ? 0 : (this.slots?.countIn(importedSlots) ?? 0));
  }

  /** Whether the key is in a slot that an atomic slot migration is still importing. */
  isImported(key: Bytes): boolean {
    const { importedSlots, slotOf } = this.keyspace;
    return importedSlots !== null && slotOf !== null && importedSlots.has(slotOf(key));
  }

  /** Number of keys with an expiry. */
  get expiringSize(): number {
    return this.expiring.length;
  }

  /** All entries, including expired ones, for SCAN, KEYS, random choice and snapshots. */
  entries(): readonly Entry[] {
    return this.index.items;
  }

  expiringEntries(): readonly Entry[] {
    return this.expiring;
  }

  /** Looks up a key for reading. An expired key is treated as missing, even if this node may not delete it. */
  lookupRead(key: Bytes): Readonly<Entry> | undefined {
    const entry = this.index.find(key);
    if (entry === undefined || (entry.expireAtMs !== NO_EXPIRY && this.hides(entry))) {
      this.countRead(key, false);
      return undefined;
    }
    this.keyspace.hits++;
    if (!this.keyspace.ignoresReads) entry.accessedMs = this.keyspace.access(entry.accessedMs);
    return entry;
  }

  /** Counts a read lookup as a hit or a miss. */
  countRead(key: Bytes, isFound: boolean): void {
    if (isFound) {
      this.keyspace.hits++;
      return;
    }
    this.keyspace.misses++;
    this.notify('m', 'keymiss', key);
  }

  /** Sends a keyspace notification if it is enabled. */
  notify(kind: EventClass, event: string, key: Bytes): void {
    this.keyspace.keyEvents?.(this.id, kind, event, key);
  }

  /** Looks up a key for in-place modification, first copying it for an open snapshot if needed. */
  lookupWrite(key: Bytes): Entry | undefined {
    const entry = this.index.find(key);
    if (entry === undefined || (entry.expireAtMs !== NO_EXPIRY && this.hides(entry, true))) return undefined;
    entry.accessedMs = this.keyspace.access(entry.accessedMs);
    this.preserve(entry);
    if (typeof entry.value !== 'string') this.keyspace.isChanged = true;
    return entry;
  }

  /** Returns whether the key exists. This does not count as an access. */
  has(key: Bytes): boolean {
    const entry = this.index.find(key);
    return entry !== undefined && (entry.expireAtMs === NO_EXPIRY || !this.hides(entry));
  }

  /** Returns the entry, even if it has expired, without counting an access. */
  peek(key: Bytes): Readonly<Entry> | undefined {
    return this.index.find(key);
  }

  /**
   * Sets a key, overwriting any value, and clears its expiry unless `keepExpiry` is set. This method copies the key
   * with `detach`, so that it does not keep a larger input string in memory; the caller must do the same for the value.
   * `known` is the key's entry, if the caller has already looked it up.
   */
  put(key: Bytes, value: Value, keepExpiry = false, known: Entry | undefined = this.index.find(key)): Entry {
    if (known !== undefined) {
      this.preserve(known);
      known.value = value;
      known.form = 'plain';
      if (typeof value !== 'string') this.watchFields(known.key, value);
      // Overwriting a key keeps its LFU counter, but resets its last access time.
      if (this.keyspace.lfu === null) known.accessedMs = this.keyspace.nowMs;
      if (!keepExpiry && known.expireAtMs !== NO_EXPIRY) this.setExpiry(known, NO_EXPIRY);
      this.changed(known);
      return known;
    }
    const entry = this.makeEntry(key, value);
    if (typeof value !== 'string') this.watchFields(entry.key, value);
    this.index.add(entry);
    this.slots?.add(entry.key);
    this.changed(entry, true);
    this.notify('n', 'new', entry.key);
    return entry;
  }

  /**
   * Adds a key while loading. If the key exists, returns `null` and changes nothing. Clients that are watching or
   * blocked on the key are not notified.
   */
  add(key: Bytes, value: Value | Packed, expireAtMs: number): Entry | null {
    const entry = this.makeEntry(key, value);
    if (!this.index.add(entry)) return null;
    if (typeof value !== 'string') this.watchFields(entry.key, value);
    this.slots?.add(entry.key);
    if (expireAtMs !== NO_EXPIRY) this.keepExpiry(entry, expireAtMs);
    this.account(entry);
    return entry;
  }

  /** Adds the key to `fieldExpiring` if its value is a hash with expiring fields, so that active expiry visits it. */
  watchFields(key: Bytes, value: Value | Packed): void {
    if (value instanceof HashValue && value.earliestMs !== Infinity) this.fieldExpiring.add(key);
  }

  /**
   * Removes a key, whether or not it has expired. Returns `false` if it does not exist. With `isLazy`, its memory may
   * be freed in the background. With `isReplaced`, the caller is about to store a new value under the key, so the
   * removal itself is not reported as a change, for example to WATCH.
   */
  remove(key: Bytes, isLazy = false, isReplaced = false): boolean {
    const entry = this.index.find(key);
    if (entry === undefined) return false;
    this.preserve(entry);
    if (isLazy && isFreedLazily(entry.value)) this.keyspace.lazilyFreed++;
    this.index.remove(entry);
    this.slots?.remove(entry.key);
    this.keyspace.ledger?.removed(entry);
    if (entry.expiryPlace >= 0) this.removeExpiring(entry.expiryPlace);
    if (this.keyspace.keepsDigest) this.addToDigest(-entry.digestLo, -entry.digestHi);
    if (!isReplaced) this.keyspace.touched(this, key, false);
    return true;
  }

  /** Sets or clears (`NO_EXPIRY`) the expiry of an entry. */
  setExpiry(entry: Entry, expireAtMs: number): void {
    this.preserve(entry);
    this.keepExpiry(entry, expireAtMs);
    this.changed(entry);
    if (this.keyspace.expiryMode !== 'hideFromReaders' || expireAtMs === NO_EXPIRY) return;
    const own = this.keyspace.ownExpiring;
    own.set(entry.key, (own.get(entry.key) ?? new Set<Database>()).add(this));
  }

  private keepExpiry(entry: Entry, expireAtMs: number): void {
    entry.expireAtMs = expireAtMs;
    if (expireAtMs === NO_EXPIRY) {
      if (entry.expiryPlace >= 0) this.removeExpiring(entry.expiryPlace);
      entry.expiryPlace = -1;
    } else if (entry.expiryPlace < 0) {
      entry.expiryPlace = this.expiring.length;
      this.expiring.push(entry);
    }
  }

  /**
   * Updates the hash of the data (the digest) and flags the clients that WATCH the key. Call it after modifying an
   * entry in place. With `isNew`, it also serves clients blocked on the key.
   */
  changed(entry: Entry, isNew = false): void {
    this.account(entry);
    this.keyspace.touched(this, entry.key, isNew);
  }

  /** Updates the hash of the data (the digest) and the estimated memory usage for a new or changed entry. */
  private account(entry: Entry): void {
    if (this.keyspace.keepsDigest) {
      const { hasExactExpiry } = this.keyspace;
      const lo = digestOf(entry, valueDigestLo(entry.value), 1, hasExactExpiry);
      const hi = digestOf(entry, valueDigestHi(entry.value), 2, hasExactExpiry);
      this.addToDigest(lo - entry.digestLo, hi - entry.digestHi);
      entry.digestLo = lo;
      entry.digestHi = hi;
    }
    this.keyspace.ledger?.changed(entry);
  }

  private addToDigest(lo: number, hi: number): void {
    this.digestLo = (this.digestLo + lo) | 0;
    this.digestHi = (this.digestHi + hi) | 0;
    this.keyspace.addToDigest(this.id, lo, hi);
  }

  randomEntry(random: Random): Entry | undefined {
    const { items } = this.index;
    return items.length === 0 ? undefined : items[random.below(items.length)];
  }

  isExpired(entry: Readonly<Entry>): boolean {
    return entry.expireAtMs !== NO_EXPIRY && this.keyspace.nowMs > entry.expireAtMs;
  }

  /**
   * Returns whether the entry has expired and must be hidden from the running command. Deletes it if this node may do
   * so.
   */
  private hides(entry: Entry, isForWriting = false): boolean {
    if (this.keyspace.nowMs <= entry.expireAtMs) return false;
    const mode = this.keyspace.expiryMode;
    if (mode === 'ignore') return false;
    if (mode === 'delete' || (mode === 'hideFromReaders' && isForWriting)) this.keyspace.expire(this, entry.key);
    return true;
  }

  private makeEntry(key: Bytes, value: Value | Packed): Entry {
    return new Entry(detach(key), value, this.keyspace.generation, this.keyspace.access(null));
  }

  /** Removes an entry from the `expiring` list by moving the last entry into its position. */
  private removeExpiring(place: number): void {
    const last = this.expiring.pop() as Entry;
    if (place === this.expiring.length) return;
    this.expiring[place] = last;
    last.expiryPlace = place;
  }

  private preserve(entry: Entry): void {
    if (entry.generation < this.keyspace.generation) this.keyspace.preserve(this, entry);
  }
}

const digestOf = (entry: Entry, value: number, lane: number, hasExactExpiry: boolean): number =>
  mix32(
    Math.imul(hashText(entry.key, lane), 31) +
      mix32(value + lane) +
      (entry.expireAtMs === NO_EXPIRY ? 0 : mix32(hasExactExpiry ? (entry.expireAtMs % 0x100000000) | 0 : 1)),
  );
