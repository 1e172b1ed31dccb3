/** A thread of `seedPool.ts`. It loads the user's modules once, then replies to each job with its result. */
import { parentPort, workerData } from 'node:worker_threads';
import { loadCustomModules } from './loadCustomModules.ts';
import { type SeedTask, runSeedJob } from './seedJobs.ts';
import type { SeedSetup } from './seedPool.ts';

const setup = workerData as SeedSetup;
const loading = loadCustomModules(setup.own);

parentPort?.on('message', async (job: SeedTask['job']) =>
  parentPort?.postMessage(await runSeedJob(setup, await loading, job)),
);
