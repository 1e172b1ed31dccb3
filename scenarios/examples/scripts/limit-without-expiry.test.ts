// A process that dies between INCR and EXPIRE leaves a counter that blocks its user for ever.
import { simulate } from 'faultline/test';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';

type CountRequest = (redis: Redis) => Promise<unknown>;

const twoCommands: CountRequest = async (redis) => {
  if ((await redis.incr('rate:alice')) === 1) await redis.expire('rate:alice', 60);
};

const oneScript: CountRequest = (redis) =>
  redis.eval("redis.call('INCR', KEYS[1]) redis.call('EXPIRE', KEYS[1], 60, 'NX')", 1, 'rate:alice');

const theCounterExpires = (countRequest: CountRequest) =>
  simulate({ deployment: 'standalone', machines: ['web'] }, async (sim) => {
    const connect = () => new Redis(sim.url, { commandTimeout: 2000 }).on('error', () => {});
    // Only a task that the function spawns can be killed.
    await sim.everyFault(() => sim.spawn('web', () => countRequest(connect()).catch(() => 'unavailable')));
    expect(await connect().ttl('rate:alice')).not.toBe(-1);
  });

test('bug: INCR, then EXPIRE', { timeout: 120_000 }, () =>
  expect(theCounterExpires(twoCommands)).rejects.toThrow('killed at INCR rate:alice'),
);

test('remedy: both in one script', { timeout: 120_000 }, () => theCounterExpires(oneScript));
