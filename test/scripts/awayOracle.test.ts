/** Tests the faults in which Redis is away, full or empty, with generated clients that wait, crash or give up. */
import assert from 'node:assert/strict';
import { Redis } from 'ioredis';
import { createClient } from 'redis';
import { expect, test } from 'vitest';
import type { EveryFaultOptions, SimulateError, Simulation, SweepFault } from '../../scenarios/api/test.ts';
import { RandomStreams } from '../../sim/base/random/streams.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { PROMPT, ignore } from './clients.ts';
import { capturePrinted, failureOf, run } from './helpers.ts';

capturePrinted();
const KINDS = ['full', 'restarted', 'down', 'frozen', 'emptied'] as const;

interface Context {
  readonly sim: Simulation;
  readonly isFixed: boolean;
  readonly key: string;
  /** A number from 0 to 1 that varies the defect. */
  readonly part: number;
  /** Connects a client that answers in time, unless the options prevent that. The remedy ignores them. */
  connect(options?: object): Promise<Redis>;
}

interface Defect {
  readonly exposedBy: readonly SweepFault[];
  readonly options?: EveryFaultOptions;
  start(context: Context): Promise<() => unknown>;
}

const reading =
  (optionsOf: (context: Context) => object): Defect['start'] =>
  async (context) => {
    const redis = await context.connect(optionsOf(context));
    return () => redis.get(context.key);
  };

const DEFECTS: Readonly<Record<string, Defect>> = {
  'waits for as long as Redis is away': {
    exposedBy: ['down', 'frozen'],
    start: reading(() => ({ commandTimeout: undefined, maxRetriesPerRequest: null })),
  },
  'waits for a reply without a timeout': {
    exposedBy: ['frozen'],
    start: reading(() => ({ commandTimeout: undefined, socketTimeout: undefined })),
  },
  'waits for attempts that get further apart': {
    exposedBy: ['down', 'frozen'],
    start: reading(({ part }) => ({
      commandTimeout: undefined,
      retryStrategy: (times: number) => Math.min(50 * 2 ** times, 14_000 + part * 12_000),
    })),
  },
  'gives up after 40 attempts': {
    exposedBy: ['down', 'restarted'],
    start: reading(() => ({ retryStrategy: (times: number) => (times > 40 ? null : 1000) })),
  },
  'waits with node-redis': {
    exposedBy: ['frozen'],
    start: async ({ sim, isFixed, key }) => {
      const socket = { socketTimeout: 5000, reconnectStrategy: 200 };
      const options = isFixed ? { socket, pingInterval: 1000, disableOfflineQueue: true } : {};
      const redis = await createClient({ url: sim.url, ...options })
        .on('error', ignore)
        .connect();
      return () => redis.get(key);
    },
  },
  'retries in a loop of its own': {
    exposedBy: ['down', 'frozen'],
    start: async ({ sim, connect, isFixed, key }) => {
      const redis = await connect();
      const read = (left: number): Promise<unknown> =>
        redis
          .get(key)
          .catch((error) => (left === 0 ? Promise.reject(error) : sim.sleep(200).then(() => read(left - 1))));
      return () => read(isFixed ? 2 : Infinity);
    },
  },
  'crashes on a write that it does not await': {
    exposedBy: ['down', 'frozen', 'full', 'restarted'],
    start: async ({ connect, isFixed, key }) => {
      const redis = await connect();
      return () => void redis.set(key, 1).then(ignore, isFixed ? ignore : undefined);
    },
  },
  'has a mistake on the path of a timeout': {
    exposedBy: ['frozen'],
    start: async ({ connect, isFixed, key }) => {
      const [redis, defaults] = [await connect(), (isFixed ? { page: '' } : undefined) as { page: string }];
      return () => redis.get(key).catch(({ message }) => (message === 'Command timed out' ? defaults.page : null));
    },
  },
  'reports a refused write as done': {
    exposedBy: ['full'],
    start: async ({ connect, isFixed, key }) => {
      const redis = await connect();
      return async () => {
        const [[error] = []] = (await redis.pipeline().set(key, 1).exec()) ?? [];
        if (error && isFixed) throw error;
        assert.equal(await redis.get(key), '1');
      };
    },
  },
  'has no fallback for a write to its cache': {
    exposedBy: ['down', 'frozen', 'full', 'restarted'],
    options: { optional: true },
    start: async ({ connect, isFixed, key }) => {
      const redis = await connect();
      return async () => (
        await redis.get(`${key}:other`).catch(ignore),
        redis.set(key, 1).catch(isFixed ? ignore : undefined)
      );
    },
  },
  'creates its group only once': {
    exposedBy: ['emptied'],
    start: async ({ connect, isFixed, key }) => {
      const redis = await connect();
      const create = () => redis.xgroup('CREATE', key, 'workers', 0, 'MKSTREAM');
      const read = () => redis.xreadgroup('GROUP', 'workers', 'w', 'STREAMS', key, '>');
      await create();
      return () => read().catch((error) => isFixed && error.message.startsWith('NOGROUP') && create().then(read));
    },
  },
  'loads its script again while the server loads': {
    exposedBy: ['restarted'],
    start: async ({ connect, isFixed, key }) => {
      const [redis, script] = [await connect({ enableReadyCheck: false }), 'return 1'];
      const sha = (await redis.script('LOAD', script)) as string;
      redis.on('ready', () => redis.script('LOAD', script).catch(ignore));
      return () =>
        redis.evalsha(sha, 1, key).catch((error) => (isFixed ? redis.eval(script, 1, key) : Promise.reject(error)));
    },
  },
};

const random = new RandomStreams(SEED).named('clients while Redis is away');
const names = Object.keys(DEFECTS);
const applications = Array.from({ length: fewerInCi(8, 1) * names.length }, (_, index) => ({
  defect: names[index % names.length] ?? '',
  key: `${random.pick(['cart', 'user'])}:${random.below(1000)}`,
  part: random.below(1000) / 1000,
  seed: 1 + random.below(1000),
  // Its data is gone under `emptied`, which must neither fail a remedy nor hide a defect.
  needsSetUp: random.below(2) === 0,
  hasWorker: random.below(2) === 0,
}));

const bodyOf =
  ({ defect, needsSetUp, hasWorker, ...rest }: (typeof applications)[number], isFixed: boolean) =>
  async (sim: Simulation) => {
    const open = (options: object) => new Redis(sim.url, options).on('error', ignore);
    const connect = async (own = {}) => {
      const redis = open({ ...PROMPT, ...(isFixed ? {} : own) });
      return (await redis.ping(), redis);
    };
    const [{ start, options }, other] = [DEFECTS[defect] as Defect, open(PROMPT)];
    await other.rpush('rates', 1);
    if (hasWorker) {
      const worker = open({ maxRetriesPerRequest: null });
      const consume = (): unknown => worker.blpop('jobs', 2).then(consume, () => sim.sleep(500).then(consume));
      consume();
    }
    const work = await start({ ...rest, sim, isFixed, connect });
    const surrounded = async () => (await work(), needsSetUp && other.lset('rates', 0, 1).catch(ignore));
    return (await sim.everyFault(surrounded, { kinds: KINDS, ...options })).status;
  };

test.for(applications)('an application that $defect fails with exactly its faults', async (application) => {
  const error = await failureOf(bodyOf(application, false), { seeds: [application.seed] });
  // One failure stands for both down and frozen.
  const headings = (error as SimulateError).failures.map(({ fault }) => fault);
  const found = new Set([...headings, ...(/^\d\. down and frozen \(/m.test(error.message) ? ['frozen'] : [])]);
  expect([...found].sort(), error.message).toEqual(DEFECTS[application.defect]?.exposedBy);
});

test.for(applications)('the remedy of an application that $defect passes', (application) =>
  expect(run(bodyOf(application, true), { seeds: [application.seed] })).resolves.toBeUndefined(),
);
