/**
 * Tests `redis-cli --cluster fix` after a primary without replicas dies permanently: other nodes get its slots, empty.
 */
import { expect, test } from 'vitest';
import { at, fixSlots, kill } from '../../scenarios/authoring/plan.ts';
import { runScenario } from '../../sim/index.ts';
import { listedScenario, safetyProblems, withPlan } from './resolvedScenario.ts';

test('fixSlots reassigns the slots of a dead shard only when withUnreachable is set', () => {
  // n7 joins, and gets 101 slots.
  const [joins, moves] = listedScenario('cluster/adding-a-node').plan;
  const plan = [
    ...[joins, moves].flatMap((entry) => entry ?? []),
    kill(at(26_000), 'n7'),
    fixSlots(at(35_000), 'n2'),
    fixSlots(at(36_000), 'n2', { withUnreachable: true }),
  ];
  const report = runScenario(withPlan('cluster/adding-a-node', plan, 50_000, 15_000), 1);
  expect(safetyProblems(report), report.replay).toEqual([]);
  expect(report.strikes.slice(-2).map(({ outcome }) => outcome)).toEqual([
    'failed: 1 primary is unreachable: fixing slots would be unsafe',
    '101 unowned slots assigned',
  ]);
  expect(report.verdicts.find(({ name }) => name === 'service-restored')?.verdict).toBe('holds');
  expect(report.ledger.lost).toBeGreaterThan(0);
  // Writes are unavailable from the kill until the second fix, which takes a second.
  expect(report.zones[0]?.writeMs).toBeGreaterThan(9500);
  expect(report.zones[0]?.writeMs).toBeLessThan(15_000);
});
