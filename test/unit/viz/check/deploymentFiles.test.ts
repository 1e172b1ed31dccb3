/** Tests which of the user's files are taken as the deployment, and how the files that they refer to are found. */
import { expect, test } from 'vitest';
import { createFileReader, selectDeploymentFiles } from '../../../../viz/check/deploymentFiles.ts';

const file = (name: string, text = 'port 6379\n'): { readonly file: string; readonly text: string } => ({
  file: name,
  text,
});
const compose = (name: string): ReturnType<typeof file> => file(name, 'services:\n  redis:\n    image: redis\n');
const namesOf = (...files: readonly ReturnType<typeof file>[]): readonly string[] =>
  selectDeploymentFiles(files).map((one) => one.file);

test('a Compose file takes precedence over other files, preferring the one in the topmost folder', () => {
  expect(
    namesOf(
      file('shop/redis.conf'),
      compose('shop/test/compose.yaml'),
      compose('shop/docker-compose.yml'),
      file('shop/values.yaml', 'replica:\n  replicaCount: 2\n'),
    ),
  ).toEqual(['shop/docker-compose.yml']);
  expect(namesOf(compose('stack.yml'), file('redis.conf'))).toEqual(['stack.yml']);
});

test('without a Compose file, values.yaml is preferred to redis.conf, and unrelated text files are ignored', () => {
  expect(namesOf(file('values.yaml', 'replica:\n  replicaCount: 2\n'), file('redis.conf'))).toEqual(['values.yaml']);
  expect(namesOf(file('redis.conf'), file('sentinel.conf'), file('notes.txt'))).toEqual([
    'redis.conf',
    'sentinel.conf',
  ]);
  expect(() => selectDeploymentFiles([file('notes.txt', 'hello')])).toThrow('no deployment found in these files');
});

test("manifests are selected together, and a chart's values are selected rather than its templates", () => {
  const manifest = (name: string, text: string): ReturnType<typeof file> =>
    file(name, `apiVersion: v1\nkind: Service\nmetadata: { name: ${text} }\n`);
  expect(
    namesOf(
      manifest('k8s/b.yaml', 'web'),
      manifest('k8s/a.yaml', 'redis'),
      file('k8s/ci.yaml', 'on: push\n'),
      file('redis.conf'),
    ),
  ).toEqual(['k8s/a.yaml', 'k8s/b.yaml']);
  expect(
    namesOf(
      manifest('templates/a.yaml', '{{ .Release.Name }}-redis'),
      file('values.yaml', 'replica:\n  replicaCount: 2\n'),
    ),
  ).toEqual(['values.yaml']);
});

test('a referenced file is found by its exact path, or else by a unique partial match, with a notice', () => {
  const assumed: string[] = [];
  const read = createFileReader(
    [
      file('shop/conf/redis.conf', 'one'),
      file('replica.conf', 'two'),
      file('a/users.acl', 'three'),
      file('b/users.acl', 'four'),
    ],
    (asked, taken) => assumed.push(`${asked} ${taken}`),
  );
  expect(read('shop/./conf/../conf/redis.conf')).toBe('one');
  expect(assumed).toEqual([]);
  expect(read('./etc/replica.conf')).toBe('two');
  expect(assumed).toEqual(['./etc/replica.conf replica.conf']);
  expect(() => read('c/users.acl')).toThrow('c/users.acl: file not found');
});
