/**
 * The Redis keys that coordinate a distributed search alongside BullMQ's jobs: the active searches, their setups, and
 * the rejected workers.
 *
 *     faultline:searches          for each queue, the build and code that workers need; renewed during a search
 *     faultline:setup:HASH        the scenarios, under the hash that jobs refer to
 *     faultline:refused:QUEUE     rejected workers, until the search has reported them to its user
 *
 * Invariant: code and binaries are never sent through Redis. Each machine loads its own copy, and both sides compare
 * hashes. Each combination of Faultline build and custom code has its own queue, so a worker never gets a job that
 * needs different code.
 */
import { createHash } from 'node:crypto';
import type { Redis } from 'ioredis';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import { readSavedRun, saveRun } from '../../../index.ts';
import type { AppSpec } from '../../../node/runtime/spec.ts';
import { buildName } from '../../../node/io/buildName.ts';
import {
  type AppSettings,
  type CustomCodeHash,
  appCodeHash,
  appSettings,
  customCodeHashes,
} from '../../../node/runner/customCodeHashes.ts';
import type { CustomModules } from '../../../node/replay/customModules.ts';
import type { SeedSetup } from '../../../node/runner/seedPool.ts';
import { TEXT, like, listOf, record } from '../../../../sim/base/schema/stored.ts';
import { readAs } from '../../../../sim/base/schema/readField.ts';
import { generated } from '../../../../sim/base/schema/field.ts';

export const PREFIX: string = 'faultline';
const SEARCHES: string = `${PREFIX}:searches`;
/** A search or worker without a heartbeat for this long is considered gone. */
const SILENT_MS_MAX = 30_000;
/** How long setups and results stay in Redis, so that a search can be resumed the next day. */
export const KEPT_SECONDS: number = 24 * 3600;
const REFUSED_SECONDS = 600;
const DIGITS = 16;
const LIST_MAX = 1000;

/** The Faultline build and custom code that a worker has, or that a search requires. */
export interface WorkerCapabilities {
  readonly build: string;
  readonly own: readonly CustomCodeHash[];
}

export const capabilitiesOf = (own: CustomModules): WorkerCapabilities => ({
  build: buildName(),
  own: customCodeHashes(own),
});

const digest = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, DIGITS);

export const queueName = ({ build, own }: WorkerCapabilities): string =>
  `runs-${build}${own.length === 0 ? '' : `-${digest(hashes(own).join())}`}`;

const hashes = (own: readonly CustomCodeHash[]): readonly string[] =>
  own.map(({ flag, hash }) => `${flag.split(' ')[0] ?? ''} ${hash}`).sort();

const nowOf = async (client: Redis): Promise<number> => Number((await client.time())[0]) * 1000;

/** Sends the search's heartbeat, which tells workers that it is active and what it requires. */
export const announce = async (client: Redis, capabilities: WorkerCapabilities): Promise<void> => {
  await client.hset(SEARCHES, queueName(capabilities), JSON.stringify({ ...capabilities, at: await nowOf(client) }));
};

/** Unregisters the search. Any other search on the same queue registers again with its next heartbeat. */
export const withdraw = async (client: Redis, capabilities: WorkerCapabilities): Promise<void> => {
  await client.hdel(SEARCHES, queueName(capabilities));
};

/** Returns the requirements of the active searches by queue name, and removes searches whose heartbeat expired. */
export const activeSearches = async (client: Redis): Promise<ReadonlyMap<string, WorkerCapabilities>> => {
  const now = await nowOf(client);
  const all = Object.entries(await client.hgetall(SEARCHES)).map(
    ([queue, text]) => [queue, JSON.parse(text) as WorkerCapabilities & { readonly at: number }] as const,
  );
  const silent = all.filter(([, { at }]) => now - at > SILENT_MS_MAX).map(([queue]) => queue);
  if (silent.length > 0) await client.hdel(SEARCHES, ...silent);
  return new Map(all.filter(([queue]) => !silent.includes(queue)));
};

const workersKey = (queue: string): string => `${PREFIX}:workers:${queue}`;

/** Sends a worker's heartbeat. CLIENT LIST would show workers too, but managed servers and ACLs often forbid it. */
export const sendWorkerHeartbeat = async (client: Redis, queue: string, machine: string): Promise<void> => {
  const now = await nowOf(client);
  await client.zadd(workersKey(queue), now, machine);
  await client.expire(workersKey(queue), KEPT_SECONDS);
};

/** The number of machines with a recent heartbeat. */
export const countMachines = async (client: Redis, queue: string): Promise<number> =>
  client.zcount(workersKey(queue), (await nowOf(client)) - SILENT_MS_MAX, '+inf');

export const recordRejection = async (client: Redis, queue: string, worker: string): Promise<void> => {
  await client
    .multi()
    .rpush(`${PREFIX}:refused:${queue}`, worker)
    .expire(`${PREFIX}:refused:${queue}`, REFUSED_SECONDS)
    .exec();
};

/** Returns and removes the messages about rejected workers. Avoids MULTI, which is not retried after a failover. */
export const takeRejections = async (client: Redis, queue: string): Promise<readonly string[]> => {
  const key = `${PREFIX}:refused:${queue}`;
  const workers = await client.lrange(key, 0, -1);
  if (workers.length > 0) await client.ltrim(key, workers.length, -1);
  return workers;
};

/** Serialises the setup of a search for `publish`, without its custom code. */
export const setupText = ({ scenarios, planted, own: { apps = [] } }: SeedSetup): string =>
  JSON.stringify({
    scenarios: scenarios.map((scenario) => saveRun(scenario, 0, '')),
    planted,
    apps: apps.map((app) => ({ code: appCodeHash(app).hash, settings: appSettings(app, scenarios) })),
  });

/** Returns the hash by which jobs refer to a serialised setup. */
export const setupName = (text: string): string => digest(text);

export const publish = async (client: Redis, text: string): Promise<void> => {
  await client.set(`${PREFIX}:setup:${setupName(text)}`, text, 'EX', KEPT_SECONDS);
};

/**
 * Fetches a search's setup (its scenarios and settings) from Redis, and adds this worker's custom code. Rejects with
 * `ScenarioError` if the setup has expired or is unusable.
 */
export const fetchSetup = async (client: Redis, name: string, own: CustomModules): Promise<SeedSetup> => {
  const text = await client.get(`${PREFIX}:setup:${name}`);
  if (text === null) throw new ScenarioError(said`the search has expired after a day of inactivity`);
  const app = generated('', (item, path): AppSpec => {
    const { code, settings } = readAs<{ readonly code: string; readonly settings: AppSettings }>(APP, item, path);
    const ours = (own.apps ?? []).find((candidate) => appCodeHash(candidate).hash === code);
    if (ours === undefined) throw new ScenarioError(said`${path}: this application was not passed to this worker`);
    return { ...ours, ...settings };
  });
  const { apps, ...setup } = readAs<Omit<SeedSetup, 'own'> & { readonly apps: readonly AppSpec[] }>(
    record({
      scenarios: listOf(
        generated('', (item, path) => readSavedRun(item, path).scenario),
        LIST_MAX,
      ),
      planted: listOf(TEXT, LIST_MAX),
      apps: listOf(app, LIST_MAX),
    }),
    JSON.parse(text),
    'setup',
  );
  return { ...setup, own: { ...own, apps } };
};

const APP = like({ code: '', settings: { name: '', instances: 0, zone: '', env: {}, restart: '' } });

/** If a job throws an `ApplicationError`, its BullMQ failure reason starts with this prefix. */
export const APPLICATION_ERROR_PREFIX = 'application: ';
