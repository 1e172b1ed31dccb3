/**
 * `faultline worker`: executes runs from a Redis queue until it is stopped. If a worker dies, its runs go to another
 * worker. On SIGINT or SIGTERM it finishes its active runs first.
 */
import { hostname } from 'node:os';
import { Worker } from 'bullmq';
import type { Redis } from 'ioredis';
import { ConfigError } from '../../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { appsOf } from '../../options/appFlags.ts';
import { binariesOf } from '../../options/binaryFlags.ts';
import { type ExploreFlags, parseExploreFlags } from '../../options/exploreOptions.ts';
import { localize, translate } from '../../../node/io/language.ts';
import { differentBinaries } from '../../../node/runner/customCodeHashes.ts';
import { resolveCustomModules } from '../../../node/runner/loadCustomModules.ts';
import { plural } from '../../../node/io/tables.ts';
import type { QueuedJob } from './queuePool.ts';
import {
  OutageTracker,
  type RedisAddress,
  connectTo,
  parseRedisAddress,
  withServerContext,
} from './redisConnection.ts';
import { RunThread } from './runThread.ts';
import {
  PREFIX,
  type WorkerCapabilities,
  activeSearches,
  capabilitiesOf,
  queueName,
  recordRejection,
  sendWorkerHeartbeat,
} from './sharedSearch.ts';
import type { ExploreResult } from '../../../node/runner/exploreJob.ts';
import { interrupted } from '../../output/terminal.ts';

export type WorkerFlags = Pick<
  ExploreFlags,
  'workers' | 'module' | 'property' | 'app' | 'mocks' | 'addOn' | 'quiet' | 'binary' | 'binaryModule'
>;

/** The duration of BullMQ's job lock. A dead worker's runs are requeued shortly after the lock expires. */
const LOCK_MS = 6000;
const STALLED_CHECK_MS = 3000;
/** How often a job may stall. This is effectively unlimited, because losing a worker must not fail a run. */
const STALLS_MAX = 1_000_000;
const HEARTBEAT_MS = 2000;

export const workerCommand = async (target: string, flags: WorkerFlags): Promise<number> => {
  const address = parseRedisAddress(target, 'worker');
  const { workers, modules, property, quiet } = parseExploreFlags(flags);
  const own = { ...(await resolveCustomModules(modules, property)), ...binariesOf(flags), apps: await appsOf(flags) };
  const client = await connectTo(address);
  const log = (text: string): void => {
    if (!quiet) process.stderr.write(`${text}\n`);
  };
  const threads = Array.from({ length: workers }, () => new RunThread(client, own));
  const capabilities = capabilitiesOf(own);
  const worker = new Worker<QueuedJob, ExploreResult>(
    queueName(capabilities),
    ({ data }) => (threads.find(({ isFree }) => isFree) as RunThread).run(data),
    {
      connection: client,
      prefix: PREFIX,
      concurrency: workers,
      name: hostname(),
      lockDuration: LOCK_MS,
      stalledInterval: STALLED_CHECK_MS,
      maxStalledCount: STALLS_MAX,
    },
  );
  // Ignore errors: clients reconnect automatically, and a run that was reassigned meanwhile is just executed twice.
  worker.on('error', () => undefined);
  log(translate`accepting runs from ${address.shown} with ${plural(workers, 'thread')}`);
  try {
    // Wait for the connection, because closing it while it is still opening raises an error too late to handle.
    await worker.waitUntilReady();
    await heartbeatUntilStopped(client, capabilities, () => threads.every(({ isFree }) => isFree), address);
    log(translate`finishing current runs before exiting; interrupt again to exit immediately`);
    // No handler remains for a second signal, so it terminates the process immediately.
    await worker.close();
    return 0;
  } finally {
    // Close the worker before its threads, so that an interrupted run is requeued and does not count as failed.
    await worker.close(true);
    await Promise.all(threads.map((thread) => thread.close()));
    client.disconnect();
  }
};

/**
 * Sends heartbeats until SIGINT or SIGTERM. Rejects with `ConfigError` if this worker matches none of the active
 * searches, or if Redis becomes unusable.
 */
const heartbeatUntilStopped = async (
  client: Redis,
  capabilities: WorkerCapabilities,
  isIdle: () => boolean,
  address: RedisAddress,
): Promise<void> => {
  const absence = new OutageTracker(client, address.shown, (text) =>
    process.stderr.write(`faultline: ${localize(text)}\n`),
  );
  const look = async (): Promise<void> => {
    if (absence.overdue !== null) throw new ConfigError(absence.overdue);
    if (absence.isUnavailable) return;
    await sendWorkerHeartbeat(client, queueName(capabilities), hostname());
    if (!isIdle()) return;
    const searches = await activeSearches(client);
    const [other] = searches;
    if (other === undefined || searches.has(queueName(capabilities))) return;
    const reason = describeMismatch(capabilities, other[1]);
    await recordRejection(client, other[0], String(said`worker ${hostname()} was rejected: ${reason}`));
    throw new ConfigError(said`worker: rejected: ${reason}`);
  };
  let beat: NodeJS.Timeout | undefined;
  const unable = new Promise<never>((_, reject) => {
    const onBeat = (): void =>
      void look().catch((error: unknown) => {
        if (error instanceof ConfigError) reject(error);
        else if (String(error).includes('NOPERM')) reject(withServerContext(error, address));
      });
    beat = setInterval(onBeat, HEARTBEAT_MS);
    onBeat();
  });
  try {
    await Promise.race([interrupted(), unable]);
  } finally {
    clearInterval(beat);
  }
};

/** Describes how a worker's build, binaries or custom code differ from those that a search requires. */
const describeMismatch = (capabilities: WorkerCapabilities, wanted: WorkerCapabilities): Sentence => {
  if (capabilities.build !== wanted.build)
    return said`it runs build ${capabilities.build}, but the search requires ${wanted.build}`;
  const binaries = differentBinaries(capabilities.own, wanted.own);
  if (binaries !== null) return said`it has ${binaries[0]}, but the search has ${binaries[1]}`;
  const plain = (flag: string): string => flag.replace(/^--app [\w.-]+=(?=.)/, '--app ');
  const lacking = wanted.own.find(({ hash }) => !capabilities.own.some((own) => own.hash === hash));
  const surplus = capabilities.own.find(({ hash }) => !wanted.own.some((own) => own.hash === hash));
  if (lacking === undefined) return said`the search does not use ${plain(surplus?.flag ?? '')}`;
  return surplus === undefined
    ? said`the search requires ${plain(lacking.flag)}`
    : said`the code of its ${plain(surplus.flag)} differs from the search's ${plain(lacking.flag)}`;
};
