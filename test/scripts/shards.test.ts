/** Tests `FAULTLINE_SHARD` against the whole sweep: its faults, failures, files and messages. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { Redis } from 'ioredis';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { EveryFaultOptions, SimulateError, SimulateOptions, Simulation } from '../../scenarios/api/test.ts';
import { TestFiles } from '../../scenarios/node/script/failures/testFiles.ts';
import { selectRuns } from '../../scenarios/node/script/repeat/runSelection.ts';
import { hasFault } from '../../scenarios/node/script/repeat/shard.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { ignore } from './clients.ts';
import { type Body, capturePrinted, failureOf, printedEntries, run } from './helpers.ts';
import { sample } from '../support/sample.ts';

/** The seed and the injected steps of each run with a fault, as its body has seen them. */
const runs: string[] = [];

const printed = capturePrinted();
const LOST: EveryFaultOptions = { kinds: ['requestLost', 'replyLost'], recovery: false };
const io = (sim: Simulation) => new Redis(sim.url).on('error', ignore);
const shardsOf = (count: number) => Array.from({ length: count }, (_, index) => `${index + 1}/${count}`);

const folder = (): string => {
  const path = mkdtempSync(join(tmpdir(), 'faultline-shards-'));
  onTestFinished(() => rmSync(path, { recursive: true }));
  return path;
};

/** Returns the faults that a shard has tried, and its error. The shard '' is the whole sweep. */
const sweep = async (shard: string, body: Body, options?: SimulateOptions) => {
  vi.stubEnv('FAULTLINE_SHARD', shard);
  runs.length = 0;
  const error = await run(body, options).then(
    () => null,
    (thrown: SimulateError) => thrown,
  );
  return { tried: [...runs], error };
};

/** Each call sends its commands to keys of their own. A lost reply makes an `incr` count twice. */
const counting =
  (calls: readonly (readonly ('incr' | 'get')[])[], options: EveryFaultOptions = LOST): Body =>
  async (sim) => {
    const redis = io(sim);
    const wrong: string[] = [];
    await redis.ping();
    for (const [call, names] of calls.entries()) {
      const keys = names.map((_, index) => `key:${'xyz'[call]}${'ghijklmnopqrstuv'[index]}`);
      await sim.everyFault(async () => {
        for (const [index, name] of names.entries()) await redis[name](keys[index] as string);
      }, options);
      for (const key of keys) if (Number(await redis.get(key)) > 1) wrong.push(key);
    }
    const steps = sim
      .report()
      .strikes.map(({ entry }) =>
        [entry.with?.['fault'] ?? entry.do, entry.with?.['command'] ?? JSON.stringify(entry.when)].join(' '),
      );
    if (steps.length > 0) runs.push(`${sim.seed} ${steps.join()}`);
    if (wrong.length > 0) throw new Error(`${wrong.join()} counts twice`);
  };

const cases = sample(
  fc.record({
    calls: fc.array(fc.array(fc.constantFrom('incr', 'get'), { minLength: 1, maxLength: 3 }), {
      minLength: 1,
      maxLength: 2,
    }),
    kinds: fc.subarray(['requestLost', 'replyLost', 'delayed', 'resetTwice'] as const, { minLength: 1 }),
    seeds: fc.uniqueArray(fc.nat(50), { minLength: 1, maxLength: 3 }),
    count: fc.integer({ min: 1, max: 7 }),
  }),
  { seed: SEED, numRuns: fewerInCi(300, 16), unbiased: true },
);

const seen = { failed: 0, passed: 0 };

test.for(cases.map((one, index) => ({ ...one, index })))(
  'the $count shards of body $index have the faults and failures of the whole sweep, each once',
  async ({ calls, kinds, seeds, count }) => {
    const body = counting(calls, { kinds, lengthsMs: [10], recovery: false });
    // A test ends at its first failing seed, which need not be the same in all shards.
    const fails = kinds.includes('replyLost') && calls.flat().includes('incr');
    const options = { seeds: fails ? seeds.slice(0, 1) : seeds };
    const results = [];
    for (const shard of ['', ...shardsOf(count)]) results.push(await sweep(shard, body, options));
    const [whole = expect.fail(), ...shards] = results;
    const failuresOf = ({ error }: typeof whole) => error?.failures.map((one) => JSON.stringify(one)) ?? [];
    expect(whole.error !== null).toBe(fails);
    expect(new Set(whole.tried).size).toBe(Math.max(1, whole.tried.length));
    expect(shards.flatMap(({ tried }) => tried).toSorted()).toEqual(whole.tried.toSorted());
    expect(shards.flatMap(failuresOf).toSorted()).toEqual(failuresOf(whole).toSorted());
    const sizes = shards.map(({ tried }) => tried.length);
    expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(options.seeds.length);
    seen[fails ? 'failed' : 'passed']++;
  },
);

test('some of the generated bodies have failed, and some have passed', () => {
  expect(Math.min(seen.failed, seen.passed)).toBeGreaterThan(2);
});

test.for([2, 3, 4, 6, 8])('none of %i shards gets most of a kind that repeats, or of the last faults', (count) => {
  const sizesOf = (faults: readonly number[]) =>
    shardsOf(count).map((_, at) => faults.filter((fault) => hasFault({ index: at + 1, count }, 1, fault)).length);
  for (let period = 1; period <= 12; period++) {
    const kind = Array.from({ length: 12 * count }, (_, command) => (command + 1) * period);
    expect(Math.max(...sizesOf(kind)), `every ${period} faults`).toBeLessThanOrEqual(18);
    const last = Array.from({ length: count }, (_, index) => 10 * period + index);
    expect(Math.max(...sizesOf(last))).toBeLessThanOrEqual(2);
  }
});

test('the line of a pass names the shard, and an empty shard passes', async () => {
  for (const shard of shardsOf(3)) expect((await sweep(shard, counting([['get']]))).error).toBe(null);
  expect(printed().match(/passed .*? faults\./g)).toEqual([
    'passed 1 fault at 1 command. Shard 1/3 has 1 of 2 faults.',
    'passed 1 fault at 1 command. Shard 2/3 has 1 of 2 faults.',
    'passed no fault. Shard 3/3 has 0 of 2 faults.',
  ]);
  await sweep('1/2', counting([['get']]), { seeds: 3 });
  expect(printed()).toMatch(/passed 3 faults in 3 seeds, .* Shard 1\/2 has 3 of 6 faults\./);
});

test("a failure has the shard's counts, and its variables repeat it in any shard", async () => {
  const body = counting([['incr', 'get', 'get']]);
  const { error } = await sweep('2/2', body);
  expect(error?.message).toContain('fails with 1 of 3 faults at 3 commands. Shard 2/2 has 3 of 6 faults.\n');
  expect(error?.message).toContain('FAULTLINE_SEED=1 FAULTLINE_FAULT=2\n');
  vi.stubEnv('FAULTLINE_SEED', '1').stubEnv('FAULTLINE_FAULT', '2');
  const repeated = await sweep('1/2', body);
  expect(repeated.tried).toEqual([expect.stringMatching(/^1 replyLost INCR/)]);
  expect(repeated.error?.message).toContain('fails with this fault.\n');
});

test('the shards divide the seeds of FAULTLINE_SEED and FAULTLINE_SEEDS', async () => {
  vi.stubEnv('FAULTLINE_SEED', '7').stubEnv('FAULTLINE_SEEDS', '2');
  expect((await sweep('1/2', counting([['get']]))).tried).toEqual([
    '7 requestLost GET key:xg',
    '8 replyLost GET key:xg',
  ]);
  expect((await sweep('2/2', counting([['get']]))).tried).toEqual([
    '7 replyLost GET key:xg',
    '8 requestLost GET key:xg',
  ]);
});

test("an entry of accept that a shard prints does not cover another shard's shorter fault", async () => {
  const body: Body = async (sim) => {
    const redis = io(sim);
    await redis.set('lease', 1, 'PX', 1000);
    const result = await sim.everyFault(() => redis.get('lease'), { kinds: ['delayed'], lengthsMs: [10, 3000] });
    expect(result).toMatchObject({ value: '1' });
  };
  expect(printedEntries((await sweep('2/2', body)).error?.message ?? '')).toMatchObject([{ fromMs: 3000 }]);
});

test('a shard whose runs all do not count passes, and says why', async () => {
  const body: Body = async (sim) => {
    const redis = io(sim);
    await sim.kill('n2');
    await sim.everyFault(() => redis.get('k'), { kinds: ['requestLost', 'restarted'] });
  };
  expect((await sweep('2/3', body, { deployment: 'replication' })).error).toBe(null);
  expect(printed()).toMatch(
    /passed no fault\. Shard 2\/3 has 1 of 3 faults\.\n {2}Not tried: restarted for 8 s, since/,
  );
});

test('stale entries of accept and sometimes fail only a run that leaves no fault to other shards', async () => {
  const stale = counting([['get']], { ...LOST, accept: [{ fault: 'replyLost', at: 'GET *', reason: 'fixed' }] });
  const never: Body = (sim) => sim.sometimes('rare', false);
  const swept: Body = async (sim) => [never(sim), await counting([['get']])(sim)];
  for (const body of [stale, swept])
    for (const shard of shardsOf(2)) expect((await sweep(shard, body)).error).toBe(null);
  expect((await sweep('1/1', stale)).error?.message).toMatch(/an entry of accept matches no failure/);
  expect((await sweep('1/1', swept)).error?.message).toMatch(/never true/);
  expect((await sweep('2/2', never)).error?.message).toMatch(/never true/);
});

test('recordings have the names of the whole sweep, and each shard has its own report', async () => {
  const namesOf = async (shards: readonly string[]) => {
    const saveTo = folder();
    for (const shard of shards)
      await sweep(shard, counting([Array(12).fill('incr')], { ...LOST, kinds: ['replyLost'] }), { saveTo });
    return readdirSync(saveTo).map((name) => name.replace(/.*-seed-/, ''));
  };
  const recordings = Array.from({ length: 12 }, (_, index) => `1-fault-${index + 1}.json`);
  expect((await namesOf([''])).toSorted()).toEqual([...recordings, '1.txt'].toSorted());
  expect((await namesOf(shardsOf(2))).toSorted()).toEqual(
    [...recordings, '1-shard-1-of-2.txt', '1-shard-2-of-2.txt'].toSorted(),
  );
});

test.for([
  ['1/2', ['1-fault-2.json', '1-shard-2-of-2.txt', '1.txt']],
  ['2/2', ['1-fault-1.json', '1-shard-1-of-2.txt', '1.txt']],
  ['', []],
] as const)("the shard '%s' removes only what it replaces, and leaves %j", ([shard, left]) => {
  const saveTo = folder();
  const files = new TestFiles(saveTo, { file: 'order.test.ts', titles: ['order'], variant: '' });
  for (const fault of [undefined, 1, 2])
    files.write({ seed: 1, ...(fault && { fault }), extension: 'json' }, '', String);
  for (const part of [undefined, 'shard-1-of-2', 'shard-2-of-2'])
    files.write({ seed: 1, part, extension: 'txt' }, '', String);
  vi.stubEnv('FAULTLINE_SHARD', shard);
  files.remove(selectRuns(1).replaces);
  expect(
    readdirSync(saveTo)
      .map((name) => name.replace(/.*-seed-/, ''))
      .toSorted(),
  ).toEqual(left);
});

test.for(['2', '0/4', '5/4', '1/0', '-1/4', '1.5/4', '2 of 4', '1/2/3', '/4', `1/${'9'.repeat(20)}`])(
  'FAULTLINE_SHARD=%s is an error',
  async (value) => {
    vi.stubEnv('FAULTLINE_SHARD', value);
    expect((await failureOf(ignore)).message).toBe(
      `simulate: FAULTLINE_SHARD: must be INDEX/COUNT with an index from 1 to the count, such as 2/4, not "${value}"`,
    );
  },
);
