/** Compares the list of a failed test with what its servers really had, and what its connections really received. */
import { connect } from 'node:net';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import type { SimulateOptions } from '../../scenarios/api/test.ts';
import { RandomStreams } from '../../sim/base/random/streams.ts';
import { renderMessage } from '../../sim/base/text/phrase.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { ignore } from './clients.ts';
import { type Body, listedFailureOf } from './helpers.ts';

const listOf = async (body: Body, options: SimulateOptions = {}) => {
  const { actions, message } = await listedFailureOf(async (sim) => {
    await body(sim);
    throw new Error('the end');
  }, options);
  const rows = actions
    .filter(({ kind }) => kind === 'command')
    .map(({ text, result, marks, repeats }) => ({
      text: renderMessage(text),
      result: result === null ? null : renderMessage(result),
      marks: marks.map(({ name }) => name),
      count: repeats?.count ?? 1,
    }));
  return { rows, message };
};

const send = (redis: Redis, line: string) => redis.call(...(line.split(' ') as ['']));

const DATA = ['SET s v', 'SET t w', 'RPUSH l b a', 'SADD m a b', 'ZADD z 1 a', 'GEOADD g 1 1 a', 'PFADD h a'];
const KEYS = ['s', 't', 'l', 'm', 'z', 'g', 'h', 'x', 'new'];

test.each([
  ...['COPY s new', 'COPY s t DB 1', 'MOVE s 1', 'RENAME s new', 'MSET s 1 new 2', 'DEL s new', 'UNLINK s t'],
  ...['SUNIONSTORE new m', 'SINTERSTORE new m m', 'SDIFFSTORE new m', 'ZUNIONSTORE new 1 z', 'ZRANGESTORE new z 0 -1'],
  ...['SORT l ALPHA STORE new', 'SORT l BY store STORE new', 'GEORADIUS g 1 1 9 km STORE new', 'BITOP OR new s t'],
  ...[
    'GEOSEARCHSTORE new g FROMLONLAT 1 1 BYRADIUS 9 km',
    'PFMERGE new h',
    'SMOVE m new a',
    'BLMOVE l new LEFT LEFT 0',
  ],
  ...['LMPOP 2 new l LEFT', 'XGROUP CREATE x g 0 MKSTREAM', 'FLUSHDB', 'FLUSHALL', 'SWAPDB 0 1'],
  "EVAL redis.call('SELECT',1);redis.call('SET','s',1) 0",
])('after %s, a read is marked as stale if the replica has another value', async (line) => {
  const differing: string[] = [];
  const { rows } = await listOf(
    async (sim) => {
      const [primary, replica] = ['n1', 'n2'].map((name) => new Redis(sim.node(name).url).on('error', ignore));
      differing.length = 0;
      for (const one of DATA) await send(primary as Redis, one);
      await sim.sleep(100);
      await sim.partition('n1', { from: ['n2'] });
      await send(primary as Redis, line);
      for (const database of [0, 1]) {
        for (const redis of [primary, replica]) await redis?.select(database);
        for (const key of KEYS) {
          const [fresh, read] = [await primary?.dump(key), await replica?.dump(key)];
          if (fresh !== read) differing.push(`DUMP ${key} (database ${database})`);
        }
        await replica?.publish('new', 'a channel is no key');
      }
    },
    { deployment: 'replication' },
  );
  expect(differing).not.toEqual([]);
  expect(rows.filter(({ marks }) => marks.includes('stale')).map(({ text }) => text)).toEqual(differing);
});

test.each([
  ...['SET new v PX 500', 'SET s other PX 500', 'SET new v PX 5000', 'PEXPIRE s 500', 'PEXPIRE s 5000', 'DEL brief'],
  ...['SET brief other PX 500', 'RENAME brief new', 'HSETEX h PX 500 FIELDS 1 f v'],
])('a second after %s, a read is marked as stale only if an expiry does not explain it', async (line) => {
  const differing: string[] = [];
  const { rows } = await listOf(
    async (sim) => {
      const [primary, replica] = ['n1', 'n2'].map((name) => new Redis(sim.node(name).url).on('error', ignore));
      differing.length = 0;
      for (const one of ['SET s v', 'SET brief v PX 700', 'HSET h kept v']) await send(primary as Redis, one);
      await sim.sleep(100);
      await sim.partition('n1', { from: ['n2'] });
      await send(primary as Redis, line);
      await sim.sleep(1000);
      for (const read of ['PEXPIRETIME s', 'GET new', 'GET brief', 'HGETALL h'])
        if (String(await send(primary as Redis, read)) !== String(await send(replica as Redis, read)))
          differing.push(read);
    },
    { deployment: 'replication', version: 'redis-8.8' },
  );
  expect(rows.filter(({ marks }) => marks.includes('stale')).map(({ text }) => text)).toEqual(differing);
});

/** Sends inline commands on one connection. Returns the list, and the bytes that came back. */
const pipelined = async (lines: readonly string[], options?: SimulateOptions) => {
  let received = '';
  const list = await listOf(async (sim) => {
    received = '';
    const { host, port } = sim.node('primary');
    connect(port, host)
      .on('data', (chunk) => (received += String(chunk)))
      .write(`${lines.join('\r\n')}\r\n`);
    await sim.sleep(3000);
    await sim.pause('a', { forMs: 1 });
  }, options);
  return { ...list, received };
};

const SEEDS = fewerInCi(
  Array.from({ length: 100 }, (_, index) => SEED + index),
  8,
);
const SWITCHES = [
  ...['CLIENT REPLY SKIP', 'client reply skip', 'CLIENT REPLY OFF', 'CLIENT REPLY ON', 'CLIENT REPLY ON', 'RESET'],
  ...['MULTI; PING; RESET', 'MULTI; MULTI; DISCARD', 'SUBSCRIBE c; RESET', 'CLIENT REPLY WRONG', 'NOCOMMAND'],
];

test.each(SEEDS)('each command is listed with its own reply, or with none if it got none (%i)', async (seed) => {
  const random = new RandomStreams(seed).named('replies');
  const words = [...'ghijklmnopqrstuvwxyz'].map((letter) => `say-${letter}`);
  const { rows, received } = await pipelined(
    words.flatMap((word) => [...(random.below(3) > 0 ? random.pick(SWITCHES).split('; ') : []), `ECHO ${word}`]),
    { missingCommands: ['NOCOMMAND'] },
  );
  expect(rows.filter(({ text }) => text.startsWith('ECHO'))).toEqual(
    words.map((word) => ({
      text: `ECHO ${word}`,
      result: received.includes(word) ? `"${word}"` : null,
      marks: [],
      count: 1,
    })),
  );
});

test('a CLIENT REPLY that the server rejects suppresses no reply', async () => {
  const { rows } = await pipelined(['ACL SETUSER default -client', 'CLIENT REPLY OFF', 'ECHO one', 'ECHO two']);
  expect(rows.slice(1).map(({ result }) => result)).toEqual(['"one"', '"two"']);
});

test('no reply is shown after a transaction has suppressed a part of its own', async () => {
  const { rows } = await pipelined(['MULTI', 'CLIENT REPLY SKIP', 'ECHO one', 'EXEC', 'ECHO two', 'ECHO three']);
  expect(rows.map(({ result }) => result)).toEqual([null, null, null]);
});

test.each([
  ['SELECT 1; RESET', 0],
  ['SELECT 1; SELECT 99', 1],
  ['SELECT 1; MULTI; SELECT 2; DISCARD', 1],
  ['MULTI; SELECT 2; EXEC', 2],
])('after "%s", a command is in database %i', async (lines, database) => {
  const { rows } = await pipelined([...lines.split('; '), 'GET k']);
  expect(rows.at(-1)?.text).toBe(`GET k (database ${database})`);
});

test.each([
  'CONFIG SET maxmemory 0; CONFIG RESETSTAT; CONFIG SET timeout 0',
  'SET k 1; SET k 1 NX; SET k 1 XX',
  'COPY k one; COPY k two; COPY k three',
  'MULTI; GET k; INCR n; EXEC; MULTI; GET k; DECR n; EXEC; MULTI; GET k; EXEC',
  'INCR n; INCR n; GET n; INCR n',
])('"%s" is not folded', async (lines) => {
  const { rows } = await pipelined(lines.split('; '));
  expect(rows.filter(({ count }) => count > 1)).toEqual([]);
});

test.each(SEEDS)('the rows give the order of the commands, unless they say that they take turns (%i)', async (seed) => {
  const random = new RandomStreams(seed).named('order');
  const lines = Array.from({ length: 3 }, () =>
    Array<string>(random.between(1, 5)).fill(random.pick(['INCR n', 'GET n', 'TTL n'])),
  ).flat();
  const { rows, message } = await pipelined(lines);
  const listed = rows.flatMap(({ text, count }) => Array<string>(count).fill(text));
  expect(listed.toSorted()).toEqual(lines.toSorted());
  expect(message.includes('in turn with')).toBe(listed.join() !== lines.join());
});

test('the commands of a loop are folded, and say that they take turns', async () => {
  const { rows, message } = await pipelined(Array.from({ length: 20 }, (_, n) => [`SET k:${n} ${n}`, 'GET n']).flat());
  expect(rows.map(({ count }) => count)).toEqual([20, 20]);
  expect(message.match(/20 times in .*, in turn with other repeated actions/g)).toHaveLength(2);
});
