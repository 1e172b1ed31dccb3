/** Tests that a command which the server's version lacks fails a test, wherever it is sent and whoever catches its error. */
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { Redis as Valkey } from 'iovalkey';
import { createClient } from 'redis';
import { describe, expect, test } from 'vitest';
import { VERSION_NAMES } from '../../engine/index.ts';
import type { SimulateOptions, Simulation } from '../../scenarios/api/test.ts';
import { ignore } from './clients.ts';
import { failureOf, run } from './helpers.ts';

type Words = readonly [string, ...string[]];

const LOST = { kinds: ['replyLost'] } as const;
const HEXPIRE: Words = ['HEXPIRE', 'h', '10', 'FIELDS', '1', 'f'];
const io = (sim: Simulation, options = {}) => new Redis(sim.url, options).on('error', ignore);
const nodeRedis = (sim: Simulation) => createClient({ url: sim.url }).on('error', ignore).connect();
const lua = (words: Words) => `redis.call('GET', 'k') return redis.call(${words.map((word) => `'${word}'`).join()})`;
const caught = (words: Words) => (sim: Simulation) =>
  io(sim)
    .call(...words)
    .catch(ignore);

const SENDERS: Record<string, (sim: Simulation, words: Words) => Promise<unknown>> = {
  ioredis: (sim, words) => io(sim).call(...words),
  'node-redis': async (sim, words) => (await nodeRedis(sim)).sendCommand(words),
  'sim.node': (sim, words) => sim.node('n1').call(...words),
  'a task': (sim, words) => sim.spawn('a', () => caught(words)(sim)),
  'a pipeline': (sim, words) =>
    io(sim)
      .pipeline()
      .call(...words)
      .exec(),
  'a transaction': (sim, words) =>
    io(sim)
      .multi()
      .call(...words)
      .exec(),
  'a script': (sim, words) => io(sim).eval(lua(words), 0),
  'a loaded script': async (sim, words) => {
    const redis = io(sim);
    return redis.evalsha(String(await redis.script('LOAD', lua(words))), 0);
  },
  'a script in a transaction': (sim, words) => io(sim).multi().get('k').eval(lua(words), 0).exec(),
};

describe.for(Object.entries(SENDERS))('a command of %s whose error is caught', ([, send]) => {
  const body = (sim: Simulation) => send(sim, HEXPIRE).catch(ignore);

  test('fails the test if the version lacks it', async () =>
    expect((await failureOf(body)).message).toMatch(/redis-7\.0 has no command HEXPIRE.*version: 'redis-7\.4'/s));

  test('passes with the version that the error names', () => run(body, { version: 'redis-7.4' }));

  test('passes if the test lists it', () => run(body, { missingCommands: ['hexpire'] }));

  test('passes if the deployment has disabled it', () =>
    run(body, { version: 'redis-7.4', settings: { 'rename-command': 'HEXPIRE ""' } }));
});

test.for<[Words, SimulateOptions, RegExp]>([
  [HEXPIRE, { version: 'redis-7.2' }, /redis-7\.2 has no command HEXPIRE.*version: 'redis-7\.4'/s],
  [HEXPIRE, { version: 'valkey-8' }, /version: 'valkey-9'/],
  [HEXPIRE, { deployment: 'managed' }, /version: 'redis-7\.4'/],
  [HEXPIRE, { missingCommands: ['HTTL'] }, /missingCommands: \['HEXPIRE'\]/],
  [['DELIFEQ', 'k', 'v'], {}, /version: 'valkey-9'/],
  [['LMPOP', '1', 'k', 'LEFT'], { version: 'redis-6.2' }, /version: 'redis-7\.0'/],
  [['EVAL', lua(['SINTERCARD', '1', 'k']), '0'], { version: 'redis-6.2' }, /SINTERCARD.*version: 'redis-7\.0'/s],
  [['client', 'no-touch', 'on'], {}, /no command CLIENT NO-TOUCH.*version: 'redis-7\.2'/s],
  [['JSON.SET', 'k', '$', '1'], { version: 'redis-8.8' }, /JSON\.SET.*module.*binary/s],
  [['VADD', 'k'], { version: 'redis-8.8' }, /VADD.*module.*binary/s],
  [['HGETAL', 'k'], {}, /Did you mean HGETALL\?/],
  [['XINFO', 'STREEM', 'k'], {}, /Did you mean XINFO STREAM\?/],
  [['EVAL', 'return redis.call(ARGV[1])', '0', 'NOPE'], {}, /a command that a script of EVAL calls/],
])('the error for %j with %j says what to do', async ([words, options, expected]) =>
  expect((await failureOf(caught(words), options)).message).toMatch(expected),
);

test('the error has the line of the call', async () => {
  const { message } = await failureOf((sim) => io(sim).call('NOPE').catch(ignore));
  expect(message).toMatch(/which 'test' sent at \S*missingCommands\.test\.ts:\d+\./);
});

test('a command that the body does not await fails the test', async () => {
  const body = async (sim: Simulation) => {
    const redis = io(sim);
    await redis.ping();
    redis.call('NOPE').catch(ignore);
  };
  expect((await failureOf(body)).message).toContain('no command NOPE');
});

test('a command of a program fails the test', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-missing-'));
  const file = join(folder.path, 'main.cjs');
  writeFileSync(
    file,
    `const { hostname, port } = new URL(process.env.REDIS_URL);
    require('node:net').connect(port, hostname).write('FT.SEARCH index word\\r\\n');`,
  );
  const { message } = await failureOf((sim) => sim.start('a', file).then(() => sim.sleep(100)));
  expect(message).toMatch(/no command FT\.SEARCH, which 'a' sent/);
});

test.for(VERSION_NAMES)('the probes of client libraries pass on %s', (version) =>
  run(
    async (sim) => {
      const valkey = new Valkey(sim.url, { connectionName: 'mine' }).on('error', ignore);
      for (const client of [io(sim), valkey, await nodeRedis(sim)]) await client.get('k');
    },
    { version },
  ),
);

test.for<Words>([
  ['XINFO', 'STREAM', 'k', 'FULL', 'NOPE'],
  ['SLOWLOG', 'GET', '1', '2'],
  ['EVAL', "return redis.error_reply('ERR unknown command of the robot')", '0'],
])('another error, as of %s %s, may be caught', (words) => run(caught(words)));

describe('in a sweep', () => {
  const accept = [{ fault: 'replyLost', error: /./, reason: 'known' }] as const;

  test('a command that only a fault leads to cannot be accepted', async () => {
    const { message } = await failureOf((sim) =>
      sim.everyFault(async () => (await io(sim).incr('n')) === 2 && caught(HEXPIRE)(sim), {
        ...LOST,
        accept,
        recovery: false,
      }),
    );
    expect(message).toMatch(/no command HEXPIRE.*1\. replyLost/s);
    expect(message).not.toContain('To accept');
  });

  test('a command that only a later call sends fails the test', async () => {
    const { message } = await failureOf((sim) =>
      sim.everyFault(async () => (await io(sim).incr('n')) === 3 && caught(HEXPIRE)(sim), LOST),
    );
    expect(message).toContain('no command HEXPIRE');
  });
});
