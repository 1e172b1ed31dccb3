// A holder that is paused for longer than its lease still believes that it has the lock.
import { simulate } from 'faultline/test';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';

/** Takes the lock for a second, and returns a token that is higher than all earlier ones. */
const ACQUIRE = "return redis.call('SET', 'lock', 1, 'PX', 1000, 'NX') and redis.call('INCR', 'token')";

const noDepositIsLost = ({ fencing }: { fencing: boolean }) =>
  simulate({ deployment: 'standalone', machines: ['a', 'b'], seeds: 10 }, async (sim) => {
    // The database that the lock protects. With fencing, it rejects a token once it has seen a higher one.
    const account = { balance: 0, deposits: 0, token: 0 };
    const accepts = (token: number) => !fencing || token === (account.token = Math.max(account.token, token));
    sim.always('no deposit is lost', () => account.balance === account.deposits);

    for (const machine of ['a', 'b'])
      void sim.spawn(machine, async () => {
        const redis = new Redis(sim.url);
        for (; ; await sim.sleep(200 * Math.random())) {
          const token = Number(await redis.eval(ACQUIRE, 0));
          if (token === 0 || !accepts(token)) continue;
          const { balance } = account;
          await sim.sleep(500);
          if (!accepts(token)) continue;
          account.balance = balance + 1;
          account.deposits++;
        }
      });
    await sim.chaos(8, { kinds: ['pause'] });
    expect(account.deposits).toBeGreaterThan(0);
  });

test('bug: the lease alone', { timeout: 120_000 }, () =>
  expect(noDepositIsLost({ fencing: false })).rejects.toThrow("'no deposit is lost' is violated"),
);

test('remedy: the database checks a fencing token', { timeout: 120_000 }, () => noDepositIsLost({ fencing: true }));
