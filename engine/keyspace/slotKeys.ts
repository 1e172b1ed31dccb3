/**
 * An index of the keys in each hash slot, for CLUSTER COUNTKEYSINSLOT and GETKEYSINSLOT, and for deleting a slot's
 * keys. It exists only in cluster mode, when the keyspace has `slotOf`.
 *
 * Invariant: the keys of a slot are ordered by the time when they were added, newest first; replacing a value does
 * not change that.
 * Source: slotToKeyAddEntry and similar functions in cluster.c of Redis 7.0.
 */
import type { Bytes } from '../core/bytes.ts';
import { assert } from '../core/errors.ts';

export type SlotOf = (key: Bytes) => number;

export interface ImportedSlots {
  has(slot: number): boolean;
}

/** A node's keys, indexed by slot. Expired keys are included until they are deleted. */
export interface SlotKeys {
  count(slot: number): number;
  /** Returns the slots that have keys, in order. */
  slots(): readonly number[];
  /** Returns up to `max` keys, newest first. */
  keys(slot: number, max: number): readonly Bytes[];
}

interface KeyLink {
  readonly key: Bytes;
  newer: KeyLink | null;
  older: KeyLink | null;
}

interface Slot {
  newest: KeyLink | null;
  count: number;
}

export class SlotIndex {
  private readonly slotOf: SlotOf;
  private readonly slots: Map<number, Slot> = new Map();
  private readonly links: Map<Bytes, KeyLink> = new Map();

  constructor(slotOf: SlotOf) {
    this.slotOf = slotOf;
  }

  count(slot: number): number {
    return this.slots.get(slot)?.count ?? 0;
  }

  /** Returns the slots that have keys, in order. */
  used(): readonly number[] {
    return [...this.slots.keys()].sort((left, right) => left - right);
  }

  countIn(slots: ImportedSlots): number {
    let total = 0;
    for (const [number, { count }] of this.slots) if (slots.has(number)) total += count;
    return total;
  }

  keys(slot: number, max: number): readonly Bytes[] {
    const found: Bytes[] = [];
    for (let link = this.slots.get(slot)?.newest ?? null; link !== null && found.length < max; link = link.older) {
      found.push(link.key);
    }
    return found;
  }

  /** Adds a key, which must be new. */
  add(key: Bytes): void {
    const number = this.slotOf(key);
    let slot = this.slots.get(number);
    if (slot === undefined) {
      slot = { newest: null, count: 0 };
      this.slots.set(number, slot);
    }
    const link: KeyLink = { key, newer: null, older: slot.newest };
    if (slot.newest !== null) slot.newest.newer = link;
    slot.newest = link;
    slot.count++;
    this.links.set(key, link);
  }

  /** Removes a key, which must exist. */
  remove(key: Bytes): void {
    const link = this.links.get(key);
    const number = this.slotOf(key);
    const slot = this.slots.get(number);
    assert(link !== undefined && slot !== undefined, 'a key must be in the index of its slot when it is removed');
    this.links.delete(key);
    if (link.older !== null) link.older.newer = link.newer;
    if (link.newer !== null) link.newer.older = link.older;
    else slot.newest = link.older;
    slot.count--;
    if (slot.count === 0) this.slots.delete(number);
  }
}
