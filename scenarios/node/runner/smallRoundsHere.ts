/**
 * A pool for `--why` that starts its workers only for a round of runs that is worth it. A new worker must load and
 * compile the simulator, which this thread has done for the original run.
 *
 * Always holds: the results are those that the workers would return.
 */
import { setImmediate } from 'node:timers/promises';
import type { JobPool } from '../io/workerPool.ts';

/** `run` does a job on this thread, until a round has more than `jobsMax` jobs or a time limit. */
export const smallRoundsHere = <Job, Result>(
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
      for (const [place, job] of jobs.entries()) {
        // Output and signals are handled between runs.
        await setImmediate();
        const result = await run(job);
        results.push(result);
        stop.onResult?.(result, place);
      }
      return results;
    },
    close: () => workers.close(),
  };
};
