/**
 * Checks `docs/reference/clients.md`: it is generated from the stored measurements, they support its recommendations,
 * and a sample of them reproduces.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import { appWorkloads } from '../../scenarios/node/app/appWorkload.ts';
import { type Advice, type CitedMetric, LEAVE, RECOMMENDED } from '../tools/clients/clientAdvice.ts';
import {
  CLIENT_CASES,
  type ClientCase,
  type ClientMetrics,
  type MeasuredClientCase,
  differencesOf,
  isSameCase,
  medianOf,
  nameOf,
} from '../tools/clients/clientMetrics.ts';
import { CASES_ON_REAL_REDIS } from '../tools/clients/clientRows.ts';
import { jobsOf, pageFacts } from '../tools/clients/clientRuns.ts';
import { clientsPage } from '../tools/clients/clientsPage.ts';
import { readRecord, recordText } from '../tools/clients/clientsRecord.ts';
import { isWithin } from '../../scenarios/cli/compare/comparison.ts';
import { fewerInCi } from '../support/tiers.ts';
import { runAsync } from '../../scenarios/node/runner/runAsync.ts';

const read = (...place: readonly string[]): string => readFileSync(join(packageRoot(), ...place), 'utf8');
const RECORD = read('test', 'measurements', 'clients.jsonl');
const cells = readRecord(RECORD);
const cellOf = (world: MeasuredClientCase['world'], cell: ClientCase): MeasuredClientCase =>
  cells.find((one) => one.world === world && isSameCase(cell)(one)) ??
  expect.fail(`${nameOf(cell)} is not measured: npm run clients`);
const named = (name: string): ClientCase =>
  CLIENT_CASES.find((cell) => nameOf(cell) === name) ?? expect.fail(`${name} is no row`);

test('clients.md matches the stored measurements and the installed package versions', () => {
  expect(`${recordText(cells)}\n`).toBe(RECORD);
  const page = `${clientsPage(cells, pageFacts())}\n`;
  if (process.env['FAULTLINE_GOLDEN'] === 'write')
    writeFileSync(join(packageRoot(), 'docs/reference/clients.md'), page);
  expect(page).toBe(read('docs/reference/clients.md'));
  for (const cell of CLIENT_CASES) expect(cellOf('virtual', cell).runs.length, nameOf(cell)).toBeGreaterThanOrEqual(3);
  for (const name of CASES_ON_REAL_REDIS)
    expect(cellOf('real', named(name)).runs.length, name).toBeGreaterThanOrEqual(2);
});

describe('the recommendations in clients.md', () => {
  const change = (
    { because: _because, better: _better, worse: _worse, ...setting }: Advice,
    { failure, figure }: CitedMetric,
  ): number =>
    medianOf(cellOf('virtual', { ...setting, failure }).runs, figure) -
    medianOf(cellOf('virtual', { ...setting, settings: '', failure }).runs, figure);

  test.each([...RECOMMENDED, ...LEAVE])('the measurements support the advice on $library with $settings', (advice) => {
    for (const one of advice.better) expect(change(advice, one), `${one.figure} in ${one.failure}`).toBeLessThan(0);
    for (const one of advice.worse) expect(change(advice, one), `${one.figure} in ${one.failure}`).toBeGreaterThan(0);
  });
});

test('in the stored measurements, no node-redis setting shortens the outage of a Sentinel deployment', () => {
  for (const cell of CLIENT_CASES.filter(
    ({ library, way, settings }) => library === 'node-redis' && way === 'sentinels' && settings !== '',
  )) {
    const [usual, own] = [{ ...cell, settings: '' }, cell].map((one) =>
      medianOf(cellOf('virtual', one).runs, 'outageMs'),
    );
    expect(isWithin(usual ?? NaN, own ?? NaN, 'ms') || (own ?? NaN) > (usual ?? NaN), nameOf(cell)).toBe(true);
  }
});

const SHARE = [
  'ioredis failoverDetector: true power',
  'node-redis defaults killed',
  'bullmq defaults resets',
  'ioredis commandTimeout: 2000 power',
  'ioredis defaults isolated',
  'node-redis defaults isolated',
  'ioredis socketTimeout: 2000 hiccups',
  'ioredis defaults cluster-killed',
  'bullmq defaults cluster-failover',
];

test.each(fewerInCi(SHARE))('a new run reproduces the stored client measurement: %s', async (name) => {
  const cell = named(name);
  const [job] = await jobsOf([cell]);
  if (job === undefined) expect.fail('one job for one row');
  const { apps: [app] = [] } = await runAsync(job.scenario, 1, { workloads: appWorkloads(job.app) });
  const again = JSON.parse(app?.output.at(-1)?.text ?? '') as ClientMetrics;
  expect(differencesOf(cellOf('virtual', cell).runs.slice(0, 1), [again])).toEqual([]);
  // The report, which is derived from the application's calls and connections, must agree with its counts.
  expect(app?.calls).toMatchObject({ neverSettled: again.neverSettled });
  expect(Object.values(app?.calls?.errors ?? {}).reduce((sum, times) => sum + times, 0)).toBeGreaterThanOrEqual(
    again.failed,
  );
});
