/**
 * Ballast: data that have a size but no content, so that a simulation can hold gigabytes.
 *
 * A **grain** is one character above 255, which no real socket or file can deliver. Its code says how many bytes it
 * stands for, and whether they are stored data or a batch of writes. A grain is always a whole string value.
 *
 * Always holds: parsers and file positions count characters; offsets, buffers, limits and memory count sizes. No slice
 * splits a grain, so the sizes of the parts of a string add up to its size.
 */
import { type Bytes, bytes } from './bytes.ts';
import type { Ms } from './units.ts';

/** `stored`: part of the dataset. `written`: the writes of a short period. */
export type GrainKind = 'stored' | 'written';

/**
 * `write` executes write commands. `save` and `load` use a snapshot file, `parse` loads a snapshot from a socket, and
 * `store` copies one from a socket to the disk. `flush` frees a dataset.
 */
export type BallastWork = 'write' | 'save' | 'load' | 'parse' | 'store' | 'flush' | 'fork';

/** What ballast costs on a host that has some. */
export interface Ballast {
  /** Blocks the process for this work on so many bytes. */
  spend(work: BallastWork, size: number): void;
  /** Begins this work, and returns how long it takes. The process stays free, and the caller waits. */
  begin(work: BallastWork, size: number): Ms;
  /** The number of keys that so many stored bytes stand for. */
  keysIn(size: number): number;
  /** The number of commands that so many written bytes stand for. */
  writesIn(size: number): number;
}

const CODE_FIRST = 0x100;
const GRAIN = /[\u0100-\uffff]/;
/** A size is a floating-point number with this many values for each doubling, so it is exact to 0.2 %. */
const STEPS = 512;
/** The smallest size that a grain can represent. */
export const GRAIN_BYTES_MIN: number = STEPS;

/** The largest grain that is not larger than `size`, which must be from `GRAIN_BYTES_MIN` to 2^50. */
export const grainOf = (kind: GrainKind, size: number): Bytes => {
  let [doublings, rest] = [0, size];
  for (; rest >= 2 * STEPS; doublings++) rest /= 2;
  const number = doublings * STEPS + Math.floor(rest) - STEPS;
  return bytes(String.fromCharCode(CODE_FIRST + 2 * number + (kind === 'written' ? 1 : 0)));
};

/** The size of the grain with this character code; 0 for a byte. */
export const grainBytes = (code: number): number => {
  if (code < CODE_FIRST) return 0;
  const number = (code - CODE_FIRST) >> 1;
  let size = STEPS + (number % STEPS);
  for (let doublings = Math.floor(number / STEPS); doublings > 0; doublings--) size *= 2;
  return size;
};

/** The index of the first grain; -1 if there is none. */
export const firstGrain = (text: Bytes): number => text.search(GRAIN);

/** The total size of the grains in `text`, or of those of one kind, each counted up to `eachMax`. */
export const ballastBytes = (text: Bytes, kind?: GrainKind, eachMax: number = Infinity): number => {
  let total = 0;
  for (let index = firstGrain(text); index >= 0 && index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code < CODE_FIRST || (kind !== undefined && (kind === 'written') !== (code % 2 === 1))) continue;
    total += Math.min(eachMax, grainBytes(code));
  }
  return total;
};

/** The size of `text`. Without `hasBallast` it is not searched for grains, which keeps other hosts fast. */
export const sizeOf = (text: Bytes, hasBallast: boolean): number =>
  hasBallast ? text.length + ballastBytes(text) : text.length;

/** The start of `text`, up to its second grain. */
export const upToOneGrain = (text: Bytes): Bytes => {
  const after = firstGrain(text) + 1;
  const second = after === 0 ? -1 : firstGrain(bytes(text.slice(after)));
  return second < 0 ? text : bytes(text.slice(0, after + second));
};
