/**
 * The entry of both workers of the hosted page, so that the build has one simulator for them. The worker's name selects
 * its module.
 *
 * Always holds: that module gets every message once, in order, even one that arrived while it was loading.
 */
import type { WorkerName } from './startWorker.ts';

const MODULES: Readonly<Record<WorkerName, () => Promise<unknown>>> = {
  runs: () => import('./worker.ts'),
  sandbox: () => import('./sandboxWorker.ts'),
};

const early: unknown[] = [];

const keep = (event: MessageEvent<unknown>): void => {
  event.stopImmediatePropagation();
  early.push(event.data);
};

const deliver = (): void => {
  removeEventListener('message', keep);
  for (const data of early.splice(0)) dispatchEvent(new MessageEvent('message', { data }));
};

addEventListener('message', keep);
MODULES[self.name as WorkerName]().then(deliver, reportError);
