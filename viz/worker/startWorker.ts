/** Starts the workers of the hosted web UI. The single-file build replaces this module with `startWorkerInline.ts`. */

export type WorkerName = 'runs' | 'sandbox';

export const startWorker = (name: WorkerName = 'runs'): Worker =>
  new Worker(new URL('./entry.ts', import.meta.url), { type: 'module', name });
