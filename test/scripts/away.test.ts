/** Tests what a sweep says about callers while Redis is away: the limit, the advice, the table and the growth. */
import { mkdtempDisposableSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Redis } from 'ioredis';
import { createClient, createCluster } from 'redis';
import { describe, expect, test } from 'vitest';
import type { EveryFaultOptions, OutageRow, SimulateError, Simulation } from '../../scenarios/api/test.ts';
import { PROMPT, ignore } from './clients.ts';
import { type Body, capturePrinted, failureOf, printedEntries, run } from './helpers.ts';

const printed = capturePrinted();
const AWAY: EveryFaultOptions = { kinds: ['down', 'frozen'] };
const PATIENT = { maxRetriesPerRequest: null };
const io = (sim: Simulation, options: object = PROMPT) => new Redis(sim.url, options).on('error', ignore);
const messagesOf = (error: Error) => (error as SimulateError).failures.map(({ message }) => message);
const sweeping =
  (client: object, work: (redis: Redis, sim: Simulation) => unknown, options: EveryFaultOptions): Body =>
  async (sim) => {
    const redis = io(sim, client);
    await redis.ping();
    return (await sim.everyFault(() => work(redis, sim), options)).status;
  };
const get = (redis: Redis) => redis.get('k');

describe('a call that waits', () => {
  test('is one failure for both outages, and its entry hides no other command', async () => {
    const error = await failureOf(sweeping(PATIENT, get, AWAY));
    expect(messagesOf(error)).toEqual(['While Redis was away, a call waited more than 12 s for GET k']);
    const accept = printedEntries(error.message);
    await run(sweeping(PATIENT, get, { ...AWAY, accept }), { seeds: 2 });
    await failureOf(sweeping(PATIENT, (redis) => redis.llen('k'), { ...AWAY, accept }));
  });

  test('is accepted by an entry that has only its fault', () =>
    expect(
      run(sweeping(PATIENT, get, { kinds: ['frozen'], accept: [{ fault: 'frozen', reason: 'known' }] })),
    ).resolves.toBeUndefined());

  test('may hide a second client, and a pass says so', async () => {
    const body: Body = async (sim) => {
      const [first, second] = [io(sim, PATIENT), io(sim, PATIENT)];
      const work = () => first.get('k').then(() => second.llen('l'));
      await sim.everyFault(work, { kinds: ['down'], accept: [{ fault: 'down', reason: 'known' }] });
    };
    await run(body);
    expect(printed()).toContain('the wait for other clients, behind one whose wait is accepted');
  });

  test('has the limit of withinMs', async () => {
    await run(sweeping(PATIENT, get, { ...AWAY, withinMs: Infinity }));
    const error = await failureOf(sweeping(PROMPT, get, { kinds: ['frozen'], withinMs: 500 }));
    expect(messagesOf(error)).toEqual(['While Redis was away, a call waited more than 500 ms for GET k']);
    const thrice = (redis: Redis) => get(redis).catch(() => get(redis).catch(() => get(redis)));
    const { message } = await failureOf(
      sweeping({ ...PROMPT, commandTimeout: 250 }, thrice, { kinds: ['frozen'], withinMs: 500 }),
    );
    expect(message).not.toContain('Advice');
    expect(message).toContain('Give the call a deadline of its own');
    expect((await failureOf(sweeping(PROMPT, get, { withinMs: 0 }))).message).toMatch(/withinMs.*positive number/);
  });

  test('may take twice its usual time longer', () =>
    expect(
      run(sweeping(PROMPT, (redis, sim) => sim.sleep(20_000).then(() => get(redis)), AWAY)),
    ).resolves.toBeUndefined());

  test('is not charged for sim.until', async () => {
    const work = (redis: Redis, sim: Simulation) =>
      sim.until(() => redis.set('k', 1).catch(ignore), { timeoutMs: 200_000 });
    await expect(run(sweeping(PROMPT, work, AWAY))).resolves.toBeUndefined();
  });
});

describe.for([
  ['ioredis', 'standalone'],
  ['ioredis', 'sentinel'],
  ['ioredis', 'cluster'],
  ['node-redis', 'standalone'],
  ['node-redis', 'cluster'],
] as const)('the advice for %s on %s', ([library, deployment]) => {
  const open = async (sim: Simulation, code: string) => {
    const options = new Function(`return { ${code} }`)();
    const [isCluster, rootNodes] = [deployment === 'cluster', sim.nodes.map((socket) => ({ socket }))];
    if (library === 'node-redis') {
      const client = isCluster ? createCluster({ rootNodes, ...options }) : createClient({ url: sim.url, ...options });
      return (client as ReturnType<typeof createClient>).on('error', ignore).connect();
    }
    if (isCluster) return new Redis.Cluster(sim.nodes, options).on('error', ignore);
    return new Redis({ ...(deployment === 'sentinel' ? sim.sentinel : sim.nodes[0]), ...options }).on('error', ignore);
  };
  const bodyWith = (code: string) => async (sim: Simulation) => {
    const redis = await open(sim, code);
    await redis.get('k');
    return (await sim.everyFault(() => redis.get('k'), AWAY)).status;
  };

  test('ends the wait, and leaves no backlog', async () => {
    const { message } = await failureOf(bodyWith(''), { deployment });
    const [, code = ''] = /lets its callers wait .*\n +(.*)/.exec(message) ?? expect.fail(message);
    await run(bodyWith(code), { deployment });
    const countWith = async (options: string) => {
      const counts: number[] = [];
      await run(
        async (sim) => {
          const redis = await open(sim, options);
          const names = sim.state().servers.flatMap(({ kind, name }) => (kind === 'redis' ? name : []));
          await redis.get('k');
          for (const name of names) await sim.terminate(name, { forMs: 30_000 });
          // Each caller gives up long before the servers return.
          for (let count = 0; count < 300; count++) await sim.sleep(50).then(() => void redis.ttl('k').catch(ignore));
          await sim.sleep(60_000);
          const stats = await Promise.all(names.map((name) => sim.node(name).call('INFO', 'commandstats')));
          counts.push(
            [...stats.join().matchAll(/cmdstat_ttl:calls=(\d+)/g)].reduce((sum, [, n]) => sum + Number(n), 0),
          );
        },
        { deployment },
      );
      return counts[0];
    };
    expect(await countWith(code)).toBe(0);
    if (deployment === 'standalone' && library === 'ioredis') expect(await countWith('commandTimeout: 2000')).toBe(300);
  });
});

test('no timeout is advised for a client that blocks', async () => {
  const error = await failureOf(sweeping(PATIENT, (redis) => redis.blpop('jobs', 1).then(() => get(redis)), AWAY));
  expect(error.message).not.toContain('commandTimeout');
});

test('no socket timeout is advised for a client of node-redis that keeps writing', async () => {
  const body: Body = async (sim) => {
    const redis = await createClient({ url: sim.url }).on('error', ignore).connect();
    setInterval(() => redis.set('beat', 1).catch(ignore), 2000);
    await sim.everyFault(() => redis.get('k'), { kinds: ['frozen'] });
  };
  const { message } = await failureOf(body);
  expect(message).not.toContain('socketTimeout');
  expect(message).toContain('No client option is known to end this wait');
});

describe('optional', () => {
  test('fails a rejection at a command and in an outage, although the body reads the status', async () => {
    const error = await failureOf(sweeping(PROMPT, get, { kinds: ['replyLost', 'frozen'], optional: true }));
    expect(error.message).toContain('With optional: true, the function must succeed under every fault.');
    expect(messagesOf(error).at(-1)).toBe('Redis is optional, but a call failed with Command timed out');
  });

  test('fails a call that needs the data of the set-up', async () => {
    const body: Body = async (sim) => {
      const redis = io(sim);
      await redis.rpush('l', 1);
      await sim.everyFault(() => redis.lset('l', 0, 1), { kinds: ['emptied'], optional: true });
    };
    expect(messagesOf(await failureOf(body))).toEqual(['Redis is optional, but a call failed with ERR no such key']);
  });

  test('allows a kill of the process', async () => {
    const body: Body = (sim) =>
      sim.everyFault(() => sim.spawn('a', () => io(sim).get('k')), { kinds: ['killed'], optional: true });
    await expect(run(body)).resolves.toBeUndefined();
  });
});

test('a call that lacks the data of its set-up is named, and has not worked again', async () => {
  const body: Body = async (sim) => {
    const redis = io(sim);
    await redis.set('user', 'ada');
    await sim.everyFault(async () => (await redis.get('user')) ?? Promise.reject(new Error('unknown user')), {
      kinds: ['emptied'],
    });
  };
  await run(body);
  expect(printed()).toMatch(/data of the set-up \(unknown user\).*emptied +an error: unknown user .* not judged/s);
});

test('without the recovery check, the outages after the body are named', async () => {
  await run(sweeping(PROMPT, get, { recovery: false }));
  expect(printed()).toContain('down, frozen and emptied (need the recovery check)');
  expect(printed()).toMatch(/resetTwice .* not judged/);
  const { message } = await failureOf(sweeping(PROMPT, get, { kinds: ['down'], recovery: false }));
  expect(message).toContain('no fault was tried. Not tried: down (needs the recovery check)');
});

describe('full', () => {
  test('is tried at the writes that need memory, and the settings return', async () => {
    const body: Body = async (sim) => {
      const redis = io(sim);
      await redis.set('lease', 1, 'EX', 600);
      const work = async () => [await redis.get('k'), await redis.multi().set('k', 1).exec(), await redis.del('k')];
      await sim.everyFault(work, { kinds: ['full'] });
      expect(await redis.config('GET', 'maxmemory')).toEqual(['maxmemory', '1073741824']);
      expect(await redis.config('GET', 'maxmemory-policy')).toEqual(['maxmemory-policy', 'volatile-lru']);
      expect(await redis.exists('lease')).toBe(1);
    };
    await run(body, { settings: { maxmemory: '1gb', 'maxmemory-policy': 'volatile-lru' } });
    expect(printed()).toMatch(/passed 1 fault at 1 command; the function rejected with 1 of them \(EXECABORT/);
  });

  test('is not tried on a server that evicts any key', async () => {
    const body = sweeping(PROMPT, (redis) => redis.set('k', 1), { kinds: ['full', 'replyLost'] });
    await run(body, { settings: { 'maxmemory-policy': 'allkeys-lru' } });
    expect(printed()).toContain('full (needs a write on a server that does not evict all keys)');
  });

  test('does not count on a server without CONFIG', async () => {
    const body: Body = async (sim) => {
      const redis = io(sim);
      await redis.call('ACL', 'SETUSER', 'default', '-config');
      await sim.everyFault(() => redis.set('k', 1), { kinds: ['full', 'replyLost'] });
    };
    await run(body);
    expect(printed()).toContain('full at 1 command, since CONFIG SET failed');
  });
});

describe('downAtStart', () => {
  const sweepOf = async (start: string) => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-away-'));
    symlinkSync(resolve('node_modules'), join(folder.path, 'node_modules'));
    const file = join(folder.path, 'server.cjs');
    writeFileSync(
      file,
      `const redis = new (require('ioredis'))(process.env.REDIS_URL, { maxRetriesPerRequest: 0 }).on('error', () => {});
      let isUp = true;
      const serve = () => require('node:http').createServer(async (_, response) => {
        response.statusCode = isUp && (await redis.get('k').then(() => true, () => false)) ? 200 : 503;
        response.end();
      }).listen(3000);
      ${start}`,
    );
    const body: Body = async (sim) => {
      await sim.start('a', file, { port: 3000 });
      const call = async () => (await fetch('http://a:3000/')).ok || Promise.reject(new Error('503'));
      await sim.everyFault(call, { kinds: ['downAtStart'] });
    };
    return await run(body).then(() => [], messagesOf);
  };

  test.for([
    ['serves at once', 'serve();'],
    ['crashes, and works at a later start', 'redis.ping().then(serve);'],
    ['exits, and works at a later start', 'redis.ping().then(serve, () => process.exit(1));'],
    ['waits for Redis', "redis.once('ready', serve);"],
  ])('passes a program that %s', async ([, start = '']) => expect(await sweepOf(start)).toEqual([]));

  test.for([
    [
      'goes on without Redis for good',
      'redis.ping().catch(() => (isUp = false)).then(serve);',
      /all 7 calls failed with 503/,
    ],
    ['stays up, but never listens', 'redis.ping().then(serve, () => {});', /did not listen on 0\.0\.0\.0:3000/],
    [
      'cannot start a second time',
      "redis.setnx('started', 1).then((isNew) => (isNew ? serve() : process.exit(1)));",
      /was not running|did not listen/,
    ],
  ] as const)('fails a program that %s', async ([, start, expected]) =>
    expect(await sweepOf(start)).toEqual([expect.stringMatching(expected)]),
  );
});

describe('the table', () => {
  const rowsOf = async (body: Body) => {
    const tables: (readonly OutageRow[])[] = [];
    const error = await run(body, { onOutages: (rows) => tables.push(rows) }).catch((thrown: Error) => thrown);
    return { rows: tables[0] ?? [], text: error?.message ?? printed() };
  };

  test('ends a pass, and is data too', async () => {
    const { rows, text } = await rowsOf(sweeping(PROMPT, get, {}));
    expect(rows.map(({ name, got }) => `${name}: ${got}`)).toEqual([
      ...['restarted for 8 s: error', 'restarted for 120 s: result', 'resetTwice: error'],
      ...['down: error', 'frozen: error', 'emptied: result'],
    ]);
    expect(text).toMatch(/emptied +a result .* at the first call/);
    expect(rows[4]).toMatchObject({ error: 'Command timed out', waitedMs: 2000, hasRecovered: true });
    expect(text).toMatch(/\n {2}frozen +an error: Command timed out +2\.0 s +(?:at once|within)/);
  });

  test('ends a failure, with the whole wait', async () => {
    const { rows, text } = await rowsOf(sweeping(PATIENT, get, AWAY));
    expect(rows.map(({ waitedMs = 0 }) => Math.floor(waitedMs / 10_000))).toEqual([12, 12]);
    expect(text).toMatch(/\nfrozen +no answer +120\.0 s +at once\n*$/);
  });

  test('shows how late a client works again, and one that never does', async () => {
    const slow = await rowsOf(sweeping({ ...PROMPT, retryStrategy: () => 45_000 }, get, { kinds: ['down'] }));
    // Its third attempt comes 15 s after the outage.
    expect(slow.rows[0]?.workedAgainMs).toBeGreaterThan(14_000);
    expect(slow.rows[0]?.workedAgainMs).toBeLessThan(31_000);
    const dead = await rowsOf(sweeping({ retryStrategy: () => null }, get, { kinds: ['down'] }));
    expect(dead.rows).toMatchObject([{ got: 'error', hasRecovered: false }]);
  });

  test('shows a crash', async () => {
    const { rows } = await rowsOf(sweeping(PROMPT, (redis) => void redis.get('k'), { kinds: ['frozen'] }));
    expect(rows).toEqual([{ fault: 'frozen', name: 'frozen', got: 'crash', error: 'Command timed out' }]);
  });
});

test.for<[string, (redis: Redis, count: number) => unknown, RegExp | null]>([
  [
    'a key for each call',
    (redis, count) => redis.set(`export:${count}`, 'x'.repeat(8000)),
    /about 8\.\d kB .* export:\*/,
  ],
  ['an element for each call', (redis) => redis.rpush('log', 'entry'), /about \d+ B .* in log\./],
  [
    'a key that only a script names',
    (redis, count) => redis.eval("redis.call('SET', 'job:' .. ARGV[1], 1)", 0, count),
    /job:\*/,
  ],
  ['keys that expire', (redis, count) => redis.set(`export:${count}`, 1, 'EX', 20), null],
  ['a counter', (redis) => redis.incrby('visits', 4), null],
  ['a list with a limit', (redis) => redis.multi().lpush('log', 1).ltrim('log', 0, 99).exec(), null],
  ['a stream with a limit', (redis) => redis.xadd('log', 'MAXLEN', '~', 1000, '*', 'a', 1), null],
])('growth is shown only if it lasts: %s', async ([, work, expected]) => {
  await run((sim) => {
    let count = 0;
    return sweeping(PROMPT, (redis) => work(redis, count++), { kinds: ['requestLost'] })(sim);
  });
  expect(/Growth: .*/.exec(printed())?.[0] ?? null).toEqual(expected && expect.stringMatching(expected));
});
