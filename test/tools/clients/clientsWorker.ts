/** A worker thread that simulates an application of `scenarios/clients`, and replies with its last line of output. */
import { parentPort } from 'node:worker_threads';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import type { AppSpec } from '../../../scenarios/node/runtime/spec.ts';
import { appWorkloads } from '../../../scenarios/node/app/appWorkload.ts';
import { runAsync } from '../../../scenarios/node/runner/runAsync.ts';

export interface ClientJob {
  readonly scenario: ResolvedScenario;
  readonly app: AppSpec;
  readonly seed: number;
}

parentPort?.on('message', async ({ scenario, app, seed }: ClientJob) => {
  const { apps = [] } = await runAsync(scenario, seed, { workloads: appWorkloads(app) });
  parentPort?.postMessage(apps[0]?.output.at(-1)?.text ?? '');
});
