/**
 * The worker pool of `check` and `--why`, whose jobs each have their own scenario. It decides which runs use the result
 * store, the on-disk cache of finished runs.
 *
 * Invariant: a scenario field that is left out of a result's cache key is also removed before the run, so it cannot
 * affect the cached result.
 */
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import type { JobPool } from '../io/workerPool.ts';
import { storedPool } from '../store/storedPool.ts';
import type { CustomModules } from '../replay/customModules.ts';
import type { RunnerSetup } from './runner.ts';
import { type SeedTasks, seedPool } from './seedPool.ts';

export type ScenarioPool<Task extends 'check' | 'trial'> = JobPool<SeedTasks[Task]['job'], SeedTasks[Task]['result']>;

export interface ScenarioPoolOptions extends RunnerSetup {
  readonly workers: number;
  /** Whether run results are cached on disk and reused. Only the CLI sets this option. */
  readonly usesStore?: boolean;
}

/**
 * Returns whether a run uses custom code or binaries, which cache keys do not cover, so that its result must not be
 * cached.
 */
const hasCustomCode = (own: CustomModules): boolean => Object.values(own).flat().some(Boolean);

/**
 * Returns whether the scenario has recordings of applications or external clients. Such runs bypass the on-disk cache,
 * because a recording may still contain the original passwords.
 */
const hasRecordings = ({ workload }: ResolvedScenario): boolean =>
  workload.apps !== undefined || workload.outside !== undefined;

/**
 * Returns the scenario without the fields that do not belong in a cache key: the real passwords, which only
 * applications need, and the importer's notes and warnings, which change with unrelated services in the file.
 */
const essential = (scenario: ResolvedScenario): ResolvedScenario => {
  const {
    redacted: _redacted,
    notes: _notes,
    phrases: _phrases,
    omissions: _omissions,
    leftOut: _leftOut,
    ...topology
  } = scenario.topology;
  return { ...scenario, topology: { ...topology, warnings: [] } };
};

/**
 * Creates the pool. `wrap` receives the pool of worker threads and may return another, such as one that runs small
 * batches on this thread. `wrap` is not called if the runs use custom code or binaries.
 */
export const scenarioPool = <Task extends 'check' | 'trial'>(
  { planted, own, workers, usesStore = false }: ScenarioPoolOptions,
  wrap: (threads: ScenarioPool<Task>) => ScenarioPool<Task> = (threads) => threads,
): ScenarioPool<Task> => {
  const setup = { scenarios: [], planted, own };
  const threads = seedPool<Task>(setup, workers);
  if (hasCustomCode(own)) return threads;
  const pool = wrap(threads);
  if (!usesStore) return pool;
  const stored = storedPool(pool, setup);
  return {
    runSome: (jobs, stop) =>
      jobs.some(({ scenario }) => hasRecordings(scenario))
        ? pool.runSome(jobs, stop)
        : stored.runSome(
            jobs.map((job) => ({ ...job, scenario: essential(job.scenario) })),
            stop,
          ),
    close: () => stored.close(),
  };
};
