/** Tests whole runs on Redis 6.2 whose outcome differs from 7.0. No invariant may mistake the difference for a bug. */
import { expect, test } from 'vitest';
import type { VersionName } from '../../engine/versions.ts';
import { at, command, kill, partition, pause, terminate, upgrade } from '../../scenarios/authoring/plan.ts';
import { withVersions } from '../../scenarios/authoring/topologies.ts';
import { type PlanEntry, type ResolvedScenario, type RunReport, runScenario } from '../../sim/index.ts';
import { safetyProblems, withPlan } from './resolvedScenario.ts';

const PRIMARY = 'redis-main';
const REPLICA = 'redis-replica-1';

const as = (scenario: ResolvedScenario, version: VersionName): RunReport => {
  const report = runScenario({ ...scenario, topology: withVersions(scenario.topology, version) }, 1);
  expect(safetyProblems(report)).toEqual([]);
  return report;
};

const sentinels = (plan: readonly PlanEntry[]): ResolvedScenario =>
  withPlan('sentinel/primary-killed', plan, 25_000, 15_000);

test('stopping a primary whose replicas lag loses writes only before 7.0', () => {
  const scenario = sentinels([
    partition(at(12_000), [[PRIMARY], [REPLICA, 'redis-replica-2']], 5500),
    terminate(at(13_000), PRIMARY, { forMs: 60_000 }),
  ]);
  expect(as(scenario, 'redis-7.0').ledger.lost).toBe(0);
  expect(as(scenario, 'redis-6.2').ledger.lost).toBeGreaterThan(0);
});

test('on Redis 6.2, differing expiry times do not violate convergence, even on an upgraded replica', () => {
  const plan = [
    upgrade(at(5000), REPLICA, 'redis-7.0'),
    pause(at(19_900), REPLICA, 500),
    command(at(20_000), PRIMARY, 'SET', 'k', 'v', 'EX', '1000'),
  ];
  const report = as(sentinels(plan), 'redis-6.2');
  expect(report.verdicts.find(({ name }) => name === 'convergence')?.verdict).toBe('holds');
});

test('a rollback to 6.2 ignores the AOF of 7.0, and the loss is explained', () => {
  const { topology, ...rest } = withPlan('replication/chaos', [], 12_000, 15_000);
  const processes = topology.processes.map((process) => ({
    ...process,
    persistentData: true,
    directives: [...process.directives, ['appendonly', 'yes'], ['appendfsync', 'always']],
  }));
  const durable = { ...rest, topology: { ...topology, processes } };
  const plan = processes.map(({ name }) => upgrade(at(5000), name, 'redis-7.0'));
  expect(as({ ...durable, plan }, 'redis-6.2').ledger.lost).toBe(0);
  const back = processes.map(({ name }) => upgrade(at(9000), name, 'redis-6.2'));
  const { ledger } = as({ ...durable, plan: [...plan, ...back] }, 'redis-6.2');
  expect(JSON.stringify(ledger.lostWrites[0]?.chain)).toContain("do not read each other's AOF");
});

test('a Redis 6.2 cluster is created without ADDSLOTSRANGE, and fails over', () => {
  const report = as(withPlan('cluster/primary-killed', [kill(at(15_000), 'n1')], 30_000, 15_000), 'redis-6.2');
  expect(report.verdicts.find(({ name }) => name === 'service-restored')?.verdict).toBe('holds');
});
