/** Tests `sim.atCommand`: what each fault does, which command it hits, and that its run replays. */
import { connect as connectSocket } from 'node:net';
import { Redis } from 'ioredis';
import { describe, expect, test } from 'vitest';
import type { CommandFault, SimulateOptions, Simulation } from '../../scenarios/api/test.ts';
import { requireVersions, serverOf } from '../support/versionPrograms.ts';
import { requireTool } from '../support/requireTool.ts';
import { ignore } from './clients.ts';
import { type Body, failureOf, run } from './helpers.ts';

const SENTINEL = { deployment: 'sentinel' } as const;
const io = (sim: Simulation, options = {}) => new Redis(sim.url, options).on('error', ignore);
const get = (sim: Simulation, key: string) => sim.node('primary').call('GET', key);

/** Opens a socket without a client library, and collects what it receives. */
const raw = async (sim: Simulation) => {
  const { host, port } = sim.node('primary');
  const seen = { text: '', error: '' };
  const socket = connectSocket(port, host);
  socket.on('data', (chunk) => (seen.text += chunk)).on('error', (error) => (seen.error = error.message));
  await new Promise((resolve) => socket.once('connect', resolve));
  return { socket, seen };
};

describe('the faults on a connection', () => {
  const PIPELINE = 'INCR a\r\nINCR b\r\nINCR c\r\n';

  test.for([
    ['requestLost', [1, 0, 0]],
    ['replyLost', [1, 1, 1]],
  ] as const)(
    '%s in the middle of a chunk lets the first reply through, however the bytes are split',
    ([fault, counts]) =>
      run(
        async (sim) => {
          const { socket, seen } = await raw(sim);
          await sim.atCommand('INCR b', fault);
          const cut = fault === 'requestLost' ? sim.seed : PIPELINE.length;
          socket.write(PIPELINE.slice(0, cut));
          socket.write(PIPELINE.slice(cut));
          await sim.sleep(100);
          expect(seen).toEqual({ text: ':1\r\n', error: 'read ECONNRESET' });
          expect((await sim.node('n1').call<string[]>('MGET', 'a', 'b', 'c')).map(Number)).toEqual(counts);
        },
        { seeds: PIPELINE.length - 1 },
      ),
  );

  test('a lost request waits briefly for a blocking command ahead, and a second at most for another', () =>
    run(async (sim) => {
      for (const [ahead, waitMs] of [
        ['BLPOP q 0', 0],
        ['WAIT 1 0', 1000],
      ] as const) {
        const { socket, seen } = await raw(sim);
        await sim.atCommand('INCR', 'requestLost');
        const start = Date.now();
        socket.write(`${ahead}\r\nINCR n\r\n`);
        await sim.until(() => seen.error);
        expect(Date.now() - start - waitMs).toBeLessThanOrEqual(50);
      }
      expect(await get(sim, 'n')).toBe(null);
    }));

  test('with hasWritten, a lost reply passes the empty polls, and a lost request is refused', () =>
    run(async (sim) => {
      const redis = io(sim, { maxRetriesPerRequest: 0 });
      const arm = (fault: CommandFault) =>
        sim.inject({ do: 'atCommand', with: { command: 'RPOP jobs', fault, hasWritten: true } });
      await expect(async () => arm('requestLost')).rejects.toThrow('does not take hasWritten');
      await arm('replyLost');
      expect(await redis.rpop('jobs')).toBeNull();
      await redis.lpush('jobs', 'first');
      await expect(redis.rpop('jobs')).rejects.toThrow('max retries');
    }));

  test('a blocking command that has data is answered before a later request is lost', () =>
    run(async (sim) => {
      const { socket, seen } = await raw(sim);
      await sim.atCommand('INCR', 'requestLost');
      socket.write('RPUSH q j\r\nBLPOP q 0\r\nINCR n\r\n');
      await sim.until(() => seen.error);
      expect(seen.text).toMatch(/j\r\n$/);
    }));

  test.for(['destroy', 'resetAndDestroy', 'kill', 'power'] as const)(
    'a held command arrives although its sender is gone (%s)',
    (how) =>
      run(async (sim) => {
        await sim.atCommand('SET k', 'delayed', { forMs: 1000 });
        await sim.spawn('a', async () => {
          const { socket } = await raw(sim);
          socket.write('SET k late\r\n');
          await sim.sleep(10);
          if (how === 'kill' || how === 'power') await sim[how]('a');
          else socket[how]();
        });
        await sim.sleep(900);
        expect(await get(sim, 'k')).toBe(null);
        await sim.sleep(200);
        expect(await get(sim, 'k')).toBe('late');
      }),
  );

  test('overlapping delays on one connection keep its order, and each lasts for its own length', () =>
    run(async (sim) => {
      const [redis, times] = [io(sim), [] as number[]];
      await redis.ping();
      for (const [key, forMs] of [
        ['a', 1000],
        ['b', 200],
        ['c', 1500.4],
      ] as const)
        await sim.atCommand(`SET ${key}`, 'delayed', { forMs });
      const start = Date.now();
      await Promise.all(
        ['x', 'a', 'b', 'c'].map((key) => redis.set(key, 1).then(() => times.push(Date.now() - start))),
      );
      expect(times.map((ms) => Math.round(ms / 10) * 10)).toEqual([0, 1000, 1000, 1500]);
    }));

  test('a delay lasts 3 s by default, and heal ends it', () =>
    run(async (sim) => {
      const redis = io(sim);
      await redis.ping();
      for (const healsAfterMs of [500, 9000]) {
        await sim.atCommand('GET', 'delayed');
        const [start, timer] = [Date.now(), setTimeout(() => sim.heal(), healsAfterMs)];
        await redis.get('k');
        clearTimeout(timer);
        expect(Date.now() - start).toBeCloseTo(Math.min(3000, healsAfterMs), -1);
      }
    }));
});

describe('the faults of the sender', () => {
  test('a paused task gets its reply before its overdue timers, and an overlapping pause lasts for its own length', () =>
    run(async (sim) => {
      await sim.atCommand('SET', 'paused', { forMs: 1000 });
      setTimeout(() => sim.pause('a', { forMs: 1500 }), 500);
      const start = Date.now();
      const reply = await sim.spawn('a', () => io(sim, { commandTimeout: 100 }).set('k', 'v'));
      expect([reply, Date.now() - start]).toEqual(['OK', 2000]);
    }));

  test('a killed task has had its command executed, and sends no further one', () =>
    run(async (sim) => {
      await sim.atCommand('INCR n', 'killed', { machine: 'b', nth: 2 });
      const count = async () => {
        const redis = io(sim);
        for (let n = 0; n < 5; n++) await redis.incr('n');
        return 'done';
      };
      expect(await Promise.all([sim.spawn('a', count), sim.spawn('b', count)])).toEqual(['done', undefined]);
      expect(await get(sim, 'n')).toBe('7');
    }));
});

describe('primaryLost', () => {
  const losesOnlyItsCommand =
    (connect: (sim: Simulation) => Pick<Redis, 'set' | 'pipeline' | 'mget'>): Body =>
    async (sim) => {
      const redis = connect(sim);
      await redis.set('{k}set-up', 1);
      await sim.atCommand('SET {k}b', 'primaryLost');
      const replies = await redis.pipeline().set('{k}a', 1).set('{k}b', 1).exec();
      expect(replies?.map(([, reply]) => reply)).toEqual(['OK', 'OK']);
      await sim.wait('healthy', { timeoutMs: 200_000 });
      expect(await sim.until(() => redis.mget('{k}set-up', '{k}a', '{k}b').catch(ignore))).toEqual(['1', '1', null]);
      const { ledger, failures } = sim.report();
      expect([ledger.lost, failures]).toEqual([1, []]);
    };
  const bySentinel = (sim: Simulation) => new Redis(sim.sentinel).on('error', ignore);

  test.for<[string, SimulateOptions, Parameters<typeof losesOnlyItsCommand>[0]]>([
    ['sentinel', SENTINEL, bySentinel],
    ['cluster', { deployment: 'cluster' }, (sim) => new Redis.Cluster(sim.nodes).on('error', ignore)],
    ['managed', { deployment: 'managed' }, io],
    ['an AOF', { ...SENTINEL, settings: { appendonly: 'yes', appendfsync: 'always' } }, bySentinel],
    ['restart policies', { deployment: 'scenarios/seeds/sentinel.compose.yaml' }, bySentinel],
    ['pods', { deployment: 'scenarios/seeds/kubernetes.values.yaml' }, bySentinel],
  ])('with %s, exactly its write is lost, and the old primary returns', ([, options, connect]) =>
    run(losesOnlyItsCommand(connect), { ...options, seeds: 3 }),
  );

  test('it begins even if the sender dies before the reply', () =>
    run(async (sim) => {
      await sim.atCommand('SET k', 'killed');
      await sim.atCommand('SET k', 'primaryLost');
      await sim.spawn('a', () => bySentinel(sim).set('k', 1));
      await sim.wait('failover');
      expect(await get(sim, 'k')).toBe(null);
    }, SENTINEL));

  test('if the test ends before the failover, the primary still returns only after it', async () => {
    await run(async (sim) => {
      const redis = bySentinel(sim);
      await redis.set('kept', 1);
      await sim.atCommand('SET k', 'primaryLost');
      await redis.set('k', 1);
      const { ledger, failovers } = sim.report();
      expect([ledger.lost, failovers?.length]).toEqual([1, 1]);
    }, SENTINEL);
  });

  test('its write is also lost if the client is far away', () =>
    run(async (sim) => {
      await sim.clog('test', { delayMs: 20 });
      await losesOnlyItsCommand(bySentinel)(sim);
    }, SENTINEL));

  requireTool('gcc', () =>
    requireVersions(() => {
      test('with a real binary, exactly its write is lost', () =>
        run(losesOnlyItsCommand(bySentinel), { ...SENTINEL, binary: serverOf('redis-7.4') }));
    }),
  );
});

describe('the choice of the command', () => {
  test('a command inside a transaction means its EXEC, and MULTI all its replies', () =>
    run(async (sim) => {
      const redis = io(sim);
      await redis.ping();
      await sim.atCommand('INCR a', 'replyLost');
      await expect(redis.multi().incr('a').exec()).rejects.toThrow('aborted');
      await sim.atCommand('MULTI', 'replyLost');
      await redis.multi().incr('b').exec();
      expect(await redis.mget('a', 'b')).toEqual(['1', '2']);
    }));

  test('the reply to a command that is already waiting counts, and so does a message', () =>
    run(async (sim) => {
      const [worker, listener, redis, inbox] = [io(sim), io(sim), io(sim), [] as string[]];
      const job = worker.blpop('q', 0);
      await listener.on('pmessage', (_, __, text) => inbox.push(text)).psubscribe('news:*');
      await sim.atCommand('BLPOP q', 'replyLost');
      await sim.atCommand('SUBSCRIBE news:1', 'replyLost', { nth: 2 });
      for (const text of ['a', 'b', 'c']) {
        await Promise.all([redis.rpush('q', text), redis.publish('news:1', text)]);
        await sim.sleep(1000);
      }
      expect([await job, inbox]).toEqual([
        ['q', 'b'],
        ['a', 'c'],
      ]);
    }));

  test('the test fails if the command never comes, and the error names those that did', async () => {
    const { message } = await failureOf(async (sim) => {
      await sim.atCommand('INCR stok', 'replyLost');
      await io(sim).incr('stock');
    });
    expect(message).toMatch(
      /^sim.atCommand: the fault replyLost never began, because no command matched 'INCR stok'.*INCR stock/,
    );
  });

  test.for<[readonly unknown[], RegExp]>([
    [['INCR', 'replylost'], /no fault at a command named 'replylost'.*replyLost/],
    [['INCR a b', 'replyLost'], /at most one key pattern/],
    [['PING', 'replyLost'], /client libraries send PING themselves/],
    [['INCR', 'replyLost', { forMs: 5 }], /replyLost has no duration/],
    [['INCR', 'delayed', { machine: 'n1' }], /no machine of an application named 'n1'/],
    [['INCR', 'delayed', { nth: 0 }], /nth: must be an integer of at least 1/],
    [['INCR', 'delayed', { ms: 1 }], /no option named 'ms'/],
    [['INCR', 'primaryLost'], /needs a deployment that fails over/],
    [[/INCR/, 'delayed'], /pattern: must be/],
  ])('the arguments %j are refused', async ([args, expected]) => {
    const body: Body = (sim) => sim.atCommand(...(args as Parameters<Simulation['atCommand']>));
    expect((await failureOf(body)).message).toMatch(expected);
  });
});

test.for<[CommandFault, RegExp]>([
  ['requestLost', /A connection of a is reset before SET k reaches Redis\./],
  ['replyLost', /A connection of a is reset before the reply to SET k arrives\./],
  ['delayed', /The network holds SET k of a on its way\./],
  ['paused', /a is paused as the reply to SET k arrives\./],
  ['killed', /a is killed before it reads the reply to SET k\./],
  ['killedBefore', /a is killed just before it sends SET k\./],
  ['primaryLost', /n1 is killed right after the reply to SET k\./],
])('the story of a failed test names its %s', async ([fault, sentence]) => {
  const { message } = await failureOf(async (sim) => {
    await sim.atCommand('SET k', fault);
    await sim.spawn('a', () => new Redis(sim.sentinel).on('error', ignore).set('k', 'v'));
    await sim.sleep(20_000);
    throw new Error('planted');
  }, SENTINEL);
  expect(message.replace(/\s+/g, ' ')).toMatch(sentence);
  expect(message).not.toMatch(/not deterministic/);
});
