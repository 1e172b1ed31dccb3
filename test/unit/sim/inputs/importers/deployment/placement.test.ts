/** Tests placement files, which assign processes to hosts and hosts to zones, and their validation. */
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../../../engine/core/errors.ts';
import { sentinelTopology } from '../../../../../../scenarios/authoring/topologies.ts';
import { applyPlacement } from '../../../../../../sim/inputs/importers/deployment/placement.ts';
import { validateTopology } from '../../../../../../sim/model/topology/validateTopology.ts';

const topology = sentinelTopology({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart' });

const PLACE = `
machines:
  m1: [n1, s1]
  m2: [n2, s2]
  m3: [n3]
zones: { zone-a: [m1], zone-b: [m2, m3], zone-c: s3 }
`;

describe('a placement file', () => {
  test('a placement assigns hosts and zones, and leaves addresses and process settings unchanged', () => {
    const placed = applyPlacement(topology, PLACE, 'p.yaml');
    expect(placed.machines.map(({ name, host = '-', zone, address }) => `${name} ${host} ${zone} ${address}`)).toEqual([
      'n1 m1 zone-a 10.0.0.1',
      'n2 m2 zone-b 10.0.0.2',
      'n3 m3 zone-b 10.0.0.3',
      's1 m1 zone-a 10.0.0.4',
      's2 m2 zone-b 10.0.0.5',
      's3 - zone-c 10.0.0.6',
    ]);
    expect(placed.processes).toEqual(topology.processes);
    expect(validateTopology(JSON.parse(JSON.stringify(placed)), 'topology')).toEqual(placed);
  });

  test('a placement cannot separate processes that share a pod', () => {
    const pods = sentinelTopology({ replicas: 2, sentinels: 3, quorum: 2, placement: 'beside' });
    const [first, second] = pods.processes
      .filter(({ machine }) => machine === pods.machines[0]?.name)
      .map(({ name }) => name);
    expect(() => applyPlacement(pods, `machines: { m1: [${first}], m2: [${second}] }`, 'p.yaml')).toThrow(
      /share a pod or an address/,
    );
  });

  test.each<[string, string, RegExp]>([
    [
      'an unknown process',
      'machines:\n  m1: [n9]\n',
      /^p\.yaml:2: machines\.m1: 'n9' is not a process in this deployment \(available: n1, n2, n3, s1, s2, s3\)$/,
    ],
    ['an unknown machine', 'zones: { z: [m9] }', /^p\.yaml:1: zones\.z: 'm9' is not a machine in this deployment/],
    [
      'a process on two machines',
      'machines: { m1: [n1], m2: [n1] }',
      /^p\.yaml:1: machines\.m2: 'n1' is already in machines\.m1$/,
    ],
    ['an unknown key', 'racks: {}', /^p\.yaml:1: racks: unknown key; a placement file has machines and zones$/],
    ['a list instead of a map', '- a', /^p\.yaml:1: file: must be a map/],
    ['an invalid machine name', 'machines: { "a b": [n1] }', /^p\.yaml:1: machines\.a b: 'a b' is not a valid name$/],
  ])('an invalid placement file is rejected with its line and key: %s', (_what, text, message) => {
    expect(() => applyPlacement(topology, text, 'p.yaml')).toThrow(ScenarioError);
    expect(() => applyPlacement(topology, text, 'p.yaml')).toThrow(message);
  });
});
