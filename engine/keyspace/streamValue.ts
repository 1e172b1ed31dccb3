/**
 * A stream: its entries in blocks, and its consumer groups. It is the only collection that may be empty.
 *
 * Invariant: blocks are ordered by ID; every block has entries, though all may be deleted; `firstId` is the ID of
 * the first entry that is not deleted (0-0 in an empty stream).
 * Source: t_stream.c of Redis 7.0 (streamAppendItem, streamTrim, streamIteratorGetID, streamDeleteItem), for behaviour.
 */
import { type Bytes, detach } from '../core/bytes.ts';
import { mix32 } from '../core/hash.ts';
import { RunningDigest, laneHi, laneLo } from './runningDigest.ts';
import { StreamBlock, type StreamEntry } from './streamBlock.ts';
import type { StreamGroup } from './streamGroup.ts';
import { ID_MAX, ID_MIN, type StreamId, type Wide, compareIds, plusSigned, rawId } from './streamId.ts';
import type { StreamProducers } from './streamProducers.ts';
import type { EncodingLimits } from './value.ts';

/** The maximum size of a block, regardless of `stream-node-max-bytes`. */
export const BLOCK_BYTES_MAX: number = 1 << 30;

/** What trimming keeps: a number of entries, or the entries from an ID onwards. */
export type TrimTarget = { readonly length: number } | { readonly from: StreamId };

export class StreamValue extends RunningDigest {
  readonly encoding = 'stream' as const;
  /** The highest ID ever assigned to an entry, even if that entry has been deleted. */
  lastId: StreamId = ID_MIN;
  firstId: StreamId = ID_MIN;
  /** The highest ID that XDEL has deleted. */
  maxDeletedId: StreamId = ID_MIN;
  entriesAdded: Wide = 0;
  readonly groups: Map<Bytes, StreamGroup> = new Map();
  /** The IDs that producers have sent with idempotent XADDs, or `null` if the stream has not used that feature. */
  producers: StreamProducers | null = null;
  private count = 0;
  private list: StreamBlock[] = [];

  /** Number of entries that are not deleted. */
  get size(): number {
    return this.count;
  }

  get blocks(): readonly StreamBlock[] {
    return this.list;
  }

  override get digestLo(): number {
    let sum = (super.digestLo + laneLo(rawId(this.lastId))) | 0;
    for (const group of this.groups.values()) {
      sum = (sum + mix32(Math.imul(laneLo(group.name), 31) + laneLo(rawId(group.lastId)) + group.digestLo)) | 0;
    }
    return sum;
  }

  override get digestHi(): number {
    let sum = (super.digestHi + laneHi(rawId(this.lastId))) | 0;
    for (const group of this.groups.values()) {
      sum = (sum + mix32(Math.imul(laneHi(group.name), 37) + laneHi(rawId(group.lastId)) + group.digestHi)) | 0;
    }
    return sum;
  }

  /** Appends an entry. `words` holds alternating fields and values. `id` must be greater than `lastId`. */
  append(id: StreamId, words: readonly Bytes[], limits: EncodingLimits): void {
    const fields: Bytes[] = [];
    const values: Bytes[] = [];
    let length = 0;
    for (let index = 0; index < words.length; index += 2) {
      const field = words[index] as Bytes;
      const value = words[index + 1] as Bytes;
      fields.push(field);
      values.push(detach(value));
      length += field.length + value.length;
    }
    let block = this.blockWithRoom(length, limits);
    if (block === null) {
      block = new StreamBlock(
        id,
        fields.map((field) => detach(field)),
      );
      this.list.push(block);
    }
    const own = block.hasFields(fields) ? block.fields : fields.map((field) => detach(field));
    const entry: StreamEntry = { id, fields: own, values, isDeleted: false };
    block.push(entry);
    this.count++;
    this.entriesAdded = plusSigned(this.entriesAdded, 1);
    this.lastId = id;
    if (this.count === 1) this.firstId = id;
    if (this.isKept) this.addToDigest(entry, 1);
  }

  /** Appends a block from a snapshot, without counting its entries as newly added. */
  adopt(block: StreamBlock): void {
    const wasEmpty = this.count === 0;
    this.list.push(block);
    this.count += block.live;
    this.findFirst(wasEmpty);
  }

  has(id: StreamId): boolean {
    const block = this.list[this.blockAt(id)];
    const entry = block?.entries[block.placeOf(id)];
    return entry !== undefined && !entry.isDeleted && compareIds(entry.id, id) === 0;
  }

  /** Deletes an entry. Returns `false` if it does not exist. */
  delete(id: StreamId): boolean {
    const at = this.blockAt(id);
    const block = this.list[at];
    if (block === undefined || !this.has(id)) return false;
    const index = block.placeOf(id);
    if (this.isKept) this.addToDigest(block.entries[index] as StreamEntry, -1);
    if (block.live === 1) this.list.splice(at, 1);
    else block.deleteAt(index);
    this.count--;
    if (compareIds(id, this.maxDeletedId) > 0) this.maxDeletedId = id;
    this.findFirst(compareIds(id, this.firstId) === 0);
    return true;
  }

  /**
   * Removes entries from the start and returns the number removed. With `wholeBlocks`, removes only complete blocks.
   * Stops before a block that would bring the total above `limit`; 0 means no limit.
   */
  trim(target: TrimTarget, wholeBlocks: boolean, limit: number): number {
    let deleted = 0;
    let whole = 0;
    for (let block = this.list[0]; block !== undefined; block = this.list[whole]) {
      if ('length' in target && this.count <= target.length) break;
      if (limit !== 0 && deleted + block.live > limit) break;
      const isWhollyTrimmed =
        'length' in target ? this.count - block.live >= target.length : compareIds(block.lastId, target.from) < 0;
      if (isWhollyTrimmed) {
        if (this.isKept) for (const entry of block.entries) if (!entry.isDeleted) this.addToDigest(entry, -1);
        this.count -= block.live;
        deleted += block.live;
        whole++;
        continue;
      }
      if (!wholeBlocks) deleted += this.trimWithin(block, target);
      break;
    }
    if (whole > 0) this.list.splice(0, whole);
    this.findFirst(deleted > 0);
    return deleted;
  }

  /** Returns up to `max` entries from `start` to `end`, inclusive. With `isReverse`, starts from the end. */
  entries(start: StreamId, end: StreamId, max: number, isReverse = false): StreamEntry[] {
    return isReverse ? this.entriesDown(start, end, max) : this.entriesUp(start, end, max);
  }

  /** Returns the first entry. With `tombstones`, includes deleted entries. */
  edge(tombstones: boolean): StreamEntry | undefined {
    if (tombstones) return this.list[0]?.entries[0];
    return this.entriesUp(ID_MIN, ID_MAX, 1)[0];
  }

  /** The ID of the last entry that is not deleted. */
  lastLiveId(): StreamId {
    return this.entriesDown(ID_MIN, ID_MAX, 1)[0]?.id ?? ID_MIN;
  }

  copy(): StreamValue {
    const copy = new StreamValue();
    copy.lastId = this.lastId;
    copy.firstId = this.firstId;
    copy.maxDeletedId = this.maxDeletedId;
    copy.entriesAdded = this.entriesAdded;
    copy.producers = this.producers?.copy() ?? null;
    for (const [name, group] of this.groups) copy.groups.set(name, group.copy());
    copy.count = this.count;
    copy.list = this.list.map((block) => block.copy());
    copy.lo = this.lo;
    copy.hi = this.hi;
    copy.isKept = this.isKept;
    return copy;
  }

  protected override compute(): void {
    for (const block of this.list) for (const entry of block.entries) if (!entry.isDeleted) this.addToDigest(entry, 1);
  }

  /** The last block, if it has room for an entry of `length` bytes. */
  private blockWithRoom(length: number, limits: EncodingLimits): StreamBlock | null {
    const last = this.list[this.list.length - 1];
    if (last === undefined) return null;
    const wanted = limits.streamNodeMaxBytes;
    const bytesMax = wanted === 0 || wanted > BLOCK_BYTES_MAX ? BLOCK_BYTES_MAX : wanted;
    if (last.bytes + length >= bytesMax) return null;
    const isFull = limits.streamNodeMaxEntries !== 0 && last.entries.length >= limits.streamNodeMaxEntries;
    return isFull ? null : last;
  }

  private trimWithin(block: StreamBlock, target: TrimTarget): number {
    let deleted = 0;
    for (let index = 0; index < block.entries.length; index++) {
      const entry = block.entries[index] as StreamEntry;
      if ('length' in target ? this.count <= target.length : compareIds(entry.id, target.from) >= 0) break;
      if (entry.isDeleted) continue;
      if (this.isKept) this.addToDigest(entry, -1);
      block.deleteAt(index);
      this.count--;
      deleted++;
    }
    return deleted;
  }

  private findFirst(hasChanged: boolean): void {
    if (this.count === 0) this.firstId = ID_MIN;
    else if (hasChanged) this.firstId = this.edge(false)?.id ?? ID_MIN;
  }

  /** Returns the index of the last block that starts at or before an ID, or -1 if there is none. */
  private blockAt(id: StreamId): number {
    let low = 0;
    let high = this.list.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (compareIds((this.list[middle] as StreamBlock).id, id) <= 0) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }

  private entriesUp(start: StreamId, end: StreamId, max: number): StreamEntry[] {
    const found: StreamEntry[] = [];
    for (let at = Math.max(0, this.blockAt(start)); at < this.list.length; at++) {
      const block = this.list[at] as StreamBlock;
      for (let index = block.placeOf(start); index < block.entries.length; index++) {
        const entry = block.entries[index] as StreamEntry;
        if (found.length >= max || compareIds(entry.id, end) > 0) return found;
        if (!entry.isDeleted) found.push(entry);
      }
    }
    return found;
  }

  private entriesDown(start: StreamId, end: StreamId, max: number): StreamEntry[] {
    const found: StreamEntry[] = [];
    for (let at = this.blockAt(end); at >= 0; at--) {
      const block = this.list[at] as StreamBlock;
      const after = compareIds(block.lastId, end) <= 0 ? block.entries.length : block.placeOf(end) + 1;
      for (let index = Math.min(after, block.entries.length) - 1; index >= 0; index--) {
        const entry = block.entries[index] as StreamEntry;
        if (compareIds(entry.id, end) > 0) continue;
        if (found.length >= max || compareIds(entry.id, start) < 0) return found;
        if (!entry.isDeleted) found.push(entry);
      }
    }
    return found;
  }

  private addToDigest({ id, fields, values }: StreamEntry, sign: 1 | -1): void {
    const raw = rawId(id);
    let lo = laneLo(raw);
    let hi = laneHi(raw);
    for (let index = 0; index < fields.length; index++) {
      const field = fields[index] as Bytes;
      const value = values[index] as Bytes;
      lo = Math.imul(Math.imul(lo, 31) + laneLo(field), 31) + laneLo(value);
      hi = Math.imul(Math.imul(hi, 37) + laneHi(field), 37) + laneHi(value);
    }
    this.lo = (this.lo + sign * mix32(lo)) | 0;
    this.hi = (this.hi + sign * mix32(hi)) | 0;
  }
}
