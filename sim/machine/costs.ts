/**
 * The cost of a turn in nanoseconds of virtual time, multiplied by a process's `slow`. The values are those of a
 * current server core, on which Redis serves about 100 000 simple commands a second.
 */
import type { CostKind } from '../../engine/host.ts';

/** Waking up, polling, and ending the turn. */
export const TURN_NANOS = 4000;

export const COST_NANOS: Readonly<Record<CostKind, number>> = Object.freeze({
  command: 2000,
  byte: 1,
  keyLoaded: 1000,
  keySaved: 800,
  keyFreed: 1500,
  /** For scripts: that of a small machine, so that a run with an endless script ends sooner. */
  instruction: 100,
  element: 60,
});

/** Reading or writing one byte of a file in the kernel's cache. */
export const FILE_BYTE_NANOS = 1;

/** Starting a child. */
export const CHILD_START_NANOS = 500_000;
/** A child works so much before time passes for it. */
export const CHILD_SLICE_CHUNKS_MAX = 512;
export const CHILD_SLICE_BYTES_MAX: number = 128 * 1024;
/** Compressing and writing one byte of a snapshot, at about 200 MB/s. */
export const CHILD_BYTE_NANOS = 5;
/** So that every slice of a child takes some time. */
export const CHILD_SLICE_NANOS_MIN = 10_000;
