/**
 * A stream node: a block of consecutive entries, with the ID and field names of its first entry. In Redis it is a
 * listpack. Its size in bytes is tracked, because trimming and snapshots depend on which entries share a node.
 *
 * Invariant: entries are ordered by ID, and deleted ones stay in the list; an entry is never changed, only replaced,
 * so that copies can share it. If the listpack would mark an entry with "same fields", its `fields` is the block's own
 * list. Source: streamAppendItem in t_stream.c of Redis 7.0, for behaviour.
 */
import type { Bytes } from '../core/bytes.ts';
import { LISTPACK_FRAME_BYTES, listpackIntegerBytes, listpackTextBytes } from './listpackSize.ts';
import { type StreamId, compareIds, difference } from './streamId.ts';

export interface StreamEntry {
  readonly id: StreamId;
  readonly fields: readonly Bytes[];
  readonly values: readonly Bytes[];
  /** Whether the entry is deleted. Deleted entries remain until the whole block is removed. */
  readonly isDeleted: boolean;
}

/** The number of listpack elements that start every entry: its flags and the two parts of its ID. */
const ENTRY_FIXED_PARTS = 3;

const textsBytes = (texts: readonly Bytes[]): number => {
  let sum = 0;
  for (const text of texts) sum += listpackTextBytes(text);
  return sum;
};

/** Returns the number of listpack elements in an entry, excluding the trailing element that stores this count. */
export const entryParts = (fields: number, hasOwnFields: boolean): number =>
  ENTRY_FIXED_PARTS + fields + (hasOwnFields ? fields + 1 : 0);

export class StreamBlock {
  readonly id: StreamId;
  readonly fields: readonly Bytes[];
  /** Number of entries that are not deleted. */
  live = 0;
  deleted = 0;
  private readonly list: StreamEntry[] = [];
  /** Size of the listpack, excluding the header, the terminator and the two counts. */
  private body: number;

  constructor(id: StreamId, fields: readonly Bytes[]) {
    this.id = id;
    this.fields = fields;
    this.body = listpackIntegerBytes(fields.length) + textsBytes(fields) + listpackIntegerBytes(0);
  }

  /** Size of the listpack. */
  get bytes(): number {
    return LISTPACK_FRAME_BYTES + listpackIntegerBytes(this.live) + listpackIntegerBytes(this.deleted) + this.body;
  }

  get entries(): readonly StreamEntry[] {
    return this.list;
  }

  /** The ID of the last entry, deleted or not. */
  get lastId(): StreamId {
    return this.list[this.list.length - 1]?.id ?? this.id;
  }

  hasFields(fields: readonly Bytes[]): boolean {
    if (fields.length !== this.fields.length) return false;
    for (let index = 0; index < fields.length; index++) if (fields[index] !== this.fields[index]) return false;
    return true;
  }

  /** Appends an entry. */
  push(entry: StreamEntry): void {
    this.list.push(entry);
    if (entry.isDeleted) this.deleted++;
    else this.live++;
    const hasOwnFields = entry.fields !== this.fields;
    this.body +=
      listpackIntegerBytes(0) +
      listpackIntegerBytes(difference(this.id.ms, entry.id.ms)) +
      listpackIntegerBytes(difference(this.id.seq, entry.id.seq)) +
      (hasOwnFields ? listpackIntegerBytes(entry.fields.length) + textsBytes(entry.fields) : 0) +
      textsBytes(entry.values) +
      listpackIntegerBytes(entryParts(entry.fields.length, hasOwnFields));
  }

  /** Returns the index of the first entry with this ID or a greater one, or the number of entries if there is none. */
  placeOf(id: StreamId): number {
    let low = 0;
    let high = this.list.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (compareIds((this.list[middle] as StreamEntry).id, id) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Marks an entry as deleted. It must not already be deleted. */
  deleteAt(index: number): void {
    this.list[index] = { ...(this.list[index] as StreamEntry), isDeleted: true };
    this.live--;
    this.deleted++;
  }

  copy(): StreamBlock {
    const copy = new StreamBlock(this.id, this.fields);
    for (const entry of this.list) copy.list.push(entry);
    copy.live = this.live;
    copy.deleted = this.deleted;
    copy.body = this.body;
    return copy;
  }
}
