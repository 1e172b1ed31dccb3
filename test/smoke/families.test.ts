/** Runs one scenario of each family. `test/simulation` runs all scenarios. */
import { expect, test } from 'vitest';
import { scenarios } from '../../scenarios/index.ts';
import { runScenario } from '../../sim/index.ts';
import { resolvedScenario, safetyProblems } from '../simulation/resolvedScenario.ts';

const NAMES = [
  'replication/primary-isolated',
  'persistence/power-loss-everysec',
  'sentinel/primary-killed',
  'cluster/primary-killed',
  'upgrade/replicas-first',
  'size/backlog-too-small',
  'operator/promotes-empty-pod',
  'managed/closes',
  'lessons/one-failover',
  'incidents/redis-2087',
  'claims/one-node-dies',
];

const familyOf = (name: string): string | undefined => name.split('/')[0];

test('every scenario family has a smoke test', () =>
  expect(new Set(NAMES.map(familyOf))).toEqual(new Set(scenarios.map(({ name }) => familyOf(name)))));

test.each(NAMES)('the scenario %s meets its expectations and violates no safety invariant', (name) => {
  const report = runScenario(resolvedScenario(name), 1);
  expect([...report.failures, ...safetyProblems(report)], report.replay).toEqual([]);
});
