/**
 * The costs of a process's work in simulated nanoseconds, which are multiplied by its slowdown factor. The values fit a
 * current server core, on which Redis serves about 100 000 simple commands a second.
 */
import type { CostKind } from '../../../engine/host.ts';

/** The fixed CPU cost of one event loop iteration: waking up, polling and finishing. */
export const TURN_NANOS = 4000;

export const COST_NANOS: Readonly<Record<CostKind, number>> = Object.freeze({
  command: 2000,
  byte: 1,
  keyLoaded: 1000,
  keySaved: 800,
  keyFreed: 1500,
  /**
   * The cost of one Lua instruction. The value is deliberately high, as on a slow machine, so that simulating an
   * endless script needs fewer instructions and less real time.
   */
  instruction: 100,
  element: 60,
});

/** The cost of reading or writing one byte of a file in the page cache. */
export const FILE_BYTE_NANOS = 1;

/** The cost of starting a child process. */
export const CHILD_START_NANOS = 500_000;
/** The most output that a child process produces in one slice of work, before simulated time advances. */
export const CHILD_SLICE_CHUNKS_MAX = 512;
export const CHILD_SLICE_BYTES_MAX: number = 128 * 1024;
/** The cost of compressing and writing one byte of a snapshot, at about 200 MB/s. */
export const CHILD_BYTE_NANOS = 5;
/** The minimum cost of a child process's slice of work, so that simulated time always advances. */
export const CHILD_SLICE_NANOS_MIN = 10_000;
