/**
 * Tests that a sweep begins with the faults that failed last time. The programs are generated: a list of commands, of which
 * some must not run twice, so the failing faults are known. An edit inserts other commands.
 */
import assert from 'node:assert';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { expect, test, vi } from 'vitest';
import type { SimulateError, SimulateOptions } from '../../scenarios/api/test.ts';
import { RandomStreams } from '../../sim/base/random/streams.ts';
import { ignore } from './clients.ts';
import { capturePrinted, run, useCache } from './helpers.ts';

const printed = capturePrinted();

/** Sweeps the program. An INCR fails the test if it runs twice, unless its key is `any` or ends with 0. */
const sweep = async (program: readonly string[], options: SimulateOptions = {}, failingSeed?: number) => {
  const [faulted, from] = [[] as number[], printed().length];
  const error = await run(async (sim) => {
    const redis = new Redis(sim.url).on('error', ignore);
    await redis.ping();
    redis.once('close', () => faulted.push(sim.seed));
    const work = async () => {
      for (const command of program) await redis.call(...(command.split(' ') as [string]));
    };
    await sim.everyFault(work, { kinds: ['requestLost', 'replyLost'], recovery: false });
    for (const [, key = ''] of program.map((command) => /^INCR (?!any|.*0$)(.*)/.exec(command) ?? []))
      if (key !== '' && sim.seed === (failingSeed ?? sim.seed))
        assert.ok(Number(await redis.get(key)) < 2, `${key} twice`);
    redis.removeAllListeners('close');
  }, options).then(
    () => null,
    (thrown: SimulateError) => thrown,
  );
  return { error, faulted, lines: printed().slice(from).split('\n').slice(0, -1) };
};

const READS = ['GET a', 'GET b', 'SET c 1', 'EXISTS d', 'SADD e 1', 'INCR any'];

test.each([1, 2, 3, 4])('after an edit, the bug of program %d is found first, with the same report', async (seed) => {
  const folder = useCache();
  const random = new RandomStreams(seed).named('programs');
  const some = () => READS.filter(() => random.chance(0.5));
  const [middle, end] = [some(), some()];
  await sweep([...some(), 'INCR early', ...middle, 'INCR late', ...end]);
  const edited = ['GET new', ...some(), 'SET early 1', ...middle, 'INCR fresh', 'INCR late', ...end];

  vi.stubEnv('FAULTLINE_BAIL', '1');
  const bailed = await sweep(edited);
  expect([bailed.faulted.length, bailed.error?.failures.map(({ message }) => message)]).toEqual([1, ['late twice']]);
  expect(bailed.error?.message).toContain(
    `Not tried: ${2 * edited.length - 1} other faults, since FAULTLINE_BAIL is set.`,
  );

  vi.stubEnv('FAULTLINE_BAIL', '');
  const reordered = await sweep(edited);
  for (const name of readdirSync(folder)) writeFileSync(join(folder, name), '[[1, "damaged"], nul');
  const plain = await sweep(edited);
  const lineOf = (key: string) =>
    `sim.everyFault: replyLost at INCR ${key} fails: ${key} twice (FAULTLINE_SEED=1 FAULTLINE_FAULT=${2 * edited.indexOf(`INCR ${key}`) + 2})`;
  expect([plain.lines, reordered.lines]).toEqual([['fresh', 'late'].map(lineOf), ['late', 'fresh'].map(lineOf)]);
  expect([reordered.error?.message, reordered.faulted]).toEqual([plain.error?.message, plain.faulted]);
});

test('a bug whose command now has others like it before it is found within three faults', async () => {
  useCache();
  await sweep(['GET a', 'INCR x:1']);
  vi.stubEnv('FAULTLINE_BAIL', '1');
  const { error, faulted } = await sweep(['GET a', 'INCR x:10', 'GET b', 'INCR x:20', 'INCR x:1']);
  // The run with another seed shows whether the message's number varies.
  expect([faulted, error?.failures[0]?.command]).toEqual([[1, 1, 1, 2], 'INCR x:1']);
});

test('a bailed sweep keeps the failures that it has not reached, and a pass tries all and forgets them', async () => {
  const folder = useCache();
  await sweep(['GET a', 'INCR first', 'GET b', 'INCR second']);
  vi.stubEnv('FAULTLINE_BAIL', '1');
  await sweep(['GET a', 'INCR first', 'GET b', 'INCR second']);
  expect((await sweep(['GET a', 'SET first 1', 'GET b', 'INCR second'])).faulted).toHaveLength(1);
  const { error, faulted } = await sweep(['GET a', 'SET first 1', 'GET b', 'SET second 1']);
  expect([error, faulted.length, readdirSync(folder)]).toEqual([null, 8, []]);
});

test('the seed that failed comes first only with FAULTLINE_BAIL', async () => {
  useCache();
  const seedsOf = async () => (await sweep(['INCR a'], { seeds: 4 }, 3)).faulted;
  for (let count = 0; count < 2; count++) expect(await seedsOf()).toEqual([1, 1, 2, 2, 3, 3]);
  vi.stubEnv('FAULTLINE_BAIL', '1');
  expect(await seedsOf()).toEqual([3]);
});
