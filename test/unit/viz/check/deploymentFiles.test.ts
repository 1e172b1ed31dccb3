/** Which of many files describe a deployment, and how the others are found. */
import { expect, test } from 'vitest';
import { describing, readerAmong } from '../../../../viz/check/deploymentFiles.ts';

const file = (name: string, text = 'port 6379\n'): { readonly file: string; readonly text: string } => ({
  file: name,
  text,
});
const compose = (name: string): ReturnType<typeof file> => file(name, 'services:\n  redis:\n    image: redis\n');
const namesOf = (...files: readonly ReturnType<typeof file>[]): readonly string[] =>
  describing(files).map((one) => one.file);

test('a Compose file goes before all others, by its name and as far above as can be', () => {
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

test('without one it is the values of a chart, else the configuration files; a note is none of them', () => {
  expect(namesOf(file('values.yaml', 'replica:\n  replicaCount: 2\n'), file('redis.conf'))).toEqual(['values.yaml']);
  expect(namesOf(file('redis.conf'), file('sentinel.conf'), file('notes.txt'))).toEqual([
    'redis.conf',
    'sentinel.conf',
  ]);
  expect(() => describing([file('notes.txt', 'hello')])).toThrow('no deployment found in these files');
});

test('manifests go together, without what is beside them; a chart is known by its values, not by its templates', () => {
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

test('what they refer to is found by its path, else by what only one has of its end, which is said', () => {
  const assumed: string[] = [];
  const read = readerAmong(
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
