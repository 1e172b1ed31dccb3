// If a reply is lost, ioredis sends the command again. An ID makes the second execution harmless.
import { simulate } from 'faultline/test';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';

const ADD_ONCE = "if redis.call('SADD', KEYS[2], ARGV[1]) == 1 then redis.call('INCRBY', KEYS[1], ARGV[2]) end";

const aDepositCountsOnce = (deposit: (redis: Redis, id: string, amount: number) => Promise<unknown>) =>
  simulate({ deployment: 'standalone' }, async (sim) => {
    const redis = new Redis(sim.url, { commandTimeout: 2000 }).on('error', () => {});
    const { status } = await sim.everyFault(() => deposit(redis, 'deposit-1', 10));
    expect(status === 'fulfilled' ? ['10'] : ['10', null]).toContain(await redis.get('balance'));
  });

test('bug: INCRBY', { timeout: 120_000 }, () =>
  expect(aDepositCountsOnce((redis, _, amount) => redis.incrby('balance', amount))).rejects.toThrow(
    'replyLost at INCRBY balance',
  ),
);

test('remedy: a script that remembers the ID', { timeout: 120_000 }, () =>
  aDepositCountsOnce((redis, id, amount) => redis.eval(ADD_ONCE, 2, 'balance', 'deposits', id, amount)),
);
