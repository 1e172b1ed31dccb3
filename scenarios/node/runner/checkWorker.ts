/** A worker thread of `faultline check`: gets one run at a time, and replies with its outcome. */
import { parentPort, workerData } from 'node:worker_threads';
import { runCheckCell } from '../../check/cellRun.ts';
import type { CheckJob } from '../../check/checkDeployment.ts';
import type { AppSpec } from '../app/appSpec.ts';
import { NOTHING_OWN, loadOwn } from './ownModules.ts';

export interface CheckSetup {
  readonly apps: readonly AppSpec[];
}

const { apps } = workerData as CheckSetup;
/** Compiled once for all runs of this thread. */
const own = loadOwn({ ...NOTHING_OWN, apps });

parentPort?.on('message', async ({ scenario, seed, hasApps }: CheckJob) => {
  const { workloads } = await own;
  parentPort?.postMessage(runCheckCell(scenario, seed, hasApps ? workloads : []));
});
