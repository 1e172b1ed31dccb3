/** Tests that a sweep tells the backlog of an outage from a client that floods the server. */
import { Redis } from 'ioredis';
import { createClient } from 'redis';
import { expect, test } from 'vitest';
import type { Simulation } from '../../scenarios/api/test.ts';
import { ignore } from './clients.ts';
import { capturePrinted, failureOf, run } from './helpers.ts';

capturePrinted();

const RESTARTS = { kinds: ['restarted'], recovery: false } as const;
const patient = (sim: Simulation): Redis => new Redis(sim.url, { maxRetriesPerRequest: null }).on('error', ignore);
const patientNodeRedis = (sim: Simulation) =>
  createClient({ url: sim.url, commandOptions: { timeout: 0 } })
    .on('error', ignore)
    .connect();

test.for([
  ['ioredis', 50, patient],
  ['ioredis', 9, patient],
  ['node-redis', 50, patientNodeRedis],
] as const)('the queue that %s fills every %i ms during a restart is no flood', ([, everyMs, connect]) =>
  run(async (sim) => {
    const redis = await connect(sim);
    setInterval(() => redis.get('beat').catch(ignore), everyMs);
    await sim.everyFault(() => redis.set('k', '1'), RESTARTS);
  }),
);

test("the application's own backlog, which it sends one command at a time, is no flood", () =>
  run(async (sim) => {
    const redis = patient(sim);
    let due = 0;
    setInterval(() => due++, 30);
    redis.on('ready', async () => {
      for (; due > 0; due--) await redis.get('beat');
    });
    await sim.everyFault(() => redis.set('k', 1), RESTARTS);
  }));

test('a client that spins after a restart is ended within seconds', async () => {
  const counts: number[] = [];
  const { message } = await failureOf(
    async (sim) => {
      const redis = patient(sim);
      const index = counts.push(0) - 1;
      await redis.ping();
      redis.once('ready', async () => {
        for (let count = 1; ; count++) counts[index] = await redis.get('k').then(() => count);
      });
      await sim.everyFault(() => redis.set('k', 1), RESTARTS).then(() => sim.sleep(60_000));
    },
    { shared: ['counts'] },
  );
  expect(message).toMatch(/floods the server.*1\. restarted for 8 s.*Also with: +restarted for 120 s/s);
  expect(Math.max(...counts)).toBeLessThan(20_000);
});
