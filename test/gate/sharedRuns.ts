/** Checks whose budget is a number of runs instead of a time. */
import { type CaseOutcome, runFaultCase } from '../../scenarios/check/caseRun.ts';
import {
  type CheckDeploymentOptions,
  type DeploymentCheck,
  checkDeployment,
} from '../../scenarios/check/checkDeployment.ts';
import type { CheckRunner } from '../../scenarios/check/runs.ts';
import type { DeploymentFile } from '../../sim/index.ts';

/** Caches the outcome of each run, so that many checks can share it. */
export class SharedRuns {
  private readonly outcomes = new Map<string, CaseOutcome>();
  /** The number of runs that the latest check requested. */
  asked = 0;

  /** Checks the deployment with at most `budget` runs. The rest are skipped, as if the time had run out. */
  check(file: DeploymentFile, options: CheckDeploymentOptions, budget = Infinity): Promise<DeploymentCheck> {
    this.asked = 0;
    const runner: CheckRunner = (jobs, _phase, done) => {
      for (const [index, { scenario, seed }] of jobs.entries()) {
        if (this.asked++ >= budget) continue;
        const key = JSON.stringify([scenario, seed]);
        const outcome = this.outcomes.get(key) ?? runFaultCase(scenario, seed);
        this.outcomes.set(key, outcome);
        done(index, outcome);
      }
      return Promise.resolve();
    };
    return checkDeployment([file], { seeds: 1, findings: false, withinMs: 10_000, ...options, runner });
  }
}
