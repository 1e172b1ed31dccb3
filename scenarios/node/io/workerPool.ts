/**
 * Worker threads that stay, and jobs for them, one at a time each.
 *
 * Always holds: results stand in the order of their jobs, whatever the number of workers and whoever finished first.
 * Workers start with the first jobs and are used again by later ones: what a worker has loaded and compiled is not
 * thrown away between rounds.
 */
import { Worker } from 'node:worker_threads';
import { revivedError } from '../../../sim/app/applicationError.ts';

/** Most of what a run allocates dies at once: a wider nursery collects it a tenth faster (measured). */
const YOUNG_GENERATION_MB = 64;
/** By default V8 reserves 512 MB of addresses for each worker's machine code, and aborts if `ulimit -v` refuses them. */
const CODE_RANGE_MB = 64;

export interface PoolOptions {
  /** The worker's program: it answers each message, a job, with one message, its result. */
  readonly program: string | URL;
  /** What every worker is started with. */
  readonly setup: unknown;
  readonly workers: number;
}

/** When a pool stops before all jobs are done. Times are those of `performance.now()`. */
export interface Stop<Result> {
  /** Hears each result at once, with its job's place. */
  readonly onResult?: (result: Result, place: number) => void;
  /** Asked before each job: true: no further one begins, those under way are waited for. */
  readonly isOver?: () => boolean;
  /** Jobs that still run then are given up; null: never. */
  readonly endsAt?: number | null;
  /** The first result is waited for, however long it takes. */
  readonly needsOne?: boolean;
}

/** Whatever runs jobs: threads here, or machines elsewhere. */
export interface JobPool<Job, Result> {
  /** Results in the order of the jobs; what was not done has none. Not twice at the same time. */
  runSome(jobs: readonly Job[], stop: Stop<Result>): Promise<readonly (Result | undefined)[]>;
  close(): Promise<void>;
}

/** Runs every job on any pool. */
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

  /**
   * Runs every job. Rejects only when a worker throws or breaks down, or is ended by `close`. Not twice at the same time.
   */
  run(jobs: readonly Job[], onProgress?: (done: number) => void): Promise<readonly Result[]> {
    return runAll(this, jobs, onProgress);
  }

  /** Runs every job, then ends the workers. */
  runAndClose(jobs: readonly Job[], onProgress?: (done: number) => void): Promise<readonly Result[]> {
    return this.run(jobs, onProgress).finally(() => this.close());
  }

  /** Like `run`, but it may stop early: what was not done has no result. */
  async runSome(
    jobs: readonly Job[],
    { onResult, isOver = () => false, endsAt = null, needsOne = false }: Stop<Result>,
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

  /** Ends the workers that still have a job; others take their places when there is more to do. */
  private giveUp(busy: ReadonlyMap<Worker, () => void>): void {
    for (const [worker, leave] of busy) {
      leave();
      this.workers = this.workers.filter((one) => one !== worker);
      void worker.terminate();
    }
  }

  /** Ends the workers, in the middle of a job if need be. */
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
