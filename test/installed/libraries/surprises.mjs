/** What found-bugs.md lists as surprising: results of one lost reply that no library's documentation rules out. */
import { connect, quiet } from './sweep.mjs';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import BeeQueue from 'bee-queue';
import { Queue } from 'bullmq';
import { simulate } from 'faultline/test';
import * as resque from 'node-resque';
import { RateLimiterRedis } from 'rate-limiter-flexible';
import { Mutex } from 'redis-semaphore';

const afterLostReply = (title, pattern, body) =>
  test(title, () =>
    simulate({ deployment: 'standalone', saveTo: null }, async (sim) => {
      await sim.atCommand(pattern, 'replyLost');
      await body(sim);
    }),
  );

afterLostReply('BullMQ adds a job without an ID twice', 'EVAL', async (sim) => {
  const queue = quiet(new Queue('mail', { connection: { url: sim.url } }));
  await queue.add('send', {});
  assert.equal(await queue.count(), 2);
});

afterLostReply('rate-limiter-flexible consumes two points', 'EVAL', async (sim) => {
  const limiter = new RateLimiterRedis({ storeClient: connect(sim), points: 5, duration: 600 });
  assert.equal((await limiter.consume('user')).consumedPoints, 2);
});

afterLostReply('redis-semaphore fails to acquire a free mutex', 'SET', async (sim) => {
  assert.equal(await new Mutex(connect(sim), 'file', { acquireTimeout: 5000 }).tryAcquire(), false);
});

afterLostReply('a worker of Bee-Queue emits an error and never starts', 'EVAL bq:mail:stallBlock', async (sim) => {
  const [queue, errors] = [new BeeQueue('mail', { redis: { url: sim.url } }), []];
  await queue.createJob({}).save();
  queue.on('error', (error) => errors.push(error)).process(async () => {});
  await sim.sleep(120_000);
  assert.deepEqual([errors.length > 0, (await queue.checkHealth()).waiting], [true, 1]);
});

afterLostReply('node-resque loses a job', 'EVAL resque:queue:mail', async (sim) => {
  const done = [];
  const jobs = { send: { perform: async (name) => done.push(name) } };
  const options = () => ({ connection: { redis: connect(sim) }, name: 'w:1', queues: ['mail'] });
  const [queue, worker] = [resque.Queue, resque.Worker].map((Part) => quiet(new Part(options(), jobs)));
  await Promise.all([queue.connect(), worker.connect()]);
  for (const name of ['a', 'b']) await queue.enqueue('mail', 'send', [name]);
  await worker.start();
  await sim.sleep(120_000);
  assert.deepEqual([done, await queue.length('mail'), await queue.failedCount()], [['b'], 0, 0]);
});
