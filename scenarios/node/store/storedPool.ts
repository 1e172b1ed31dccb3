/**
 * A pool that takes results from the store, and passes only the other jobs to its workers.
 *
 * Always holds: a key covers everything that a worker gets: the built code, its setup and the whole job. A result is
 * stored as soon as it arrives. A job that throws or is given up leaves nothing.
 */
import { buildName } from '../io/buildName.ts';
import type { JobPool, Stop } from '../io/workerPool.ts';
import { keyOf } from './keyOf.ts';
import { ResultStore } from './resultStore.ts';

/** So many jobs are looked up ahead. A budget must not be spent on looking up jobs that it will never reach. */
const BATCH_JOBS = 1000;

/** `setup`: what decides the results besides the built code and the job. */
export const storedPool = <Job, Result>(pool: JobPool<Job, Result>, setup: unknown): JobPool<Job, Result> => {
  const store = ResultStore.open();
  if (store === undefined) return pool;
  // The format of the files is that of V8.
  const common = keyOf([buildName(), process.versions.v8, setup]);

  const runSome = async (jobs: readonly Job[], stop: Stop<Result>): Promise<readonly (Result | undefined)[]> => {
    const results = new Array<Result | undefined>(jobs.length).fill(undefined);
    const finish = (result: Result, place: number): void => {
      results[place] = result;
      stop.onResult?.(result, place);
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
