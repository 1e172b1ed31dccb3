/**
 * Tests a timer that is as long as a key's TTL. On real Node.js and Redis the key is gone after a long one, which
 * `test/support/twin/commonCasePrograms.mjs` compares.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { Queue, Worker } from 'bullmq';
import * as fc from 'fast-check';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import type { Simulation } from '../../scenarios/api/test.ts';
import { requireTool } from '../support/requireTool.ts';
import { ignore } from './clients.ts';
import { run } from './helpers.ts';
import { sample } from '../support/sample.ts';

const SETTERS: readonly ((redis: Redis, ms: number) => Promise<unknown>)[] = [
  (redis, ms) => redis.set('key', 1, 'PX', ms),
  (redis, ms) => redis.multi().incr('key').pexpire('key', ms).exec(),
  (redis, ms) => redis.eval(`redis.call('SET', KEYS[1], 1, 'PX', ARGV[1])`, 1, 'key', ms),
];
const WAITS: readonly ((sim: Simulation, ms: number) => Promise<unknown>)[] = [
  (sim, ms) => sim.sleep(ms),
  (_, ms) => sleep(ms),
  (_, ms) => new Promise((resolve) => AbortSignal.timeout(ms).addEventListener('abort', resolve)),
];

const keyIsGone = (setters: typeof SETTERS) => async (sim: Simulation) => {
  const redis = new Redis(sim.url);
  const cases = fc.tuple(fc.constantFrom(...setters), fc.constantFrom(...WAITS), fc.integer({ min: 200, max: 5000 }));
  for (const [set, wait, ms] of sample(cases, 15)) {
    await set(redis, ms);
    await wait(sim, ms);
    expect(await redis.exists('key'), `after ${ms} ms`).toBe(0);
  }
};

test('a key is gone after a timer that is as long as its TTL', () => run(keyIsGone(SETTERS), { seeds: 5 }));

requireTool('redis-server', () =>
  test('the same holds on a real server', () => run(keyIsGone(SETTERS.slice(0, 2)), { binary: 'redis-server' })),
);

test('an interval that is as long as the TTL of its lock gets the lock each time', () =>
  run(async (sim) => {
    const [redis, replies] = [new Redis(sim.url), [] as unknown[]];
    setInterval(async () => replies.push(await redis.set('cron', 1, 'PX', 1000, 'NX')), 1000);
    await sim.sleep(5500);
    expect(replies).toEqual(['OK', 'OK', 'OK', 'OK', 'OK']);
  }));

test.for([
  [20, 20],
  [199, 199],
  [1000, 999],
  [1000, 1001],
  [1000, 30_000],
] as const)('with a TTL of %i ms, a timer of %i ms is exact', ([ttlMs, ms]) =>
  run(async (sim) => {
    const redis = new Redis(sim.url);
    await redis.set('key', 1, 'PX', ttlMs);
    const start = process.hrtime.bigint();
    await sim.sleep(ms);
    expect(process.hrtime.bigint() - start).toBe(BigInt(ms) * 1_000_000n);
    expect(await redis.exists('key')).toBe(Number(ms <= ttlMs));
  }),
);

test('a late timer is late by a millisecond at most, keeps its order, and can be cleared meanwhile', () =>
  run(async (sim) => {
    await new Redis(sim.url).set('key', 1, 'PX', 1000);
    const [start, order] = [Date.now(), [] as string[]];
    setTimeout(() => order.push(`long ${Date.now() - start}`), 1000);
    const cleared = setTimeout(() => order.push('cleared'), 1000);
    setTimeout(() => order.push('longer'), 1001);
    void sim.spawn('a', () => sleep(990).then(() => sleep(10).then(() => clearTimeout(cleared))));
    await sim.sleep(990);
    setTimeout(() => order.push('short'), 10);
    await sim.sleep(20);
    expect(order).toEqual(['long 1001', 'short', 'longer']);
  }));

test('BullMQ returns a stalled job at its second check after the kill', () =>
  run(async (sim) => {
    const { host, port } = sim.node('primary');
    const options = { connection: { host, port } };
    await new Queue('jobs', options).add('job', {});
    const work = (machine: string) =>
      new Promise((resolve) => {
        const processor = (): Promise<void> => new Promise(() => resolve(undefined));
        void sim.spawn(machine, () => void new Worker('jobs', processor, options).on('error', ignore));
      });
    const start = Date.now();
    await work('a');
    await sim.kill('a');
    await work('b');
    expect(Math.round((Date.now() - start) / 1000)).toBe(60);
  }));
