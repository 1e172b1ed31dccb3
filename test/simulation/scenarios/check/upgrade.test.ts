/** Tests the upgrade plans of `check`: their steps, and which nodes can no longer sync if an upgrade goes wrong. */
import { expect, test } from 'vitest';
import { runFaultCase } from '../../../../scenarios/check/caseRun.ts';
import { upgradeCases, upgradeRow, upgradeSummary } from '../../../../scenarios/check/upgrade.ts';
import { clusterTopology, sentinelTopology } from '../../../../scenarios/authoring/topologies.ts';
import type { Topology } from '../../../../sim/model/topology/topology.ts';

const topology = sentinelTopology({
  replicas: 2,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  downAfterMs: 2000,
  failoverTimeoutMs: 10_000,
  directivesOf: { n3: [['replica-priority', '200']] },
});

const planOf = (given: Topology, primaries: readonly string[], name: string): readonly string[] =>
  upgradeCases(given, 'redis-8.2', primaries, 30_000).find((course) => course.name === name)?.scenario.plan as never;

test('an upgrade plan upgrades the replicas, fails over, and upgrades the old primary last', () => {
  expect(planOf(topology, ['n1'], 'upgrade')).toMatchObject([
    { do: 'upgrade', target: 'n2', with: { to: 'redis-8.2' } },
    { do: 'upgrade', target: 'n3' },
    { do: 'command', with: { argv: ['SENTINEL', 'FAILOVER', 'mymain'] } },
    { do: 'upgrade', target: 'n1' },
  ]);
  const cluster = clusterTopology({ primaries: 3, replicasEach: 1 });
  const asked = planOf(cluster, ['n1', 'n2', 'n3'], 'upgrade') as unknown as readonly { readonly do: string }[];
  expect(asked.map((entry) => entry.do)).toEqual([
    ...Array.from({ length: 3 }, () => 'upgrade'),
    ...Array.from({ length: 3 }, () => 'command'),
    ...Array.from({ length: 3 }, () => 'upgrade'),
  ]);
});

test('the upgrade report names the nodes that cannot sync from a newer primary', () => {
  const rows = upgradeCases(topology, 'redis-8.2', ['n1'], 30_000).map((course) =>
    upgradeRow(course, [runFaultCase(course.scenario, 1)]),
  );
  expect(rows.map(({ name, leftBehind }) => [name, leftBehind])).toEqual([
    ['upgrade', []],
    ['then/n2', ['n1']],
    ['then/n3', ['n1']],
    ['back', ['n1']],
  ]);
  expect(rows.flatMap(({ problems }) => problems)).toEqual([]);
  const broken = rows.map((row) => ({ ...row, leftBehind: ['n2'] }));
  expect(upgradeSummary(broken, 'valkey-9').map(String)).toEqual([expect.stringMatching(/^This upgrade fails .* n2 /)]);
  expect(upgradeSummary(rows, 'redis-8.2').map(String)).toEqual([
    'Avoid a failover to an upgraded node while old-version nodes remain: they cannot read redis-8.2 snapshots and end up with no data.',
    'A node cannot be rolled back: the old version cannot read the snapshots that redis-8.2 writes.',
  ]);
});
