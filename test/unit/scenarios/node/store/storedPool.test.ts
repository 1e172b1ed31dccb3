/** Tests the result store, wrapped around a pool that returns each job as its own result. */
import {
  chmodSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type JobPool, runAll } from '../../../../../scenarios/node/io/workerPool.ts';
import { keyOf } from '../../../../../scenarios/node/store/keyOf.ts';
import { ResultStore } from '../../../../../scenarios/node/store/resultStore.ts';
import { storedPool } from '../../../../../scenarios/node/store/storedPool.ts';
import { sample } from '../../../../support/sample.ts';

const hasModes = process.platform !== 'win32';
let cache = '';
let computed: unknown[] = [];

beforeEach(() => {
  cache = mkdtempSync(join(tmpdir(), 'faultline-store-'));
  vi.stubEnv('XDG_CACHE_HOME', cache);
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  rmSync(cache, { recursive: true });
});

const echo: JobPool<unknown, unknown> = {
  runSome: async (jobs, { onResult, isOver }) =>
    jobs.map((job, place) => {
      if (isOver?.() === true) return undefined;
      if (job === 'throws') throw new Error('the job failed');
      computed.push(job);
      onResult?.(job, place);
      return job;
    }),
  close: async () => {},
};

/** Runs the jobs, checks their results, and returns the jobs that were computed rather than read from the store. */
const missesOf = async (jobs: readonly unknown[], pool = storedPool(echo, null)): Promise<readonly unknown[]> => {
  computed = [];
  expect(await runAll(pool, jobs)).toEqual(jobs);
  return computed;
};
const paths = (): readonly string[] =>
  readdirSync(cache, { recursive: true, encoding: 'utf8' }).map((name) => join(cache, name));
const files = (): readonly string[] => paths().filter((path) => statSync(path).isFile());

test("a cached job result is read back unchanged, and is recomputed if the workers' setup differs", async () => {
  const pool = storedPool(echo, null);
  const anything = fc.anything({ withMap: true, withSet: true, withBigInt: true, withTypedArray: true });
  const jobs = sample(anything, 200).map((value) => [value]);
  await missesOf(jobs, pool);
  expect(await missesOf(structuredClone(jobs), pool)).toEqual([]);
  expect(await missesOf(jobs, storedPool(echo, 'another setup'))).toEqual(jobs);
});

test('values that JSON cannot distinguish get different store keys', () => {
  const values = [
    [null, undefined, Infinity, NaN, 0, -0, 0n, '0', 'null', '\ud800', '\ud801', Uint8Array.of(1), { 0: 1 }],
    [{}, [], [undefined], { a: undefined }, new Map(), new Set(), new Map([['a', 1]]), { a: 1 }, [['a', 1]]],
  ].flat();
  expect(new Set(values.map(keyOf)).size).toBe(values.length);
});

test('a truncated, corrupt or swapped result file is recomputed and replaced', async () => {
  const [pool, jobs] = [storedPool(echo, null), ['first', 'other']];
  await missesOf(jobs, pool);
  const [path = '', other = ''] = files();
  const whole = readFileSync(path);
  const damaged = [...whole].flatMap((byte, at) => [whole.subarray(0, at), whole.with(at, byte ^ 1)]);
  for (const content of [...damaged, readFileSync(other)]) {
    writeFileSync(path, content);
    expect(await missesOf(jobs, pool)).toHaveLength(1);
    expect(await missesOf(jobs, pool)).toEqual([]);
  }
});

test("stored results survive another job's error, and are returned even after the time is up", async () => {
  const pool = storedPool(echo, null);
  await expect(runAll(pool, [null, 'throws', 'late'])).rejects.toThrow('the job failed');
  const onResult = vi.fn<() => void>();
  expect(await pool.runSome(['late', null], { isOver: () => true, onResult })).toEqual([undefined, null]);
  expect(onResult.mock.calls).toEqual([[null, 1]]);
});

test('results keep their order in a long list of jobs of which only some are stored', async () => {
  const jobs = Array.from({ length: 1100 }, (_, index) => index);
  await missesOf(jobs.filter((job) => job % 3 === 0));
  expect(await missesOf(jobs)).toEqual(jobs.filter((job) => job % 3 !== 0));
});

test('jobs are computed normally when the result store cannot be written to', async () => {
  const opened = storedPool(echo, null);
  rmSync(join(cache, 'faultline'), { recursive: true });
  writeFileSync(join(cache, 'faultline'), '');
  for (const pool of [opened, opened, storedPool(echo, null)]) expect(await missesOf([1], pool)).toEqual([1]);
});

test.runIf(hasModes)(
  'the result store is private, and is not used if another user could have written to it',
  async () => {
    await missesOf([1]);
    expect(paths().map((path) => statSync(path).mode & 0o777)).toEqual([0o700, 0o700, 0o700, 0o600]);
    for (const folder of ['faultline', 'faultline/results']) {
      chmodSync(join(cache, folder), 0o770);
      expect(await missesOf([1])).toEqual([1]);
      chmodSync(join(cache, folder), 0o755);
      expect(await missesOf([1])).toEqual([]);
    }
    expect(statSync(join(cache, 'faultline/results')).mode & 0o777).toBe(0o700);
    vi.spyOn(process as { getuid(): number }, 'getuid').mockReturnValue(statSync(cache).uid + 1);
    expect(await missesOf([1])).toEqual([1]);
  },
);

test('a full subfolder of the result store evicts the least recently used results', () => {
  const store = ResultStore.open();
  const keys = Array.from({ length: 8 }, (_, index) => String(index).padStart(64, '0'));
  const [used = ''] = keys;
  for (const [index, key] of keys.entries()) {
    store?.write(key, 'x'.repeat(60_000));
    utimesSync(join(cache, 'faultline/results/00', key), index, index);
    store?.read(used);
  }
  store?.write('9'.padStart(64, '0'), 'x'.repeat(300_000));
  expect(files().map((path) => path.at(-1))).toEqual(['0', '5', '6', '7']);
});
