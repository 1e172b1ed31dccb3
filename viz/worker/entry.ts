/**
 * The shared entry point of the hosted web UI's two workers, so that the build contains the simulator only once. The
 * worker's name selects its module.
 *
 * Invariant: the selected module receives every message once and in order, including messages that arrive while it
 * loads.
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
