/** Compares what the ledger says about a test's writes with the data that the servers really have. */
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import type { SimulateOptions, Simulation } from '../../scenarios/api/test.ts';
import { type RandomStream, RandomStreams } from '../../sim/base/random/streams.ts';
import type { RunReport } from '../../sim/index.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { ignore } from './clients.ts';
import { run } from './helpers.ts';

const send = (redis: Redis, line: string) => redis.call(...(line.split(' ') as [''])).catch(ignore);

/** Commands for each type. `K` is the key, `O` another key, and `V` a value that no other command writes. */
const WRITES: Readonly<Record<string, readonly string[]>> = {
  string: ['SET K V', 'MSET K V', 'MSETNX K V', 'GETSET K V', 'APPEND K V', 'SET K V KEEPTTL', 'SET K V PX 900'],
  list: ['RPUSH K V V', 'LINSERT K BEFORE x V', 'RPUSH K x V; LPOP K; RPUSH K V', 'RPUSH K V; SORT K ALPHA STORE K'],
  set: ['SADD K V', 'SADD K V; SUNIONSTORE K K', 'SADD K V; SINTERSTORE K K K', 'SADD K x V; SREM K x'],
  zset: ['ZADD K 1 V', 'ZADD K 1 V; ZUNIONSTORE K 1 K', 'GEOADD K 1 1 V', 'ZADD K 1 V; ZRANGESTORE K K 0 -1'],
  stream: ['XADD K * f V', 'XADD K * f V; XGROUP CREATE K g 0; XREADGROUP GROUP g c STREAMS K >'],
  hash: [
    ...['HSET K f V', 'HSET K g V', 'HSET K f V; HPEXPIRE K 900 FIELDS 1 f', 'HSETEX K PX 900 FIELDS 1 g V'],
    ...[
      'HSET K f V; HPERSIST K FIELDS 1 f',
      'HSETEX K KEEPTTL FIELDS 1 f V',
      'HSET K f V; HPEXPIRE K 900 FIELDS 2 f g',
    ],
  ],
};
const OF_KEYS = ['PEXPIRE K 900', 'PEXPIRE K 900', 'PEXPIRE K 900000', 'PERSIST K', 'RENAME K O', 'RENAMENX K O'];
const LAST = [
  'PEXPIRE K 900',
  'PEXPIRE K 900; MOVE K 1',
  'MOVE K 1',
  'COPY K O',
  'COPY K O DB 1',
  'PERSIST K',
  'TYPE K',
];

/** Returns the commands of one program, whose keys begin with `name`. */
const programOf = (random: RandomStream, name: string): readonly string[] => {
  const writes = random.pick(Object.values(WRITES));
  const middle = Array.from({ length: random.below(5) }, () => random.pick(random.pick([writes, OF_KEYS])));
  let key = 0;
  return [random.pick(writes), ...middle, random.pick(LAST)]
    .flatMap((lines) => lines.split('; '))
    .map((line, index) => {
      const words: Record<string, string> = { K: `${name}${key}`, O: `${name}${key + 1}`, V: `<${name}${index}>` };
      if (line.startsWith('RENAME')) key++;
      return line.replaceAll(/\b[KOV]\b/g, (word) => words[word] as string);
    });
};

const READS: Readonly<Record<string, string>> = {
  ...{ string: 'GET K', list: 'LRANGE K 0 -1', set: 'SMEMBERS K' },
  ...{ zset: 'ZRANGE K 0 -1', stream: 'XRANGE K - +', hash: 'HGETALL K' },
};

/** Returns the keys and values of two databases as one text. */
const dataOf = async (redis: Redis): Promise<string> => {
  const parts: unknown[] = [];
  for (const database of [0, 1]) {
    await redis.select(database);
    for (const key of await redis.keys('*'))
      parts.push(key, await send(redis, (READS[await redis.type(key)] as string).replace('K', key)));
  }
  return JSON.stringify(parts);
};

/** Sends the commands, waits for their keys to expire, and kills the server. Returns its last data, and the loss. */
const lostAfter = async (lines: readonly string[]) => {
  let [data, lost]: [string, string[]] = ['', []];
  await run(
    async (sim) => {
      const redis = new Redis(sim.url).on('error', ignore);
      await Promise.all(lines.map((line) => send(redis, line)));
      await sim.sleep(5000);
      data = await dataOf(redis);
      await sim.kill('primary', { forMs: 500 });
      await sim.sleep(3000);
      lost = sim.report().ledger.lostWrites.map(({ operation }) => operation);
    },
    { version: 'redis-8.2', seeds: 1 },
  );
  return { data, lost };
};

const SEEDS = fewerInCi(
  Array.from({ length: 30 }, (_, index) => SEED + index),
  3,
);

test.each(SEEDS)('a write is lost if the killed server had it, and not if it had expired (%i)', async (seed) => {
  const random = new RandomStreams(seed).named('expiries');
  const programs = Array.from({ length: 150 }, (_, index) => programOf(random, `p${index}:`));
  const { data, lost } = await lostAfter(programs.flat());
  const values = new Set(data.match(/<p\d+:\d+>/g));
  expect([...values].filter((value) => !lost.some((write) => write.includes(value)))).toEqual([]);
  const expired = programs.filter((_, index) => !data.includes(`"p${index}:`));
  expect(expired.length).toBeGreaterThan(20);
  expect(expired.filter((lines) => lost.join().includes(` p${programs.indexOf(lines)}:`))).toEqual([]);
});

test.each([
  ['MSET a 1; PEXPIRE a 900', 0],
  ['MSET a 1 b 1; PEXPIRE a 900', 1],
  ['SET a 1 PX 900; RENAME a b', 0],
  ['SET b 1; SET a 1 PX 900; RENAME a b', 0],
  ['SET a 1 PX 900; COPY a b; PERSIST b', 2],
  ['SET a 1 PX 900; SWAPDB 0 1; SET a 2', 2],
  ['SET a 1 PX 900; DEL a; RPUSH a x', 1],
  ['RPUSH a x; PEXPIRE a 900; LPOP a; RPUSH a y', 1],
  ['HSET a f 1; HPEXPIRE a 900 FIELDS 1 f', 0],
  ['HSET a f 1; HSET a g 1; HPEXPIRE a 900 FIELDS 1 f; HINCRBY a f 1', 1],
  ['HSET a f 1 g 1; HPEXPIRE a 900 FIELDS 1 f', 1],
  ['PFADD a x; PEXPIRE a 900; PFCOUNT a; PFMERGE b a; PEXPIRE b 900', 0],
])('of "%s", %i writes are lost after the expiry', async (lines, count) => {
  expect((await lostAfter(lines.split('; '))).lost).toHaveLength(count);
});

test('a restored hash keeps the TTLs of its fields', async () => {
  await run(
    async (sim) => {
      const redis = new Redis(sim.url).on('error', ignore);
      await send(redis, 'HSETEX a PX 900 FIELDS 1 f v');
      await redis.restore('b', 0, (await redis.dumpBuffer('a')) as Buffer);
      await sim.sleep(2000);
      await sim.kill('primary', { forMs: 500 });
      await sim.sleep(3000);
      expect(sim.report().ledger).toMatchObject({ acknowledged: 2, lost: 0 });
    },
    { version: 'redis-8.2', seeds: 1 },
  );
});

const WRITABLE: SimulateOptions = { settings: { 'replica-read-only': 'no' } };

const reportAfter = async (lines: string, options: SimulateOptions): Promise<RunReport> => {
  let report: RunReport | undefined;
  const body = async (sim: Simulation) => {
    await sim.node('primary').call('SET', 'other', 1);
    const replica = new Redis(sim.node('replica').url).on('error', ignore);
    for (const line of lines.split('; ')) await send(replica, line);
    await sim.kill('replica', { forMs: 500 });
    await sim.sleep(10_000);
    report = sim.report();
  };
  await run(body, { deployment: 'replication', seeds: 1, ...options });
  return report as RunReport;
};

test.each([
  ['SET order paid', WRITABLE],
  ['MULTI; SET order paid; EXEC', WRITABLE],
  ["EVAL redis.call('SET','order','paid') 0", WRITABLE],
  ['XGROUP CREATE orders g 0 MKSTREAM', WRITABLE],
  ['CONFIG SET replica-read-only no; SET order paid; CONFIG SET replica-read-only yes', {}],
])('loss is not measured after a replica has acknowledged "%s"', async (lines, options) => {
  const { outcome, explanation } = await reportAfter(lines, options);
  expect(outcome?.data).toMatchObject({ measured: false, reason: { text: expect.stringContaining('replica') } });
  expect(JSON.stringify(explanation?.account)).not.toContain('No acknowledged write was lost');
});

test.each([
  ['GET other', WRITABLE],
  ['MULTI; SET order paid; DISCARD', WRITABLE],
  ['SET order paid', {}],
  ["EVAL redis.call('GET','other') 0", {}],
])('loss is measured after "%s" has written nothing to a replica', async (lines, options) => {
  expect((await reportAfter(lines, options)).outcome?.data).toMatchObject({ value: { writes: 0 } });
});
