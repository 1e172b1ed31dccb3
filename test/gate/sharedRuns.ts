/** Checks whose budget is a number of runs instead of a time. */
import { type CaseOutcome, runFaultCase } from '../../scenarios/check/caseRun.ts';
import {
  type CheckDeploymentOptions,
  type DeploymentCheck,
  checkDeployment,
} from '../../scenarios/check/checkDeployment.ts';
import type { CheckRunner } from '../../scenarios/check/runs.ts';
import type { DeploymentFile } from '../../sim/index.ts';

/** Makes each run once, so that it can be judged many times. */
export class Runs {
  private readonly outcomes = new Map<string, CaseOutcome>();
  /** How many runs the last check has asked for. */
  asked = 0;

  /** `budget`: how many runs are made; the others are left out, as when time is over. */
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
