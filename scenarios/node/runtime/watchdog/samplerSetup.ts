/** The memory layout and setup data that `sampler.ts` shares with its worker thread. */

/**
 * Indexes into the memory shared with the watchdog thread. `slice` is odd while supervised work runs. `isAwake` is 0
 * while the watchdog sleeps. `isFull` is 1 once the memory limit has been exceeded.
 */
export const CELLS = { slice: 0, limitMs: 1, memoryMb: 2, isAwake: 3, isFull: 4 } as const;
export const CELL_COUNT = 5;

/**
 * The value that the watchdog thread writes to `CELLS.slice` before it terminates the running work. If the work
 * finishes and changes that cell first, it is not terminated.
 */
export const STOPPING = -1;
/**
 * The value of `CELLS.slice` after a termination. If that has ended only a run of microtasks, the work goes on. The value
 * is odd, so that the rest of the work is supervised too.
 */
export const STOPPED = -3;

export interface SamplerSetup {
  readonly cells: Int32Array;
  /** The `Symbol.for` key under which the watched thread's global object holds the sampler's hooks. */
  readonly hook: string;
  /** The ID of the watched thread, or 0 for the main thread. */
  readonly threadId: number;
  /** The file with the watched thread's CPU time; null if the system has none. */
  readonly cpuFile: string | null;
}
