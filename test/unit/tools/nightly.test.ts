/** Tests the seeds and recorded violations of the nightly run. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { beginNight } from '../../tools/nightly/night.ts';
import { Violations } from '../../tools/nightly/violations.ts';

const directory = mkdtempSync(join(tmpdir(), 'faultline-nightly-'));
afterAll(() => rmSync(directory, { recursive: true }));

test('an interrupted nightly run keeps its seed, and a new run derives its seed from the date', () => {
  const begin = (name: string, day: string) => beginNight(directory, name, new Date(day));
  expect(begin('a', '2027-01-31').seed).toBe(20_270_131);
  expect(begin('b', '2027-02-01').seed).toBe(20_270_201);
  const resumed = begin('a', '2027-02-01');
  expect(resumed.seed).toBe(20_270_131);
  resumed.finish();
  expect(begin('a', '2027-02-02').seed).toBe(20_270_202);
});

test('a violation also fails later nightly runs, until it is fixed or listed as known', () => {
  const [file, violation] = [join(directory, 'violations.json'), { id: 'lost', argv: ['replay', 'lost.json'] }];
  new Violations(file).add([violation]);
  const nextNight = new Violations(file);
  nextNight.add([]);
  expect(nextNight.open(() => true)).toEqual([violation]);
  expect(nextNight.open(() => false)).toEqual([]);
  expect(nextNight.open(() => true, { lost: 'a bug of Redis' })).toEqual([]);
});
