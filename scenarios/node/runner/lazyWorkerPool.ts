/**
 * A pool for `--why` that runs small batches of jobs on the current thread, and starts workers only for large batches.
 * A new worker must load and compile the simulator, which this thread has already done.
 *
 * Invariant: a job gives the same result on this thread as on a worker.
 */
import { setImmediate } from 'node:timers/promises';
import type { JobPool } from '../io/workerPool.ts';

/**
 * Returns a pool that executes jobs on this thread with `run`, until a batch has a time limit or more than `jobsMax`
 * jobs. That batch and all later ones go to `workers`.
 */
export const lazyWorkerPool = <Job, Result>(
  workers: JobPool<Job, Result>,
  run: (job: Job) => Promise<Result>,
  jobsMax: number,
): JobPool<Job, Result> => {
  let usesWorkers = false;
  return {
    runSome: async (jobs, stop) => {
      usesWorkers ||= jobs.length > jobsMax || stop.isOver !== undefined || stop.endsAt !== undefined;
      if (usesWorkers) return workers.runSome(jobs, stop);
      const results: Result[] = [];
      for (const [index, job] of jobs.entries()) {
        // Yield to the event loop, so that output is written and signals are handled between runs.
        await setImmediate();
        const result = await run(job);
        results.push(result);
        stop.onResult?.(result, index);
      }
      return results;
    },
    close: () => workers.close(),
  };
};
