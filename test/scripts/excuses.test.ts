/** Tests that a sweep excuses a failure only by experiment, and that an entry of `accept` hides only what it names. */
import assert from 'node:assert/strict';
import { mkdtempDisposableSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Redis } from 'ioredis';
import { describe, expect, test } from 'vitest';
import type { AcceptedFailure, EveryFaultOptions, SimulateError, Simulation } from '../../scenarios/api/test.ts';
import { faultlineAt } from '../support/inProcess.ts';
import { ignore } from './clients.ts';
import { type Body, capturePrinted, failureOf, recordingOf, run } from './helpers.ts';

const printed = capturePrinted();
const LOST: EveryFaultOptions = { kinds: ['replyLost'] };
const LONG_DELAY: EveryFaultOptions = { kinds: ['delayed'], lengthsMs: [40_000] };
const GIVES_UP = { retryStrategy: (count: number) => (count > 3 ? null : 100) };
const io = (sim: Simulation, options = {}) => new Redis(sim.url, options).on('error', ignore);
const failuresOf = (error: Error) => (error as SimulateError).failures;
const messagesOf = (error: Error) => [
  ...new Set(failuresOf(error).map(({ message }) => message.replace(/^.*?, and /, ''))),
];
const entriesOf = (error: Error): AcceptedFailure[] =>
  new Function(`return [${[...new Set(failuresOf(error).map(({ accept }) => accept))].join()}]`)();
const fails = (message: string) => Promise.reject(new Error(message));
const sweeping =
  (start: (redis: Redis, sim: Simulation) => Promise<() => unknown>, options: EveryFaultOptions): Body =>
  async (sim) =>
    (await sim.everyFault(await start(io(sim), sim), options)).status;

describe('expiring keys', () => {
  test.for<[string, (redis: Redis) => Promise<unknown>, (redis: Redis) => Promise<unknown>]>([
    ['a binary value', (redis) => redis.set('s', Buffer.from([0, 255, 10]), 'EX', 30), (redis) => redis.exists('s')],
    [
      'a long list',
      (redis) => redis.rpush('s', ...Array.from({ length: 900 }, String)).then(() => redis.expire('s', 30)),
      (redis) => redis.llen('s'),
    ],
    [
      'another database',
      (redis) => redis.select(3).then(() => redis.set('s', 1, 'EX', 30)),
      (redis) => redis.exists('s'),
    ],
    [
      'a hash field',
      (redis) => redis.hset('s', 'a', 1, 'b', 1).then(() => redis.call('HEXPIRE', 's', 30, 'FIELDS', 1, 'a')),
      (redis) => redis.hexists('s', 'a'),
    ],
  ])('a session that has ended is put back: %s', async ([, create, read]) => {
    const start = async (redis: Redis) => (await create(redis), async () => (await read(redis)) || fails('logged out'));
    await run(sweeping(start, LONG_DELAY), { version: 'redis-7.4' });
    expect(printed()).toContain('Not judged: later calls that work only once the expiring keys are put back (s)');
  });

  test('so is a session in a cluster', async () => {
    const body: Body = async (sim) => {
      const redis = new Redis.Cluster(sim.nodes).on('error', ignore);
      for (const key of ['a', 'b']) await redis.set(key, 1, 'EX', 30);
      const read = async () => ((await redis.get('a')) && (await redis.get('b'))) || fails('logged out');
      return (await sim.everyFault(read, LONG_DELAY)).status;
    };
    await run(body, { deployment: 'cluster' });
    expect(printed()).toContain('the expiring keys are put back');
  });

  test.for<[string, (redis: Redis) => Promise<() => unknown>, string]>([
    [
      'a lock without an expiry, beside a key with one',
      async (redis) => {
        await redis.set('session', 1, 'EX', 86_400);
        return async () => (
          await redis.get('session'),
          (await redis.set('lock', 1, 'NX')) ? redis.del('lock') : fails('busy')
        );
      },
      'busy',
    ],
    [
      'a counter that has lost its expiry',
      async (redis) => async () => {
        const count = await redis.incrby('hits', 5);
        if (count === 5) await redis.expire('hits', 60);
        else if (count > 5 && (await redis.ttl('hits')) < 0) await fails('limited');
      },
      'limited',
    ],
    [
      'a session that the error path removes before its expiry',
      async (redis) => {
        await redis.set('session', 1, 'EX', 60);
        redis.once('close', () => redis.del('session'));
        return async () => (await redis.get('session')) ?? fails('logged out');
      },
      'logged out',
    ],
    [
      'a flag that is never cleared',
      async (redis) => {
        let isUp = true;
        redis.on('close', () => (isUp = false));
        return async () => (await redis.set('seen', 1, 'EX', 86_400), isUp || fails('unavailable'));
      },
      'unavailable',
    ],
  ])('they do not excuse %s', async ([, start, message]) => {
    expect(messagesOf(await failureOf(sweeping(start, LOST)))).toEqual([`all 7 calls failed with ${message}`]);
  });

  test('a recording with the experiment replays', async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-excuses-'));
    const start = async (redis: Redis) => {
      await redis.set('session', Buffer.alloc(3000, 'é\0\n'), 'EX', 86_400);
      return async () => ((await redis.set('lock', 1, 'NX')) ? redis.del('lock') : fails('busy'));
    };
    const error = await failureOf(sweeping(start, LOST), { saveTo: folder.path });
    const { out } = await faultlineAt({}, 'replay', recordingOf(error), '--json');
    expect(JSON.parse(out)).toMatchObject({ replayed: { hashAsSaved: true }, ledger: { lost: 0 } });
    expect(error.message).not.toContain('EVAL');
  });

  test('a hash field does not age during an outage', async () => {
    const body: Body = async (sim) => {
      const redis = io(sim);
      await redis.hset('sessions', 'ada', 'yes');
      await redis.call('HEXPIRE', 'sessions', 100, 'FIELDS', 1, 'ada');
      await sim.everyFault(async () => assert.equal(await redis.hget('sessions', 'ada'), 'yes'), {
        kinds: ['restarted'],
      });
      assert.ok(Number(await redis.call('HTTL', 'sessions', 'FIELDS', 1, 'ada')) <= 100);
    };
    await expect(run(body, { version: 'redis-7.4' })).resolves.toBeUndefined();
  });
});

describe('later calls that fail an assertion', () => {
  const locked = (redis: Redis) => redis.set('lock', 1, 'NX').then((reply) => reply && redis.del('lock'));

  test('fail the test if they get other replies than usual', async () => {
    const start = async (redis: Redis) => {
      let isFirst = true;
      return async () => {
        const [reply, wasFirst] = [await locked(redis), isFirst];
        isFirst = false;
        assert.ok(reply || wasFirst, 'conflict');
      };
    };
    const error = await failureOf(sweeping(start, LOST));
    expect(messagesOf(error)).toEqual(['all 7 calls failed with conflict']);
  });

  test('also if the assertion is in a callback', async () => {
    const start = async (redis: Redis) => {
      let calls = 0;
      return async () => {
        const [reply, isFirst] = [await locked(redis), calls++ === 0];
        setImmediate(() => assert.ok(reply || isFirst, 'conflict'));
      };
    };
    expect(messagesOf(await failureOf(sweeping(start, LOST)))).toEqual(['all 7 calls failed with conflict']);
  });
});

test('later calls do not change the values that a failed assertion has compared', async () => {
  const error = await failureOf(async (sim) => {
    const [redis, counts] = [io(sim), [] as number[]];
    await sim.everyFault(async () => counts.push(await redis.incr('n')), LOST);
    expect(counts).toEqual([1]);
  });
  expect(error).toMatchObject({ actual: [2], expected: [1] });
});

describe('later calls that stop short of a command', () => {
  test('fail the test if they get other replies than usual', async () => {
    const start = async (redis: Redis) => async () => (await redis.set('lock', 1, 'NX')) && redis.del('lock');
    expect(messagesOf(await failureOf(sweeping(start, LOST)))).toEqual(['all 7 calls stopped short of DEL lock']);
  });

  test('are named if they get the usual replies', async () => {
    const start = async (redis: Redis) => {
      let hasClosed = false;
      redis.on('close', () => (hasClosed = true));
      return async () => (await redis.get('k'), hasClosed || redis.sadd('audit', 1));
    };
    await run(sweeping(start, LOST));
    expect(printed()).toContain('Not judged: later calls that get the usual replies, but stop short of SADD audit');
  });
});

test('a command that Redis refuses even without a fault is named', async () => {
  const start = async (redis: Redis) => (await redis.sadd('s', 1), () => redis.incr('s').catch(ignore));
  await run(sweeping(start, LOST));
  expect(printed()).toContain('commands that Redis refuses even without a fault (INCR s with WRONGTYPE)');
});

describe('each client', () => {
  test('of two machines with the same poller, only the one that has stopped is named', async () => {
    const body: Body = async (sim) => {
      for (const machine of ['a', 'b'])
        await sim.spawn(machine, () => {
          const poller = io(sim, machine === 'a' ? GIVES_UP : {});
          setInterval(() => poller.get('flags').catch(ignore), 2000);
        });
      await sweeping(async (redis) => (await redis.ping(), () => redis.get('k')), { kinds: ['restarted'] })(sim);
    };
    expect(messagesOf(await failureOf(body))).toEqual(["GET flags of 'a' did not succeed again"]);
  });

  test('a pass says that an accepted failure keeps the calls from another client', async () => {
    const start = async (redis: Redis, sim: Simulation) => {
      const other = io(sim);
      await Promise.all([redis.ping(), other.ping()]);
      return () => redis.set('k', 1).then(() => other.sadd('audit', 1));
    };
    const accept = [{ fault: 'demoted', error: 'READONLY', reason: 'known' }] as const;
    await run(sweeping(start, { kinds: ['demoted'], accept }), { deployment: 'managed' });
    expect(printed()).toContain('the clients that later calls do not reach after an accepted failure');
  });

  test('every problem is reported, and an entry for one hides no other', async () => {
    const bodyWith = (isBroken: boolean, accept: readonly AcceptedFailure[]) =>
      sweeping(
        async (redis, sim) => {
          const own = () => io(sim, isBroken ? GIVES_UP : {});
          const [audit, poller, sha] = [own(), own(), (await redis.script('LOAD', 'return 1')) as string];
          await Promise.all([own().subscribe('news'), io(sim).subscribe('other')]);
          setInterval(() => poller.llen('outbox').catch(ignore), 2000);
          return async () => (
            await redis.multi().evalsha(sha, 1, 'index').exec(),
            audit.sadd('audit', 1).catch(ignore)
          );
        },
        { kinds: ['restarted'], accept },
      );
    const known = await failureOf(bodyWith(false, []));
    expect(messagesOf(known)).toEqual(['all 7 calls got NOSCRIPT for EVALSHA index']);
    await run(bodyWith(false, entriesOf(known)));
    expect(messagesOf(await failureOf(bodyWith(true, entriesOf(known))))).toEqual([
      'all 7 calls ended without a successful SADD audit',
      '1 of 2 subscriptions did not return (news)',
      'LLEN outbox did not succeed again',
    ]);
  });

  test('one entry covers a dead client with all faults, but neither another client nor a failed assertion', async () => {
    const bodyWith = (dead: readonly string[], accept: readonly AcceptedFailure[]) =>
      sweeping(
        async (_, sim) => {
          const keys = ['a', 'b'];
          const clients = keys.map((key) => io(sim, dead.includes(key) ? { retryStrategy: () => null } : {}));
          await Promise.all(clients.map((client) => client.ping()));
          const work = () => Promise.allSettled(clients.map((client, index) => client.set(keys[index] ?? '', 1)));
          return async () =>
            assert.ok(
              (await work()).length > 0 && (!dead.includes('all') || clients[0]?.status === 'ready'),
              'ended without a successful SET a',
            );
        },
        { kinds: ['requestLost', 'replyLost', 'restarted', 'resetTwice'], accept },
      );
    const entries = entriesOf(await failureOf(bodyWith(['a'], [])));
    expect(entries).toEqual([{ error: expect.any(RegExp), reason: 'TODO' }]);
    await run(bodyWith(['a'], entries));
    expect(messagesOf(await failureOf(bodyWith(['a', 'b'], entries)))).toEqual([
      'all 7 calls ended without a successful SET b',
    ]);
    const wide = [{ error: 'ended without a successful SET a', reason: 'known' }];
    expect(messagesOf(await failureOf(bodyWith(['a', 'all'], wide)))).toEqual(['ended without a successful SET a']);
  });

  test('its slot is moved, although another client has sent the same command before it', async () => {
    const body: Body = async (sim) => {
      const cluster = new Redis.Cluster(sim.nodes).on('error', ignore);
      const direct = new Redis(sim.node('the primary of key c').url).on('error', ignore);
      // Both keys are on the same node.
      await Promise.all([cluster.get('g'), direct.ping()]);
      const work = async () => [await cluster.get('g'), await cluster.set('c', 1), await direct.set('c', 1)];
      return (await sim.everyFault(work, { kinds: ['resharded'] })).status;
    };
    expect((await failureOf(body, { deployment: 'cluster' })).message).toMatch(/all 7 calls failed with MOVED 7365/);
  });

  test('an entry needs a fault or an error', async () => {
    const { message } = await failureOf(sweeping(async (redis) => () => redis.get('k'), { accept: [{ reason: 'x' }] }));
    expect(message).toMatch(/accept\[0\]: give the fault, or the error of a failed recovery/);
  });

  test.for<[string, (redis: Redis, sim: Simulation) => Promise<() => unknown>]>([
    [
      'work that ends by itself during an outage',
      async (redis, sim) => {
        const timer = setInterval(() => redis.get('status').catch(ignore), 1000);
        void sim.sleep(100_000).then(() => clearInterval(timer));
        return () => redis.get('k');
      },
    ],
    [
      'a heartbeat that each call starts on a new connection',
      async (_, sim) => async () => {
        const own = io(sim);
        await own.get('k');
        setInterval(() => own.get('beat').catch(ignore), 5000);
      },
    ],
    [
      'a subscriber that makes up a channel for each connection',
      async (redis, sim) => {
        const [subscriber, names] = [io(sim, { autoResubscribe: false }), ['ant', 'bee', 'cat', 'dog']];
        await new Promise((done) => subscriber.on('ready', () => subscriber.subscribe(names.shift() ?? '').then(done)));
        return () => redis.get('k');
      },
    ],
  ])('%s is no false alarm', ([, start]) =>
    expect(run(sweeping(start, { kinds: ['restarted'] }))).resolves.toBeUndefined(),
  );

  test('a killed program must listen again', async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-excuses-'));
    symlinkSync(resolve('node_modules'), join(folder.path, 'node_modules'));
    const file = join(folder.path, 'leader.cjs');
    writeFileSync(
      file,
      `const connect = () => new (require('ioredis'))(process.env.REDIS_URL).on('error', () => {});
      const redis = connect();
      redis.setnx('leader', 1).then((isLeader) => isLeader && connect().subscribe('news'));
      require('node:http').createServer(async (_, response) => response.end(await redis.set('k', 1))).listen(3000);`,
    );
    const error = await failureOf(async (sim) => {
      await sim.start('a', file, { port: 3000 });
      await sim.sleep(100);
      await sim.everyFault(async () => (await fetch('http://a:3000/')).text(), { kinds: ['killed'] });
    });
    expect(messagesOf(error)).toEqual(["the subscription of 'a' did not return"]);
  });
});

describe('an outage that comes before the connection', () => {
  const KINDS = ['demoted', 'silent'] as const;
  const lazy =
    (options: EveryFaultOptions, hasOther: boolean): Body =>
    async (sim) => {
      const redis = io(sim, { lazyConnect: true });
      if (hasOther) await io(sim).ping();
      await sim.everyFault(() => redis.sadd('visitors', 'ada'), options);
    };

  test.for([false, true])('comes again after the body (another client is connected: %s)', async (hasOther) => {
    const error = await failureOf(lazy({ kinds: KINDS }, hasOther), { deployment: 'managed' });
    expect(failuresOf(error).map(({ fault }) => fault)).toEqual(KINDS);
    expect(error.message).toContain('The function opens its own connection, so the outage came after the body');
  });

  test.for([
    [false, 'Not tried: demoted, since no client was connected; silent, since no client was connected'],
    [true, 'Not tried: demoted for a connection that the function opens (needs the recovery check); silent for'],
  ] as const)('is named without the recovery check (another client is connected: %s)', async ([hasOther, remark]) => {
    await run(lazy({ kinds: [...KINDS, 'replyLost'], recovery: false }, hasOther), { deployment: 'managed' });
    expect(printed()).toContain(remark);
  });

  test('comes again in a cluster, where another client is connected to the silent primary', async () => {
    const body: Body = async (sim) => {
      const other = new Redis.Cluster(sim.nodes, { redisOptions: { socketTimeout: 5000 } }).on('error', ignore);
      const redis = new Redis.Cluster(sim.nodes, { lazyConnect: true }).on('error', ignore);
      await other.get('k');
      return (await sim.everyFault(() => other.get('k').then(() => redis.set('k', 1)), { kinds: ['silent'] })).status;
    };
    expect((await failureOf(body, { deployment: 'cluster' })).message).toContain('the outage came after the body');
  });

  test('is named for a command that only the first call sends', async () => {
    const body: Body = (sim) => {
      const redis = io(sim, { lazyConnect: true });
      return sim.everyFault(async () => (await redis.get('page')) ?? redis.set('page', 1), { kinds: ['demoted'] });
    };
    await run(body, { deployment: 'managed' });
    expect(printed()).toContain('demoted at SET page, which later calls do not send');
  });

  test('does not count if each call closes its connection', async () => {
    const body: Body = (sim) => {
      const work = (redis = io(sim)) => redis.get('k').finally(() => redis.quit());
      return sim.everyFault(() => work(), { kinds: ['demoted', 'replyLost'] });
    };
    await run(body, { deployment: 'managed' });
    expect(printed()).toMatch(/passed 1 fault at 1 command\.\n {2}Not tried: demoted, since no client was connected\./);
  });
});

describe('a printed entry', () => {
  const bodyWith =
    (message: (balance: string | null) => string, accept: readonly AcceptedFailure[], amount = 100): Body =>
    async (sim) => {
      const redis = io(sim);
      await redis.set('balance', 500_000_000);
      await sim.everyFault(() => redis.incrby('balance', amount), { ...LOST, accept });
      const balance = await redis.get('balance');
      assert.ok(balance === String(500_000_000 + amount), message(balance));
      assert.ok(balance);
    };

  test.for<[string, (balance: string | null) => string]>([
    ['a long number', (balance) => `the balance is ${balance}`],
    ['a number with a unit', (balance) => `the balance is ${balance}KRW`],
    ['a fraction', (balance) => `the balance is ${Number(balance) / 7}`],
    ['a number beside the time', (balance) => `at ${Date.now()}, the balance is ${balance}`],
    ['a number at the end of a long message', (balance) => `${'so far so good, '.repeat(20)}the balance is ${balance}`],
  ])('keeps %s, and holds for other seeds', async ([, message]) => {
    const entries = entriesOf(await failureOf(bodyWith(message, [])));
    await run(bodyWith(message, entries), { seeds: 4 });
    expect(printed()).toMatch(
      /\n {2}Not judged: any assertions after an accepted failure \(\S*excuses\.test\.ts:\d+\)/,
    );
    expect((await failureOf(bodyWith(message, entries, 200))).message).toContain('has this fault, but another error');
  });

  test("has no line of a program's log, and no entry matches one", async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-excuses-'));
    symlinkSync(resolve('node_modules'), join(folder.path, 'node_modules'));
    const file = join(folder.path, 'server.cjs');
    writeFileSync(
      file,
      `const redis = new (require('ioredis'))(process.env.REDIS_URL, { maxRetriesPerRequest: 0 }).on('error', () => {});
      require('node:http').createServer(async (_, response) => {
        console.log('served by release one');
        response.end(String(await redis.incr('visits')));
      }).listen(3000);`,
    );
    const body = (accept: readonly AcceptedFailure[]) => async (sim: Simulation) => {
      await sim.start('a', file, { port: 3000 });
      await sim.everyFault(async () => (await fetch('http://a:3000/')).text(), { ...LOST, accept });
    };
    const error = await failureOf(body([{ fault: 'replyLost', error: 'served by', reason: 'x' }]));
    expect(error.message).toContain('Its last output:');
    expect(String(entriesOf(error)[0]?.error)).toMatch(/crashed: MaxRetriesPerRequestError: .* for details\\\.\$\/$/);
    await run(body(entriesOf(error)));
  });
});
