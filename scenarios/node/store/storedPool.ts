/**
 * A job pool that returns cached results from the on-disk `ResultStore`, and passes only uncached jobs to its workers.
 *
 * Invariant: a key covers all of a worker's inputs: the built code, the setup and the whole job. A result is stored as
 * soon as it arrives. Nothing is stored for a job that throws or is abandoned.
 */
import { buildName } from '../io/buildName.ts';
import type { JobPool, StopConditions } from '../io/workerPool.ts';
import { keyOf } from './keyOf.ts';
import { ResultStore } from './resultStore.ts';

/** The number of jobs looked up in the store at a time, so that no time budget is spent on jobs that will never run. */
const BATCH_JOBS = 1000;

/**
 * Wraps a pool with the result store. `setup` is everything that affects results besides the built code and the job.
 */
export const storedPool = <Job, Result>(pool: JobPool<Job, Result>, setup: unknown): JobPool<Job, Result> => {
  const store = ResultStore.open();
  if (store === undefined) return pool;
  // The key includes V8's version, because results are stored in V8's serialisation format.
  const common = keyOf([buildName(), process.versions.v8, setup]);

  const runSome = async (
    jobs: readonly Job[],
    stop: StopConditions<Result>,
  ): Promise<readonly (Result | undefined)[]> => {
    const results = new Array<Result | undefined>(jobs.length).fill(undefined);
    const finish = (result: Result, jobIndex: number): void => {
      results[jobIndex] = result;
      stop.onResult?.(result, jobIndex);
    };
    for (let first = 0; first < jobs.length; first += BATCH_JOBS) {
      const missing: { readonly job: Job; readonly key: string; readonly place: number }[] = [];
      for (const [index, job] of jobs.slice(first, first + BATCH_JOBS).entries()) {
        const key = keyOf([common, job]);
        const stored = store.read(key);
        if (stored === undefined) missing.push({ job, key, place: first + index });
        else finish(stored as Result, first + index);
      }
      const onResult = (result: Result, index: number): void => {
        const { key, place } = missing[index] as (typeof missing)[number];
        store.write(key, result);
        finish(result, place);
      };
      const computed = await pool.runSome(
        missing.map(({ job }) => job),
        { ...stop, onResult, needsOne: stop.needsOne === true && first === 0 },
      );
      if (computed.includes(undefined)) break;
    }
    return results;
  };
  return { runSome, close: () => pool.close() };
};
