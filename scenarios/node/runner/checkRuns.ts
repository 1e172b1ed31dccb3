/** Makes the runs of a check on worker threads, within a budget of time. */
import type { CheckPhase, CheckRunner } from '../../check/runs.ts';
import { Budget } from '../io/budget.ts';
import { NOTHING_OWN, type OwnModules } from './ownModules.ts';
import { type ScenarioPool, scenarioPool } from './scenarioPool.ts';

export interface CheckRunsOptions {
  readonly workers: number;
  /** Starts the display of progress for a round of runs. */
  readonly progress?: (total: number, phase: CheckPhase) => { update(done: number): void; stop(): void };
  /** For all runs together; null: as long as they take. */
  readonly budgetMs: number | null;
  readonly own?: OwnModules;
  readonly usesStore?: boolean;
}

export class CheckRuns {
  private readonly pool: ScenarioPool<'check'>;
  private readonly progress: CheckRunsOptions['progress'];
  private readonly budget: Budget;
  private phase: CheckPhase | null = null;
  /** Runs of this phase, in all its rounds. */
  private finished = 0;

  constructor({ workers, progress, budgetMs, own = NOTHING_OWN, usesStore = false }: CheckRunsOptions) {
    this.pool = scenarioPool<'check'>({ planted: [], own, workers, usesStore });
    this.progress = progress;
    this.budget = new Budget(budgetMs);
  }

  /** However small the budget is, the baseline and one fault are run. */
  readonly runner: CheckRunner = async (jobs, phase, done) => {
    const { budget } = this;
    const needsOne = phase !== 'findings' && phase !== this.phase;
    if (phase !== this.phase) this.finished = 0;
    this.phase = phase;
    const bar = this.progress?.(this.finished + jobs.length, phase);
    bar?.update(this.finished);
    let started = 0;
    await this.pool
      .runSome(
        jobs.map((job) => ({ ...job, kind: 'check' })),
        {
          onResult: (outcome, index) => {
            bar?.update(++this.finished);
            done(index, outcome);
          },
          isOver: () => !(needsOne && started++ === 0) && budget.isOver(),
          endsAt: budget.givenUpAt,
          needsOne,
        },
      )
      .finally(() => bar?.stop());
  };

  close(): Promise<void> {
    return this.pool.close();
  }
}
