/**
 * A worker thread of `npm run determinism`. It receives seeds, and replies with the trace hashes of two runs of each.
 */
import { parentPort } from 'node:worker_threads';
import { runTwice } from './runTwice.ts';

parentPort?.on('message', (seed: number) => parentPort?.postMessage(runTwice(seed)));
