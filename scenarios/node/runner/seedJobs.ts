/** Executes the jobs of `seedPool.ts` inside a worker. */
import { verification } from '../../../sim/run/run.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { faultCase } from '../../check/caseRun.ts';
import { applyGate } from '../../check/runRequirements.ts';
import { campaignRun } from './campaignRun.ts';
import { runExploreJob } from './exploreJob.ts';
import type { LoadedCustomModules } from './loadCustomModules.ts';
import { runnerOf } from './runner.ts';
import type { SeedSetup, SeedTasks } from './seedPool.ts';
import { runSeed } from './seedResult.ts';
import { observeTrial } from './trials.ts';
import { describeDifference } from './verify.ts';
import { runEachAsync } from './runAsync.ts';

export type SeedTask = SeedTasks[keyof SeedTasks];

/** Executes one job. `own` holds the setup's custom modules, already loaded. */
export const runSeedJob = (
  { scenarios, planted, own: modules }: SeedSetup,
  own: LoadedCustomModules,
  job: SeedTask['job'],
): SeedTask['result'] | Promise<SeedTask['result']> => {
  const { parts } = own;
  if (job.kind === 'check')
    return runEachAsync(
      faultCase(
        job.scenario,
        job.seed,
        job.hasApps ? parts : { ...parts, workloads: [] },
        job.endsEarly,
        !job.sendsAll,
      ),
    );
  const runner = runnerOf(own, planted);
  if (job.kind === 'trial') return observeTrial(runner.run, job);
  const scenario = scenarios[job.scenario] as ResolvedScenario;
  switch (job.kind) {
    case 'report':
      return runSeed(scenario, job.seed, parts, planted);
    case 'campaign':
      return campaignRun(
        job.seed,
        async () => applyGate(await runner.run(scenario, job.seed), job.gate ?? null),
        async () => {
          const verified = job.verify
            ? await runEachAsync(verification(scenario, job.seed, { ...parts, bugs: planted }))
            : null;
          return verified === null || verified.equal ? [] : [describeDifference(verified, modules.apps)];
        },
      );
    default:
      return runExploreJob(runner, scenario, job);
  }
};
