/** Tests that several values files are merged as Helm merges them, and that messages name the correct file and line. */
import { describe, expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import type { Topology } from '../../../../../../sim/model/topology/topology.ts';
import { refusalOf } from '../../../../../support/sim/refusalOf.ts';

const load = (...texts: readonly string[]): Topology =>
  importDeployment(
    texts.map((text, index) => ({ file: `${'abc'[index]}.yaml`, text })),
    noOtherFiles,
  );

const BASE = `auth: { password: x }
replica: { replicaCount: 3, persistence: { enabled: true } }
sentinel: { enabled: true, quorum: 2, downAfterMilliseconds: 5000 }
commonConfiguration: appendonly no
`;

const directives = ({ processes }: Topology, name: string): readonly string[] =>
  (processes.find((process) => process.name === name)?.directives ?? []).map((words) => words.join(' '));

describe('several values files', () => {
  test('maps in values files are merged, and later files take precedence', () => {
    const topology = load(BASE, 'sentinel: { quorum: 3 }\n', 'replica: { replicaCount: 5 }\nsentinel: { quorum: 4 }\n');
    expect(topology.name).toBe('a.yaml');
    expect(topology.machines).toHaveLength(5);
    expect(directives(topology, 'redis-node-4-sentinel')).toContain('sentinel down-after-milliseconds mymaster 5000');
    expect(directives(topology, 'redis-node-4-sentinel').find((line) => line.includes('monitor'))).toMatch(/ 4$/);
  });

  test("null in a values file removes both the earlier value and the chart's default", () => {
    const lines = directives(load(BASE, 'commonConfiguration: null\nreplica: { persistence: null }\n'), 'redis-node-0');
    expect(lines.some((line) => /^(?:appendonly|save)/.test(line))).toBe(false);
  });

  test('the chart is identified from the merged values, not from each file separately', () => {
    expect(load('image: { tag: "7.2" }\n', BASE).machines).toHaveLength(3);
    expect(
      load(
        'redis: { enabled: true }\nqueue: { sentinel: { enabled: true }, replica: {} }\n',
        'queue: { enabled: false }\n',
      ).processes[0]?.name,
    ).toBe('redis-master-0');
  });

  test('an error or warning about a merged value names the file that set it', () => {
    expect(refusalOf(() => load(BASE, '\nsentinel:\n  quorum: many\n'))).toMatch(
      /^b\.yaml:3: sentinel\.quorum: must be an integer/,
    );
    expect(
      refusalOf(() => load(BASE, 'image: {}\n', 'commonConfiguration: |\n  appendonly yes\n  appendonlyy no\n')),
    ).toMatch(/^c\.yaml:3: commonConfiguration: the server rejects 'appendonlyy no'/);
    expect(load(BASE.replace('quorum: 2', 'quorum: 9'), 'image: {}\n').warnings).toEqual([
      expect.stringMatching(/^a\.yaml:3: sentinel\.quorum: is 9, /),
    ]);
  });
});
