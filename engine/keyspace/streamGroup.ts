/**
 * A consumer group of a stream: its last read ID, its consumers, and their pending entries.
 *
 * Invariant: a pending entry is in the group's list and in its consumer's list. After XNACK (Redis 8.8) it has no
 * consumer until it is claimed. Deliveries are replicated as XCLAIM, so the group's hash (its digest) omits state that
 * may differ on a replica: delivery times and counts, consumers without pending entries, and `entries-read`.
 * Source: t_stream.c of Redis 7.0 (streamCG, streamConsumer, streamNACK), for behaviour.
 */
import { type Bytes, EMPTY, compare, detach } from '../core/bytes.ts';
import { assert } from '../core/errors.ts';
import { mix32 } from '../core/hash.ts';
import { IdMap } from './idMap.ts';
import { RunningDigest, laneHi, laneLo } from './runningDigest.ts';
import { ID_MIN, type StreamId, type Wide, rawId } from './streamId.ts';

/** The value of a group's `entriesRead` when the count is unknown. */
export const ENTRIES_READ_UNKNOWN = -1;

export const NEVER_ACTIVE = -1;

export interface StreamConsumer {
  readonly name: Bytes;
  /** The time of the consumer's last request, in wall-clock ms. */
  seenMs: number;
  /** When the consumer last received an entry that became pending, in wall-clock ms. `NEVER_ACTIVE` if it never has. */
  activeMs: number;
  readonly pending: IdMap<PendingEntry>;
}

export interface PendingEntry {
  readonly id: StreamId;
  /** The owning consumer, or `null` if the entry was released back to the group. */
  consumer: StreamConsumer | null;
  /** The delivery time in wall-clock ms, or 0 if the entry was released back to the group. */
  deliveredMs: number;
  deliveries: Wide;
  /** A sequence number that orders deliveries within the same millisecond. */
  turn: number;
}

/** When an entry was delivered, and how many times. */
export type Delivery = Pick<PendingEntry, 'deliveredMs' | 'deliveries'>;

/** Returns groups or consumers sorted by name, as Redis lists them. */
export const inNameOrder = <Named extends { readonly name: Bytes }>(named: ReadonlyMap<Bytes, Named>): Named[] =>
  [...named.values()].sort((left, right) => compare(left.name, right.name));

export class StreamGroup extends RunningDigest {
  readonly name: Bytes;
  /** ID of the last entry that was delivered to a consumer. */
  lastId: StreamId;
  entriesRead: Wide;
  readonly consumers: Map<Bytes, StreamConsumer> = new Map();
  private owned: IdMap<PendingEntry> = new IdMap();
  /** Pending entries without a consumer, in the order in which they were released. */
  private free: Set<PendingEntry> = new Set();
  private turns = 0;

  constructor(name: Bytes, lastId: StreamId, entriesRead: Wide) {
    super();
    this.name = detach(name);
    this.lastId = lastId;
    this.entriesRead = entriesRead;
  }

  get pending(): Readonly<IdMap<PendingEntry>> {
    return this.owned;
  }

  get givenBack(): ReadonlySet<PendingEntry> {
    return this.free;
  }

  /** The time of the oldest delivery, or `Infinity` if no consumer has a pending entry. */
  get oldestDeliveryMs(): number {
    let oldest = Infinity;
    for (const { deliveredMs, consumer } of this.owned.from(ID_MIN))
      if (consumer !== null) oldest = Math.min(oldest, deliveredMs);
    return oldest;
  }

  addConsumer(name: Bytes, seenMs: number, activeMs: number = NEVER_ACTIVE): StreamConsumer {
    const consumer: StreamConsumer = { name: detach(name), seenMs, activeMs, pending: new IdMap() };
    this.consumers.set(consumer.name, consumer);
    return consumer;
  }

  /** Removes a consumer and its pending entries. */
  removeConsumer(consumer: StreamConsumer): void {
    for (const entry of consumer.pending.values()) this.release(entry);
    assert(consumer.pending.size === 0, 'a removed consumer must have no pending entries');
    this.consumers.delete(consumer.name);
  }

  /** Assigns an entry to a consumer, removing it from its current consumer if it has one. */
  assign(id: StreamId, consumer: StreamConsumer, { deliveredMs, deliveries }: Delivery): PendingEntry {
    const known = this.owned.get(id);
    if (known === undefined) {
      const entry: PendingEntry = { id, consumer, deliveredMs, deliveries, turn: this.turns++ };
      this.owned.set(entry);
      consumer.pending.set(entry);
      this.updateDigest(entry, 1);
      return entry;
    }
    if (known.consumer !== consumer) {
      this.updateDigest(known, -1);
      known.consumer?.pending.delete(id);
      this.free.delete(known);
      known.consumer = consumer;
      consumer.pending.set(known);
      this.updateDigest(known, 1);
    }
    this.deliver(known, { deliveredMs, deliveries });
    return known;
  }

  /** Redelivers an entry to the same consumer. */
  deliver(entry: PendingEntry, { deliveredMs, deliveries }: Delivery): void {
    entry.deliveredMs = deliveredMs;
    entry.deliveries = deliveries;
    entry.turn = this.turns++;
  }

  /** Makes an entry pending without a consumer, as XNACK does, whether or not it was pending before. */
  giveBack(id: StreamId, deliveries: Wide): void {
    const entry: PendingEntry = this.owned.get(id) ?? { id, consumer: null, deliveredMs: 0, deliveries, turn: 0 };
    this.updateDigest(entry, -1);
    entry.consumer?.pending.delete(id);
    entry.consumer = null;
    entry.deliveredMs = 0;
    entry.deliveries = deliveries;
    this.owned.set(entry);
    this.updateDigest(entry, 1);
    this.free.delete(entry);
    this.free.add(entry);
  }

  /**
   * Returns the entries that have been idle for at least `idleMs`: released entries first, then the rest, oldest first.
   */
  idle(nowMs: number, idleMs: number): PendingEntry[] {
    const old: PendingEntry[] = [];
    for (const entry of this.owned.from(ID_MIN))
      if (entry.consumer !== null && nowMs - entry.deliveredMs >= idleMs) old.push(entry);
    return [...this.free, ...old.sort((one, other) => one.deliveredMs - other.deliveredMs || one.turn - other.turn)];
  }

  /** Removes an entry from the pending entries list. */
  release(entry: PendingEntry): void {
    this.updateDigest(entry, -1);
    this.owned.delete(entry.id);
    entry.consumer?.pending.delete(entry.id);
    this.free.delete(entry);
  }

  copy(): StreamGroup {
    const copy = new StreamGroup(this.name, this.lastId, this.entriesRead);
    const copies = new Map<PendingEntry, PendingEntry>();
    for (const { name, seenMs, activeMs, pending } of this.consumers.values()) {
      const consumerCopy: { -readonly [Key in keyof StreamConsumer]: StreamConsumer[Key] } = {
        name,
        seenMs,
        activeMs,
        pending,
      };
      consumerCopy.pending = pending.map((entry) => {
        const other = { ...entry, consumer: consumerCopy };
        copies.set(entry, other);
        return other;
      });
      copy.consumers.set(name, consumerCopy);
    }
    for (const entry of this.free) copies.set(entry, { ...entry });
    copy.owned = this.owned.map((entry) => copies.get(entry) as PendingEntry);
    copy.free = new Set([...this.free].map((entry) => copies.get(entry) as PendingEntry));
    copy.turns = this.turns;
    copy.lo = this.lo;
    copy.hi = this.hi;
    copy.isKept = this.isKept;
    return copy;
  }

  protected override compute(): void {
    for (const entry of this.owned.values()) this.add(entry, 1);
  }

  private updateDigest(entry: PendingEntry, sign: 1 | -1): void {
    if (this.isKept) this.add(entry, sign);
  }

  private add({ id, consumer }: PendingEntry, sign: 1 | -1): void {
    const raw = rawId(id);
    const name = consumer?.name ?? EMPTY;
    this.lo = (this.lo + sign * mix32(Math.imul(laneLo(raw), 31) + laneLo(name))) | 0;
    this.hi = (this.hi + sign * mix32(Math.imul(laneHi(raw), 37) + laneHi(name))) | 0;
  }
}
