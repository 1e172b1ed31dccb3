/** Executes the runs of `check` on worker threads, within a time budget. */
import type { CheckPhase, CheckRunner } from '../../check/runs.ts';
import { Budget } from '../io/budget.ts';
import { type CustomModules, NO_CUSTOM_MODULES } from '../replay/customModules.ts';
import { type ScenarioPool, scenarioPool } from './scenarioPool.ts';

export interface RunsProgress {
  /** Called before the first run, and after each. `planned` counts the runs known so far, and grows with each batch. */
  update(done: number, planned: number): void;
  stop(): void;
}

export interface CheckRunsOptions {
  readonly workers: number;
  readonly progress?: RunsProgress;
  /** The time budget for all runs together, or null for no limit. */
  readonly budgetMs: number | null;
  readonly own?: CustomModules;
  readonly usesStore?: boolean;
}

export class CheckRuns {
  private readonly pool: ScenarioPool<'check'>;
  private readonly progress: CheckRunsOptions['progress'];
  private readonly budget: Budget;
  private phase: CheckPhase | null = null;
  private finished = 0;

  constructor({ workers, progress, budgetMs, own = NO_CUSTOM_MODULES, usesStore = false }: CheckRunsOptions) {
    this.pool = scenarioPool<'check'>({ planted: [], own, workers, usesStore });
    this.progress = progress;
    this.budget = new Budget(budgetMs);
  }

  /**
   * Runs a batch of `check` jobs within the time budget. The run without faults, and one run with a fault, happen even
   * if time is up.
   */
  readonly runner: CheckRunner = async (jobs, phase, done) => {
    const { budget, progress } = this;
    const needsOne = phase !== 'findings' && phase !== this.phase;
    const planned = this.finished + jobs.length;
    if (this.phase === null) progress?.update(0, planned);
    this.phase = phase;
    let started = 0;
    await this.pool.runSome(
      jobs.map((job) => ({ ...job, kind: 'check' })),
      {
        onResult: (outcome, index) => {
          done(index, outcome);
          this.finished++;
          progress?.update(this.finished, planned);
        },
        isOver: () => !(needsOne && started++ === 0) && budget.isOver(),
        endsAt: budget.hardDeadline,
        needsOne,
      },
    );
  };

  close(): Promise<void> {
    this.progress?.stop();
    return this.pool.close();
  }
}
