/**
 * Tests the list of a failed test's actions. Each generated script has one planted anomaly among many ordinary commands,
 * and knows the command concerned.
 */
import { createServer, get, request } from 'node:http';
import { Redis } from 'ioredis';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Simulation } from '../../scenarios/api/test.ts';
import type { TestAction } from '../../sim/index.ts';
import { renderMessage } from '../../sim/base/text/phrase.ts';
import { PLANTED, plantedScript } from '../support/plantedScripts.ts';
import { fewerInCi } from '../support/tiers.ts';
import { ignore } from './clients.ts';
import { listedFailureOf as failed } from './helpers.ts';

const marksIn = (actions: readonly TestAction[]) =>
  actions.flatMap(({ text, marks }) => marks.map(({ name }) => `${name} ${renderMessage(text)}`));

const SEEDS = fewerInCi(
  Array.from({ length: 30 }, (_, index) => index + 1),
  3,
);

test.each(PLANTED.flatMap((name) => SEEDS.map((seed) => [name, seed] as const)))(
  'the anomaly "%s" is marked and shown first in script %i',
  async (name, seed) => {
    const { body, options, marks } = plantedScript(name, seed);
    const { actions, rows } = await failed(body, options);
    const shown = actions.filter(({ isShown }) => isShown);
    expect(new Set(marksIn(actions).filter((mark) => mark.includes('planted')))).toEqual(new Set(marks));
    expect(marksIn(shown)).toEqual(expect.arrayContaining([...marks]));
    expect(actions.filter(({ machine, marks: own }) => machine === 'b' && own.length > 0)).toEqual([]);
    expect(shown.at(-1)?.kind).toBe('failure');
    expect(rows.length).toBeLessThanOrEqual(10);
    expect(rows).toHaveLength(shown.length);
    for (const [index, { text, marks: own, place, kind }] of shown.entries()) {
      expect(rows[index]).toContain(renderMessage(text));
      expect(rows[index]?.startsWith('!')).toBe(own.length > 0);
      // A library renews a subscription by itself.
      if (kind === 'command' && !String(rows[index]).includes('SUBSCRIBE'))
        expect(place).toMatch(/plantedScripts\.ts:\d+$/);
    }
  },
);

test.each(SEEDS)('nothing is marked in script %i without faults on a single server', async (seed) => {
  const { body, options } = plantedScript(null, seed);
  const { actions, message } = await failed(body, options);
  expect(marksIn(actions)).toEqual([]);
  expect(message).toContain('None of these actions is marked');
});

const connect = (sim: Simulation) => new Redis(sim.url).on('error', ignore);
const fail = () => expect.fail('unrelated');

test('repetitions are folded, and each row has its own source line and real reply', async () => {
  const { actions, message } = await failed(async (sim) => {
    const redis = connect(sim);
    await redis.incr('n');
    await redis.multi().set('a', 'two words').expire('a', 60).exec();
    for (let count = 0; count < 50; count++) await redis.hset(`user:${count}`, 'name', 'x');
    await redis.incr('n');
    fail();
  });
  expect(actions.map(({ text, result, repeats, code }) => [text, result, repeats?.count, code?.slice(0, 17)])).toEqual([
    ['INCR n', '(integer) 1', undefined, 'await redis.incr('],
    ['EXEC (SET a "two words"; EXPIRE a 60)', '[OK, 1]', undefined, 'await redis.multi'],
    ['HSET user:0 name x', '(integer) 1', 50, 'for (let count = '],
    ['INCR n', '(integer) 2', undefined, 'await redis.incr('],
    ['unrelated', null, undefined, 'const fail = () ='],
  ]);
  expect(actions[0]?.place).not.toBe(actions[3]?.place);
  expect(message).toContain('the last: HSET user:49 name x → (integer) 1');
});

test('a new command with the same text as one whose reply was lost is not executed twice', async () => {
  const { actions } = await failed(async (sim) => {
    const redis = new Redis(sim.url, { autoResendUnfulfilledCommands: false }).on('error', ignore);
    for (const _ of [1, 2]) await redis.incr('n');
    await sim.atCommand('INCR n', 'replyLost');
    redis.incr('n').catch(ignore);
    await sim.sleep(500);
    await redis.incr('n');
    fail();
  });
  expect(marksIn(actions)).toEqual(['replyLost INCR n']);
});

test('a write that a replica still has when the test ends is not marked as lost', async () => {
  const { actions } = await failed(
    async (sim) => {
      await sim.node('n1').call('SET', 'k', 'v');
      await sim.node('n1').call('WAIT', 2, 1000);
      await sim.kill('n1');
      await sim.sleep(5000);
      expect(await sim.node('n2').call('GET', 'k')).toBe('v');
      fail();
    },
    { deployment: 'replication' },
  );
  expect(marksIn(actions)).toEqual([]);
});

test('of equal messages, those in the gap of the subscription are the missed ones', async () => {
  const { actions } = await failed(async (sim) => {
    await sim.spawn('a', () => new Redis(sim.url, { retryStrategy: () => 450 }).on('error', ignore).subscribe('ticks'));
    const redis = connect(sim);
    for (let count = 0; count < 20; count++, await sim.sleep(100)) {
      if (count === 5) await sim.resetConnections('a');
      await redis.publish('ticks', 'tick');
    }
    await sim.sleep(2000);
    fail();
  });
  const missed = actions.filter(({ marks }) => marks.length > 0);
  expect(missed.map(({ result, repeats }) => [result, repeats?.count, repeats?.result])).toEqual([
    ['(integer) 0', 5, '(integer) 0'],
  ]);
  expect(missed[0]?.marks[0]?.text).toMatch(/^Missed: a was not subscribed from 1\.3 s to 1\.7 s/);
});

test('a read in another database is not stale', async () => {
  const { actions } = await failed(async (sim) => {
    await sim.node('n1').call('SET', 'k', 'v');
    await sim.kill('n1', { forMs: 100 });
    await sim.sleep(500);
    await new Redis(sim.url, { db: 1 }).get('k');
    fail();
  });
  expect(marksIn(actions)).toEqual([]);
});

test('the lost writes of a client that is dead after a failover are stated, but not marked', async () => {
  const { actions, message } = await failed(
    async (sim) => {
      const redis = new Redis(sim.node('n1').url, { retryStrategy: () => null }).on('error', ignore);
      await redis.ping();
      await sim.partition('n1', { from: ['n2', 'n3'] });
      for (const key of ['x', 'y', 'z']) await redis.set(key, 'v');
      await sim.kill('n1');
      await sim.wait('failover');
      await redis.get('other');
    },
    { deployment: 'sentinel' },
  );
  expect(marksIn(actions)).toEqual(['rejected GET other']);
  expect(message).toMatch(/\n {2}.*SET x v → OK \(this write was lost\)/);
});

/** What a test does after it has lost a write to the list `k`, and whether that depends on the write. */
const SEQUELS: readonly (readonly [string, boolean])[] = [
  ['LLEN k', true],
  ['RPUSH k w', true],
  ['EXISTS other k', true],
  ['BLPOP k 0', true],
  ['LSET k 0 w', true],
  ['SET k w NX', true],
  ['MULTI; LLEN k; EXEC', true],
  ['DBSIZE', true],
  ['KEYS k*', true],
  ['SCAN 0', true],
  ['SCAN 0 MATCH other*', false],
  ['KEYS other*', false],
  ['LLEN other', false],
  ['PUBLISH k w', false],
  ['SET k w; GET k', false],
  ['MULTI; SET k w; GET k; EXEC', false],
];

test.each(SEQUELS)('after "%s", the mark of a lost write is %s', async (sequel, isMarked) => {
  const { actions } = await failed(async (sim) => {
    for (const words of ['RPUSH k v', 'LLEN k', 'DBSIZE']) await sim.node('n1').call(...(words.split(' ') as ['']));
    await sim.kill('n1', { forMs: 100 });
    await sim.sleep(500);
    const redis = connect(sim);
    for (const words of sequel.split('; ')) redis.call(...(words.split(' ') as [''])).catch(ignore);
    await sim.sleep(500);
    fail();
  });
  expect(marksIn(actions).filter((mark) => mark.startsWith('lost'))).toEqual(isMarked ? ['lost RPUSH k v'] : []);
});

test('a lost write is marked if the test has read the report', async () => {
  const { actions } = await failed(async (sim) => {
    await sim.node('n1').call('SET', 'k', 'v');
    await sim.kill('n1', { forMs: 100 });
    await sim.sleep(500);
    expect(sim.report().ledger.lostWrites).toEqual([]);
  });
  expect(marksIn(actions)).toEqual(['lost SET k v']);
});

test.each(SEEDS)('each HTTP request has the line of its call in script %i', async (seed) => {
  const url = 'http://a/same';
  const WAYS: Record<string, () => unknown> = {
    fetch: () => fetch(url).catch(ignore),
    query: () => fetch(new Request(`${url}?x`)).catch(ignore),
    post: () => fetch(url, { method: 'POST', body: 'x' }).catch(ignore),
    get: () => get(url, (response) => response.resume()).on('error', ignore),
    late: () => setTimeout((sent) => sent.end(), 3, request(url).on('error', ignore)),
  };
  const names = Object.keys(WAYS);
  const { actions } = await failed(
    async (sim) => {
      // A request that is refused has no row, and must not lend its line to another.
      for (const name of names) WAYS[name]?.();
      await sim.sleep(100);
      await sim.spawn('a', () => createServer((_, response) => response.end()).listen(80));
      for (const [index, name] of names.entries()) {
        WAYS[name]?.();
        await sim.sleep(50);
        // A fault keeps the rows from being folded.
        await sim.pause('b', { forMs: 1 + index });
      }
      for (const name of ['late', 'get']) WAYS[name]?.();
      await sim.sleep(50);
      fail();
    },
    { seeds: [seed] },
  );
  const lines = actions.filter(({ kind }) => kind === 'request').map(({ code }) => code?.split(':')[0]);
  expect(lines).toEqual([...names, 'get', 'late']);
});

test('a write that is lost only in the cleanup is not marked', async () => {
  const { actions, message } = await failed(
    async (sim) => {
      await sim.partition(['n1', 'test']);
      await sim.node('n1').call('SET', 'k', 'v');
      await sim.kill('n1');
      fail();
    },
    { deployment: 'sentinel' },
  );
  expect(marksIn(actions)).toEqual([]);
  expect(message.replace(/Open the recording.*/, '')).not.toMatch(/promoted|is back|lost/);
});

test('the failure of a test is told in its own words', async () => {
  const terminated = await failed(async (sim) => {
    await connect(sim).set('k', 'v');
    await sim.terminate('primary', { forMs: 5000 });
    await sim.sleep(1000);
    sim.report();
    fail();
  });
  expect(terminated.message).toContain('it has neither an AOF nor snapshots');
  expect(terminated.message).not.toMatch(/is back|without an AOF|[Ww]rites fail|Downtime/);
});

test('an error is called uncaught only if nothing could catch it', async () => {
  const boom = () => {
    throw new Error('boom');
  };
  const inCallback = await failed((sim) => Promise.all([setTimeout(boom, 1), sim.sleep(10)]));
  expect(inCallback.message).toContain('Nothing caught this error');
  expect(inCallback.actions).toMatchObject([{ kind: 'failure', result: { code: 'action.uncaught' } }]);
  expect((await failed(boom)).message).not.toContain('Nothing caught');
});

test("a secret of the test's environment is in no row", async () => {
  vi.stubEnv('API_TOKEN', 'Xk29-long-secret');
  onTestFinished(() => void vi.unstubAllEnvs());
  const { message, actions } = await failed(async (sim) => {
    await connect(sim).set('token', 'Xk29-long-secret');
    await connect(sim).get('token');
    fail();
  });
  expect(actions).toHaveLength(3);
  expect(message + JSON.stringify(actions)).not.toContain('Xk29');
});

test('HTTP requests have their machine, status and fate', async () => {
  const { actions } = await failed(async (sim) => {
    await sim.spawn('a', () =>
      createServer(({ url }, response) => url === '/slow' || response.writeHead(401).end()).listen(80),
    );
    await fetch('http://a/me?token=hidden');
    const slow = fetch('http://a/slow').catch(ignore);
    await sim.sleep(100);
    await sim.kill('a');
    await slow;
    fail();
  });
  expect(actions.filter(({ kind }) => kind === 'request')).toMatchObject([
    { machine: 'test', server: 'a', text: 'GET /me', result: '401', marks: [] },
    { text: 'GET /slow', marks: [{ name: 'unanswered' }] },
  ]);
});

test('the fault of everyFault, and those that shrinking kept, are marked', async () => {
  const swept = await failed(async (sim) => {
    const redis = connect(sim);
    await sim.everyFault(() => redis.incr('n'), { kinds: ['replyLost'] });
    expect(await redis.get('n')).toBe('1');
  });
  expect(marksIn(swept.actions).map((mark) => mark.split(' ')[0])).toEqual(['replyLost', 'kept', 'twice']);
  expect(swept.rows).toHaveLength(5);

  const shrunk = await failed(async (sim) => {
    await sim.pause('a', { forMs: 10 });
    await sim.node('n1').call('SET', 'k', 'v');
    await sim.chaos(4, { kinds: ['kill'] });
    expect(await sim.node('n1').call('GET', 'k')).toBe('v');
  });
  expect(marksIn(shrunk.actions).filter((mark) => mark.startsWith('kept'))[0]).toBe('kept n1 is killed.');
  expect(shrunk.actions[0]).toMatchObject({ kind: 'fault', marks: [] });
});

test('a partition with three sides names them all, that of the primary first', async () => {
  const { message } = await failed(
    async (sim) => {
      await sim.inject({ do: 'partition', with: { groups: [['n2'], ['n1', 'a'], ['the others']] } });
      fail();
    },
    { deployment: 'sentinel' },
  );
  expect(message).toMatch(/The network splits into 3 parts: n1.*; n2; the rest\./);
});

test('rows name their database if a test uses several, and show the ID of a stream entry', async () => {
  const { rows } = await failed(
    async (sim) => {
      const redis = connect(sim);
      await sim.until(() => redis.status === 'ready');
      await redis.call('SELECT', '2');
      await redis.xadd('orders', '7-1', 'item', 'mug');
      await redis.xread('COUNT', 1, 'BLOCK', 1000, 'STREAMS', 'orders', '0');
      await connect(sim).xlen('orders');
      throw new Error('the end');
    },
    { deployment: 'standalone' },
  );
  expect(rows.slice(0, -1)).toEqual([
    expect.stringContaining('SELECT 2 → OK'),
    expect.stringContaining('XADD orders 7-1 item mug (database 2)'),
    expect.stringContaining('STREAMS orders 0 (database 2) → ["orders", [["7-1", ["item", "mug"]]]]'),
    expect.stringContaining('XLEN orders (database 0) → (integer) 0'),
  ]);
});

test.each(['sent', 'not sent'])('no part of a long secret is shown for a command that was %s', async (kind) => {
  const secret = `Zq81-${'abcdefghij'.repeat(12)}`;
  vi.stubEnv('REDIS_PASSWORD', secret);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { message, actions } = await failed(
    async (sim) => {
      const redis = new Redis(sim.url, { enableOfflineQueue: kind === 'sent' }).on('error', ignore);
      await redis.set('token', secret).catch(ignore);
      await redis.get('token').catch(ignore);
      throw new Error('the end');
    },
    { deployment: 'standalone' },
  );
  expect(message).toContain('SET token');
  expect(message + JSON.stringify(actions)).not.toContain('Zq81');
});

test('a transaction that its client rejects unsent is one row, and a restart is told in the words of the test', async () => {
  const { rows } = await failed(
    async (sim) => {
      const redis = new Redis(sim.url, { enableOfflineQueue: false }).on('error', ignore);
      await redis.multi().incr('a').incr('b').exec().catch(ignore);
      await sim.spawn('worker', ignore);
      await sim.kill('worker');
      await sim.spawn('worker', ignore);
      await sim.sleep(10);
      throw new Error('the end');
    },
    { deployment: 'standalone', machines: ['worker'] },
  );
  expect(rows.slice(0, -1)).toEqual([
    expect.stringContaining('EXEC → rejected by the client'),
    expect.stringContaining('worker is killed'),
    expect.stringContaining('The process on worker starts again'),
  ]);
});
