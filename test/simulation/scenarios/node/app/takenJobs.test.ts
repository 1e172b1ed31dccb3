/**
 * Tests jobs that are popped from a list but whose reply is lost. The report must match the application's own count.
 */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { appWorkloads } from '../../../../../scenarios/node/app/appWorkload.ts';
import { loadApp } from '../../../../../scenarios/node/app/loadApp.ts';
import type { PlanEntry } from '../../../../../sim/index.ts';
import { linesOf, scenario } from '../../../../support/appRun.ts';
import { runAsync } from '../../../../../scenarios/node/runner/runAsync.ts';

const FILE = join(import.meta.dirname, '../../../../support/apps/taker.cjs');
/** A plan that keeps some replies in flight, and resets the connections repeatedly. */
const plan: readonly PlanEntry[] = [
  { when: { atMs: 100 }, do: 'clog', with: { from: 'redis', to: 'taker', delayMs: 20 } },
  ...[600, 1100, 1700, 2300, 2900, 3500].map((atMs): PlanEntry => ({
    when: { atMs },
    do: 'reset',
    with: { from: 'taker', to: 'redis' },
  })),
];

test.each([
  'lpop jobs',
  'rpop jobs 2',
  'blpop jobs 0',
  'brpop nothing jobs 0',
  'lmpop 1 jobs LEFT COUNT 2',
  'blmpop 0 2 nothing jobs RIGHT COUNT 2',
  'blmove jobs busy LEFT LEFT 0',
])('the reported lost and completed jobs match those of a worker that uses %s', async (TAKE) => {
  const workloads = appWorkloads(await loadApp(FILE, { env: { TAKE } }));
  const report = await runAsync({ ...scenario, plan, durationMs: 10_000 }, 1, { workloads });
  const said = linesOf(report).join('\n');
  expect(said).toMatch(/^\{.*\}$/);
  const told = JSON.parse(said) as { readonly lost: number; readonly run: number };
  const { jobs } = report.apps?.[0] ?? {};
  expect({ lost: jobs?.lost, run: jobs?.run }).toEqual(told);
  expect(told.lost > 0).toBe(!TAKE.startsWith('blmove'));
});
