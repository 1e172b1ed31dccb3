/**
 * Worker threads for everything that runs many seeds: `run --seeds`, `--why`, `explore`, `check` and Faultline's API.
 */
import type { RunGate } from '../../check/runRequirements.ts';
import { builtProgram } from '../../../engine/node/packageRoot.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import type { ExperimentRun } from '../../../sim/search/why/experimentRunner.ts';
import type { RunObservation } from '../../../sim/model/results/experiments.ts';
import type { CaseOutcome } from '../../check/caseRun.ts';
import type { CheckJob } from '../../check/runs.ts';
import { WorkerPool } from '../io/workerPool.ts';
import type { CampaignRun } from './campaignRun.ts';
import type { ExploreJob, ExploreResult } from './exploreJob.ts';
import type { RunnerSetup } from './runner.ts';
import type { SeedResult } from './seedResult.ts';

/** The initial data of every worker. Jobs refer to a scenario by index, so that it is copied only once. */
export interface SeedSetup extends RunnerSetup {
  readonly scenarios: readonly ResolvedScenario[];
}

interface SeedJobBase {
  readonly scenario: number;
  readonly seed: number;
}

/** The job and result types for each use of the pool. */
export interface SeedTasks {
  readonly campaign: {
    readonly job: SeedJobBase & { readonly kind: 'campaign'; readonly verify: boolean; readonly gate?: RunGate | null };
    readonly result: CampaignRun;
  };
  readonly report: { readonly job: SeedJobBase & { readonly kind: 'report' }; readonly result: SeedResult };
  readonly check: { readonly job: CheckJob & { readonly kind: 'check' }; readonly result: CaseOutcome };
  readonly trial: { readonly job: ExperimentRun & { readonly kind: 'trial' }; readonly result: RunObservation | null };
  readonly explore: { readonly job: ExploreJob; readonly result: ExploreResult };
}

export type SeedPool<Task extends keyof SeedTasks> = WorkerPool<SeedTasks[Task]['job'], SeedTasks[Task]['result']>;

export const seedPool = <Task extends keyof SeedTasks>(setup: SeedSetup, workers: number): SeedPool<Task> =>
  new WorkerPool({ program: builtProgram('seedWorker'), setup, workers });
