/** Executes the trial runs of a search for causes (`--why`). */
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { rethrowApplicationError } from '../../../sim/applications/applicationError.ts';
import type { AsyncRun } from '../../../sim/search/explore/shrink.ts';
import type { ExperimentRun, Trials } from '../../../sim/search/why/experimentRunner.ts';
import { observe } from '../../../sim/search/why/observation.ts';
import type { RunObservation } from '../../../sim/model/results/experiments.ts';
import { runAll } from '../io/workerPool.ts';
import { runnerFor } from './runner.ts';
import { type ScenarioPool, type ScenarioPoolOptions, scenarioPool } from './scenarioPool.ts';
import { lazyWorkerPool } from './lazyWorkerPool.ts';

interface TrialOptions extends ScenarioPoolOptions {
  /** The largest batch of `--why` experiments that runs on the current thread instead of starting workers. */
  readonly runsHereMax?: number;
}

/**
 * Runs one experiment of `--why`, a modified copy of the scenario, and returns what was observed in the run. Returns
 * null if the modified scenario cannot be set up.
 */
export const observeTrial = async (
  run: AsyncRun,
  { scenario, seed }: ExperimentRun,
): Promise<RunObservation | null> => {
  try {
    return observe(await run(scenario, seed));
  } catch (error) {
    rethrowApplicationError(error);
    if (error instanceof ScenarioError || error instanceof ConfigError) return null;
    throw error;
  }
};

const trialPool = (options: TrialOptions): ScenarioPool<'trial'> =>
  scenarioPool<'trial'>(options, (threads) =>
    lazyWorkerPool(threads, async (job) => observeTrial((await runnerFor(options)).run, job), options.runsHereMax ?? 0),
  );

/**
 * Runs each batch of `--why` experiments that `trials` yields, and returns the generator's result. Uses a worker pool,
 * or this thread if `where` has a `run` function. `onRun` receives the number of completed runs.
 */
export const runTrials = async <Result>(
  trials: Trials<Result>,
  where: TrialOptions | { readonly run: AsyncRun },
  onRun: (runs: number) => void = () => undefined,
): Promise<Result> => {
  const pool = 'run' in where ? null : trialPool(where);
  let runs = 0;
  try {
    let step = trials.next();
    while (step.done !== true) {
      const jobs = step.value.map((trial) => ({ ...trial, kind: 'trial' }) as const);
      const results = pool === null ? [] : [...(await runAll(pool, jobs, () => onRun(++runs)))];
      if ('run' in where)
        for (const job of jobs) {
          results.push(await observeTrial(where.run, job));
          onRun(++runs);
        }
      step = trials.next(results);
    }
    return step.value;
  } finally {
    await pool?.close();
  }
};
