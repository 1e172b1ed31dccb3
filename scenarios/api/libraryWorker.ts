/** A worker thread of the library: loads the user's modules once, then gets seeds one at a time and answers each with its result. */
import { parentPort, workerData } from 'node:worker_threads';
import { type LibrarySetup, runSeed } from './libraryRun.ts';
import { loadOwn } from '../node/runner/ownModules.ts';

const { scenario, modules, bugs } = workerData as LibrarySetup;
const own = loadOwn(modules);

parentPort?.on('message', async (seed: number) => parentPort?.postMessage(runSeed(scenario, seed, await own, bugs)));
