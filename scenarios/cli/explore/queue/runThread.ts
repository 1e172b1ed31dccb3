/** One thread of `faultline worker`. It keeps the setup of one search loaded between runs. */
import { UnrecoverableError } from 'bullmq';
import type { Redis } from 'ioredis';
import { ApplicationError } from '../../../../sim/applications/applicationError.ts';
import type { CustomModules } from '../../../node/replay/customModules.ts';
import type { QueuedJob } from './queuePool.ts';
import { APPLICATION_ERROR_PREFIX, fetchSetup } from './sharedSearch.ts';
import type { ExploreResult } from '../../../node/runner/exploreJob.ts';
import { type SeedPool, seedPool } from '../../../node/runner/seedPool.ts';

export class RunThread {
  isFree = true;
  private readonly client: Redis;
  private readonly own: CustomModules;
  private setup: string | null = null;
  private pool: SeedPool<'explore'> | null = null;

  constructor(client: Redis, own: CustomModules) {
    this.client = client;
    this.own = own;
  }

  /** Executes a job, and rejects if the run crashes the thread. Calls must not overlap. */
  async run({ setup, job }: QueuedJob): Promise<ExploreResult> {
    this.isFree = false;
    try {
      const pool = await this.poolFor(setup);
      const [result] = await pool.run([job]);
      return result as ExploreResult;
    } catch (error) {
      await this.close();
      // Do not retry an application error: it would recur on any other worker.
      throw error instanceof ApplicationError
        ? new UnrecoverableError(`${APPLICATION_ERROR_PREFIX}${error.message}`)
        : error;
    } finally {
      this.isFree = true;
    }
  }

  /** Terminates the thread, even in the middle of a run. The next run starts a new thread. */
  async close(): Promise<void> {
    const { pool } = this;
    this.pool = null;
    await pool?.close();
  }

  private async poolFor(setup: string): Promise<SeedPool<'explore'>> {
    if (this.pool !== null && this.setup === setup) return this.pool;
    await this.close();
    const pool = seedPool<'explore'>(await fetchSetup(this.client, setup, this.own), 1);
    this.setup = setup;
    this.pool = pool;
    return pool;
  }
}
