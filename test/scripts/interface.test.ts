/** The options of `simulate`, and the methods of `sim`. */
import { Queue, Worker } from 'bullmq';
import { Cluster, Redis } from 'ioredis';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { matchers } from '../../scenarios/api/matchers.ts';
import type { SimulateOptions } from '../../scenarios/api/test.ts';
import { SHAPES } from '../../scenarios/authoring/shapes.ts';
import { KINDS } from '../../sim/fault/kinds.ts';
import { requireTool } from '../support/requireTool.ts';
import { requireVersions, serverOf } from '../support/versionPrograms.ts';
import { LIBRARIES, connect, ignore } from './clients.ts';
import { type Body, failureOf, run } from './helpers.ts';

afterEach(() => void vi.unstubAllEnvs());

const SENTINEL = { deployment: 'sentinel' } as const;

describe.each(SHAPES)('client libraries on a %s deployment', (deployment) => {
  const options = { deployment, settings: { appendonly: true } };

  test.each(LIBRARIES)('%s reads its key after the primary has been killed', (library) =>
    run(async (sim) => {
      const client = await connect(library, deployment, sim);
      // In a cluster, this key is on the first primary.
      await client.set('b', 'v');
      await sim.sleep(100);
      await sim.kill('primary', { forMs: 8000 });
      await sim.wait('healthy');
      expect(await sim.until(() => client.get('b').catch(ignore))).toBe('v');
    }, options),
  );

  test('BullMQ runs a delayed job after the primary is killed, and repeating the seed gives the same trace', async () => {
    const hashes = new Set();
    const body: Body = async (sim) => {
      const connection =
        deployment === 'cluster'
          ? new Cluster(sim.nodes).on('error', ignore)
          : deployment === 'sentinel'
            ? sim.sentinel
            : { url: sim.url };
      const done: string[] = [];
      new Worker('{b}', async ({ name }) => void done.push(name), { connection } as never).on('error', ignore);
      await new Queue('{b}', { connection } as never).on('error', ignore).add('mail', {}, { delay: 2000 });
      await sim.sleep(100);
      await sim.kill('primary', { forMs: 8000 });
      await sim.until(() => done.length);
      expect(done).toEqual(['mail']);
      await sim.wait('healthy');
      hashes.add(sim.report().traceHash);
    };
    await run(body, { ...options, seeds: [1, 1] });
    expect(hashes.size).toBe(1);
  });
});

describe('the options of simulate', () => {
  test('the version and settings options apply to the servers and the sentinels', () =>
    run(
      async ({ node }) => {
        expect(await node('n2').call('INFO', 'server')).toContain('valkey_version:9');
        expect(await node('n2').call('CONFIG', 'GET', 'save')).toEqual(['save', '60 1']);
        const [fields = []] = await node('sentinel').call<string[][]>('SENTINEL', 'MASTERS');
        expect(fields.join(' ')).toMatch(/down-after-milliseconds 700 .* quorum 3 /);
      },
      { ...SENTINEL, version: 'valkey-9', settings: { save: '60 1', quorum: 3, 'down-after-milliseconds': 700 } },
    ));

  test.each([
    ['', '', [1, 2, 3]],
    ['7', '', [7]],
    ['', '2', [1, 2]],
    ['7', '2', [7, 8]],
  ])('FAULTLINE_SEED=%s FAULTLINE_SEEDS=%s runs the seeds %j', async (seed, seeds, expected) => {
    vi.stubEnv('FAULTLINE_SEED', seed).stubEnv('FAULTLINE_SEEDS', seeds);
    const seen: number[] = [];
    await run((sim) => seen.push(sim.seed), { seeds: 3 });
    expect(seen).toEqual(expected);
  });

  test.each(['0', 'many', '-1'])('FAULTLINE_SEEDS=%s is an error', async (value) => {
    vi.stubEnv('FAULTLINE_SEEDS', value);
    await expect(run(ignore)).rejects.toThrow('FAULTLINE_SEEDS: must be an integer of at least 1');
  });

  test.each([
    [{ seed: 1 }, /no option named 'seed'.*seeds/],
    [{ seeds: 0 }, /seeds: must be a positive/],
    [{ seeds: [] }, /seeds: must be a positive/],
    [{ deployment: 'sentinal' }, /no deployment named 'sentinal'.*sentinel/],
    [{ settings: { apendonly: 'yes' } }, /settings.apendonly: redis-7.0 rejects it/],
    [{ settings: { quorum: 1 } }, /has no sentinels/],
    [{ settings: { 'min-replicas-to-write': 1 } }, /accepts no writes before the body starts/],
    [{ machines: ['n1'] }, /duplicate machine/],
  ])('simulate rejects the options %j', (options, message) =>
    expect(run(ignore, options as SimulateOptions)).rejects.toThrow(message),
  );

  test.each(['sentinel.compose.yaml', 'kubernetes.values.yaml'])(
    'a client keeps its data through a failover of the deployment imported from %s',
    (file) =>
      run(
        async (sim) => {
          const redis = new Redis({ ...sim.sentinel, failoverDetector: true }).on('error', ignore);
          await redis.set('k', 'v');
          await redis.wait(2, 1000);
          await sim.partition('primary');
          await sim.wait('failover', { timeoutMs: 200_000 });
          expect(await redis.get('k')).toBe('v');
          expect(await new Redis(sim.node('primary').url).get('k')).toBe('v');
        },
        { deployment: `scenarios/seeds/${file}` },
      ),
  );

  requireTool('gcc', () =>
    requireVersions(() =>
      test('with a real binary, the report counts a write lost in a failover, but cannot track EVAL writes', () =>
        run(
          async (sim) => {
            await sim.partition(['primary', 'test']);
            expect(await sim.node('n1').call('INFO', 'server')).toContain('redis_version:7.4.7');
            await new Redis(sim.node('n1').url).set('k', 'v');
            await sim.wait('failover');
            await sim.heal();
            await sim.wait('healthy');
            expect(await sim.node('n1').call('GET', 'k')).toBe(null);
            expect(sim.report().ledger).toMatchObject({ acknowledged: 1, lost: 1 });
            await sim.node('primary').call('EVAL', "return redis.call('INCR', 'n')", 0);
            expect(sim.report().outcome?.data).toMatchObject({
              measured: false,
              reason: { text: expect.stringContaining('EVAL') },
            });
          },
          { ...SENTINEL, binary: serverOf('redis-7.4') },
        )),
    ),
  );
});

describe('fault injection through sim', () => {
  test('sim has a method for each fault of the scenario language', async () => {
    const names = KINDS.filter(({ isFault }) => isFault).map(({ name }) =>
      name === 'reset' ? 'resetConnections' : name,
    );
    await run((sim) => expect(Object.keys(sim)).toEqual(expect.arrayContaining(names)));
  });

  test.each(['sentinel', 'cluster'] as const)(
    "on %s, the target 'primary' is the promoted replica even while the old primary still runs",
    (deployment) =>
      run(
        async (sim) => {
          await sim.partition('primary');
          const promoted = (await sim.wait('failover'))?.node;
          expect([sim.node('the primary').name, sim.node('primary').name]).toEqual(['n1', promoted]);
          expect((await sim.pause('primary', { forMs: 10 })).resolved).toBe(promoted);
        },
        { deployment },
      ),
  );

  test('sim.inject resolves only when the action is complete', () =>
    run(
      async (sim) => {
        await sim.node('n1').call('SET', 'b', 'v');
        await sim.inject({ do: 'moveSlots', target: 'n1', with: { to: 'n2', slots: '3300-3300' } });
        expect(await sim.node('n2').call('GET', 'b')).toBe('v');
      },
      { deployment: 'cluster' },
    ));

  test.each<[RegExp, Body]>([
    // @ts-expect-error: a misspelt fault
    [/no fault or action named 'kil'/, (sim) => sim.inject({ do: 'kil', target: 'n1' })],
    // @ts-expect-error: a missing parameter
    [/delayMs: is required/, (sim) => sim.clog('n1')],
    // @ts-expect-error: a number in place of the options
    [/such as \{ forMs: 5000 \}/, (sim) => sim.pause('n1', 5000)],
    [/nothing matches "a replica"/, (sim) => sim.kill('replica')],
    [/command n1: ERR unknown command/, (sim) => sim.inject({ do: 'command', target: 'n1', with: { argv: ['NO'] } })],
    [/timed out after 60 s waiting for 'failover'/, (sim) => sim.wait('failover')],
    [/did not become true in 1 s/, (sim) => sim.until(() => new Promise(ignore), { timeoutMs: 1000 })],
    [/has no sentinels; use sim.url/, (sim) => sim.sentinel],
    [/machines: \['c'\]/, (sim) => sim.spawn('c', ignore)],
    [/put 'test' on its side/, (sim) => sim.partition('n1').then(() => sim.node('n1').call('PING'))],
  ])('misusing sim throws an error that matches %s, with the test in its stack', async (message, body) => {
    const error = await failureOf(body);
    expect(error.message).toMatch(message);
    expect(error.stack).toContain('interface.test.ts');
  });
});

test('node.call returns structured replies, and a blocked call does not delay other calls', () =>
  run(async (sim) => {
    const { call } = sim.node('n1');
    await call('XADD', 's', '1-1', 'f', '한');
    expect(await call('XRANGE', 's', '-', '+')).toEqual([['1-1', ['f', '한']]]);
    expect([await call('GET', 'k'), await call('XLEN', 's'), await call('BLPOP', 'l', 1)]).toEqual([null, 1, null]);
    await expect(call('GET', 's')).rejects.toThrow(/^WRONGTYPE/);
    for (const [name = '', ...args] of [['MULTI'], ['INCR', 'n'], ['INCR', 's']]) await call(name, ...args);
    expect(await call('EXEC')).toEqual([1, expect.any(Error)]);
    expect(await Promise.all([call('BLPOP', 'l', 0), call('RPUSH', 'l', 5)])).toEqual([['l', '5'], 1]);
  }));

test('sim.report has the same lost writes and downtime as the test measures itself', () =>
  run(
    async (sim) => {
      const redis = new Redis(sim.sentinel).on('error', ignore);
      let longestMs = 0;
      await sim.partition('n1', { from: ['n2', 'n3'] });
      for (let count = 0; count < 30; count++) {
        if (count === 10) await sim.kill('primary');
        const before = Date.now();
        await redis.incr('n');
        longestMs = Math.max(longestMs, Date.now() - before);
        await sim.sleep(100);
      }
      expect(await redis.get('n')).toBe('20');
      const report = sim.report();
      expect(report.ledger).toMatchObject({ acknowledged: 30, lost: 10 });
      expect(Math.abs((report.apps?.[0]?.outageMs ?? 0) - longestMs)).toBeLessThan(200);
      const passes = (limit: string) => matchers.toRecoverWithin.call({}, report, limit).pass;
      expect([passes('1s'), passes('10s')]).toEqual([false, true]);
      expect(report.apps?.[0]?.progress).toMatchObject([{ successes: 30 }]);
    },
    { ...SENTINEL, progress: 'INCR n' },
  ));

describe('tasks started with sim.spawn', () => {
  test('a paused task receives its timers, replies and events only after it resumes', () =>
    run(async (sim) => {
      const start = Date.now();
      const waits = [
        () => sim.sleep(500),
        () => new Redis(sim.url).blpop('l', 1),
        () => sim.wait('fault', { node: 'n1' }),
      ];
      const ends = waits.map((wait) => sim.spawn('a', () => wait().then(() => Date.now() - start)));
      await sim.sleep(100);
      await sim.pause('a', { forMs: 3000 });
      await sim.slow('n1', { times: 2 });
      for (const ms of await Promise.all(ends)) expect(ms).toBeCloseTo(3100, -1);
    }));

  test.each(['kill', 'power', 'terminate'] as const)(
    'a task from sim.spawn never continues after the fault %s, but its machine can run a new task',
    (fault) =>
      run(async (sim) => {
        const seen: string[] = [];
        const task = sim.spawn('a', async () => {
          new Redis(sim.url).on('close', () => seen.push('close'));
          await sim.sleep(500).finally(() => seen.push('finally'));
          return 1;
        });
        await sim.sleep(100);
        await sim[fault]('a', { forMs: 1000 });
        expect(await task).toBe(undefined);
        expect(await sim.spawn('a', () => new Redis(sim.url).ping())).toBe('PONG');
        await sim.sleep(2000);
        expect(seen).toEqual([]);
      }),
  );

  test('a clock jump or partition of one client machine does not affect the others', () =>
    run(async (sim) => {
      await sim.clockJump('a', { byMs: 60_000 });
      expect(await sim.spawn('a', Date.now)).toBe(Date.now() + 60_000);
      await sim.partition('a');
      const ping = () => Promise.race([new Redis(sim.url).ping(), sim.sleep(1000)]);
      expect([await sim.spawn('a', ping), await sim.spawn('b', ping)]).toEqual([undefined, 'PONG']);
    }));

  test.each([false, true])(
    'sim.chaos pauses spawned tasks, and kills them only if killTasks is true (killTasks: %s)',
    (killTasks) =>
      run(async (sim) => {
        await sim.chaos(30, { kinds: ['kill', 'pause', 'power'], killTasks });
        const faults = sim
          .report()
          .strikes.map(({ entry, resolved }) => `${entry.do} ${resolved}`)
          .join();
        expect(faults).toMatch(/pause [ab]/);
        expect(faults).not.toContain('test');
        expect(/(?:kill|power) [ab]/.test(faults)).toBe(killTasks);
        expect(sim.state().isHealthy).toBe(true);
      }),
  );
});
