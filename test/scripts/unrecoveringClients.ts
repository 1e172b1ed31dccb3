/**
 * Generates applications with one planted way of not recovering. Each defect states the kinds of fault that expose it,
 * and has a remedy that recovers from all of them.
 */
import { Redis, type RedisOptions } from 'ioredis';
import type { SimulateOptions, Simulation } from '../../scenarios/api/test.ts';
import { RandomStreams } from '../../sim/base/random/streams.ts';
import { ignore } from './clients.ts';

type Options = Omit<RedisOptions, 'replyMapping'>;

type Deployment = 'standalone' | 'managed' | 'sentinel' | 'cluster';

export interface Application {
  readonly defect: keyof typeof DEFECTS;
  readonly deployment: Deployment;
  /** Whether the function hides its errors, so that only the wire shows the defect. */
  readonly swallows: boolean;
  readonly key: string;
  readonly retryMs: number;
  readonly seed: number;
}

interface Context extends Application {
  readonly sim: Simulation;
  readonly isFixed: boolean;
  /** Connects a client that survives every fault, unless the options prevent that. */
  connect(options?: Options): Promise<Redis>;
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
    return () => redis.set(context.key, 1);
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
    start: async ({ connect, isFixed, key }) => {
      const redis = await connect();
      const hash = (await redis.script('LOAD', SCRIPT)) as string;
      return () =>
        redis.evalsha(hash, 1, key).catch((error) => (isFixed ? redis.eval(SCRIPT, 1, key) : Promise.reject(error)));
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

export const generateApplications = (seed: number, count: number): readonly Application[] => {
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
      seed: 1 + random.below(1000),
    };
  });
};

export const exposingKinds = ({ defect }: Application): readonly string[] =>
  (DEFECTS[defect] as Defect).exposedBy.toSorted();

export const optionsOf = ({ deployment, seed }: Application): SimulateOptions => ({ deployment, seeds: [seed] });

/** Returns the body of a test without assertions. `underFaults` runs the function with a sweep or with one outage. */
export const bodyOf =
  (
    application: Application,
    isFixed: boolean,
    underFaults: (sim: Simulation, work: () => unknown) => Promise<unknown>,
  ) =>
  async (sim: Simulation): Promise<void> => {
    const { deployment, defect, swallows, retryMs } = application;
    const connect = async (own: Options = {}): Promise<Redis> => {
      const options = {
        socketTimeout: 5000,
        retryStrategy: () => retryMs,
        reconnectOnError: ({ message }: Error) => message.startsWith('READONLY'),
        ...own,
      } as never;
      const client =
        deployment === 'cluster'
          ? new Redis.Cluster(sim.nodes, { redisOptions: options })
          : deployment === 'sentinel'
            ? new Redis({ ...sim.sentinel, ...(options as object) })
            : new Redis(sim.url, options);
      await new Promise((ready) => (client as Redis).on('error', ignore).once('ready', ready));
      return client as Redis;
    };
    const work = await DEFECTS[defect].start({ ...application, sim, isFixed, connect });
    await underFaults(sim, () => (swallows ? work().catch(ignore) : work()));
  };
