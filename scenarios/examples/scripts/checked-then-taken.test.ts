// Two buyers who come 50 ms apart never meet, until the network holds up a command of the first.
import { simulate } from 'faultline/test';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';

/** Resolves to whether the buyer got the seat. */
type Reserve = (redis: Redis, buyer: string) => Promise<boolean>;

const checkThenSet: Reserve = async (redis, buyer) =>
  (await redis.exists('seat')) === 0 && (await redis.set('seat', buyer)) === 'OK';

// If the command is sent again, it finds the buyer's own name.
const setIfFree: Reserve = async (redis, buyer) => [null, buyer].includes(await redis.set('seat', buyer, 'NX', 'GET'));

const oneBuyerGetsTheSeat = (reserve: Reserve) =>
  simulate({ deployment: 'standalone' }, async (sim) => {
    const winners: string[] = [];
    const buy = async (buyer: string, afterMs: number) => {
      const redis = new Redis(sim.url, { commandTimeout: 2000 }).on('error', () => {});
      await sim.sleep(afterMs);
      if (await reserve(redis, buyer)) winners.push(buyer);
    };
    await sim.everyFault(() => Promise.allSettled([buy('alice', 0), buy('bob', 50)]));
    expect(winners).not.toHaveLength(2);
  });

test('bug: EXISTS, then SET', { timeout: 120_000 }, () =>
  expect(oneBuyerGetsTheSeat(checkThenSet)).rejects.toThrow('delayed at SET seat'),
);

test('remedy: SET with NX', { timeout: 120_000 }, () => oneBuyerGetsTheSeat(setIfFree));
