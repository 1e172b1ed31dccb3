/** Measures the memory of this thread, which applications share with the simulator. */
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

export const BYTES_PER_MB: number = 2 ** 20;

let collect: (() => void) | null = null;

/** The size of the heap at which Node aborts. */
export const heapLimitMb = (): number => getHeapStatistics().heap_size_limit / BYTES_PER_MB;

/** Returns the size of the heap and all buffers, including garbage. */
export const usedBytes = (): number => {
  const { used_heap_size: heap, external_memory: buffers } = getHeapStatistics();
  return heap + buffers;
};

/** Returns the size of the heap and all buffers without garbage. It forces full collections, which are slow. */
export const liveBytes = (): number => {
  collect ??= exposedCollector();
  // Collect twice, because the buffers that one collection frees are accounted for only when the next begins.
  collect();
  collect();
  return usedBytes();
};

/**
 * Obtains V8's `gc` function. `--expose-gc` affects every new context, so the flag is turned off again to hide `gc`
 * from applications.
 */
const exposedCollector = (): (() => void) => {
  const exposed = runInNewContext('globalThis.gc') as (() => void) | undefined;
  if (exposed !== undefined) return exposed;
  setFlagsFromString('--expose-gc');
  const made = runInNewContext('globalThis.gc') as (() => void) | undefined;
  setFlagsFromString('--no-expose-gc');
  return made ?? ((): void => {});
};
