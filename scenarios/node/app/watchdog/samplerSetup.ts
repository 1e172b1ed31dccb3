/** The memory layout and setup data that `sampler.ts` shares with its worker thread. */

/**
 * Indexes into the shared memory. `slice` is odd while a slice runs; `isAwake` is 0 while the thread sleeps. `isFull`
 * is 1 once a sample has found the memory limit exceeded.
 */
export const CELLS = { slice: 0, limitMs: 1, memoryMb: 2, isAwake: 3, isFull: 4 } as const;
export const CELL_COUNT = 5;

/**
 * The value that the sampler thread writes to the `slice` cell before it terminates a slice. Whichever thread changes
 * that cell first decides whether the slice completes.
 */
export const STOPPING = -1;

export interface SamplerSetup {
  readonly cells: Int32Array;
  /** The `Symbol.for` key under which the watched thread's global object holds the sampler's hooks. */
  readonly hook: string;
  /** The ID of the watched thread, or 0 for the main thread. */
  readonly threadId: number;
  /** The file with the watched thread's CPU time; null if the system has none. */
  readonly cpuFile: string | null;
}
