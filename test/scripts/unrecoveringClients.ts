/**
 * Generates applications with one planted way of not recovering. Each defect states the kinds of fault that expose it,
 * and has a remedy that recovers from all of them. Around it are things that real services have, chosen at random.
 */
import assert from 'node:assert/strict';
import { Redis, type RedisOptions } from 'ioredis';
import type { AcceptedFailure, SimulateOptions, Simulation } from '../../scenarios/api/test.ts';
import { RandomStreams } from '../../sim/base/random/streams.ts';
import { ignore } from './clients.ts';

type Options = Omit<RedisOptions, 'replyMapping'>;

type Deployment = 'standalone' | 'managed' | 'sentinel' | 'cluster';

const SURROUNDINGS = [
  'expiring keys',
  'a transaction',
  'a second client',
  'a twin client',
  'a lazy connection',
  'a poller',
  'a later write',
  'an accepted failure',
] as const;

export interface Application {
  readonly defect: keyof typeof DEFECTS;
  readonly deployment: Deployment;
  /** Whether the function hides its errors, so that only the wire shows the defect. */
  readonly swallows: boolean;
  readonly key: string;
  readonly retryMs: number;
  readonly pollMs: number;
  readonly seed: number;
  readonly surroundings: readonly (typeof SURROUNDINGS)[number][];
}

interface Context extends Application {
  readonly sim: Simulation;
  readonly isFixed: boolean;
  /** Connects a client that survives every fault, unless the options prevent that. */
  connect(options?: Options): Promise<Redis>;
  /** Sends a command, perhaps inside a transaction. */
  send(redis: Redis, name: 'set' | 'evalsha' | 'eval', ...args: readonly (string | number)[]): Promise<unknown>;
}

interface Defect {
  readonly deployments: readonly Deployment[];
  readonly exposedBy: readonly string[];
  /** Sets the application up, and returns its function. */
  start(context: Context): Promise<() => Promise<unknown>>;
}

const RESETS = ['requestLost', 'replyLost', 'resetTwice', 'restarted'];
const SCRIPT = "return redis.call('SET', KEYS[1], 1)";

const writing =
  (optionsOf: (context: Context) => Options): Defect['start'] =>
  async (context) => {
    const redis = await context.connect(context.isFixed ? {} : optionsOf(context));
    return () => context.send(redis, 'set', context.key, 1);
  };

const DEFECTS = {
  'never reconnects': {
    deployments: ['standalone'],
    exposedBy: RESETS,
    start: writing(() => ({ retryStrategy: () => null, socketTimeout: undefined })),
  },
  'gives up after a minute': {
    deployments: ['standalone'],
    exposedBy: ['restarted'],
    start: writing(({ retryMs }) => ({ retryStrategy: (count) => (count * retryMs > 60_000 ? null : retryMs) })),
  },
  'stays on a replica': {
    deployments: ['managed'],
    exposedBy: ['demoted'],
    start: writing(() => ({ reconnectOnError: null })),
  },
  'has no timeout': {
    deployments: ['managed', 'sentinel', 'cluster'],
    exposedBy: ['silent'],
    start: writing(() => ({ socketTimeout: undefined })),
  },
  'takes a broken handshake as final': {
    deployments: ['standalone'],
    exposedBy: ['resetTwice'],
    start: async ({ connect, isFixed, key, retryMs }) => {
      let isGreeting = false;
      const retryStrategy = () => (isGreeting && !isFixed ? null : retryMs);
      const redis = await connect({ retryStrategy, socketTimeout: undefined });
      redis.on('connect', () => (isGreeting = true)).on('ready', () => (isGreeting = false));
      return () => redis.set(key, 1);
    },
  },
  'loads its script once': {
    deployments: ['standalone'],
    exposedBy: ['restarted'],
    start: async ({ connect, send, isFixed, key }) => {
      const redis = await connect();
      const hash = (await redis.script('LOAD', SCRIPT)) as string;
      return () =>
        send(redis, 'evalsha', hash, 1, key).catch((error) =>
          isFixed ? send(redis, 'eval', SCRIPT, 1, key) : Promise.reject(error),
        );
    },
  },
  'does not subscribe again': {
    deployments: ['standalone'],
    exposedBy: ['resetTwice', 'restarted'],
    start: async ({ connect, isFixed, key }) => {
      const [redis, subscriber] = [await connect(), await connect({ autoResubscribe: isFixed })];
      await subscriber.subscribe('news');
      return () => redis.set(key, 1);
    },
  },
  'ends its consumer': {
    deployments: ['standalone'],
    exposedBy: ['restarted'],
    start: async ({ sim, connect, isFixed, key }) => {
      const [redis, consumer] = [await connect(), await connect({ maxRetriesPerRequest: 3 })];
      const consume = (): Promise<unknown> =>
        consumer.blpop('jobs', 2).then(consume, () => isFixed && sim.sleep(100).then(consume));
      void consume();
      await sim.sleep(10);
      return () => redis.set(key, 1);
    },
  },
  'ends its poller': {
    deployments: ['standalone'],
    exposedBy: ['restarted'],
    start: async ({ sim, connect, isFixed, key, pollMs }) => {
      const [redis, poller] = [await connect(), await connect({ maxRetriesPerRequest: 3 })];
      const next = () => sim.sleep(pollMs).then(poll);
      const poll = (): Promise<unknown> => poller.llen('outbox').then(next, () => isFixed && next());
      void next();
      return () => redis.set(key, 1);
    },
  },
  'never clears its flag': {
    deployments: ['standalone'],
    exposedBy: RESETS,
    start: async ({ connect, send, isFixed, key }) => {
      const redis = await connect({ socketTimeout: undefined });
      let isUp = true;
      redis.on('close', () => (isUp = false)).on('ready', () => (isUp ||= isFixed));
      return () => (isUp ? send(redis, 'set', key, 1) : Promise.reject(new Error('the cache is unavailable')));
    },
  },
  'has a lock without an expiry': {
    deployments: ['standalone'],
    exposedBy: ['replyLost'],
    start: async ({ connect, isFixed, key }) => {
      const redis = await connect({ socketTimeout: undefined });
      return async () => {
        const locked = await (isFixed ? redis.set('lock', 1, 'EX', 600, 'NX') : redis.set('lock', 1, 'NX'));
        if (locked === null) throw new Error('busy');
        await redis.set(key, 1).then(() => redis.del('lock'));
      };
    },
  },
  'remembers the owner of its key': {
    deployments: ['cluster'],
    exposedBy: ['demoted', 'primaryLost', 'resharded', 'silent'],
    start: async ({ sim, connect, isFixed, key }) => {
      const { url } = sim.node(`the primary of key ${key}`);
      const redis = isFixed ? await connect() : new Redis(url, { socketTimeout: 5000 }).on('error', ignore);
      await redis.ping();
      return () => redis.set(key, 1);
    },
  },
} satisfies Record<string, Defect>;

export const DEFECT_COUNT = Object.keys(DEFECTS).length;

export const generateApplications = (seed: number, count: number, isSurrounded = false): readonly Application[] => {
  const random = new RandomStreams(seed).named('unrecovering clients');
  const names = Object.keys(DEFECTS) as (keyof typeof DEFECTS)[];
  return Array.from({ length: count }, (_, index) => {
    const defect = names[index % names.length] as keyof typeof DEFECTS;
    return {
      defect,
      deployment: random.pick(DEFECTS[defect].deployments),
      swallows: random.below(2) === 0,
      key: `${random.pick(['cart', 'user', 'page'])}:${random.below(1000)}`,
      retryMs: random.pick([50, 200, 2000]),
      pollMs: random.pick([900, 20_000, 60_000]),
      seed: 1 + random.below(1000),
      surroundings: isSurrounded ? SURROUNDINGS.filter(() => random.below(2) === 0) : [],
    };
  });
};

export const exposingKinds = ({ defect }: Application): readonly string[] =>
  (DEFECTS[defect] as Defect).exposedBy.toSorted();

export const optionsOf = ({ deployment, seed }: Application): SimulateOptions => ({ deployment, seeds: [seed] });

/** Sets up what surrounds the function, which is all correct, and returns the function with it. */
const surround = async (context: Context, work: () => Promise<unknown>): Promise<() => Promise<unknown>> => {
  const { sim, connect, send, key, surroundings } = context;
  const has = (name: Application['surroundings'][number]) => surroundings.includes(name);
  const other = await connect({ maxRetriesPerRequest: null });
  const quietly = (call: Promise<unknown>) => call.catch(ignore);
  if (has('expiring keys')) await other.set('session', 1, 'EX', 30).then(() => other.set('profile', 1, 'EX', 86_400));
  if (has('a poller')) {
    const poller = await connect();
    const poll = (): unknown => quietly(poller.set('heartbeat', 1)).then(() => sim.sleep(700).then(poll));
    poll();
  }
  return async () => {
    if (has('expiring keys')) await quietly(Promise.all([other.get('session'), other.set('seen', 1, 'EX', 3600)]));
    if (has('a second client')) await quietly(other.sadd('audit', key));
    if (has('a twin client')) await quietly(send(other, 'set', key, 1));
    if (has('a later write')) setTimeout(() => quietly(other.set('flushed', 1)), 300);
    return work();
  };
};

const ACCEPTED = 'a receipt is missing';

/** Returns the entries that accept the failure which has nothing to do with the defect. */
export const acceptedIn = ({ surroundings }: Application): readonly AcceptedFailure[] =>
  surroundings.includes('an accepted failure') ? [{ fault: 'restarted', error: ACCEPTED, reason: 'known' }] : [];

/** Returns the body of a test. `underFaults` runs the function with a sweep or with one outage. */
export const bodyOf =
  (
    application: Application,
    isFixed: boolean,
    underFaults: (sim: Simulation, work: () => unknown) => Promise<unknown>,
  ) =>
  async (sim: Simulation): Promise<void> => {
    const { deployment, defect, swallows, retryMs, surroundings } = application;
    const connecting =
      (lazyConnect: boolean) =>
      async (own: Options = {}): Promise<Redis> => {
        const options = {
          socketTimeout: 5000,
          retryStrategy: () => retryMs,
          reconnectOnError: ({ message }: Error) => message.startsWith('READONLY'),
          ...own,
        } as never;
        const client =
          deployment === 'cluster'
            ? new Redis.Cluster(sim.nodes, { lazyConnect, redisOptions: options })
            : deployment === 'sentinel'
              ? new Redis({ ...sim.sentinel, lazyConnect, ...(options as object) })
              : new Redis(sim.url, { lazyConnect, ...(options as object) });
        (client as Redis).on('error', ignore);
        if (!lazyConnect) await new Promise((ready) => (client as Redis).once('ready', ready));
        return client as Redis;
      };
    const send: Context['send'] = async (redis, name, ...args) => {
      if (!surroundings.includes('a transaction')) return redis.call(name, ...args);
      const [[error] = []] = (await redis.multi([[name, ...args]]).exec()) ?? [];
      return error ? Promise.reject(error) : 'OK';
    };
    const context = { ...application, sim, isFixed, send, connect: connecting(false) };
    const own = await DEFECTS[defect].start({
      ...context,
      connect: connecting(surroundings.includes('a lazy connection')),
    });
    const quiet = () => (swallows ? own().catch(ignore) : own());
    const work = surroundings.length === 0 ? quiet : await surround(context, quiet);
    let hasRestarted = false;
    if (surroundings.includes('an accepted failure'))
      setInterval(() => {
        hasRestarted ||= sim.state().servers.every(({ kind, state }) => kind !== 'redis' || state === 'down');
      }, 3000);
    await underFaults(sim, work);
    assert.ok(!hasRestarted, ACCEPTED);
  };
