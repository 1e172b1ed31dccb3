/** Tests repeated YAML keys. Helm and kubectl use the last value, whereas Compose rejects the file. */
import { expect, test } from 'vitest';
import { importDeployment, noOtherFiles } from '../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { secretValues } from '../../../../../sim/inputs/importers/secrets/findSecrets.ts';

const load = (text: string): ReturnType<typeof importDeployment> =>
  importDeployment([{ file: 'a.yaml', text }], noOtherFiles);

test('a repeated key in Helm values replaces the earlier map, with a warning', () => {
  const { processes, warnings } = load(
    'architecture: replication\nreplica: { replicaCount: 5 }\nauth: { enabled: false }\nreplica: { kind: StatefulSet }',
  );
  expect(processes).toHaveLength(4);
  expect(warnings).toContain('a.yaml:4: replica: is specified twice; the last value is used');
});

test('a password that a repeated key overrides is still treated as a secret', () =>
  expect(secretValues('kind: Secret\nstringData: { a: one, a: two }\nstringData: { a: three }')).toEqual([
    'one',
    'two',
    'three',
  ]));
