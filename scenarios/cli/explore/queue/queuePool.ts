/**
 * A job pool of remote workers. The search adds jobs to a BullMQ queue, and `faultline worker` executes them.
 *
 *     add ──> waiting ──> active ──> result
 *                ^          │
 *                └── the worker died: BullMQ requeues the job
 *
 * Invariant: results are returned in job order, whichever worker produced them. A job's ID is a hash of its content, so
 * a resumed search reuses existing results. Jobs that Redis has lost are added again.
 */
import { createHash } from 'node:crypto';
import { Queue, QueueEvents } from 'bullmq';
import type { Redis } from 'ioredis';
import { ConfigError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import { ApplicationError } from '../../../../sim/applications/applicationError.ts';
import { FAULTLINE } from '../../../../sim/base/text/command.ts';
import { escapeControls, localize } from '../../../node/io/language.ts';
import type { ExploreProgress } from '../../output/progress.ts';
import type { JobPool, StopConditions } from '../../../node/io/workerPool.ts';
import { JobBatch } from './jobBatch.ts';
import {
  OutageTracker,
  type RedisAddress,
  connectTo,
  isAborted,
  parseRedisAddress,
  withServerContext,
} from './redisConnection.ts';
import {
  APPLICATION_ERROR_PREFIX,
  KEPT_SECONDS,
  PREFIX,
  type WorkerCapabilities,
  announce,
  capabilitiesOf,
  countMachines,
  publish,
  queueName,
  setupName,
  setupText,
  takeRejections,
  withdraw,
} from './sharedSearch.ts';
import { type ExploreJob, type ExploreResult } from '../../../node/runner/exploreJob.ts';
import type { SeedSetup } from '../../../node/runner/seedPool.ts';

/** The search's heartbeat interval, short enough that workers never consider the search dead. */
const HEARTBEAT_MS = 5000;
/** The number of attempts per job. A run that crashes this many worker threads fails the search. */
const ATTEMPTS = 3;
/** The maximum length of BullMQ's event stream. Results whose events were missed are found by polling. */
const EVENTS_KEPT = 1000;
const ID_DIGITS = 32;

export interface QueuedJob {
  readonly setup: string;
  readonly job: ExploreJob;
}

export class QueuePool implements JobPool<ExploreJob, ExploreResult> {
  private readonly address: RedisAddress;
  private readonly client: Redis;
  private readonly queue: Queue<QueuedJob, ExploreResult>;
  private readonly events: QueueEvents;
  private readonly capabilities: WorkerCapabilities;
  private readonly setup: string;
  private readonly progress: ExploreProgress;
  private readonly absence: OutageTracker;
  private readonly beat: NodeJS.Timeout;
  /** The messages already printed, so that each is printed only once. */
  private readonly printedMessages: Set<string> = new Set();
  private jobs: readonly ExploreJob[] = [];
  private round: JobBatch | null = null;
  /** The IDs of completed jobs. These jobs stay in Redis until the search has saved their results. */
  private done: readonly string[] = [];
  private machines = 0;
  /** Whether no result has arrived since the last heartbeat. */
  private isQuiet = false;

  constructor(address: RedisAddress, client: Redis, setup: SeedSetup, progress: ExploreProgress) {
    this.address = address;
    this.client = client;
    this.capabilities = capabilitiesOf(setup.own);
    this.setup = setupText(setup);
    this.progress = progress;
    this.absence = new OutageTracker(client, address.shown, (text) => this.say(localize(text)));
    const options = { connection: client, prefix: PREFIX };
    this.queue = new Queue(queueName(this.capabilities), { ...options, streams: { events: { maxLen: EVENTS_KEPT } } });
    this.events = new QueueEvents(queueName(this.capabilities), options);
    // Ignore connection errors: clients reconnect automatically, and `onHeartbeat` fails the round if they cannot.
    this.queue.on('error', () => undefined);
    this.events.on('error', () => undefined);
    this.events.on('completed', ({ jobId, returnvalue }) => {
      this.isQuiet = false;
      this.round?.recordResult(jobId, returnvalue as unknown as ExploreResult);
    });
    this.events.on('failed', ({ jobId, failedReason }) => this.onJobFailed(jobId, failedReason));
    this.beat = setInterval(() => void this.onHeartbeat().catch(() => undefined), HEARTBEAT_MS);
  }

  /** Waits for the event stream and announces the search. Must be called before the first run. */
  async begin(): Promise<void> {
    await this.events.waitUntilReady();
    await this.announceSearch();
  }

  async runSome(
    jobs: readonly ExploreJob[],
    stop: StopConditions<ExploreResult>,
  ): Promise<readonly (ExploreResult | undefined)[]> {
    // The caller has saved the previous results by now, so their jobs can be removed.
    await this.removeJobs(this.done);
    const ids = jobs.map((job) => this.idOf(job));
    const round = new JobBatch(ids, stop);
    const { endsAt = null } = stop;
    const timer =
      endsAt === null ? undefined : setTimeout(() => this.onDeadline(round), Math.max(0, endsAt - performance.now()));
    this.jobs = jobs;
    this.round = round;
    try {
      if (!round.isOver)
        this.enqueue(round, jobs).catch((error: unknown) => {
          // If a lost connection aborted the commands, `onHeartbeat` enqueues the jobs again.
          if (!isAborted(error)) round.fail(withServerContext(error, this.address));
        });
      return await round.results;
    } finally {
      clearTimeout(timer);
      this.round = null;
      this.done = ids.filter((id) => !round.pending.has(id));
      await this.removeJobs([...round.pending.keys()]);
    }
  }

  async close(): Promise<void> {
    clearInterval(this.beat);
    await this.removeJobs([...this.done, ...(this.round?.pending.keys() ?? [])]);
    if (this.isWritable) await withdraw(this.client, this.capabilities).catch(() => undefined);
    await Promise.allSettled([this.queue.close(), this.events.close()]);
    this.client.disconnect();
  }

  /** Whether the server accepts writes. While it does not, any command would block until it is back. */
  private get isWritable(): boolean {
    return !this.absence.isUnavailable;
  }

  private idOf(job: ExploreJob): string {
    // Exclude the deadline from the job's ID.
    const what = JSON.stringify(job, (name, value: unknown) => (name === 'endsAtWall' ? undefined : value));
    return createHash('sha256').update(setupName(this.setup)).update(what).digest('hex').slice(0, ID_DIGITS);
  }

  /** Enqueues the pending jobs that Redis does not have yet, and collects the results of jobs already finished. */
  private async enqueue(round: JobBatch, jobs: readonly ExploreJob[]): Promise<void> {
    const setup = setupName(this.setup);
    await this.queue.addBulk(
      [...round.pending].map(([id, [index = 0]]) => ({
        name: 'run',
        data: { setup, job: jobs[index] as ExploreJob },
        opts: {
          jobId: id,
          attempts: ATTEMPTS,
          removeOnComplete: { age: KEPT_SECONDS },
          removeOnFail: { age: KEPT_SECONDS },
        },
      })),
    );
    await Promise.all(
      [...round.pending.keys()].map(async (id) => {
        const job = await this.queue.getJob(id);
        if (job?.finishedOn === undefined) return;
        if (job.returnvalue === null) this.onJobFailed(id, job.failedReason);
        else round.recordResult(id, job.returnvalue);
      }),
    );
  }

  /**
   * Called when the time budget ends. If the round has no result yet and no worker is connected, fails the round, which
   * would otherwise wait forever.
   */
  private onDeadline(round: JobBatch): void {
    if (this.machines === 0 && round.isEmpty)
      round.fail(new ConfigError(said`--budget: time ran out before any worker connected to ${this.address.shown}`));
    round.resolveIfOver();
  }

  private onJobFailed(id: string, reason: string): void {
    if (this.round?.pending.has(id) !== true) return;
    this.round.fail(
      reason.startsWith(APPLICATION_ERROR_PREFIX)
        ? new ApplicationError(reason.slice(APPLICATION_ERROR_PREFIX.length))
        : new Error(`a run crashed ${ATTEMPTS} workers: ${reason}`),
    );
  }

  /** Removes jobs from the queue. Active jobs cannot be removed; their results are ignored when they arrive. */
  private async removeJobs(ids: readonly string[]): Promise<void> {
    if (this.isWritable) await Promise.allSettled(ids.map((id) => this.queue.remove(id)));
  }

  private async onHeartbeat(): Promise<void> {
    const { round, jobs } = this;
    const { overdue } = this.absence;
    if (overdue !== null)
      round?.fail(new ConfigError(said`${overdue}; with --resume FILE, a search continues from its last round`));
    if (!this.isWritable) return;
    await this.announceSearch();
    // BullMQ events can be lost, and Redis can lose all its data. So if no result has arrived since the last heartbeat,
    // add the pending jobs again and poll for their results.
    if (round !== null && this.round === round && this.isQuiet) await this.enqueue(round, jobs);
    this.isQuiet = true;
    round?.resolveIfOver();
  }

  private async announceSearch(): Promise<void> {
    await publish(this.client, this.setup);
    await announce(this.client, this.capabilities);
    this.machines = await countMachines(this.client, queueName(this.capabilities));
    this.progress.setMachines(this.machines);
    if (this.machines === 0)
      this.say(
        localize(said`waiting for workers: run ${FAULTLINE} worker ${this.address.shown} on one or more machines`),
      );
    for (const worker of await takeRejections(this.client, queueName(this.capabilities)))
      this.say(escapeControls(worker));
  }

  private say(text: string): void {
    if (!this.printedMessages.has(text)) process.stderr.write(`faultline: ${text}\n`);
    this.printedMessages.add(text);
  }
}

/** Opens a job pool on `target`, the address given to `--queue`. Rejects with `ConfigError` if Redis is unusable. */
export const openQueue = async (target: string, setup: SeedSetup, progress: ExploreProgress): Promise<QueuePool> => {
  const address = parseRedisAddress(target, '--queue');
  const pool = new QueuePool(address, await connectTo(address), setup, progress);
  try {
    await pool.begin();
  } catch (error) {
    await pool.close();
    throw withServerContext(error, address);
  }
  return pool;
};
