/**
 * Tests that a deployment is reported as unable to start only if no information that the importer lacks could change
 * that.
 */
import { expect, test } from 'vitest';
import { ScenarioError } from '../../../../../engine/core/errors.ts';
import { CannotStartError } from '../../../../../sim/inputs/importers/cannotStart.ts';
import { type Texts, loadTexts } from '../../../../support/deploymentTexts.ts';

const FILES: Texts = {
  's.conf': 'sentinel monitor shop 10.0.0.1 6379 1\n',
  'own/Dockerfile': 'FROM redis:7.4\nCOPY r.conf /etc/r.conf\nCMD ["redis-server", "/etc/r.conf"]\n',
  'own/r.conf': 'port 7000\nrequirepass hunter2 hunter3\n',
};

const errorOf = (given: Texts): unknown => {
  try {
    return loadTexts(given, FILES);
  } catch (error) {
    return error;
  }
};
const service = (keys: string): Texts => ({ 'c.yaml': `services:\n  a: { ${keys} }\n` });

test.each([
  ['image: bitnami/redis', 'The REDIS_PASSWORD environment variable is empty'],
  ['image: bitnami/valkey-cluster', 'VALKEY_NODES is required'],
  ['image: redis, command: redis-sentinel /s.conf, volumes: ["./s.conf:/s.conf:ro"]', '/s.conf is not writable'],
  ['image: redis, command: --daemonize yes', 'daemonize'],
  ['image: "redis:6.2", command: --shutdown-timeout 20', 'replace redis-6.2'],
  ['image: redis, command: --dir /cache', "'/cache' is not in the image"],
  ['image: redis, command: --dir /data/redis', "'/data/redis' is not in the image"],
  ['image: redis, command: --logfile /logs/redis.log', "'/logs' is not in the image"],
  ['build: ./own', 'own/r.conf:2'],
])('a service with %s cannot start', (keys, words) => {
  const error = errorOf(service(keys));
  expect(error).toBeInstanceOf(CannotStartError);
  expect(String(error)).toContain(words);
  expect(JSON.stringify(error)).not.toContain('hunter');
});

test.each([
  service('image: redis, command: /r.conf, volumes: ["./absent.conf:/r.conf"]'),
  service('image: example/redis, command: redis-server /etc/redis.conf'),
  service('image: redis/redis-stack, command: redis-server /etc/redis-stack.conf'),
  service('image: redis, env_file: absent.env, command: sh -c "exec redis-server --port $$PORT"'),
  service('image: redis, command: sh -c "render-it; exec redis-server /etc/redis.conf"'),
  { 'redis.conf': 'maxmemory {{ memory }}\n' },
  { 'nginx.conf': 'events {\n}\n' },
])('the incomplete or unsupported input %j gives an import error, not a claim that Redis cannot start', (given) => {
  const error = errorOf(given);
  expect(error).toBeInstanceOf(ScenarioError);
  expect(error).not.toBeInstanceOf(CannotStartError);
});

test.each([
  ['--dir /var/lib/queue', ['file']],
  ['--logfile /var/log/queue/out.log', ['file']],
  ['--dir /var/lib/queue, volumes: [./data:/var/lib/queue]', undefined],
  ['--dir /tmp/ --logfile /dev/stdout', undefined],
  ['--dir ./ --logfile /var/log/out.log', undefined],
  ['--dir /mnt --logfile /out.log', undefined],
])('a directory that the image may lack is an omission: %s', (options, names) =>
  expect(loadTexts(service(`image: redis, command: ${options}`)).omissions?.map(({ name }) => name)).toEqual(names),
);
