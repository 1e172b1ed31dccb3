/** Tests the recovery check of `sim.everyFault`: its exemptions, its reports, and that the test cannot see its calls. */
import assert from 'node:assert/strict';
import { Redis } from 'ioredis';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { AcceptedFailure, EveryFaultOptions, SimulateError, Simulation } from '../../scenarios/api/test.ts';
import { ignore } from './clients.ts';
import { type Body, capturePrinted, failureOf, printedEntries, run } from './helpers.ts';

const printed = capturePrinted();
const LOST: EveryFaultOptions = { kinds: ['replyLost'] };
const io = (sim: Simulation, options = {}) => new Redis(sim.url, options).on('error', ignore);
/** A client that is dead for good after its first reset. */
const mortal = (sim: Simulation) => io(sim, { retryStrategy: () => null });
const messagesOf = (error: Error) => (error as SimulateError).failures.map(({ message }) => message);
const HEALTHY = 'Redis was healthy for 2 minutes, and';
const DEAD = `${HEALTHY} all 7 calls failed with Connection is closed.`;

describe('what has stayed broken', () => {
  test.for<[string, (sim: Simulation) => Promise<() => unknown>, string]>([
    [
      'a dead client',
      async (sim) =>
        (
          (redis) => () =>
            redis.get('k')
        )(mortal(sim)),
      DEAD,
    ],
    [
      'a swallowed error',
      async (sim) =>
        (
          (redis) => () =>
            redis.get('k').catch(ignore)
        )(mortal(sim)),
      `${HEALTHY} all 7 calls ended without a successful command`,
    ],
    [
      'a swallowed error beside a client that polls',
      async (sim) => {
        const [redis, poller] = [mortal(sim), io(sim)];
        await sim.sleep(50);
        setInterval(() => poller.get('other'), 700);
        return () => redis.get('k').catch(ignore);
      },
      `${HEALTHY} all 7 calls ended without a successful command`,
    ],
    [
      'a queue that is stuck behind a failed call',
      async (sim) => {
        const redis = io(sim, { maxRetriesPerRequest: 0 });
        let last: Promise<unknown> = Promise.resolve();
        return () => {
          const own = last.then(() => redis.get('k'));
          last = new Promise((release) => own.then(release, ignore));
          return own;
        };
      },
      `${HEALTHY} all 7 calls did not settle`,
    ],
    [
      'a lock without an expiry',
      async (sim) => {
        const redis = io(sim);
        return async () => {
          if ((await redis.set('lock', 1, 'NX')) === null) throw new Error('locked');
          await redis.del('lock');
        };
      },
      `${HEALTHY} all 7 calls failed with locked`,
    ],
    [
      'a task that throws',
      async (sim) => {
        const redis = await sim.spawn('a', () => mortal(sim));
        let calls = 0;
        return () =>
          sim.spawn('a', () => redis?.get('k').catch((error) => (++calls > 1 ? Promise.reject(error) : null)));
      },
      DEAD,
    ],
    [
      'a subscription that the function has made',
      async (sim) => {
        const [redis, subscriber] = [io(sim), io(sim, { autoResubscribe: false })];
        let subscribed: Promise<unknown> | undefined;
        return () => (subscribed ??= subscriber.subscribe('news')).then(() => redis.publish('news', 'x'));
      },
      `${HEALTHY} the subscription did not return`,
    ],
  ])('%s', async ([, start, message]) => {
    const error = await failureOf(async (sim) => void (await sim.everyFault(await start(sim), LOST)).status);
    expect([...new Set(messagesOf(error))]).toEqual([message]);
    expect(error.stack).toMatch(/\n +at .*recovery\.test\.ts/);
  });

  test('an error that nothing handles during the check fails it', async () => {
    const { message } = await failureOf(async (sim) => {
      const redis = mortal(sim);
      let calls = 0;
      await sim.everyFault(() => (calls++ === 0 ? redis.get('k') : void redis.get('k')), LOST);
    });
    expect(message).toMatch(/^Connection is closed.*An error was not handled/s);
  });

  test("a fault in one call is checked with the other calls' functions too", async () => {
    const error = await failureOf(async (sim) => {
      const [redis, fragile] = [io(sim), mortal(sim)];
      await fragile.ping();
      await sim.everyFault(() => redis.get('a'), { kinds: ['resetTwice'] });
      await sim.everyFault(() => fragile.get('b'), { kinds: ['delayed'], lengthsMs: [10] });
    });
    expect(messagesOf(error)).toEqual([DEAD]);
  });
});

describe('correct code', () => {
  test.for<[string, (sim: Simulation, redis: Redis) => Promise<unknown>, RegExp | null]>([
    [
      'a lease that outlasts the check',
      async (sim, redis) => {
        const work = async () => {
          if ((await redis.set('lock', 1, 'EX', 600, 'NX')) === null) throw new Error('locked');
          await redis.del('lock');
        };
        return (await sim.everyFault(work, LOST)).status;
      },
      /Not judged: later calls that work only once the expiring keys are put back \(lock\)/,
    ],
    [
      'a session that has ended',
      async (sim, redis) => {
        await redis.set('session', 1, 'EX', 30);
        const work = async () => (await redis.get('session')) ?? Promise.reject(new Error('logged out'));
        return (await sim.everyFault(work, { kinds: ['delayed'] })).status;
      },
      /the expiring keys are put back \(session\)/,
    ],
    [
      'a stock of two',
      async (sim, redis) => {
        await redis.set('stock', 2);
        await sim.everyFault(
          async () => (await redis.decr('stock')) >= 0 || Promise.reject(new Error('sold out')),
          LOST,
        );
      },
      /Not judged: the recovery beyond replies and listeners, since a later call fails even without a fault \(sold out\)/,
    ],
    [
      'a body that closes its client',
      (sim, redis) => sim.everyFault(() => redis.get('k'), LOST).then(() => redis.quit()),
      /Not judged: the recovery, since a later call fails even without a fault \(Connection is closed\.\)/,
    ],
    [
      'a function that must not run twice',
      (sim) => ((redis) => sim.everyFault(() => redis.get('k'), { ...LOST, recovery: false }))(mortal(sim)),
      /Not judged: the recovery, since the option recovery is false/,
    ],
    [
      'a later call that leaves a rejection unhandled',
      (sim, redis) => {
        let calls = 0;
        return sim.everyFault(
          () => redis.get('k').then(() => void (calls++ > 0 && Promise.reject(new Error('twice')))),
          LOST,
        );
      },
      /Not judged: the recovery, since a later call ends the run \(twice\)/,
    ],
    [
      'a later call that spins on a lock',
      (sim, redis) => {
        const acquire = async () => {
          while ((await redis.set('lock', 1, 'NX')) === null);
        };
        return sim.everyFault(acquire, { kinds: ['requestLost'] });
      },
      /Not judged: the recovery, since a later call ends the run \(a client floods the server/,
    ],
    [
      'a client of a killed task',
      (sim) => {
        let own: Redis | undefined;
        return sim.everyFault(() => sim.spawn('a', () => (own ??= io(sim)).get('k')), { kinds: ['killed'] });
      },
      /Not judged: the recovery after a kill, since the function uses a client of the killed task/,
    ],
    [
      'the subscriber of a killed task',
      (sim, redis) => {
        let started: Promise<unknown> | undefined;
        const start = () =>
          sim.spawn('a', () =>
            io(sim)
              .subscribe('news')
              .then(() => io(sim).get('last')),
          );
        return sim.everyFault(() => (started ??= start()).then(() => redis.publish('news', 'x')), {
          kinds: ['killed'],
        });
      },
      /Not judged: the recovery after a kill, since nothing starts the work of 'a' again/,
    ],
    [
      'a circuit breaker of one minute',
      (sim) => {
        const redis = io(sim, { maxRetriesPerRequest: 0 });
        let openUntil = 0;
        const read = () => redis.get('k').catch(() => (openUntil = Date.now() + 60_000));
        return sim.everyFault(() => Date.now() < openUntil || read(), LOST);
      },
      null,
    ],
    [
      'an assertion about a counter that a rejected call has left wrong',
      (sim) => {
        const redis = io(sim, { maxRetriesPerRequest: 0 });
        let calls = 0;
        const work = () => redis.sadd('seen', ++calls).then(async () => assert.equal(await redis.scard('seen'), calls));
        return sim.everyFault(work, { kinds: ['requestLost'] });
      },
      /Not judged: later calls that get the usual replies, but fail an assertion \(Expected values/,
    ],
    [
      'two functions that undo each other',
      async (sim, redis) => {
        const flip = (from: string | null, to: string) => async () => {
          if ((await redis.get('door')) !== from) throw new Error(`the door is not ${from}`);
          await redis.set('door', to);
        };
        await redis.set('door', 'shut');
        await sim.everyFault(flip('shut', 'open'), LOST);
        await sim.everyFault(flip('open', 'shut'), LOST);
      },
      null,
    ],
    [
      'a timer that the body leaves behind, and a fault that later calls arm',
      async (sim, redis) => {
        let calls = 0;
        const work = async () => (calls++ > 0 && (await sim.atCommand('GET never', 'requestLost')), redis.get('k'));
        await sim.everyFault(work, LOST);
        setTimeout(() => assert.fail('too late'), 5);
      },
      null,
    ],
  ])('%s passes, with a remark if it is not judged', async ([, body, remark]) => {
    await run((sim) => body(sim, io(sim)));
    if (remark === null) expect(printed()).not.toMatch(/recovery|later calls/);
    else expect(printed()).toMatch(remark);
  });
});

describe('accepting a failure', () => {
  const bodyWith =
    (accept: readonly AcceptedFailure[], place: 'after' | 'inside' | 'task' = 'after'): Body =>
    async (sim) => {
      const redis = mortal(sim);
      await redis.ping();
      const work = async () => {
        const reply = await redis.set('k', 1).catch(() => null);
        if (place === 'inside') assert.ok(reply, 'not saved');
        if (place === 'task') await sim.spawn('a', () => assert.ok(reply, 'not saved'));
        return reply;
      };
      const result = await sim.everyFault(work, { ...LOST, accept });
      assert.ok(result.status === 'fulfilled' && result.value, 'not saved');
    };
  const UNSERVED = `${HEALTHY} all 7 calls ended without a successful command`;

  test.for(['after', 'inside', 'task'] as const)(
    'an entry without an error does not accept the failed recovery after an assertion (%s)',
    async (place) => {
      const error = await failureOf(bodyWith([{ fault: 'replyLost', reason: 'known' }], place));
      expect(messagesOf(error)).toEqual([UNSERVED]);
      expect(error.message).toContain('only an entry whose error matches accepts a failed recovery');
    },
  );

  test('a run that fails in both ways prints both entries, and needs both', async () => {
    const error = await failureOf(bodyWith([]));
    expect(messagesOf(error)).toEqual(['not saved', UNSERVED]);
    expect(error.message).toContain(`Afterwards: ${UNSERVED}`);
    const entries = printedEntries(error.message);
    expect(messagesOf(await failureOf(bodyWith(entries.slice(1))))).toEqual(['not saved']);
    await run(bodyWith(entries));
  });

  test.for([true, false])(
    'a pass says that nothing is checked after an accepted hang (recovery: %s)',
    async (recovery) => {
      await run(async (sim) => {
        const redis = io(sim, { autoResendUnfulfilledCommands: false });
        const get = () => redis.get('k').catch(() => new Promise(ignore));
        await sim.everyFault(get, { ...LOST, recovery, accept: [{ fault: 'replyLost', reason: 'hangs' }] });
      });
      expect(printed()).toMatch(/Not judged: .*the assertions and the recovery after a hang/);
    },
  );

  test('a failure says so if the run has ended before the call', async () => {
    const { message } = await failureOf(async (sim) => {
      const redis = io(sim).on('close', () => assert.fail('closed'));
      await redis.ping();
      await sim.everyFault(() => redis.get('k'), { kinds: ['restarted'] });
    });
    expect(message).toMatch(/The call was due afterwards\.\s+The run ended before the function was called\./);
  });
});

describe('the handling of errors', () => {
  test.for([{}, { commandTimeout: 1000 }, { maxRetriesPerRequest: 1 }, { enableOfflineQueue: false }])(
    'a pass says that it was not tried only if no call has failed, with %o',
    async (options) => {
      let caught = 0;
      await run(async (sim) => {
        const redis = io(sim, options);
        await sim.until(() => redis.status === 'ready');
        await sim.everyFault(() => redis.get('k').catch(() => void caught++), { recovery: false });
      });
      expect(caught === 0).toBe(Object.keys(options).length === 0);
      expect(/Not tried: .*the handling of errors/.test(printed())).toBe(caught === 0);
    },
  );
});

describe('the later calls', () => {
  test('they show in no mock, count of assertions, snapshot or hook', async () => {
    expect.assertions(4);
    const send = vi.fn();
    let inner = vi.fn();
    await run(async (sim) => {
      const redis = io(sim);
      const mock = (inner = vi.fn().mockReturnValueOnce(1).mockReturnValueOnce(2));
      let calls = 0;
      await sim.everyFault(async () => {
        send(++calls, mock());
        if (calls > 1) onTestFinished(() => assert.fail('a hook of a later call'));
        await redis.get('k');
        expect.soft(calls).toMatchInlineSnapshot(`1`);
      }, LOST);
    });
    expect(send.mock.calls).toEqual([[1, 1]]);
    expect(inner.mock.calls).toHaveLength(1);
    expect(inner()).toBe(2);
  });

  test('they satisfy no sometimes assertion', async () => {
    const { message } = await failureOf((sim) => {
      let calls = 0;
      return sim.everyFault(() => (sim.sometimes('again', ++calls > 1), io(sim).get('k')), LOST);
    });
    expect(message).toMatch(/never true in any seed: 'again'/);
  });

  test('they do not hide a check that the body has not awaited', async () => {
    const { message } = await failureOf(async (sim) => {
      const redis = io(sim);
      await sim.everyFault(() => redis.incr('n'), LOST);
      void redis.get('n').then((count) => assert.equal(count, '1', 'counted twice'));
    });
    expect(message).toMatch(/^counted twice.*replyLost at INCR n/s);
  });
});
