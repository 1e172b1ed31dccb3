/**
 * Finds entries by key: a hash table with open addressing that contains indexes into a list without gaps. Scans and
 * random choice use the same list. Filling it with a million keys takes less than half the time of a `Map` (measured),
 * because it gives the garbage collector no pointers to follow.
 *
 * Invariant: an entry's `place` is its index in `items` and in `hashes`; at most half of the table is filled, so
 * that every search ends. Removing an entry moves the last one to its place and closes the gap in the table. The hash
 * is not secret, so keys that were chosen to collide make searches slow.
 */
import type { Bytes } from '../core/bytes.ts';
import { assert } from '../core/errors.ts';
import { hashText } from '../core/hash.ts';

export interface IndexedEntry {
  readonly key: Bytes;
  /** Index in the list; set only by `KeyIndex`. */
  place: number;
}

/** Size of an empty table; always a power of two. */
const SLOTS_MIN = 16;
/** The table shrinks if it has at least this many slots per entry. */
const SLOTS_PER_ENTRY_MAX = 16;

export class KeyIndex<Item extends IndexedEntry> {
  private readonly list: Item[] = [];
  /** The hash table. Each slot holds its entry's list index plus one, or 0 if the slot is empty. */
  private slots: Int32Array = new Int32Array(SLOTS_MIN);
  /** The hash of each entry, by list index. */
  private hashes: Int32Array = new Int32Array(SLOTS_MIN >> 1);

  /** All entries, in no particular order. */
  get items(): readonly Item[] {
    return this.list;
  }

  find(key: Bytes): Item | undefined {
    const { slots, hashes, list } = this;
    const mask = slots.length - 1;
    const hash = hashText(key);
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const place = (slots[slot] as number) - 1;
      if (place < 0) return undefined;
      if (hashes[place] !== hash) continue;
      const item = list[place] as Item;
      if (item.key === key) return item;
    }
  }

  /** Adds an entry at the end. Returns false and changes nothing if its key exists. */
  add(item: Item): boolean {
    const { list } = this;
    if (list.length * 2 >= this.slots.length) this.resize(this.slots.length * 2);
    const { slots, hashes } = this;
    const mask = slots.length - 1;
    const hash = hashText(item.key);
    let slot = hash & mask;
    for (let place = slots[slot] as number; place > 0; place = slots[slot] as number) {
      if (hashes[place - 1] === hash && (list[place - 1] as Item).key === item.key) return false;
      slot = (slot + 1) & mask;
    }
    item.place = list.length;
    hashes[list.length] = hash;
    list.push(item);
    slots[slot] = list.length;
    return true;
  }

  /** Removes an entry, which must be in the index. */
  remove(item: Item): void {
    const { list, hashes } = this;
    const { place } = item;
    assert(list[place] === item, 'an entry must be in the list when it is removed');
    this.closeGap(this.slotOf(place));
    const last = list.pop() as Item;
    if (last !== item) {
      const slot = this.slotOf(list.length);
      this.slots[slot] = place + 1;
      hashes[place] = hashes[list.length] as number;
      list[place] = last;
      last.place = place;
    }
    const { length } = this.slots;
    if (length > SLOTS_MIN && list.length * SLOTS_PER_ENTRY_MAX <= length) this.resize(length / 2);
  }

  private slotOf(place: number): number {
    const { slots, hashes } = this;
    const mask = slots.length - 1;
    let slot = (hashes[place] as number) & mask;
    while (slots[slot] !== place + 1) slot = (slot + 1) & mask;
    return slot;
  }

  /** Empties a slot of the table, and shifts back the entries that collisions had pushed past that slot. */
  private closeGap(slot: number): void {
    const { slots, hashes } = this;
    const mask = slots.length - 1;
    let gap = slot;
    for (let next = (gap + 1) & mask; slots[next] !== 0; next = (next + 1) & mask) {
      const home = (hashes[(slots[next] as number) - 1] as number) & mask;
      // An entry cannot move before `home`, the slot at which a search for its key starts.
      if (((next - home) & mask) < ((next - gap) & mask)) continue;
      slots[gap] = slots[next] as number;
      gap = next;
    }
    slots[gap] = 0;
  }

  private resize(length: number): void {
    const slots = new Int32Array(length);
    const hashes = new Int32Array(length >> 1);
    const mask = length - 1;
    const count = this.list.length;
    assert(count * 2 <= length, 'at most half of the table may be filled');
    for (let place = 0; place < count; place++) {
      const hash = this.hashes[place] as number;
      hashes[place] = hash;
      let slot = hash & mask;
      while (slots[slot] !== 0) slot = (slot + 1) & mask;
      slots[slot] = place + 1;
    }
    this.slots = slots;
    this.hashes = hashes;
  }
}
