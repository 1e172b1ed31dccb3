/**
 * Tests how Valkey's cluster differs from Redis's. docs/reference/fidelity-real-time.md has the same scenarios on real
 * servers.
 */
import { describe, expect, test } from 'vitest';
import type { VersionName } from '../../engine/index.ts';
import { at, command, kill, terminate } from '../../scenarios/authoring/plan.ts';
import { clusterClients, threeAndThree } from '../../scenarios/catalog/cluster/deployment.ts';
import { runAs } from '../../scenarios/cli/options/versionFlag.ts';
import { type ResolvedScenario, type RunReport, runScenario } from '../../sim/index.ts';
import type { PlanEntry } from '../../sim/model/scenario.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import { resolvedScenario, safetyProblems } from './resolvedScenario.ts';

const runOn = (scenario: ResolvedScenario, version: VersionName, seed = 1): RunReport => {
  const report = runScenario(runAs(scenario, version), seed);
  if (version.startsWith('valkey')) expect(safetyProblems(report), report.replay).toEqual([]);
  return report;
};

const withPlan = (topology: Topology, ...plan: readonly PlanEntry[]): ResolvedScenario => ({
  ...resolvedScenario('cluster/manual-failover'),
  topology,
  workload: clusterClients(topology),
  plan,
});

const primariesOf = ({ nodes }: RunReport): readonly string[] =>
  nodes.filter(({ role }) => role === 'primary').map(({ name }) => name);

test('a second cluster failover soon after the first causes less downtime in Valkey than in Redis', () => {
  const scenario = resolvedScenario('cluster/second-failover');
  expect(runOn(scenario, 'redis-8.8').unavailableMs).toBeGreaterThan(20_000);
  for (const version of ['valkey-8', 'valkey-9'] as const)
    expect(runOn(scenario, version).unavailableMs).toBeLessThan(19_000);
});

test('Valkey 8.1 staggers the elections when three primaries fail simultaneously', () => {
  const scenario = resolvedScenario('cluster/three-primaries-at-once');
  for (const seed of [1, 2, 3]) expect(runOn(scenario, 'valkey-8.1', seed).unavailableMs).toBeLessThan(10_000);
});

test('three CLUSTER FAILOVER commands in a row succeed on Valkey 8.1 with almost no downtime', () => {
  const scenario = resolvedScenario('cluster/repeated-manual-failover');
  const report = runOn(scenario, 'valkey-8.1');
  expect(primariesOf(report)).toEqual(['n2', 'n3', 'n5']);
  expect(report.unavailableMs).toBeLessThan(500);
});

test.each(['source', 'target'])('in Valkey 9, a slot migration survives the failover of its %s', (victim) => {
  const scenario = resolvedScenario(`cluster/resharding-crash-${victim}-keys`);
  // Omit the operator's repair from the plan, because it can lose keys in any version.
  const plan = scenario.plan as readonly PlanEntry[];
  const report = runOn({ ...scenario, plan: plan.slice(0, 2), durationMs: 35_000 }, 'valkey-9');
  expect(report.ledger.lost).toBe(0);
  expect(report.unavailableMs).toBeLessThan(10_000);
});

describe('shutdown-on-sigterm', () => {
  const stopped = (words: string): RunReport =>
    runOn(
      withPlan(threeAndThree({ directives: [['shutdown-on-sigterm', words]] }), terminate(at(20_000), 'n1')),
      'valkey-9',
    );

  test('shutdown-on-sigterm failover promotes a replica immediately and loses no writes', () => {
    const report = stopped('failover');
    expect(report.ledger.lost).toBe(0);
    expect(report.unavailableMs).toBeLessThan(2000);
  });

  test('with shutdown-on-sigterm default, the failover waits for the node timeout', () =>
    expect(stopped('default').unavailableMs).toBeGreaterThan(5000));
});

test('a primary that returns under another node ID is replaced from Valkey 8.1 on', () => {
  const scenario = withPlan(
    threeAndThree(),
    command(at(20_000), 'n1', 'FLUSHALL'),
    command(at(20_001), 'n1', 'CLUSTER', 'RESET', 'HARD'),
  );
  const promoted = (version: VersionName): boolean =>
    primariesOf(runScenario(runAs(scenario, version), 1)).includes('n5');
  expect([promoted('valkey-8'), promoted('valkey-8.1')]).toEqual([false, true]);
});

test('the best replica of Valkey 9 starts its election without delay', () => {
  const delays = (version: VersionName): readonly number[] => {
    const found: number[] = [];
    runScenario(runAs(withPlan(threeAndThree(), kill(at(20_000), 'n1')), version), 1, {
      sink: {
        record: ({ detail }) => {
          const delay = /^Start of election delayed for (\d+)/.exec(String(detail?.['message']))?.[1];
          if (delay !== undefined) found.push(Number(delay));
        },
      },
    });
    return found;
  };
  expect(delays('valkey-9')).toEqual([0]);
  expect(delays('valkey-8.1')[0]).toBeGreaterThanOrEqual(500);
});
