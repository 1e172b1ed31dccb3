/** Regression plans, shrunk from random runs in which the simulation violated a guarantee that Redis keeps. */
import { expect, test } from 'vitest';
import type { VersionName } from '../../engine/index.ts';
import { at, clockJump, clog, command, kill, pause, power } from '../../scenarios/authoring/plan.ts';
import { runAs } from '../../scenarios/cli/options/versionFlag.ts';
import { type PlanEntry, type ResolvedScenario, runScenario } from '../../sim/index.ts';
import { safetyProblems, withPlan } from './resolvedScenario.ts';

const SEEDS = [1, 2, 3, 4];

const reset = (atMs: number, target: string): PlanEntry => ({ when: at(atMs), do: 'reset', target });

test('a replica that is paused while its link is reset has no gap in its replication stream', () => {
  const plan = [
    clog(at(6000), 'redis-main', 'redis-replica-1', 100),
    pause(at(8000), 'redis-replica-1', 3000),
    reset(10_000, 'redis-main'),
  ];
  const scenario = withPlan('replication/chaos', plan, 14_000, 2000);
  for (const seed of SEEDS) expect(safetyProblems(runScenario(scenario, seed)), `seed ${seed}`).toEqual([]);
});

test('a resumed node that briefly sees two owners of a slot in stale gossip violates no invariant', () => {
  const plan = [pause(at(15_000), 'n6', 20_000), command(at(25_000), 'n5', 'CLUSTER', 'FAILOVER')];
  const scenario = withPlan('cluster/chaos', plan, 40_000, 10_000);
  for (const seed of [2, 7]) expect(safetyProblems(runScenario(scenario, seed)), `seed ${seed}`).toEqual([]);
});

test("a cluster outage after a primary's clock jumps back an hour is reported as expected", () => {
  const plan = [clockJump(at(15_000), 'n2', -3_600_000), power(at(20_000), 'n1', 15_000)];
  const report = runScenario(
    { ...withPlan('cluster/chaos', plan, 40_000, 5000), expects: { verdicts: { 'stall-is-excusable': 'holds' } } },
    1,
  );
  expect(report.failures).toEqual([]);
  expect(report.verdicts.find(({ name }) => name === 'service-restored')?.detail).toContain(
    'expected unavailability: the clock of n2 jumped back by 3600 s',
  );
});

/** Returns `replication/chaos` with default settings, in which a replica keeps the snapshot of its first sync. */
const withDefaults = (plan: readonly PlanEntry[], primary: VersionName, replicas: VersionName): ResolvedScenario => {
  const base = withPlan('replication/chaos', plan, 65_000, 20_000);
  const processes = base.topology.processes.map((process) => ({
    ...process,
    version: process.name === 'redis-main' ? primary : replicas,
    directives: process.directives.filter(([name]) => name === 'replicaof'),
  }));
  return { ...base, topology: { ...base.topology, processes } };
};

test.each([
  ['redis-6.2', '65536', true],
  ['redis-6.2', '1mb', false],
  ['redis-7.0', '65536', false],
] as const)('on %s with an output buffer limit of %s, a returning replica is stuck: %s', (version, limit, isStuck) => {
  const plan = [
    command(at(5000), 'redis-main', 'CONFIG', 'SET', 'client-output-buffer-limit', `replica ${limit} 0 0`),
    kill(at(55_000), 'redis-replica-2'),
  ];
  const { failures, verdicts } = runScenario(withDefaults(plan, version, version), 1);
  expect(failures).toEqual([]);
  const detail = verdicts.find(({ name }) => name === 'stall-is-excusable')?.detail ?? '';
  expect(detail.includes('closes every partial resync'), detail).toBe(isStuck);
});

test.each([
  ['redis-6.2', 'redis-7.0'],
  ['redis-8.2', 'redis-8.8'],
  ['valkey-8', 'redis-7.4'],
] as const)('a replica of %s that cannot start with the snapshot of %s has no bug', (replica, primary) => {
  const report = runScenario(withDefaults([kill(at(20_000), 'redis-replica-1')], primary, replica), 1);
  expect(report.nodes.find(({ name }) => name === 'redis-replica-1')?.state).toBe('dead');
  expect(report.failures).toEqual([]);
});

test('a replica that still waits for its first snapshot can be promoted by Sentinel', () => {
  const base = withPlan('sentinel/chaos', [power(at(3500), 'n1')], 20_000, 1000);
  const processes = base.topology.processes.map((process) =>
    process.kind === 'sentinel'
      ? process
      : {
          ...process,
          directives: process.directives.map(([word = '', ...rest]) =>
            word === 'repl-diskless-sync-delay' ? [word, '60'] : [word, ...rest],
          ),
        },
  );
  const report = runScenario({ ...base, topology: { ...base.topology, processes } }, 1);
  expect(safetyProblems(report)).toEqual([]);
  expect(report.syncs.full).toBe(0);
  expect(report.failovers).toMatchObject([{ outcome: 'switched' }]);
});

test('a primary that still receives gossip in a one-way partition notices the loss of its majority later', () => {
  const cut: PlanEntry = {
    when: at(9000),
    do: 'partition',
    forMs: 20_000,
    with: { groups: [['n1', 'C1'], ['the others']], oneWay: true },
  };
  const report = runScenario(runAs(withPlan('cluster/chaos', [cut], 30_000, 10_000), 'valkey-9'), 1067);
  expect(safetyProblems(report)).toEqual([]);
  const { detail = '' } = report.verdicts.find(({ name }) => name === 'minority-stops-writes') ?? {};
  expect(detail).toContain('12,800');
});
