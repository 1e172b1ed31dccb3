/** A worker thread that runs the jobs of `npm run fidelity:binaries`. */
import { parentPort } from 'node:worker_threads';
import { type SweepJob, sweepRun } from './sweepRun.ts';

parentPort?.on('message', (job: SweepJob) => parentPort?.postMessage(sweepRun(job)));
