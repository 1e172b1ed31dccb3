import { describe, expect, test } from 'vitest';
import { runFaultCase } from '../../../../scenarios/check/caseRun.ts';
import { type Suspect, findingOf, suspectsOf } from '../../../../scenarios/check/findings/findingRules.ts';
import { importDeployment } from '../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { editFiles } from '../../../../sim/inputs/importers/fix/editFiles.ts';
import type { Topology } from '../../../../sim/model/topology/topology.ts';

const noOtherFiles = (file: string): string => {
  throw new Error(`asked for ${file}`);
};

const load = (...texts: readonly string[]): Topology =>
  importDeployment(
    texts.map((text, index) => ({ file: text.includes(': ') ? `d${index}.yaml` : `d${index}.conf`, text })),
    noOtherFiles,
  );

const suspect = (topology: Topology, id: string): Suspect => {
  const found = suspectsOf(topology).find((one) => one.id === id);
  if (found === undefined)
    throw new Error(
      `${id} is not suspected, but ${suspectsOf(topology)
        .map((one) => one.id)
        .join(', ')}`,
    );
  return found;
};

const ids = (topology: Topology): readonly string[] => suspectsOf(topology).map(({ id }) => id);

describe('findings', () => {
  test('the no-volume finding detects the loss of all earlier writes, however long the run continues', () => {
    const topology = load(
      'sentinel: { enabled: true }\nauth: { password: secret }\nreplica: { persistence: { enabled: false } }\n',
    );
    const volume = suspect(topology, 'no-volume');
    const outcome = runFaultCase({ ...volume.proof.scenario, durationMs: 240_000 }, 1);
    expect(outcome.before.lost).toBe(outcome.before.acknowledged);
    // Under a fifth of all writes are lost, because the clients kept writing long after the fault.
    expect(outcome.lost / outcome.acknowledged).toBeLessThan(0.2);
    expect(findingOf(volume, [outcome])?.proof.evidence).toMatch(
      /^(\d+) of the \1 writes from the 20 s before the fault were lost$/,
    );
    const none = runFaultCase({ ...volume.proof.scenario, plan: [], durationMs: 25_000 }, 1);
    expect(findingOf(volume, [none])).toBeNull();
  });

  test('with several primaries, findings concern the one that the sentinels monitor', () => {
    const service = (name: string, command: string): string =>
      `  ${name}:\n    image: redis:7.0\n    command: redis-server --save "" ${command}\n    restart: always\n`;
    const topology = load(
      `services:\n${service('cache', '')}${service('queue', '')}${service('copy', '--replicaof queue 6379')}` +
        '  watch:\n    image: bitnami/redis-sentinel:7.0\n    environment: [REDIS_MASTER_HOST=queue]\n    deploy: { replicas: 3 }\n',
    );
    expect(suspect(topology, 'restarts-empty').suspicion.where).toEqual(['d0.yaml: services.queue']);
    expect(ids(topology)).not.toContain('single-node');
    expect(suspect(topology, 'empty-password').suspicion.where).toHaveLength(3);
  });

  test('a finding with no automatic fix gives written advice', () => {
    const topology = load('port 6379\nsave 60 1\n');
    const single = suspect(topology, 'single-node');
    const down = { ...runFaultCase(single.proof.scenario, 1) };
    expect(findingOf(single, [down])?.advice).toContain('two replicas, and three sentinels');
  });

  test('the restarts-empty finding distinguishes servers with and without snapshots', () => {
    const text = (save: string): string =>
      `services:\n  cache:\n    image: redis:7.0\n    command: redis-server ${save}\n    restart: always\n`;
    const says = (save: string): string => String(suspect(load(text(save)), 'restarts-empty').suspicion.says);
    expect(says('')).toMatch(/restarts from its last snapshot, if it has one/);
    expect(says('--save 60 1')).toContain('snapshot');
    expect(says('--save ""')).toMatch(/restarts empty$/);
  });

  test('the empty-password finding names the port published on the host', () => {
    const topology = load('services:\n  cache:\n    image: redis:7.0\n    ports: ["16379:6379"]\n');
    expect(String(suspect(topology, 'empty-password').suspicion.says)).toMatch(/^port 16379 is published/);
  });

  test('the fix that adds sentinels to a chart is verified although it renames the pods', () => {
    const files = [{ file: 'v.yaml', text: 'auth: { password: x }\n' }];
    const { suspicion, proof } = suspect(importDeployment(files, noOtherFiles), 'no-sentinels');
    expect(String(proof.name)).toBe('redis-master-0/power');
    const fixed = suspicion.mend === null ? null : editFiles(files, suspicion.mend);
    expect(String(suspicion.proof(importDeployment(fixed ?? [], noOtherFiles))?.name)).toBe('redis-node-0/power');
  });

  test('a deployment may use the addresses that simulated clients get by default', () => {
    const topology = load(
      'bind 10.1.0.1\nport 6379\nprotected-mode no\n',
      'bind 10.1.0.3\nprotected-mode no\nport 6379\nreplicaof 10.1.0.1 6379\n',
    );
    expect(topology.machines.map(({ address }) => address)).toEqual(['10.1.0.1', '10.1.0.3']);
    expect(runFaultCase(suspect(topology, 'no-sentinels').proof.scenario, 1).problems).toEqual([]);
  });
});
