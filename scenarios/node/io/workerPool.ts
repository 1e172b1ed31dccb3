/**
 * A pool of persistent worker threads, each of which runs one job at a time.
 *
 * Invariant: results are in job order, regardless of the number of workers and of which finishes first. Workers start
 * on demand and are reused, so their loaded and compiled code survives between rounds.
 */
import { Worker } from 'node:worker_threads';
import { revivedError } from '../../../sim/applications/applicationError.ts';

/**
 * The size of the young generation in each worker's heap. Most objects die young, so this larger size makes runs about
 * 10% faster (measured).
 */
const YOUNG_GENERATION_MB = 64;
/**
 * Limits each worker's address space for machine code. With V8's default of 512 MB, the process aborts if `ulimit -v`
 * does not allow that much.
 */
const CODE_RANGE_MB = 64;

export interface PoolOptions {
  /** The worker's script. It receives each job as a message, and replies with one message that holds the result. */
  readonly program: string | URL;
  /** The `workerData` that every worker receives at start. */
  readonly setup: unknown;
  readonly workers: number;
}

/** The conditions under which a pool stops before all jobs are done. Times are on the `performance.now()` clock. */
export interface StopConditions<Result> {
  /** Called with each result as it arrives, and the index of its job. */
  readonly onResult?: (result: Result, index: number) => void;
  /** Checked before each job. Once it returns true, no more jobs start, but running jobs are awaited. */
  readonly isOver?: () => boolean;
  /** The deadline at which running jobs are abandoned, or null for none. */
  readonly endsAt?: number | null;
  /** Whether to wait for at least one result, even past the deadline. */
  readonly needsOne?: boolean;
}

/** A pool that runs jobs, on local threads or on remote machines. */
export interface JobPool<Job, Result> {
  /** Returns the results in job order, with `undefined` for jobs that did not finish. Calls must not overlap. */
  runSome(jobs: readonly Job[], stop: StopConditions<Result>): Promise<readonly (Result | undefined)[]>;
  close(): Promise<void>;
}

/** Runs all the jobs on a pool, and returns their results in order. */
export const runAll = async <Job, Result>(
  pool: JobPool<Job, Result>,
  jobs: readonly Job[],
  onProgress?: (done: number) => void,
): Promise<readonly Result[]> => {
  let done = 0;
  return (await pool.runSome(jobs, { onResult: () => onProgress?.(++done) })) as readonly Result[];
};

export class WorkerPool<Job, Result> implements JobPool<Job, Result> {
  private readonly options: PoolOptions;
  private workers: Worker[] = [];

  constructor(options: PoolOptions) {
    this.options = options;
  }

  /** Runs every job. Rejects only if a worker throws, crashes or is terminated by `close`. Calls must not overlap. */
  run(jobs: readonly Job[], onProgress?: (done: number) => void): Promise<readonly Result[]> {
    return runAll(this, jobs, onProgress);
  }

  /** Runs every job, then terminates the workers. */
  runAndClose(jobs: readonly Job[], onProgress?: (done: number) => void): Promise<readonly Result[]> {
    return this.run(jobs, onProgress).finally(() => this.close());
  }

  /** Like `run`, but may stop early. Jobs that did not finish have an `undefined` result. */
  async runSome(
    jobs: readonly Job[],
    { onResult, isOver = () => false, endsAt = null, needsOne = false }: StopConditions<Result>,
  ): Promise<readonly (Result | undefined)[]> {
    while (this.workers.length < Math.min(this.options.workers, jobs.length)) this.workers.push(this.start());
    const results = new Array<Result | undefined>(jobs.length).fill(undefined);
    const busy = new Map<Worker, () => void>();
    let next = 0;
    let isLate = false;
    let hasResult = false;
    const giveUp = (): void => {
      isLate = true;
      if (hasResult || !needsOne) this.giveUp(busy);
    };
    const drive = (worker: Worker): Promise<void> =>
      new Promise((resolve, reject) => {
        let current = 0;
        const leave = (): void => {
          worker.off('message', onMessage).off('error', onError).off('exit', onExit);
          busy.delete(worker);
          resolve();
        };
        const giveWork = (): void => {
          current = next;
          if (current >= jobs.length || isOver()) return leave();
          next += 1;
          worker.postMessage(jobs[current]);
        };
        const onMessage = (result: Result): void => {
          results[current] = result;
          hasResult = true;
          onResult?.(result, current);
          giveWork();
          if (isLate) giveUp();
        };
        const onError = (error: unknown): void => reject(revivedError(error));
        const onExit = (status: number): void => reject(new Error(`a worker exited with status ${status}`));
        worker.on('message', onMessage).on('error', onError).on('exit', onExit);
        busy.set(worker, leave);
        giveWork();
      });
    const timer = endsAt === null ? undefined : setTimeout(giveUp, Math.max(0, endsAt - performance.now()));
    try {
      await Promise.all(this.workers.map(drive));
    } finally {
      clearTimeout(timer);
    }
    return results;
  }

  /** Terminates the workers that are still busy. New workers are started when more jobs arrive. */
  private giveUp(busy: ReadonlyMap<Worker, () => void>): void {
    for (const [worker, leave] of busy) {
      leave();
      this.workers = this.workers.filter((candidate) => candidate !== worker);
      void worker.terminate();
    }
  }

  /** Terminates all workers, even in the middle of a job. */
  async close(): Promise<void> {
    const { workers } = this;
    this.workers = [];
    await Promise.all(workers.map((worker) => worker.terminate()));
  }

  private start(): Worker {
    return new Worker(this.options.program, {
      workerData: this.options.setup,
      resourceLimits: { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB, codeRangeSizeMb: CODE_RANGE_MB },
    });
  }
}
