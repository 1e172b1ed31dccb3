/**
 * A byte stream as a list of chunks with a start offset, for backlogs, output buffers and files. A single growing
 * string would keep old parts alive when it grows, and would be copied when its start is dropped. Here appending and
 * dropping are amortised O(1), and finding a position is O(log chunks).
 */
import { firstGrain, sizeOf } from './ballast.ts';
import { assert } from './errors.ts';
import { type Bytes, EMPTY, bytes } from './bytes.ts';

/** Number of dropped chunks that may stay in the array before it is compacted. */
const DROPPED_CHUNKS_MAX = 64;
/** Small chunks are joined once they total this size, because most are slices that keep larger strings in memory. */
const JOINED_BYTES_MIN = 8192;

/** A byte stream stored as a list of chunks, with a start offset. */
export class ChunkList {
  /** The position of the first retained byte. Positions are counted from `startAt`. */
  start: number;
  /** Position after the last byte. */
  end: number;
  private chunks: Bytes[] = [];
  /** Position of the first byte of each chunk. */
  private positions: number[] = [];
  private first = 0;
  /** Index of the first chunk that has not been joined yet. */
  private looseFirst = 0;

  constructor(startAt = 0) {
    this.start = startAt;
    this.end = startAt;
  }

  get length(): number {
    return this.end - this.start;
  }

  append(chunk: Bytes): void {
    if (chunk.length === 0) return;
    if (chunk.length >= JOINED_BYTES_MIN) this.joinLoose();
    this.chunks.push(chunk);
    this.positions.push(this.end);
    this.end += chunk.length;
    if (this.end - (this.positions[this.looseFirst] as number) >= JOINED_BYTES_MIN) this.joinLoose();
  }

  /**
   * Appends a chunk that may contain ballast placeholders, and advances the position by the size that they represent.
   * Each placeholder becomes a separate chunk, which can only be read whole.
   */
  appendBallast(chunk: Bytes): void {
    let rest = chunk;
    for (let index = firstGrain(rest); index >= 0; index = firstGrain(rest)) {
      const grain = bytes(rest.charAt(index));
      this.append(bytes(rest.slice(0, index)));
      this.joinLoose();
      this.looseFirst = this.chunks.push(grain);
      this.positions.push(this.end);
      this.end += sizeOf(grain, true);
      rest = bytes(rest.slice(index + 1));
    }
    this.append(rest);
  }

  /** Drops everything before `position`. Memory is freed only for whole chunks. */
  dropBefore(position: number): void {
    assert(position <= this.end, 'chunk list dropped beyond its end');
    if (position <= this.start) return;
    this.start = position;
    while (this.first < this.chunks.length && this.chunkEnd(this.first) <= position) {
      this.chunks[this.first] = EMPTY;
      this.first++;
    }
    this.looseFirst = Math.max(this.looseFirst, this.first);
    if (this.first > DROPPED_CHUNKS_MAX && this.first * 2 > this.chunks.length) {
      this.chunks.splice(0, this.first);
      this.positions.splice(0, this.first);
      this.looseFirst -= this.first;
      this.first = 0;
    }
  }

  /** Drops everything from `position` onwards. */
  truncate(position: number): void {
    assert(position >= this.start && position <= this.end, 'chunk list truncated outside its range');
    while (this.chunks.length > this.first && this.lastPosition() >= position) {
      this.chunks.pop();
      this.positions.pop();
    }
    const last = this.chunks.length - 1;
    if (last >= this.first && this.chunkEnd(last) > position) {
      const chunk = this.chunks[last] as Bytes;
      this.chunks[last] = bytes(chunk.slice(0, position - (this.positions[last] as number)));
    }
    this.end = position;
    this.looseFirst = this.chunks.length;
  }

  /** Returns the bytes from `from` (inclusive) to `to` (exclusive) as one string. */
  read(from: number = this.start, to: number = this.end): Bytes {
    assert(from >= this.start && to <= this.end && from <= to, 'chunk list read outside its range');
    if (from === to) return EMPTY;
    let index = this.find(from);
    let out = '';
    for (let position = from; position < to; index++) {
      const chunk = this.chunks[index] as Bytes;
      const base = this.positions[index] as number;
      out += position === base && base + chunk.length <= to ? chunk : chunk.slice(position - base, to - base);
      position = this.chunkEnd(index);
    }
    return bytes(out);
  }

  /** Returns the bytes from `position` to the end of its chunk, for reading a long list incrementally. */
  chunkAt(position: number): Bytes {
    assert(position >= this.start && position < this.end, 'chunk list read outside its range');
    const index = this.find(position);
    const offset = position - (this.positions[index] as number);
    const chunk = this.chunks[index] as Bytes;
    return offset === 0 ? chunk : bytes(chunk.slice(offset));
  }

  private joinLoose(): void {
    const { chunks, positions, looseFirst } = this;
    if (chunks.length > looseFirst + 1) {
      chunks.push(bytes(chunks.splice(looseFirst).join('')));
      positions.splice(looseFirst + 1);
    }
    this.looseFirst = chunks.length;
  }

  private chunkEnd(index: number): number {
    return index + 1 < this.positions.length ? (this.positions[index + 1] as number) : this.end;
  }

  private lastPosition(): number {
    return this.positions[this.positions.length - 1] as number;
  }

  private find(position: number): number {
    let low = this.first;
    let high = this.chunks.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((this.positions[middle] as number) <= position) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}
