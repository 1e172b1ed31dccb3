/** The workers of the hosted page. The one-file page has `startWorkerInline.ts` in the place of this module. */

export type WorkerName = 'runs' | 'sandbox';

export const startWorker = (name: WorkerName = 'runs'): Worker =>
  new Worker(new URL('./entry.ts', import.meta.url), { type: 'module', name });
