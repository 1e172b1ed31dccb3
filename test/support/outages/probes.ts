/** The clients whose state after an outage is compared. The same code runs on real servers and in the simulation. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Cluster, Redis } from 'ioredis';
import { createClient, createCluster, createSentinel } from 'redis';
import { ADVISED } from '../../../scenarios/node/script/everyFault/advisedOptions.ts';

interface Address {
  readonly host: string;
  readonly port: number;
}

/** Where a deployment is, in the terms of `sim`. */
export type Place =
  | { readonly url: string }
  | { readonly sentinel: { readonly name: string; readonly sentinels: Address[] } }
  | { readonly nodes: Address[] };

const ignore = (): void => {};
const backoff = (times: number): number => Math.min(times * 100, 2000);

/**
 * The options of ioredis and of node-redis. `tuned` has what a sweep advises for a client that stays broken, and
 * `bounded` what it advises for one that lets its callers wait. `impatient` gives up after 30 s.
 */
const OPTIONS = {
  default: [{}, {}],
  noKeepAlive: [{ keepAlive: 0 }, { socket: { keepAlive: false } }],
  tuned: [
    {
      socketTimeout: 5000,
      failoverDetector: true,
      reconnectOnError: (error: Error) => error.message.includes('READONLY') && (2 as const),
    },
    { pingInterval: 1000, socket: { socketTimeout: 5000, reconnectStrategy: backoff } },
  ],
  bounded: [
    {
      socketTimeout: ADVISED.socketTimeout.value,
      commandTimeout: ADVISED.commandTimeout.value,
      maxRetriesPerRequest: ADVISED.maxRetriesPerRequest.value,
      retryStrategy: backoff,
    },
    {
      disableOfflineQueue: true,
      pingInterval: ADVISED.pingInterval.value,
      socket: { socketTimeout: ADVISED.socketTimeout.value, reconnectStrategy: backoff },
    },
  ],
  impatient: [
    { retryStrategy: (times: number) => (times > 60 ? null : 500) },
    { socket: { reconnectStrategy: (times: number) => (times > 60 ? (false as const) : 500) } },
  ],
  oneRetry: [
    { retryStrategy: (times: number) => (times > 1 ? null : 50) },
    { socket: { reconnectStrategy: (times: number) => (times > 0 ? (false as const) : 50) } },
  ],
} as const;

export type OptionsName = keyof typeof OPTIONS;
export type ProbeName = `${'ioredis' | 'node-redis'} ${OptionsName} ${'writer' | 'subscriber'}`;

/** The keys share one slot. */
export const KEY = '{b}';
const ATTEMPT_MS = 10_000;
const PAUSE_MS = 250;
export const WORKS = 'works';

interface Client {
  set(key: string, value: string): Promise<unknown>;
  listen(channel: string, onMessage: () => void): Promise<unknown>;
  close(): unknown;
}

const openIoredis = (place: Place, options: object): Redis | Cluster =>
  'nodes' in place
    ? new Cluster(place.nodes, { redisOptions: options }).on('error', ignore)
    : ('url' in place ? new Redis(place.url, options) : new Redis({ ...place.sentinel, ...options })).on(
        'error',
        ignore,
      );

const ioredis = (place: Place, options: object): Client => {
  const client = openIoredis(place, options);
  return {
    set: (key, value) => client.set(key, value),
    listen: (channel, onMessage) => (client.on('message', onMessage), client.subscribe(channel)),
    close: () => client.disconnect(),
  };
};

const nodeRedis = async (place: Place, options: object): Promise<Client> => {
  const created =
    'nodes' in place
      ? createCluster({ rootNodes: place.nodes.map((socket) => ({ socket })), defaults: options })
      : 'url' in place
        ? createClient({ ...place, ...options })
        : createSentinel({
            name: place.sentinel.name,
            sentinelRootNodes: place.sentinel.sentinels,
            nodeClientOptions: options,
          });
  const client = await (created as ReturnType<typeof createClient>).on('error', ignore).connect();
  return {
    set: (key, value) => client.set(key, value),
    listen: (channel, onMessage) => client.subscribe(channel, onMessage),
    close: () => client.isOpen && client.destroy(),
  };
};

/** Resolves to `works`, `hangs`, or the error without its addresses. */
const outcomeOf = async (call: Promise<unknown>, limitMs: number): Promise<string> => {
  const timer = new AbortController();
  const outcome = await Promise.race([
    call.then(
      () => WORKS,
      (error: NodeJS.ErrnoException) =>
        `rejects: ${error.code ?? (error.message.replace(/[\w.-]+:\d+/g, 'ADDRESS') || error.constructor.name)}`,
    ),
    sleep(limitMs, 'hangs', timer).catch(() => ''),
  ]);
  timer.abort();
  return outcome;
};

export interface Probe {
  readonly name: ProbeName;
  /** Makes the call that meets the outage. A subscriber has none. */
  first(limitMs: number): Promise<string>;
  /** Tries until the client works or the time is over, and returns its last outcome. */
  last(limitMs: number): Promise<string>;
  close(): unknown;
}

export const openProbe = async (name: ProbeName, place: Place): Promise<Probe> => {
  const [library, optionsName, role] = name.split(' ') as [string, OptionsName, string];
  const [ofIoredis, ofNodeRedis] = OPTIONS[optionsName];
  const client = library === 'ioredis' ? ioredis(place, ofIoredis) : await nodeRedis(place, ofNodeRedis);
  const write = (limitMs: number): Promise<string> => outcomeOf(client.set(KEY, name), limitMs);
  const repeat = async (attempt: () => Promise<string>, limitMs: number): Promise<string> => {
    for (const endMs = performance.now() + limitMs; ; await sleep(PAUSE_MS)) {
      const outcome = await attempt();
      if (outcome === WORKS || performance.now() > endMs) return outcome;
    }
  };
  if (role === 'writer') {
    await client.set(KEY, name);
    return { name, first: write, last: (limitMs) => repeat(() => write(ATTEMPT_MS), limitMs), close: client.close };
  }
  let hasReceived = false;
  await client.listen(name, () => (hasReceived = true));
  const last = async (limitMs: number): Promise<string> => {
    const publisher = openIoredis(place, { socketTimeout: 5000 });
    const publish = async (): Promise<string> => {
      await outcomeOf(publisher.publish(name, ''), ATTEMPT_MS);
      await sleep(PAUSE_MS);
      return hasReceived ? WORKS : 'receives nothing';
    };
    return repeat(publish, limitMs).finally(() => publisher.disconnect());
  };
  return { name, first: async () => WORKS, last, close: client.close };
};
