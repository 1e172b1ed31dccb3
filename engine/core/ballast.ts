/**
 * Ballast: placeholder data with a size but no content, so that a simulation can hold gigabytes.
 *
 * A **grain** is one character above 255, which no real socket or file can deliver. Its code encodes how many bytes it
 * represents, and whether they are stored data or a batch of writes. A grain is always a whole string value.
 *
 * Invariant: parsers and file positions count characters; offsets, buffers, limits and memory count sizes. No slice
 * splits a grain, so the sizes of the parts of a string add up to its size.
 */
import { type Bytes, bytes } from './bytes.ts';
import type { Ms } from './units.ts';

/** The data that a grain (a one-character placeholder) represents: part of the dataset, or a short period's writes. */
export type GrainKind = 'stored' | 'written';

/**
 * The kinds of work whose duration depends on the data size. `write` executes write commands. `save` and `load` use a
 * snapshot file, `parse` loads a snapshot from a socket, and `store` copies it from a socket to disk. `flush` frees a
 * dataset.
 */
export type BallastWork = 'write' | 'save' | 'load' | 'parse' | 'store' | 'flush' | 'fork';

/** A host's cost model for ballast, the placeholder data that has a size but no content. */
export interface Ballast {
  /** Whether the dataset is still being stored, all at once. No buffer limit applies to that. */
  readonly isFilling: boolean;
  /** Blocks the process for the time that this work takes on `size` bytes. */
  spend(work: BallastWork, size: number): void;
  /** Starts this work without blocking the process, and returns how long the caller must wait for it. */
  begin(work: BallastWork, size: number): Ms;
  /** Returns the number of keys that `size` stored bytes represent. */
  keysIn(size: number): number;
  /** Returns the number of commands that `size` written bytes represent. */
  writesIn(size: number): number;
}

const CODE_FIRST = 0x100;
const GRAIN = /[\u0100-\uffff]/;
/** The number of representable grain sizes per doubling, which gives a precision of 0.2 %. */
const STEPS = 512;
/** The smallest size that a grain (a one-character placeholder) can represent. */
export const GRAIN_BYTES_MIN: number = STEPS;

/** Returns the placeholder character for `size` bytes, rounded down. `size` must be from `GRAIN_BYTES_MIN` to 2^50. */
export const grainOf = (kind: GrainKind, size: number): Bytes => {
  let [doublings, rest] = [0, size];
  for (; rest >= 2 * STEPS; doublings++) rest /= 2;
  const number = doublings * STEPS + Math.floor(rest) - STEPS;
  return bytes(String.fromCharCode(CODE_FIRST + 2 * number + (kind === 'written' ? 1 : 0)));
};

/** Returns the size that a placeholder character code represents, or 0 for an ordinary byte. */
export const grainBytes = (code: number): number => {
  if (code < CODE_FIRST) return 0;
  const number = (code - CODE_FIRST) >> 1;
  let size = STEPS + (number % STEPS);
  for (let doublings = Math.floor(number / STEPS); doublings > 0; doublings--) size *= 2;
  return size;
};

/** Returns the index of the first grain (placeholder character), or -1 if there is none. */
export const firstGrain = (text: Bytes): number => text.search(GRAIN);

/** Sums the sizes of the placeholders in `text`, optionally of one kind only. Each counts as at most `eachMax`. */
export const ballastBytes = (text: Bytes, kind?: GrainKind, eachMax: number = Infinity): number => {
  let total = 0;
  for (let index = firstGrain(text); index >= 0 && index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code < CODE_FIRST || (kind !== undefined && (kind === 'written') !== (code % 2 === 1))) continue;
    total += Math.min(eachMax, grainBytes(code));
  }
  return total;
};

/** Returns the size of `text`, including its placeholders. For speed, they are counted only if `hasBallast` is set. */
export const sizeOf = (text: Bytes, hasBallast: boolean): number =>
  hasBallast ? text.length + ballastBytes(text) : text.length;

/** Returns the longest prefix of `text` that contains at most one grain (placeholder character). */
export const upToOneGrain = (text: Bytes): Bytes => {
  const after = firstGrain(text) + 1;
  const second = after === 0 ? -1 : firstGrain(bytes(text.slice(after)));
  return second < 0 ? text : bytes(text.slice(0, after + second));
};
