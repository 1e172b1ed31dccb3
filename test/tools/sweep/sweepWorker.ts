/** A worker thread of the sweep. */
import { parentPort } from 'node:worker_threads';
import { type SweepJob, sweepRun } from './sweepRun.ts';

parentPort?.on('message', (job: SweepJob) => parentPort?.postMessage(sweepRun(job)));
