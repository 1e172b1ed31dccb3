/** Tests which faults `sim.everyFault` tries, when it resolves, why it cannot pass by accident, and what it reports. */
import { mkdtempDisposableSync, readdirSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { createClient } from 'redis';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import type { EveryFaultOptions, SimulateOptions, Simulation } from '../../scenarios/api/test.ts';
import { shapeTopology } from '../../scenarios/authoring/shapes.ts';
import { progressPrinter } from '../../scenarios/node/script/repeat/sweepOutput.ts';
import { withTls } from '../../sim/inputs/importers/tlsLines.ts';
import { withProxy } from '../../sim/model/topology/writtenProxies.ts';
import { faultlineAt } from '../support/inProcess.ts';
import { requireTool } from '../support/requireTool.ts';
import { requireVersions, serverOf } from '../support/versionPrograms.ts';
import { ignore } from './clients.ts';
import { AT_COMMANDS, type Body, capturePrinted, failureOf, run } from './helpers.ts';

const SENTINEL = { deployment: 'sentinel' } as const;
const LOST: EveryFaultOptions = { kinds: ['replyLost'] };
const io = (sim: Simulation, options = {}) => new Redis(sim.url, options).on('error', ignore);
const nodeRedis = (sim: Simulation) => createClient({ url: sim.url }).on('error', ignore).connect();

const printed = capturePrinted();

/** Returns the faults that a sweep tries, in order, as `FAULT COMMAND`. */
const faultsOf = async (body: Body, options?: SimulateOptions): Promise<readonly string[]> => {
  const tried: string[] = [];
  await run(async (sim) => {
    await body(sim);
    for (const { entry, phrase } of sim.report().strikes)
      if (entry.do === 'atCommand') tried.push(`${entry.with?.['fault']} ${phrase?.values['command']}`);
  }, options);
  return tried;
};

describe('the faults of a sweep', () => {
  test('handshakes, sentinels, the set-up and the assertions are not hit, and only a write loses its primary', async () => {
    const faults = await faultsOf(async (sim) => {
      const outer = new Redis(sim.sentinel).on('error', ignore);
      await outer.set('before', 1);
      const work = () =>
        new Redis({ ...sim.sentinel, db: 1 }).on('error', ignore).pipeline().get('a').set('b', 1).exec();
      await sim.everyFault(work, { ...AT_COMMANDS, lengthsMs: [10] });
      expect(await outer.get('before')).toBe('1');
    }, SENTINEL);
    const network = ['requestLost', 'replyLost', 'delayed'];
    expect(faults).toEqual([
      ...network.map((name) => `${name} GET a`),
      ...[...network, 'primaryLost'].map((name) => `${name} SET b`),
    ]);
    expect(printed()).toBe(
      [
        'sim.everyFault: passed 7 faults at 2 commands.',
        '  Not tried: paused (needs a task of sim.spawn); killed and killedBefore (need a task that the function spawns).',
        '  Not judged: what the function does, since the assertions after the call hold even when it does nothing; what all runs have collected in tried (test/scripts/everyFault.test.ts).\n',
      ].join('\n'),
    );
  });

  test('any task can be paused, only one that the function spawned is killed, and the body is neither', async () => {
    const faults = await faultsOf(async (sim) => {
      void sim.spawn('a', () => io(sim).blpop('q', 0));
      await sim.sleep(10);
      const work = () => Promise.all([io(sim).rpush('q', 1), sim.spawn('b', () => io(sim).get('k'))]);
      await sim.everyFault(work, { kinds: ['paused', 'killed'], lengthsMs: [10] });
    });
    expect(faults.toSorted()).toEqual(['killed GET k', 'paused BLPOP q', 'paused GET k']);
  });

  test('a transaction is hit at MULTI and at EXEC, and a message and an unawaited command count', async () => {
    const faults = await faultsOf(async (sim) => {
      const [redis, listener] = [io(sim), io(sim)];
      await listener.subscribe('news');
      const work = async () => {
        await redis.multi().incr('a').exec().catch(ignore);
        void redis.publish('news', 'x');
      };
      await sim.everyFault(work, LOST);
    });
    expect(faults.toSorted()).toEqual(
      ['EXEC (INCR a)', 'MULTI', 'PUBLISH news', 'news'].map((text) => `replyLost ${text}`),
    );
  });

  test('of commands that are alike, the first two and the last are tried, unless repeats asks for more', async () => {
    const body = (options: EveryFaultOptions) => async (sim: Simulation) => {
      const redis = io(sim);
      await redis.set('k:4', 1);
      await sim.everyFault(
        async () => {
          for (let n = 1; n <= 7; n++) await redis.get(`k:${n}`);
          for (let n = 1; n <= 4; n++) await redis.eval(`return 1 -- ${n}`, 1, 'k');
        },
        { ...LOST, ...options },
      );
    };
    const keysOf = async (options: EveryFaultOptions) =>
      (await faultsOf(body(options))).map((text) => text.at(-1)).join('');
    // The fourth has another kind of reply, and each script is a command of its own.
    expect(await keysOf({})).toBe('1247kkkk');
    expect(printed()).toContain('Not tried: 3 repeats of GET k:* ({ repeats: Infinity } tries all).');
    expect([await keysOf({ repeats: Infinity }), await keysOf({ repeats: 1 })]).toEqual(['1234567kkkk', '14kkkk']);
  });

  test('each call of a body is swept, with each seed', async () => {
    const body: Body = async (sim) => {
      const redis = io(sim);
      for (const key of ['a', 'b']) await sim.everyFault(() => redis.get(key), LOST);
    };
    expect(await faultsOf(body, { seeds: 2 })).toEqual(['a', 'b', 'a', 'b'].map((key) => `replyLost GET ${key}`));
    expect(printed()).toContain('passed 4 faults in 2 seeds');
  });

  test.for(['a b', 'ключ:1', 'x*[y]', "it's", 'x'.repeat(300), '', '\u0000\r\n'])(
    'a command with the key %j is hit',
    async (key) => {
      const { message } = await failureOf(async (sim) => {
        const redis = io(sim);
        await sim.everyFault(() => redis.incr('other').then(() => redis.incr(key)), LOST);
        expect(await redis.get(key)).toBe('1');
      });
      expect(message).toContain('fails with 1 of 2 faults');
    },
  );

  const countsTwice = (connect: (sim: Simulation) => Redis) => async (sim: Simulation) => {
    const redis = connect(sim);
    await sim.everyFault(() => redis.eval("return redis.call('incr', KEYS[1])", 1, 'n'), {
      ...AT_COMMANDS,
      lengthsMs: [10],
    });
    expect(await redis.get('n')).toBe('1');
  };
  const kindsIn = ({ message }: Error) => [...message.matchAll(/^\d+\. (\w+) at EVAL n/gm)].map(([, kind]) => kind);

  test('faults reach a client through TLS, and through a proxy', async () => {
    const topology = shapeTopology('standalone');
    const deployment = { ...topology, processes: topology.processes.map((process) => withTls(process)) };
    expect(kindsIn(await failureOf(countsTwice(io), { deployment }))).toEqual(['replyLost']);
    expect(
      kindsIn(await failureOf(countsTwice(io), { deployment: withProxy(shapeTopology('sentinel'), 'haproxy') })),
    ).toEqual(['replyLost', 'primaryLost']);
  });

  requireTool('gcc', () =>
    requireVersions(() => {
      test("a real binary's script is hit like any write", async () => {
        const body = countsTwice((sim) => new Redis(sim.sentinel).on('error', ignore));
        const error = await failureOf(body, { ...SENTINEL, binary: serverOf('redis-7.4') });
        expect(kindsIn(error)).toEqual(['replyLost', 'primaryLost']);
      });
    }),
  );

  test('primaryLost is left out, with a remark, if the deployment does not fail over', async () => {
    const body = (options: EveryFaultOptions) => async (sim: Simulation) => {
      const redis = new Redis({ ...sim.sentinel, maxRetriesPerRequest: null }).on('error', ignore);
      await sim.everyFault(() => redis.set('k', 1).then(() => redis.get('k')), { ...AT_COMMANDS, ...options });
    };
    const options = { ...SENTINEL, settings: { 'replica-priority': 0 } };
    await run(body({ kinds: ['replyLost', 'primaryLost'] }), options);
    expect(printed()).toMatch(
      /passed 2 faults at 2 commands\.\n {2}Not tried: primaryLost at 1 command, since the deployment did not/,
    );
    await expect(run(body({ kinds: ['primaryLost'] }), options)).rejects.toThrow('no fault was tried');
  });
});

describe('the end of the call', () => {
  test('it resolves only when a held command has been executed, although the client gave up', () =>
    run(async (sim) => {
      const redis = io(sim, { commandTimeout: 100 });
      await sim.everyFault(() => redis.set('k', 'v'), { kinds: ['delayed'] });
      expect(await sim.node('n1').call('GET', 'k')).toBe('v');
    }));

  test('it waits for a client to reconnect, but for no more than 5 s', async () => {
    const waits: number[] = [];
    for (const retryMs of [2000, null])
      await run(
        async (sim) => {
          const redis = io(sim, { enableOfflineQueue: false, commandTimeout: 20, retryStrategy: () => retryMs });
          await sim.sleep(10);
          const start = Date.now();
          let isCalled = false;
          await sim.everyFault(() => ((isCalled = true), redis.set('k', 1)), { ...LOST, recovery: false });
          if (!isCalled || Date.now() - start >= 60_000) return;
          waits.push(Math.round((Date.now() - start) / 1000));
          expect(redis.status).toBe(retryMs === null && waits.length === 4 ? 'end' : 'ready');
        },
        { shared: ['waits'] },
      );
    expect(waits).toEqual([0, 2, 0, 5]);
  });

  test("the deployment is healthy again, and the test's own faults remain", () =>
    run(async (sim) => {
      const redis = new Redis(sim.sentinel).on('error', ignore);
      await sim.clog('test', { delayMs: 5 });
      // This needs the old primary back while the function still runs.
      const work = async () => {
        do await redis.set('k', 1);
        while ((await redis.wait(2, 500)) < 2);
      };
      await sim.everyFault(work, { kinds: ['primaryLost'] });
      expect(sim.state()).toMatchObject({ isHealthy: true, faults: [{ entry: { do: 'clog' } }] });
      expect(await redis.get('k')).toBe('1');
    }, SENTINEL));

  test('a rejection under a fault is the result, and the line of a pass counts it', async () => {
    const results: string[] = [];
    await run(async (sim) => {
      const redis = await nodeRedis(sim);
      const result = await sim.everyFault(() => redis.incr('n'), LOST);
      results.push(result.status === 'fulfilled' ? `${result.value}` : result.reason.code);
    });
    // The first two are dry runs, and the third holds the body.
    expect(results).toEqual(['undefined', undefined, '1', '1', 'ECONNRESET']);
    expect(printed()).toContain('the function rejected with 1 of them (read ECONNRESET)');
  });
});

describe('what fails a sweep', () => {
  let runs = 0;
  beforeEach(() => void (runs = 0));

  test.for<[string, RegExp, Body]>([
    ['no command', /sent no command/, (sim) => sim.everyFault(() => io(sim).ping()).catch(ignore)],
    [
      'no kind that applies',
      /none of the kinds applies/,
      (sim) => sim.everyFault(() => io(sim).get('k'), { kinds: ['killed'] }),
    ],
    [
      'a rejection without a fault',
      /^ERR wrong number of arguments.*must succeed when there is no fault/s,
      (sim) => sim.everyFault(() => io(sim).call('GET')),
    ],
    [
      'a promise for a function',
      /first argument: must be a function/,
      (sim) => sim.everyFault(io(sim).get('k') as never),
    ],
    ['an unknown kind', /no fault named 'reset'/, (sim) => sim.everyFault(ignore, { kinds: ['reset' as never] })],
    ['no length', /lengthsMs/, (sim) => sim.everyFault(ignore, { lengthsMs: [] })],
    ['a missing await', /await the result of sim.everyFault/, (sim) => void sim.everyFault(() => io(sim).get('k'))],
    ['a call inside another', /another call is still running/, (sim) => sim.everyFault(() => sim.everyFault(ignore))],
    [
      'a rerun that sends another command',
      /a rerun did not send the command.*The fault never began/s,
      (sim) => sim.everyFault(() => io(sim).get(runs++ < 2 ? 'a' : 'b'), LOST),
    ],
    [
      'a rerun that skips the call',
      /a rerun did not send the command/,
      (sim) => runs++ < 3 && sim.everyFault(() => io(sim).get('k'), LOST),
    ],
    [
      'a call that only the dry run makes',
      /a rerun did not send the command/,
      (sim) => runs++ === 0 && sim.everyFault(() => io(sim).get('k'), LOST),
    ],
    [
      'an assertion inside the function',
      /^expected 2 to be 1.*1\. replyLost at INCR n/s,
      (sim) => sim.everyFault(async () => expect(await io(sim).incr('n')).toBe(1), LOST),
    ],
    [
      'an assertion that another error wraps',
      /^expected 2 to be 1/,
      (sim) =>
        sim.everyFault(
          () =>
            Promise.any([
              io(sim)
                .incr('n')
                .then((count) => expect(count).toBe(1)),
              Promise.reject(new Error('the fallback failed')),
            ]),
          LOST,
        ),
    ],
    [
      'a loop that polls after a retry',
      /The same command was sent 4 more times, by the client library or by the code above it/,
      async (sim) => {
        const redis = io(sim);
        let polls = 0;
        await sim.everyFault(async () => {
          while ((await redis.set('lock', 1, 'NX')) === null && ++polls < 4) await sim.sleep(10);
        }, LOST);
        expect(polls).toBe(0);
      },
    ],
    [
      'a function that never settles',
      /^the function of sim.everyFault did not finish within 20 s.*1\. replyLost at GET k.*did not send it again/s,
      (sim) =>
        sim.everyFault(
          () =>
            io(sim, { autoResendUnfulfilledCommands: false })
              .get('k')
              .catch(() => new Promise(ignore)),
          LOST,
        ),
    ],
    [
      'a flood',
      /floods the server: at least 2,000 commands were sent within a second.*1\. replyLost at SET lock/s,
      (sim) => {
        const redis = io(sim);
        return sim.everyFault(async () => {
          while ((await redis.set('lock', 1, 'NX')) === null);
        }, LOST);
      },
    ],
    [
      'a client that reconnects without a pause',
      /floods the server: at least 1,000 connection attempts failed within a second.*1\. restarted for 8 s/s,
      async (sim) => {
        const redis = io(sim, { maxRetriesPerRequest: null });
        await redis.ping();
        const knock = (): void => void connect(sim.node('n1').port, sim.node('n1').host).on('error', knock);
        redis.once('close', knock);
        await sim.everyFault(() => redis.get('k'), { kinds: ['restarted'] });
      },
    ],
    [
      'a flood after the function',
      /floods the server.*1\. replyLost at INCR n/s,
      async (sim) => {
        const redis = io(sim);
        await sim.everyFault(() => redis.incr('n'), LOST);
        while ((await redis.get('n')) !== '1');
      },
    ],
    [
      'an unhandled rejection',
      /An error was not handled/,
      (sim) => sim.everyFault(async () => void (await nodeRedis(sim)).incr('n'), LOST),
    ],
    [
      "a task's error",
      /A task threw, which fails the test/,
      (sim) => sim.everyFault(() => sim.spawn('a', async () => (await nodeRedis(sim)).get('k')), LOST),
    ],
    [
      'state that outlives the body',
      /State outlives the body/,
      (sim) =>
        sim.everyFault(() => io(sim).get(`${Math.min(0, runs++)}`), LOST).then(() => expect(runs).toBeLessThan(3)),
    ],
  ])('%s', async ([, expected, body]) => {
    expect((await failureOf(body, { limitMs: 20_000, shared: ['runs'] })).message).toMatch(expected);
    expect(printed()).toMatch(/^(?:sim\.everyFault: .* fails: .*\n)*$/);
  });

  test('expect.assertions names the fault with which it does not hold', async () => {
    const body: Body = async (sim) => {
      expect.assertions(1);
      const redis = await nodeRedis(sim);
      const { status } = await sim.everyFault(() => redis.get('k'), LOST);
      if (status === 'fulfilled') expect(status).toBeDefined();
    };
    const { message } = await failureOf(body);
    expect(message).toMatch(/0 with fault 1 of seed 1.*FAULTLINE_SEED=1 FAULTLINE_FAULT=1/);
  });
});

describe('the report', () => {
  const order: Body = async (sim) => {
    const redis = io(sim);
    await sim.everyFault(
      async () => {
        await redis.set('lease', 'mine', 'PX', 1000);
        await redis.multi().decr('stock').get('x').exec().catch(ignore);
        await redis.eval("return redis.call('exists', KEYS[1]) > 0 and redis.call('set', 'done', 1)", 1, 'lease');
      },
      { kinds: ['replyLost', 'delayed'] },
    );
    expect(await redis.get('stock')).toBe('-1');
    expect(await redis.exists('done')).toBe(1);
  };

  test("it is the test's own error, and has each kind of failure with its line, story and recording", async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-sweep-'));
    const error = await failureOf(order, { saveTo: folder.path });
    expect(error).toMatchObject({ name: 'AssertionError', actual: '-2', expected: '-1' });
    expect(error.message).toMatch(/What the test did with fault 5:.*Executed twice/s);
    expect(error.message.replace(/\.ts:\d+/g, '.ts:N').replaceAll(/view .*/g, 'view FILE')).toMatchInlineSnapshot(`
      "expected '-2' to be '-1' // Object.is equality

      With seed 1, the test passes without a fault, but fails with 7 of 16 faults at 4 commands, in 2 ways.

      1. replyLost at MULTI (DECR stock, GET x), test/scripts/everyFault.test.ts:N (fault 5)
         The connection was reset before any reply of the transaction arrived.
         The client sent it again; it ran twice.
         The function resolved.
         Failure:    expected '-2' to be '-1' // Object.is equality (test/scripts/everyFault.test.ts:N)
         As a test:  await sim.atCommand('MULTI', 'replyLost');
         To accept:  { fault: 'replyLost', at: 'DECR stock', error: /^expected '-2' to be '-1' \\/\\/ Object\\.is equality$/, reason: 'TODO' },

      2. delayed at MULTI (DECR stock, GET x), test/scripts/everyFault.test.ts:N (fault 7)
         The network held the command for 3 s or 40 s, while other connections kept working.
         The function resolved.
         Failure:    expected +0 to be 1 // Object.is equality (test/scripts/everyFault.test.ts:N)
         Also with:  delayed at EXEC (DECR stock, GET x), test/scripts/everyFault.test.ts:N (fault 11)
                     delayed at EVAL lease, test/scripts/everyFault.test.ts:N (fault 15)
         As a test:  await sim.atCommand('MULTI', 'delayed', { forMs: 3000 });
         To accept:  { fault: 'delayed', at: 'DECR stock', fromMs: 3000, error: /^expected \\+0 to be 1 \\/\\/ Object\\.is equality$/, reason: 'TODO' },
                     { fault: 'delayed', at: 'EVAL lease', fromMs: 3000, error: /^expected \\+0 to be 1 \\/\\/ Object\\.is equality$/, reason: 'TODO' },

      What the test did with fault 5:
        0.798 s  test → n1  SET lease mine PX 1000 → OK  (test/scripts/everyFault.test.ts:N)
      ! 0.798 s  test → n1  EXEC (DECR stock; GET x) → no reply  (test/scripts/everyFault.test.ts:N)
                            Executed, but its reply was lost: the connection broke after 1 ms.
      ! 0.798 s  fault      A connection of test is reset before the reply to MULTI arrives.
                            The failure needs this fault.
      ! 0.994 s  test → n1  EXEC (DECR stock; GET x) → [-2, (nil)]  (test/scripts/everyFault.test.ts:N)
                            Executed twice: the attempt at 0.8 s had been executed too.
        0.994 s  test → n1  EVAL 6d7943… 1 lease → OK  (test/scripts/everyFault.test.ts:N)
        1.024 s  test → n1  GET stock → "-2"  (test/scripts/everyFault.test.ts:N)
        1.024 s  failure    expected '-2' to be '-1' // Object.is equality  (test/scripts/everyFault.test.ts:N)

      These lines are for fault 5. For another fault, replace that number.
      Repeat:     run the test with FAULTLINE_SEED=1 FAULTLINE_FAULT=5
      Recording:  npx --no -- faultline view FILE

      To keep a known failure, paste its entry into sim.everyFault(fn, { accept: [ … ] }), and give the reason.
      In a regression test, arm the fault, and run your function with Promise.allSettled. Before the assertions,
      sleep for the fault's forMs, if it has one, and await sim.heal() and sim.wait('healthy').
      "
    `);
    const [file = '', ...others] = readdirSync(folder.path);
    expect(others).toHaveLength(3);
    const { out } = await faultlineAt({ cwd: folder.path }, 'replay', file, '--json');
    expect(JSON.parse(out)).toMatchObject({ replayed: { hashAsSaved: true }, strikes: [{ resolved: 'test' }] });
  });

  test('a retry of a command that also repeats without a fault is mentioned, and scripts are told apart', async () => {
    const { message } = await failureOf(async (sim) => {
      const [redis, popped] = [io(sim), [] as unknown[]];
      await redis.rpush('q', 'a', 'b');
      const pop = () => redis.eval("return redis.call('lpop', KEYS[1])", 1, 'q');
      await sim.everyFault(async () => {
        await redis.script('LOAD', 'return 1');
        popped.push(await redis.eval('return 1', 1, 'q'), await pop(), await pop());
      }, LOST);
      expect(popped).toEqual([1, 'a', 'b']);
    });
    expect(message).toMatch(
      /1\. replyLost at EVAL q \(script \w{6}\).*The next command on a new connection was the same/s,
    );
  });

  test('a command that Redis refuses is not said to be executed', async () => {
    const { message } = await failureOf(async (sim) => {
      const redis = await nodeRedis(sim);
      const result = await sim.everyFault(() => redis.evalSha('0'.repeat(40)).catch(String), LOST);
      expect(result).toMatchObject({ value: expect.stringContaining('NOSCRIPT') });
    });
    expect(message).toMatch(/replyLost at EVALSHA.*\n +Redis refused the command with NOSCRIPT/);
  });

  test('many commands that are also sent without a fault are no flood', () =>
    run(async (sim) => {
      const redis = io(sim);
      await sim.everyFault(() => redis.set('k', 1), LOST);
      expect(await Promise.all(Array.from({ length: 3000 }, () => redis.get('k')))).not.toContain(null);
    }));

  test('FAULTLINE_FAULT runs one fault, after the run without one', async () => {
    const number = /FAULTLINE_FAULT=(\d+)/.exec((await failureOf(order)).message)?.[1];
    vi.stubEnv('FAULTLINE_FAULT', number);
    expect((await failureOf(order)).message).toMatch(/fails with this fault\.\n\n1\. replyLost at MULTI/);
    vi.stubEnv('FAULTLINE_FAULT', '99');
    expect((await failureOf(order)).message).toMatch(/FAULTLINE_FAULT is 99, but seed 1 of this test has 16 faults/);
  });

  test.for([
    ['ioredis', async (sim: Simulation) => io(sim)],
    ['node-redis', nodeRedis],
  ] as const)('with %s, equal commands get their own source lines, machines and numbers', async ([, connect]) => {
    const first = Number(/:(\d+):\d+\)?$/m.exec(new Error().stack?.split('\n')[1] ?? '')?.[1]) + 5;
    const { message } = await failureOf(async (sim) => {
      const count = async () => {
        const redis = await connect(sim);
        const start = Date.now();
        await redis.incr('n');
        await redis.incr('n');
        return Date.now() - start;
      };
      const work = async () => [await sim.spawn('a', count), await sim.spawn('b', count)];
      const result = await sim.everyFault(work, { kinds: ['delayed'], lengthsMs: [200] });
      expect(result.status === 'fulfilled' && result.value[1]).toBeLessThan(100);
    });
    expect(message.match(/delayed at .*(?= \(fault)/g)).toEqual(
      [0, 1].map((index) => `delayed at INCR n of 'b', test/scripts/everyFault.test.ts:${first + index}`),
    );
    expect(message).toContain("sim.atCommand('INCR n', 'delayed', { machine: 'b', forMs: 200 })");
  });

  test.for([
    ['true', 3, ['6 s; about 2 min left', '12 s; about 2 min left']],
    ['', 10, ['30 s; about 6 min left', '60 s; about 6 min left']],
    ['', 0.8, ['30.4 s; about 3 s left']],
  ] as const)('progress has the time left (FORCE_TTY=%j, %d s for a run)', ([variable, each, lines]) => {
    vi.stubEnv('FORCE_TTY', variable);
    vi.stubEnv('FORCE_COLOR', '');
    let runs = 0;
    const show = progressPrinter(() => Math.round(runs * each * 1000));
    for (; printed().split('\n').length <= lines.length; runs++)
      show(`${Number((runs * each).toFixed(1))} s`, 41 - runs);
    expect(printed()).toBe(lines.map((line) => `sim.everyFault: ${line}\n`).join(''));
  });
});
