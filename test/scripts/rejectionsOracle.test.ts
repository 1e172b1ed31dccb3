/**
 * The oracle of which rejections of its function `sim.everyFault` accepts. Each case combines what a client does after a
 * lost reply, what the function then throws, and what the body does with the result.
 */
import assert from 'node:assert';
import { createServer, get } from 'node:http';
import { createRequire } from 'node:module';
import { DatabaseSync } from 'node:sqlite';
import { Redis } from 'ioredis';
import { createClient } from 'redis';
import { describe, expect, test } from 'vitest';
import type { Simulation } from '../../scenarios/api/test.ts';
import { fewerInCi } from '../support/tiers.ts';
import { ignore } from './clients.ts';
import { type Body, failureOf, run } from './helpers.ts';

const LOST = { kinds: ['replyLost'] } as const;
const io = (sim: Simulation, options = {}) => new Redis(sim.url, options).on('error', ignore);
const nodeRedis = (sim: Simulation) => createClient({ url: sim.url }).on('error', ignore).connect();
const succeeds = (call: Promise<unknown>) => call.then(Boolean, () => false);

/** A server that counts, and hangs up if it has counted twice. */
const serve = (sim: Simulation) =>
  sim.spawn('a', () => {
    const redis = io(sim);
    createServer(async ({ socket }, response) =>
      (await redis.incr('n')) === 1 ? response.end() : socket.destroy(),
    ).listen(80);
  });

/** Each resolves to false after the fault, and says whether a client's call has then failed. */
const CLIENTS: Record<string, readonly [hasFailed: boolean, (sim: Simulation) => Promise<boolean | undefined>]> = {
  'ioredis hides the fault, but emits an error': [false, async (sim) => (await io(sim).incr('n')) === 1],
  'a call fails also without the fault': [
    false,
    async (sim) => {
      const redis = io(sim);
      await redis.ping().then(() => redis.xgroup('CREATE', 'missing', 'group', '$').catch(ignore));
      return (await redis.incr('n')) === 1;
    },
  ],
  'node-redis rejects': [true, async (sim) => succeeds((await nodeRedis(sim)).incr('n'))],
  'ioredis gives up': [true, (sim) => succeeds(io(sim, { maxRetriesPerRequest: 0 }).incr('n'))],
  'a pipeline returns an error': [
    true,
    async (sim) => (await io(sim, { maxRetriesPerRequest: 0 }).pipeline().incr('n').exec())?.[0]?.[0] === null,
  ],
  'a retry gets an error reply': [true, (sim) => succeeds(io(sim).xadd('stream', '1-1', 'field', 'value'))],
  'a client on another machine rejects': [
    true,
    (sim) => sim.spawn('a', async () => succeeds((await nodeRedis(sim)).incr('n'))),
  ],
  'a call of sim.node rejects': [true, (sim) => succeeds(sim.node('n1').call('INCR', 'n'))],
  'fetch fails': [true, (sim) => serve(sim).then(() => succeeds(fetch('http://a/')))],
  'an HTTP request fails': [
    true,
    (sim) =>
      serve(sim).then(() => succeeds(new Promise((resolve, reject) => get('http://a/', resolve).on('error', reject)))),
  ],
};

const wrapped = (call: () => unknown) => {
  try {
    call();
  } catch (cause) {
    throw new Error('the order failed', { cause });
  }
};

const requireFile = createRequire(import.meta.url);
const load = (specifier: string) => import(/* @vite-ignore */ specifier);
const sqlite = (sql: string) => new DatabaseSync(':memory:').exec(`CREATE TABLE t (id UNIQUE); ${sql}`);
const coded = (code: string) => Object.assign(new Error('the query failed'), { code });
const rejectWith = (members: object) => Promise.reject(Object.assign(new Error('the order failed'), members));

/** Each throws an error that no fault causes. */
const MISTAKES: Record<string, () => unknown> = {
  'a missing file of import': () => load('./absent.mjs'),
  'a missing package of import': () => load('absent-package'),
  'a missing file of require': () => requireFile('./absent.cjs'),
  'a path that a package does not export': () => requireFile('vitest/absent'),
  'a missing built-in module': () => requireFile('node:absent'),
  'a wrapped missing module': () => wrapped(() => requireFile('absent-package')),
  "a missing module's message behind a prefix": () =>
    load('./absent.mjs').catch(({ message }) => Promise.reject(new Error(`order: ${message}`))),
  'a syntax error of SQLite': () => sqlite('SELEC 1'),
  'a missing table of SQLite': () => sqlite('SELECT * FROM absent'),
  'a missing column of SQLite': () => sqlite('INSERT INTO t (absent) VALUES (1)'),
  'a missing function of SQLite': () => wrapped(() => sqlite('SELECT absent()')),
  'a syntax error of PostgreSQL': () => Promise.reject(coded('42601')),
  'a missing table in the manner of Sequelize': () => rejectWith({ original: coded('42P01') }),
  'a missing column in the manner of TypeORM': () => rejectWith({ driverError: coded('42703') }),
  'a missing table in the manner of Prisma': () => Promise.reject(coded('P2021')),
};

/** Each throws an error that a repeated or interrupted call can cause. */
const CONFLICTS: Record<string, () => unknown> = {
  'a duplicate key of SQLite': () => sqlite('INSERT INTO t VALUES (1), (1)'),
  'a duplicate key of PostgreSQL': () => Promise.reject(coded('23505')),
  'a duplicate table of PostgreSQL': () => rejectWith({ original: coded('42P07') }),
};

/** Each throws, and says whether a fault can excuse that. */
const ERRORS: Record<string, readonly [isExcusable: boolean, (sim: Simulation) => unknown]> = {
  'a plain error': [true, () => Promise.reject(new Error('taken twice'))],
  'a TypeError': [false, () => JSON.parse('null').id],
  'a matcher that refuses null': [false, () => expect(null).toMatch(/job/)],
  'a timeout of sim.until': [false, (sim) => sim.until(() => false, { timeoutMs: 100 })],
  'a string': [true, () => Promise.reject('taken twice')],
  'a SyntaxError': [false, () => JSON.parse('')],
  'a wrapped TypeError': [false, () => wrapped(() => JSON.parse('null').id)],
  'a wrapped assertion': [false, () => wrapped(() => assert.fail('wrong'))],
  "an assertion's message behind a prefix": [
    false,
    () => (async () => expect(3).toBe(4))().catch(({ message }) => Promise.reject(new Error(`order: ${message}`))),
  ],
  'a property of null': [false, () => expect(null).toHaveProperty('id')],
  'a timeout of sim.wait': [false, (sim) => sim.wait('failover', { timeoutMs: 100 })],
};

/** Each says whether it looks at the result. */
const HABITS: Record<string, readonly [looks: boolean, (result: PromiseSettledResult<unknown>) => unknown]> = {
  'ignores the result': [false, ignore],
  'reads the status': [true, ({ status }) => status],
  'returns the result': [false, (result) => result],
  'compares the result': [true, (result) => expect(result).toEqual({ ...result })],
};

describe.for(Object.entries(CLIENTS).map(([name, client], index) => ({ name, client, index })))(
  '$name',
  ({ client, index }) => {
    const [hasFailed, call] = client;
    // In CI, each client has a plain error with the first two habits, and a share of the other cases.
    const cases = Object.entries(ERRORS).flatMap((error) =>
      Object.entries(HABITS).map((habit) => [error[0], habit[0], error[1], habit[1]] as const),
    );
    const chosen = [
      ...cases.slice(0, 2),
      ...fewerInCi([...cases.slice(2 + index), ...cases.slice(2, 2 + index)], { every: 10 }),
    ];

    test.for(chosen)('the function throws %s, and the body %s', async ([, , [isExcusable, raise], [looks, habit]]) => {
      const body: Body = async (sim) => habit(await sim.everyFault(async () => (await call(sim)) || raise(sim), LOST));
      if (isExcusable && (hasFailed || looks)) await run(body);
      else expect((await failureOf(body)).message).toMatch(/passes without a fault, but fails with.*1\. replyLost/s);
    });
  },
);

describe('after a failed call, and with a body that reads the status', () => {
  const bodyOf =
    (raise: () => unknown): Body =>
    async (sim) => {
      const work = () => io(sim, { maxRetriesPerRequest: 0 }).incr('n').catch(raise);
      return (await sim.everyFault(work, LOST)).status;
    };

  test.for(Object.entries(MISTAKES))('%s fails the test', async ([, raise]) =>
    expect((await failureOf(bodyOf(raise))).message).toMatch(/passes without a fault, but fails with.*1\. replyLost/s),
  );

  test.for(Object.entries(CONFLICTS))('%s is an answer', ([, raise]) => run(bodyOf(raise)));
});

test("a client's own error is an answer, also if Faultline does not know the client", () =>
  run((sim) => {
    const error = Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' });
    return sim.everyFault(async () => (await io(sim).incr('n')) === 1 || Promise.reject(error), LOST);
  }));

test('an error that nothing explains says how to accept it, even if the result of a later call is read', async () => {
  const { message } = await failureOf(async (sim) => {
    const redis = io(sim);
    await sim.everyFault(async () => (await redis.incr('n')) === 1 || Promise.reject(new Error('taken twice')), LOST);
    expect((await sim.everyFault(() => redis.get('n'), LOST)).status).toBe('fulfilled');
  });
  expect(message).toMatch(/^taken twice.*no call of a client had failed.*let the body look at the result/s);
});

describe.for(['killed', 'killedBefore'] as const)('a task that gets %s', (kind) => {
  const statusesOf = async (work: (sim: Simulation, task: () => Promise<unknown>) => Promise<unknown>) => {
    const statuses: string[] = [];
    await run(async (sim) => {
      const result = await sim.everyFault(() => work(sim, () => io(sim).set('k', 1)), { kinds: [kind] });
      if (sim.report().strikes.length > 0)
        statuses.push(result.status === 'rejected' ? result.reason.message : 'fulfilled');
    });
    return statuses;
  };

  test('makes the function rejected, although spawn resolves to undefined', async () => {
    const values: unknown[] = [];
    const statuses = await statusesOf(async (sim, task) => values.push(await sim.spawn('a', task)));
    // One run holds the body. The recovery check calls the function twice without a fault, and once after it.
    expect([statuses, values]).toEqual([["the task on 'a' was killed"], ['OK', 'OK', 'OK', 'OK', undefined, 'OK']]);
  });

  test.for(['a', 'b'])('leaves it fulfilled if it is spawned again on %s', async (machine) =>
    expect(await statusesOf(async (sim, task) => (await sim.spawn('a', task)) ?? sim.spawn(machine, task))).toEqual([
      'fulfilled',
    ]),
  );

  test('excuses an error of the function, without a look at the result', () =>
    run((sim) =>
      sim.everyFault(
        async () => (await sim.spawn('a', () => io(sim).set('k', 1))) ?? Promise.reject(new Error('no result')),
        { kinds: [kind] },
      ),
    ));
});
