// A primary that is cut off keeps replying OK, and discards those writes when it rejoins.
import { simulate } from 'faultline/test';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';

/** Resolves to whether the customer gets a confirmation. */
type PlaceOrder = (redis: Redis, id: string) => Promise<boolean>;

const trustOk: PlaceOrder = async (redis, id) => (await redis.sadd('orders', id)) === 1;

// WAIT covers only the writes of its own connection, so it proves nothing after a reconnection.
const waitForReplicas: PlaceOrder = async (redis, id) => {
  await redis.sadd('orders', id);
  const connection = redis.stream;
  return (await redis.wait(2, 500)) === 2 && redis.stream === connection;
};

const confirmedOrdersSurvive = (placeOrder: PlaceOrder) =>
  simulate({ deployment: 'sentinel', seeds: 5 }, async (sim) => {
    const redis = new Redis(sim.sentinel).on('error', () => {});
    const confirmed: string[] = [];
    for (let id = 0; id < 20; id++) {
      if (id === 10) await sim.partition(['primary', 'test']);
      if (await placeOrder(redis, `${id}`)) confirmed.push(`${id}`);
    }
    await sim.wait('failover');
    await sim.heal();
    await sim.wait('healthy');
    expect(confirmed).not.toEqual([]);
    expect(await redis.smembers('orders'), 'confirmed orders').toEqual(expect.arrayContaining(confirmed));
  });

test('bug: an OK is not durable', { timeout: 120_000 }, () =>
  expect(confirmedOrdersSurvive(trustOk)).rejects.toThrow('confirmed orders'),
);

test('remedy: confirm only what the replicas have', { timeout: 120_000 }, () =>
  confirmedOrdersSurvive(waitForReplicas),
);
