/** Makes the runs of a check on worker threads, within a budget of time. */
import { builtProgram } from '../../../engine/node/packageRoot.ts';
import type { CellOutcome } from '../../check/cellRun.ts';
import type { CheckJob, CheckPhase, CheckRunner } from '../../check/checkDeployment.ts';
import type { AppSpec } from '../app/appSpec.ts';
import { Budget } from '../io/budget.ts';
import type { CheckSetup } from './checkWorker.ts';
import { progressBar } from '../../cli/output/progress.ts';
import { WorkerPool } from '../io/workerPool.ts';

export interface CheckRunsOptions {
  readonly workers: number;
  /** No progress is shown. */
  readonly quiet: boolean;
  /** For all runs together; null: as long as they take. */
  readonly budgetMs: number | null;
  readonly apps?: readonly AppSpec[];
}

/** What the progress bar counts. */
const NOUNS: Readonly<Record<CheckPhase, string>> = { baseline: 'runs with nothing broken', faults: 'runs', findings: 'runs of findings' };

export class CheckRuns {
  private readonly pool: WorkerPool<CheckJob, CellOutcome>;
  private readonly quiet: boolean;
  private readonly budget: Budget;

  constructor({ workers, quiet, budgetMs, apps = [] }: CheckRunsOptions) {
    this.pool = new WorkerPool({ program: builtProgram('checkWorker'), setup: { apps } satisfies CheckSetup, workers });
    this.quiet = quiet;
    this.budget = new Budget(budgetMs);
  }

  /** However small the budget is, the baseline and one fault are run. */
  readonly runner: CheckRunner = async (jobs, phase, done) => {
    const { budget } = this;
    const needsOne = phase !== 'findings';
    const bar = progressBar(jobs.length, this.quiet, NOUNS[phase]);
    let started = 0;
    let finished = 0;
    await this.pool.runSome(jobs, {
      onResult: (outcome, index) => {
        bar.update(++finished);
        done(index, outcome);
      },
      isOver: () => !(needsOne && started++ === 0) && budget.isOver(), endsAt: budget.givenUpAt, needsOne,
    }).finally(() => bar.stop());
  };

  close(): Promise<void> {
    return this.pool.close();
  }
}
