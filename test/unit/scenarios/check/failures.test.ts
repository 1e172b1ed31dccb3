import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { caseScenario } from '../../../../scenarios/check/caseScenario.ts';
import { componentsOf } from '../../../../scenarios/check/components.ts';
import { faultCaseNamed, pairedFailures, planOf, singleFailures } from '../../../../scenarios/check/failures.ts';
import { caseProof, namedCaseProof } from '../../../../scenarios/check/findings/proofs.ts';
import { type CheckRow, rowOf } from '../../../../scenarios/check/table.ts';
import { upgradeCheck } from '../../../../scenarios/check/upgradeCheck.ts';
import { sentinelTopology } from '../../../../scenarios/authoring/topologies.ts';
import type { Topology } from '../../../../sim/model/topology/topology.ts';
import { report, run } from './checkFixtures.ts';

const beside = sentinelTopology({ replicas: 2, sentinels: 3, quorum: 2, placement: 'beside' });
const zoned: Topology = {
  ...beside,
  machines: beside.machines.map((machine, index) => ({ ...machine, zone: `zone-${index}` })),
};
const names = (topology: Topology): readonly string[] => singleFailures(topology).map(({ name }) => name);

describe('components of a deployment', () => {
  test('componentsOf lists processes, machines and links, and zones only if there are several', () => {
    const count = (topology: Topology, kind: string): number =>
      componentsOf(topology).filter((one) => one.kind === kind).length;
    expect(['process', 'machine', 'zone', 'links'].map((kind) => count(beside, kind))).toEqual([6, 3, 0, 3]);
    expect(['process', 'machine', 'zone', 'links'].map((kind) => count(zoned, kind))).toEqual([6, 3, 3, 6]);
  });
});

describe('the faults of a row', () => {
  test('the rows of an older report get the same faults from their names as new rows have', () => {
    const rows = [...singleFailures(zoned), ...pairedFailures(zoned)].map((faultCase) => rowOf(faultCase, [run()]));
    const stored = rows.map(({ failures: _failures, ...row }) => row as CheckRow);
    expect(upgradeCheck(zoned, { ...report(rows), faults: stored }).report.faults).toEqual(rows);
  });

  test('the run of a pair is found by its name, and by its faults in either order', () => {
    const pair = faultCaseNamed(zoned, 'n1/kill + zone-1 - zone-2/partition');
    const { failures } = rowOf(pair, [run()]);
    expect(failures).toEqual([
      { component: 'n1', kind: 'process', fault: 'kill' },
      { component: 'zone-1 - zone-2', kind: 'links', fault: 'partition', ends: ['zone-1', 'zone-2'] },
    ]);
    expect(caseProof(...failures.toReversed())(zoned)?.name).toBe(pair.name);
    expect(namedCaseProof(zoned, pair.name)?.name).toBe(pair.name);
    expect(namedCaseProof(beside, pair.name)).toBeNull();
  });
});

describe('fault cases', () => {
  test('every fault case has a unique name by which it can be looked up', () => {
    for (const topology of [beside, zoned]) {
      const all = [...singleFailures(topology), ...pairedFailures(topology)];
      expect(new Set(all.map(({ name }) => name)).size).toBe(all.length);
      for (const faultCase of all) expect(faultCaseNamed(topology, faultCase.name)).toEqual(faultCase);
    }
    expect(() => faultCaseNamed(beside, 'n1/flood')).toThrow(ScenarioError);
    expect(() => faultCaseNamed(beside, names(beside).slice(0, 3).join(' + '))).toThrow(/at most 2/);
  });

  test('overlapping faults, such as killing a node and powering off its machine, are never combined', () => {
    const pairs = pairedFailures(beside).map(({ name }) => name);
    expect(pairs).toContain('n1/kill + n2/kill');
    expect(pairs).toContain('n1/kill + n2/power');
    expect(pairs).not.toContain('n1/kill + n1/pause');
    expect(pairs).not.toContain('n1/kill + n1/power');
    expect(pairs).not.toContain('n1/power + n1/partition');
    expect(pairs).not.toContain('n1/power + n1 - n2/partition');
    expect(pairs).toContain('n1/power + n2 - n3/partition');
  });

  test('a fault targets its named component, and only partition-with-clients also isolates clients', () => {
    const plan = (name: string): unknown =>
      planOf(faultCaseNamed(zoned, name), 1000, { inZone: (zone) => [`client-${zone}`], beside: ['C1'] }, zoned);
    expect(plan('n1/kill')).toEqual([{ when: { atMs: 1000 }, do: 'kill', target: 'n1' }]);
    expect(plan('n1/partition')).toEqual([
      { when: { atMs: 1000 }, do: 'partition', with: { groups: [['n1'], ['the others']] } },
    ]);
    expect(plan('n1/partition-with-clients')).toEqual([
      { when: { atMs: 1000 }, do: 'partition', with: { groups: [['n1', 'C1'], ['the others']] } },
    ]);
    expect(plan('zone-0/partition-with-clients')).toEqual([
      { when: { atMs: 1000 }, do: 'partition', with: { groups: [['n1', 'client-zone-0'], ['the others']] } },
    ]);
    expect(plan('n1/power + n2 - n3/partition')).toEqual([
      { when: { atMs: 1000 }, do: 'power', target: 'n1' },
      { when: { atMs: 1000 }, do: 'partition', with: { groups: [['n2'], ['n3']] } },
    ]);
  });

  test('pods add rolling-update and drain faults, which are never paired with other faults', () => {
    const pods: Topology = {
      ...beside,
      machines: beside.machines.map((machine) => ({ ...machine, pod: { set: 'redis', graceMs: 30_000 } })),
    };
    expect(names(pods).filter((name) => !names(beside).includes(name))).toEqual([
      'redis/rolling-update',
      'n1/drain',
      'n2/drain',
      'n3/drain',
    ]);
    expect(names(pods)[0]).toBe('redis/rolling-update');
    expect(pairedFailures(pods)).toEqual(pairedFailures(beside));
    const doneTo = (name: string): unknown =>
      planOf(faultCaseNamed(pods, name), 1000, { inZone: () => [], beside: [] }, pods);
    expect([doneTo('redis/rolling-update'), doneTo('n2/drain')]).toEqual([
      [{ when: { atMs: 1000 }, do: 'rollingUpdate', target: 'n1' }],
      [{ when: { atMs: 1000 }, do: 'drain', target: 'n2' }],
    ]);
    // The duration includes a grace period and the start-up time for each of the three pods.
    expect(caseScenario(pods, faultCaseNamed(pods, 'redis/rolling-update'), 30_000).durationMs).toBe(
      20_000 + 3 * 32_000 + 15_000,
    );
  });

  test('a fault of a machine or zone also affects the applications that run there', () => {
    const apps = [
      { name: 'worker-1', zone: 'zone-0', host: null },
      { name: 'worker-2', zone: 'zone-1', host: 'n2' },
    ];
    const injected = (name: string, topology: Topology = zoned): readonly unknown[] =>
      planOf(faultCaseNamed(topology, name), 1000, { inZone: () => [], beside: [], apps }, topology).map(
        (entry) => entry.target ?? entry.with?.groups,
      );
    expect(injected('n1/power')).toEqual(['n1']);
    expect(injected('n2/power')).toEqual(['n2', 'worker-2']);
    expect(injected('zone-0/power')).toEqual(['n1', 'worker-1']);
    expect(injected('n2/partition')).toEqual([[['n2', 'worker-2'], ['the others']]]);
    expect(injected('zone-0 - zone-1/partition')).toEqual([
      [
        ['n1', 'worker-1'],
        ['n2', 'worker-2'],
      ],
    ]);
    expect(injected('n1 - n2/partition', beside)).toEqual([[['n1'], ['n2', 'worker-2']]]);
  });
});
