/**
 * Tests that errors identify logs, INFO output and unknown formats, and that shell prompts around pasted text are
 * skipped.
 */
import { describe, expect, test } from 'vitest';
import { readInfoSize } from '../../../../../../sim/inputs/importers/deployment/infoSize.ts';
import { editFiles } from '../../../../../../sim/inputs/importers/fix/editFiles.ts';
import { loadTexts, withoutOrigins } from '../../../../../support/deploymentTexts.ts';
import { refusalOf } from '../../../../../support/sim/refusalOf.ts';

const FORMATS =
  "pass a Compose file, Helm values, Kubernetes manifests, redis.conf and sentinel.conf, or a cluster's nodes.conf";
const COMPOSE = 'services:\n  a:\n    image: redis:7.4\n';
const INFO = '# Server\r\nredis_version:6.2.6\r\n# Memory\r\nused_memory:2050378825\r\n';

const refusal = (file: string, text: string): string => refusalOf(() => loadTexts({ [file]: text }));

describe.each([
  '',
  'redis-1  | ',
  'shop_redis.1.k3x9@node-1    | ',
  '\u001b[36mredis_1  |\u001b[0m 2025-03-02T10:00:05.010203040Z ',
  '[pod/redis-node-0/sentinel] ',
  'Mar 02 10:00:05 db1 docker[812]: ',
])('log lines with the prefix %j', (prefix) => {
  test.each([
    '[7] 02 Mar 10:00:05.010 * DB saved on disk',
    '7:S 02 Mar 10:00:05.010 * Connecting to MASTER 10.1.0.1:6379',
    '7:X 02 Mar 2025 10:00:05.010 # +sdown master store 10.1.0.1 6379',
    '7:signal-handler (1740909605) Received SIGTERM scheduling shutdown...',
    '{"pid":7,"role":"primary","timestamp":"02 Mar 2025 10:00:05.010","level":"notice","message":"Ready"}',
    '{"log":"1:M 02 Mar 2025 10:00:05.010 * Ready to accept connections\\n","stream":"stdout"}',
    '\u001b[38;5;6mredis \u001b[38;5;5m10:00:05.01 \u001b[0mINFO  ==> Starting Redis',
    'redis-sentinel[7]: Sentinel ID is 0123',
    '+switch-master store 10.1.0.1 6379 10.1.0.2 6379',
  ])('a file with the line %j is rejected as a log', (line) => {
    for (const file of ['a.log', 'redis.conf', 'a.yaml'])
      expect(refusal(file, `${prefix}${line}\n${prefix}${line}\n`)).toBe(
        `${file}:1: file: is a log of Redis or Sentinel, which does not describe the deployment; ${FORMATS}`,
      );
  });
});

test("a Redis log is recognised among other services' lines, even when passed with a deployment", () => {
  const log = 'app-1 | listening\nredis-1 | 1:M 02 Mar 2025 10:00:05.010 * Ready to accept connections tcp\n';
  expect(refusalOf(() => loadTexts({ 'c.yaml': COMPOSE, 'up.txt': log }))).toMatch(/^up\.txt:2: file: is a log/);
});

test.each([INFO, `10.1.0.1:6379> info\n${INFO}`, JSON.stringify(INFO), '# Keyspace\ndb0:keys=1,expires=0\n'])(
  '%j is recognised as INFO output, and the error suggests --info',
  (text) => {
    expect(refusal('info.txt', text)).toMatch(/^info\.txt:\d: file: is output of INFO, .* with --info /);
  },
);

test.each([
  ['group_vars.yml', 'redis_port: 6379\nredis_sentinel_quorum: 2\n'],
  ['Dockerfile', 'FROM redis:7.4\nCMD ["redis-server"]\n'],
  ['.env', 'REDIS_PORT=6379\n'],
  ['notes.txt', 'Our Redis went down on Monday.\n'],
])('the file %s is rejected as an unsupported format', (file, text) => {
  expect(refusal(file, text)).toBe(`${file}:1: file: is not in a supported format; ${FORMATS}`);
});

test.each([
  ['c.yaml', 'volumes: { data: }\n', 'c.yaml:1: services: is missing'],
  ['redis.conf', 'prot 6379\n', 'Bad directive'],
  ['server', 'port 6379\n# 1:M 02 Mar 2025 10:00:05.010 * Ready\nprot 6379\n', 'Bad directive'],
])('a mistake in the file %s gives its specific error, not an unsupported-format error', (file, text, error) => {
  expect(refusal(file, text)).toContain(error);
});

test.each([
  ['compose.yaml', 'services:\n  a: { image: redis }\n'],
  ['redis.conf', 'port 7000\n'],
])('%s in UTF-16 without a byte-order mark gets an error that names the encoding', (file, text) => {
  for (const bytes of [Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16()])
    expect(refusal(file, String(bytes))).toMatch(/:1: file: is binary, or UTF-16 .* save it as UTF-8$/);
});

const NODES = ['0-5460', '5461-10922', '10923-16383']
  .map(
    (slots, index) =>
      `${String(index + 1).repeat(40)} 10.1.0.${index + 1}:6379@16379 master - 0 0 ${index + 1} connected ${slots}\n`,
  )
  .join('');

describe.each([
  '127.0.0.1:6379>',
  'redis-0.redis:7000[2]>',
  '$',
  'ops@db1:~/redis$',
  'root@redis-0:/data#',
  '(venv) [ops@db1 ~]$',
  'I have no name!@redis-0:/$',
  'ops@laptop redis %',
  '/data #',
  'bash-5.1#',
  'PS C:\\Users\\ops>',
])('the prompt %s', (prompt) => {
  const pasted = (text: string): string =>
    `${prompt} show -a hunter2\nWarning: Using a password with '-a' or '-u' option may not be safe.\n${text}\n${prompt} `;

  test.each([
    NODES,
    COMPOSE,
    'port 7000\n',
    'apiVersion: v1\nkind: Pod\nmetadata: { name: a }\nspec: { containers: [{ name: r, image: redis }] }\n',
  ])('shell prompts are skipped around the pasted text %j', (text) => {
    expect(withoutOrigins(loadTexts({ pasted: pasted(text) }))).toEqual(withoutOrigins(loadTexts({ pasted: text })));
  });

  test('a pasted shell prompt does not shift error line numbers, disturb fixes or break INFO parsing', () => {
    expect(refusal('a.conf', pasted('prot 1\n'))).toMatch(/^a\.conf:3: /);
    expect(editFiles([{ file: 'c.yaml', text: pasted(COMPOSE) }], { kind: 'restart' })?.[0]?.text).toBe(
      pasted(`${COMPOSE}    restart: unless-stopped\n`),
    );
    expect(readInfoSize([{ file: 'i', text: pasted(INFO) }], false).size.data).toBe(2_050_378_825);
  });
});

test.each(['\r\n', '\r'])(
  'a prompt line can end with %j, and a prompt alone is not read as an empty redis.conf',
  (ending) => {
    expect(loadTexts({ a: `127.0.0.1:6379> cluster nodes\n${NODES}`.replaceAll('\n', ending) }).processes).toHaveLength(
      3,
    );
    expect(refusal('a', `127.0.0.1:6379> cluster nodes${ending}`)).toContain('is not in a supported format');
  },
);

test('a prompt between two pasted files is an error, since they may belong to different servers', () => {
  expect(refusal('all.conf', '$ cat a.conf\nport 1\n$ cat b.conf\nport 2\n')).toMatch(/^all\.conf:3: /);
});
