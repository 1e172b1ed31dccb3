/**
 * LZF, the compression of long strings in RDB files. A control byte below 32 is a literal run of that many plus one
 * bytes; else its top three bits are a length and the rest, with the next byte, a distance back.
 * Source: the format as liblzf documents it.
 */
import type { Bytes } from '../core/bytes.ts';
import { fromCodes } from './fromCodes.ts';

/** Longer texts are decompressed into a typed array. */
const PLAIN_LENGTH_MAX = 4096;
/**
 * Output arrays up to this length are reused. Allocating them was measured at a third of the garbage produced while
 * loading a snapshot.
 */
const KEPT_LENGTH_MAX = 512;
/** The maximum expansion ratio: a three-byte back reference yields at most 264 bytes. */
const EXPANSION_MAX = 88;

export class LzfDecompressor {
  /** The reusable output arrays, indexed by length. */
  private readonly lists: (number[] | undefined)[] = [];

  /** Decompresses `input`. Returns null if it is corrupt or does not expand to `length` bytes. */
  decompress(input: Bytes, length: number): Bytes | null {
    // Check the length first, so that a corrupt value cannot cause a huge allocation.
    if (length > input.length * EXPANSION_MAX) return null;
    // Short texts are faster with a plain array; for long ones it would take too much memory.
    return expand(input, length <= PLAIN_LENGTH_MAX ? this.list(length) : new Uint8Array(length), length);
  }

  private list(length: number): number[] {
    if (length > KEPT_LENGTH_MAX) return new Array<number>(length);
    return (this.lists[length] ??= new Array<number>(length).fill(0));
  }
}

const expand = (input: Bytes, out: number[] | Uint8Array, length: number): Bytes | null => {
  let at = 0;
  let from = 0;
  while (from < input.length) {
    const control = input.charCodeAt(from++);
    if (control < 32) {
      const count = control + 1;
      if (from + count > input.length || at + count > length) return null;
      for (let index = 0; index < count; index++) out[at++] = input.charCodeAt(from++);
      continue;
    }
    let count = control >> 5;
    if (count === 7) {
      if (from >= input.length) return null;
      count += input.charCodeAt(from++);
    }
    if (from >= input.length) return null;
    const distance = ((control & 31) << 8) + input.charCodeAt(from++) + 1;
    count += 2;
    if (distance > at || at + count > length) return null;
    for (let index = 0; index < count; index++, at++) out[at] = out[at - distance] as number;
  }
  return at === length ? fromCodes(out) : null;
};

const HASH_BITS = 14;
const DISTANCE_MAX = 8192;
const MATCH_MIN = 3;
const MATCH_MAX = 264;
const LITERALS_MAX = 32;
/**
 * The position at which the hash table is cleared. Positions accumulate across strings, to avoid clearing it each time.
 */
const POSITION_MAX = 0x3fffffff;

/** Compresses strings. The result does not depend on earlier strings. */
export class LzfCompressor {
  /** Maps the hash of three bytes to the position where they were last seen, plus `base`. */
  private readonly table: Int32Array = new Int32Array(1 << HASH_BITS);
  /** The position offset of the current string. Smaller values in `table` belong to earlier strings. */
  private base = 1;

  /** The compressed text; null if it would be longer than `limit`. */
  compress(input: Bytes, limit: number): Bytes | null {
    const out = this.run(input, limit);
    this.base += input.length;
    return out;
  }

  private run(input: Bytes, limit: number): Bytes | null {
    const { length } = input;
    if (this.base + length > POSITION_MAX) {
      this.table.fill(0);
      this.base = 1;
    }
    const { base, table } = this;
    let out = '';
    let literals = 0;
    let at = 0;
    while (at < length) {
      const found = at + MATCH_MIN <= length ? this.findMatch(input, at) : -1;
      if (found < 0) {
        at++;
        continue;
      }
      const size = matchLength(input, found, at);
      out += literalRuns(input, literals, at) + backReference(at - found - 1, size);
      if (out.length > limit) return null;
      const end = at + size;
      // Indexing only the last two positions of a match is enough to find similar text later.
      for (let position = Math.max(at + 1, end - 2); position < end && position + MATCH_MIN <= length; position++) {
        table[hashAt(input, position)] = base + position;
      }
      at = end;
      literals = end;
    }
    out += literalRuns(input, literals, length);
    return out.length > limit ? null : (out as Bytes);
  }

  /** Returns an earlier position with the same three bytes, or -1. Records the current position in the table. */
  private findMatch(input: Bytes, at: number): number {
    const hash = hashAt(input, at);
    const position = (this.table[hash] as number) - this.base;
    this.table[hash] = this.base + at;
    if (position < 0 || at - position > DISTANCE_MAX) return -1;
    return input.charCodeAt(position) === input.charCodeAt(at) &&
      input.charCodeAt(position + 1) === input.charCodeAt(at + 1) &&
      input.charCodeAt(position + 2) === input.charCodeAt(at + 2)
      ? position
      : -1;
  }
}

const hashAt = (input: Bytes, at: number): number =>
  Math.imul((input.charCodeAt(at) << 16) | (input.charCodeAt(at + 1) << 8) | input.charCodeAt(at + 2), 0x9e3779b1) >>>
  (32 - HASH_BITS);

const matchLength = (input: Bytes, from: number, at: number): number => {
  const max = Math.min(MATCH_MAX, input.length - at);
  let size = MATCH_MIN;
  while (size < max && input.charCodeAt(from + size) === input.charCodeAt(at + size)) size++;
  return size;
};

const literalRuns = (input: Bytes, from: number, to: number): string => {
  let out = '';
  for (let start = from; start < to; start += LITERALS_MAX) {
    const end = Math.min(to, start + LITERALS_MAX);
    out += String.fromCharCode(end - start - 1) + input.slice(start, end);
  }
  return out;
};

const backReference = (distance: number, size: number): string => {
  const count = size - 2;
  return count < 7
    ? String.fromCharCode((count << 5) | (distance >> 8), distance & 0xff)
    : String.fromCharCode((7 << 5) | (distance >> 8), count - 7, distance & 0xff);
};
