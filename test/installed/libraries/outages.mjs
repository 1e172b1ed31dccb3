/**
 * Each library is opened before an outage, and must do its ordinary work again afterwards. The libraries' own tests
 * open their workers inside the function, so a later call there gets new connections.
 */
import { quiet, waits } from './sweep.mjs';
import { test } from 'node:test';
import BeeQueue from 'bee-queue';
import Bottleneck from 'bottleneck';
import Bull from 'bull';
import * as bullmq from 'bullmq';
import { simulate } from 'faultline/test';
import * as groupmq from 'groupmq';
import { Redis } from 'ioredis';
import * as resque from 'node-resque';
import { RateLimiterRedis } from 'rate-limiter-flexible';
import { createClient } from 'redis';
import { Mutex } from 'redis-semaphore';
import Redlock from 'redlock';
import { RedisRateLimiter } from 'rolling-rate-limiter';
import RedisSMQ from 'rsmq';
import { lock } from 'simple-redis-mutex';

const OUTAGES = ['restarted', 'resetTwice', 'demoted', 'silent', 'resharded'];
const LATER_OUTAGES = ['down', 'frozen', 'emptied'];
const ALL = ['standalone', 'sentinel', 'cluster'];
/** The timeout exceeds the time for which a worker blocks. The detector makes idle subscribers follow a failover. */
const WATCHFUL = { socketTimeout: 15_000, failoverDetector: true };
/** What a sweep advises for a client that lets its callers wait. */
const BOUNDED = {
  socketTimeout: 5000,
  commandTimeout: 2000,
  maxRetriesPerRequest: 0,
  retryStrategy: (times) => Math.min(times * 100, 2000),
};
/** The libraries whose calls must not wait with those options. The others wait for a job, or have another client. */
const PROMPT = new Set(['bottleneck', 'rate-limiter-flexible', 'redis-semaphore', 'redlock', 'rolling-rate-limiter']);
/** What Bull and BullMQ require of a worker's connection. */
const PATIENT = { maxRetriesPerRequest: null, enableReadyCheck: false };

const ioredis = (sim, deployment, more) => {
  const options = { ...WATCHFUL, ...more };
  if (deployment === 'cluster') return quiet(new Redis.Cluster(sim.nodes, { redisOptions: options }));
  return quiet(new Redis({ ...(deployment === 'sentinel' ? sim.sentinel : sim.nodes[0]), ...options }));
};

/** Returns a handler for jobs, and a function that adds a job and waits until it has run. */
const jobs = (sim) => {
  const done = new Set();
  let count = 0;
  const roundTrip = (add) => async () => {
    const id = ++count;
    await add({ id });
    for (let waitedMs = 0; !done.has(id); waitedMs += 100) {
      if (waitedMs >= 90_000) throw new Error('the job did not run');
      await sim.sleep(100);
    }
  };
  return [async ({ id }) => void done.add(id), roundTrip];
};

/**
 * `open` returns the function to sweep. `accept` has the known failures of each deployment, and under `later` those of
 * `LATER_OUTAGES`.
 */
const recovers = (name, deployments, accept, open) => {
  for (const deployment of deployments)
    test(`${name} on ${deployment}`, () =>
      simulate({ deployment, saveTo: null }, async (sim) => {
        const work = await open(sim, (options) => ioredis(sim, deployment, options), deployment);
        await work();
        await sim.everyFault(work, { kinds: OUTAGES, accept: accept[deployment] ?? [] });
      }));
  test(`${name} with a server that is down, frozen or emptied`, () =>
    simulate({ deployment: 'standalone', saveTo: null }, async (sim) => {
      const [bounds, limit] = PROMPT.has(name) ? [BOUNDED, {}] : [{}, { withinMs: Infinity }];
      const work = await open(sim, (options) => ioredis(sim, 'standalone', { ...bounds, ...options }), 'standalone');
      await work();
      await sim.everyFault(work, { kinds: LATER_OUTAGES, accept: accept.later ?? [], ...limit });
    }));
};

const lostScripts = (...faults) =>
  faults.map((fault) => ({ fault, error: / 7 calls .* NOSCRIPT/, reason: 'scripts are loaded only once' }));
const ASKING_CRASH = [{ fault: 'resharded', error: /^Connection is closed/, reason: 'ioredis does not catch ASKING' }];
const SUBSCRIBER_FLOOD = [
  { fault: 'restarted', error: /connection attempts failed/, reason: "ioredis's cluster subscriber does not pause" },
];
const mutexCrash = (fault, error) => ({ fault, error, reason: 'lock does not catch its attempts' });
const MUTEX = {
  standalone: [mutexCrash('resetTwice', /ECONNRESET/), mutexCrash('restarted', /^Command timed out/)],
  later: [mutexCrash('down', /^Command timed out/)],
};
const BEE_QUEUE = { standalone: lostScripts('restarted'), later: lostScripts('down', 'emptied') };

recovers('bee-queue', ['standalone'], BEE_QUEUE, async (sim) => {
  const [handle, roundTrip] = jobs(sim);
  const queue = await quiet(new BeeQueue('mail', { redis: { url: sim.url } })).ready();
  queue.process(({ data }) => handle(data));
  return roundTrip((data) => queue.createJob(data).save());
});

recovers('bottleneck', ALL, { cluster: [...ASKING_CRASH, ...SUBSCRIBER_FLOOD] }, async (sim, connect, deployment) => {
  const client =
    deployment === 'cluster'
      ? { clusterNodes: sim.nodes, clientOptions: { redisOptions: WATCHFUL } }
      : { client: connect() };
  const connection = quiet(new Bottleneck.IORedisConnection(client));
  const limiter = quiet(new Bottleneck({ id: '{api}', maxConcurrent: 2, connection }));
  return () => limiter.schedule({ expiration: 1000 }, () => sim.sleep(100));
});

recovers('bull', ALL, { cluster: [...ASKING_CRASH, ...SUBSCRIBER_FLOOD] }, async (sim, connect) => {
  const [handle, roundTrip] = jobs(sim);
  const queue = quiet(new Bull('{mail}', { createClient: (type) => connect(type === 'client' ? {} : PATIENT) }));
  void queue.process(({ data }) => handle(data));
  return roundTrip((data) => queue.add(data));
});

recovers('bullmq', ALL, { cluster: ASKING_CRASH }, async (sim, connect) => {
  const [handle, roundTrip] = jobs(sim);
  const queue = quiet(new bullmq.Queue('{mail}', { connection: connect() }));
  quiet(
    new bullmq.Worker('{mail}', ({ data }) => handle(data), { connection: connect({ maxRetriesPerRequest: null }) }),
  );
  return roundTrip((data) => queue.add('send', data));
});

const IDLE_WORKER = { error: /did not (succeed again|return)/, reason: 'the worker has lost its scripts too' };
const GROUPMQ = {
  standalone: [...lostScripts('restarted'), IDLE_WORKER],
  sentinel: [...lostScripts('restarted', 'demoted', 'silent'), IDLE_WORKER],
  later: [...lostScripts('down', 'emptied'), IDLE_WORKER],
};

recovers('groupmq', ['standalone', 'sentinel'], GROUPMQ, async (sim, connect) => {
  const [handle, roundTrip] = jobs(sim);
  const queue = new groupmq.Queue({ redis: connect({ maxRetriesPerRequest: null }), namespace: 'orders' });
  quiet(new groupmq.Worker({ queue, handler: ({ data }) => handle(data) }));
  return roundTrip((data) => queue.add({ groupId: `user-${data.id}`, data }));
});

recovers('node-resque', ALL, {}, async (sim, connect) => {
  const [perform, roundTrip] = jobs(sim);
  const options = () => ({
    connection: { redis: connect(), namespace: '{resque}' },
    name: 'w:1',
    queues: ['mail'],
    timeout: 500,
  });
  const [queue, worker] = [resque.Queue, resque.Worker].map((Part) =>
    quiet(new Part(options(), { send: { perform } })),
  );
  await Promise.all([queue.connect(), worker.connect()]);
  await worker.start();
  return roundTrip((data) => queue.enqueue('mail', 'send', [data]));
});

recovers('rate-limiter-flexible', ALL, {}, (_, connect) => {
  const limiter = new RateLimiterRedis({ storeClient: connect(), points: 100, duration: 600 });
  return () => limiter.consume('user');
});

recovers('redis-semaphore', ALL, {}, (_, connect) => {
  const client = connect();
  return async () => {
    const mutex = new Mutex(client, 'file');
    await mutex.acquire();
    await mutex.release();
  };
});

recovers('redlock', ALL, { later: [waits({ reason: 'it makes ten more attempts' })] }, (_, connect) => {
  const redlock = new Redlock([connect()]).on('clientError', () => {});
  return async () => (await redlock.lock('file', 10_000)).unlock();
});

recovers('rolling-rate-limiter', ALL, {}, (_, connect) => {
  const limiter = new RedisRateLimiter({
    client: connect(),
    namespace: 'limit:',
    interval: 600_000,
    maxInInterval: 100,
  });
  return () => limiter.limit('user');
});

recovers('rsmq', ['standalone'], {}, async (sim) => {
  const [client, qname] = [quiet(new RedisSMQ({ ...sim.nodes[0] })), 'mail'];
  await client.createQueueAsync({ qname });
  return async () => {
    await client.sendMessageAsync({ qname, message: 'hello' });
    await client.deleteMessageAsync({ qname, id: (await client.receiveMessageAsync({ qname })).id });
  };
});

recovers('simple-redis-mutex', ['standalone'], MUTEX, async (sim) => {
  const client = await quiet(createClient({ url: sim.url })).connect();
  return async () => (await lock(client, 'file', { timeout: 10_000 }))();
});
