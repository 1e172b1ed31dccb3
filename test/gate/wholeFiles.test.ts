/** What `check` reports about the parts of a deployment around its servers: other services, templates and charts. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { checkFiles, checkIn, commandIn, folderWith } from './checkedFiles.ts';

const QUICK = '--only kill --no-findings --seeds 1';
const GATED = `${QUICK} --require rpo<=1s`;

const DURABLE = '--appendonly yes --appendfsync always';
const server = (more = '', flags = DURABLE): string =>
  `{ image: 'redis:7.4', restart: always, command: redis-server ${flags}, volumes: ['data:/data'], ${more} }`;
const compose = (services: Record<string, string>, more = ''): string =>
  `services:\n${Object.entries(services)
    .map(([name, service]) => `  ${name}: ${service}\n`)
    .join('')}volumes: { data: {}, other: {} }\n${more}`;
const sending = (command: string, more = ''): string =>
  `{ image: 'redis:7.4', command: redis-cli -h redis ${command}, ${more} }`;

describe('a service that sends commands', () => {
  test('is the first thing to change if it erases the data at each deployment', async () => {
    const files = { 'c.yaml': compose({ redis: server('', ''), setup: sending('FLUSHALL') }) };
    const { status, text } = await checkFiles(files, 'c.yaml --only kill --seeds 1 --require rpo<=1s');
    expect(status).toBe(1);
    expect(text).toContain('Change first: remove FLUSHALL from setup');
    expect(text).toMatch(/critical: setup sends FLUSHALL .* \[erased-at-deployment\] --> c\.yaml:3/);
  });

  test('is not started by a rollout, which says what it assumes', async () => {
    const files = { 'c.yaml': compose({ redis: server('', ''), setup: sending('FLUSHALL') }) };
    const { text } = await checkFiles(files, 'c.yaml --only kill --seeds 1 --finding restarts-empty');
    expect(text).toContain('Run docker compose -f c.yaml up -d --no-deps redis.');
    expect(text).toContain('This assumes that setup does not run again: its FLUSHALL would erase the data.');
  });

  test('is removed before a rollout on Kubernetes, which would run it again', async () => {
    const files = {
      'k.yaml': `
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: redis }
spec:
  serviceName: redis
  template: { spec: { containers: [{ name: redis, image: 'redis:7.4', volumeMounts: [{ name: data, mountPath: /data }] }] } }
  volumeClaimTemplates: [{ metadata: { name: data }, spec: { accessModes: [ReadWriteOnce] } }]
---
apiVersion: batch/v1
kind: Job
metadata: { name: setup }
spec:
  ttlSecondsAfterFinished: 60
  template: { spec: { containers: [{ name: setup, image: 'redis:7.4', command: [redis-cli, -h, redis, FLUSHALL] }] } }
`,
    };
    const { text } = await checkFiles(files, 'k.yaml --only kill --seeds 1 --finding restarts-empty');
    expect(text).toMatch(/1\. Remove FLUSHALL from setup\. Otherwise the deployment runs it again.* Run kubectl apply/);
    expect(text).not.toContain('does not run again');
  });

  test('fails a requirement if it changes a setting, until the omission is accepted', async () => {
    const files = { 'c.yaml': compose({ redis: server(), tune: sending('CONFIG SET appendonly no') }) };
    const { status, text } = await checkFiles(files, `c.yaml ${GATED}`);
    expect(status).toBe(1);
    expect(text).toContain('services.tune: sends CONFIG SET to Redis, which is not simulated');
    expect((await checkFiles(files, `c.yaml ${GATED} --accept script`)).status).toBe(0);
  });

  test.each([sending('PING'), sending('FLUSHALL', 'profiles: [reset]')])('is harmless as %s', async (other) => {
    const { status } = await checkFiles({ 'c.yaml': compose({ redis: server(), other }) }, `c.yaml ${GATED}`);
    expect(status).toBe(0);
  });
});

describe('a cache and a queue in one file', () => {
  const files = { 'c.yaml': compose({ queue: server(), cache: "{ image: 'redis:7.4', restart: always }" }) };
  const durable = { 'c.yaml': compose({ queue: server(), cache: server().replace('data:', 'other:') }) };

  test('are checked in turn, and either can fail the check', async () => {
    const { status, text } = await checkFiles(files, `c.yaml ${GATED}`);
    expect(status).toBe(1);
    expect(text).toMatch(
      /^== queue PASSED.* == cache FAILED.* --group cache --show cache\/kill.* FAILED: cache \(1 of 2 groups/,
    );
  });

  test('can be checked alone', async () => {
    const { status, text } = await checkFiles(files, `c.yaml ${GATED} --group queue`);
    expect([status, text.includes('cache')]).toEqual([0, false]);
    expect((await checkFiles(files, 'c.yaml --group cach')).text).toMatch(/--group: .*cach.*cache/);
  });

  test('are both in the JSON, whose verdict covers both', async () => {
    const { status, stdout } = await checkFiles(files, `c.yaml ${GATED} --json`);
    const { ok, required, gate, opening, faults, groups } = JSON.parse(stdout);
    expect(opening[0].text).toMatch(/^FAILED.* cache /);
    expect([status, ok, required.ok, faults[0].cell]).toEqual([1, false, false, 'queue/kill']);
    expect(gate.reasons).toMatchObject([{ text: 'cache: the requirements are not met' }]);
    expect(groups).toMatchObject([
      { group: 'queue', ok: true, faults },
      { group: 'cache', ok: false, faults: [{ cell: 'cache/kill' }] },
    ]);
  });

  test('are both in each report file, the failed one first where people read it', async () => {
    const folder = folderWith(files);
    const formats = ['junit', 'sarif', 'markdown', 'html'].map((name) => `--${name} ${name}`).join(' ');
    expect((await checkIn(folder, `c.yaml ${GATED} ${formats}`)).status).toBe(1);
    const read = (name: string) => readFileSync(join(folder, name), 'utf8');
    expect(read('junit')).toMatch(/<testsuite name="c.yaml \(queue\)"[^>]*failures="0"[^]*\(cache\)"[^>]*failures="2"/);
    expect(JSON.parse(read('sarif')).runs[0].results).toMatchObject([
      { level: 'error', message: { text: expect.stringMatching(/^cache: not met/) } },
    ]);
    expect(read('markdown')).toMatch(/^## Faultline: c.yaml \(cache\)\s+\*\*FAILED[^]*\(queue\)\s+\*\*PASSED/);
    expect(read('html')).toMatch(/"group":"cache"[^]*"group":"queue"/);
  });

  test('are each compared with their own part of a baseline, and fail without one', async () => {
    const folder = folderWith({ ...durable, 'worse.yaml': files['c.yaml'] });
    for (const [name, flags] of Object.entries({ both: '', one: '--group queue' }))
      writeFileSync(join(folder, name), (await checkIn(folder, `c.yaml ${QUICK} --json ${flags}`)).stdout);
    const compared = (line: string) => checkIn(folder, `${line} ${QUICK}`);
    expect((await compared('c.yaml --baseline both')).status).toBe(0);
    expect((await compared('c.yaml --baseline both --group cache')).status).toBe(0);
    expect(await compared('worse.yaml --baseline both')).toMatchObject({
      status: 1,
      text: expect.stringMatching(/^== queue PASSED.* == cache FAILED: 1 regression/),
    });
    expect(await compared('c.yaml --baseline one')).toMatchObject({
      status: 1,
      text: expect.stringMatching(/== cache FAILED: the baseline has no result for these servers/),
    });
  });

  test('do not call an accepted finding unused if one of them has it', async () => {
    const accepted = ['no-restart-policy', 'quorum-too-low'].map((id) => `{ id: ${id}, reason: known }`);
    const own = { 'c.yaml': compose({ cache: "{ image: 'redis:7.4' }", queue: server() }) };
    const config = { 'faultline.yaml': `accept: { findings: [${accepted.join(', ')}] }` };
    const { stdout } = await checkFiles({ ...own, ...config }, 'c.yaml --only kill --seeds 1 --json');
    expect(JSON.parse(stdout).gate.unusedAcceptances).toEqual(['quorum-too-low']);
  });

  test('do not pass --fail-on with a flag that concerns one of them, unless one is chosen', async () => {
    const flags = '--fail-on critical --only queue/kill --seeds 1 --fix';
    const { status, text } = await checkFiles(files, `c.yaml ${flags}`);
    expect([status, text]).toEqual([1, expect.stringContaining('cache is not checked; run this')]);
    expect((await checkFiles(files, `c.yaml ${flags} --group queue`)).status).toBe(0);
  });

  test('must both meet the requirements of run', async () => {
    const run = (own: Record<string, string>, flags = '') =>
      commandIn(folderWith(own), `run c.yaml --require lost<=0% ${flags}`);
    expect(await run(files)).toMatchObject({
      status: 1,
      text: expect.stringMatching(/^== queue .* == cache .*not met/),
    });
    expect(JSON.parse((await run(files, '--json')).stdout)).toMatchObject({
      ok: false,
      requirement: { ok: false },
      failures: [expect.stringMatching(/^cache: lost<=0% is not met/)],
      groups: [
        { group: 'queue', ok: true },
        { group: 'cache', ok: false },
      ],
    });
    expect((await run(durable)).status).toBe(0);
    expect(await run(durable, '--save run.json')).toMatchObject({
      status: 1,
      text: expect.stringContaining('--accept service'),
    });
  });
});

const TEMPLATED = compose(
  { redis: server('configs: [{ source: conf, target: /redis.conf }]', '/redis.conf') },
  'configs: { conf: { file: ./redis.conf, template_driver: golang } }',
);
const DURABLE_CONF = 'appendonly yes\nappendfsync always\n';
const VALKEY_VALUES = 'valkeyConfig: "appendonly yes\\nappendfsync always"\ndataStorage:\n  enabled: true\n';

test.each<[string, Record<string, string>, string?]>([
  ['a templated password', { 'c.yaml': TEMPLATED, 'redis.conf': `${DURABLE_CONF}requirepass {{ secret "db" }}` }],
  [
    'an nginx location named stream',
    {
      'c.yaml': compose({ redis: server(), web: "{ image: nginx, volumes: ['./n.conf:/etc/nginx/nginx.conf'] }" }),
      'n.conf': 'events {}\nhttp {\n  server {\n    location /chat/stream {\n      proxy_pass http://app;\n}}}\n',
    },
  ],
  ['unset variables on the host side of a port', { 'c.yaml': compose({ redis: server("ports: ['${A}:${P}:6379']") }) }],
  ['keepPvc', { 'values.yaml': `${VALKEY_VALUES}  requestedSize: 1Gi\n  keepPvc: true\n` }],
  ['a directive of Valkey', { 'a.conf': `${DURABLE_CONF}dual-channel-replication-enabled yes\n` }, '--supervised'],
])('%s does not fail a requirement', async (_title, files, flags = '') => {
  const { status, text } = await checkFiles(files, `${Object.keys(files)[0]} ${GATED} ${flags}`);
  expect(status, text).toBe(0);
});

test('any other line of a template is an omission', async () => {
  const files = { 'c.yaml': TEMPLATED, 'redis.conf': `${DURABLE_CONF}appendfsync {{ env "SYNC" }}` };
  const { status, text } = await checkFiles(files, `c.yaml ${GATED}`);
  expect(status).toBe(1);
  expect(text).toContain('is a template, and its lines with actions are left out');
});

test.each([
  ['valkey.conf', 'valkey-8'],
  ['redis.conf', 'redis-7.0'],
])('%s runs as %s', async (name, version) => {
  expect((await checkFiles({ [name]: DURABLE_CONF }, `${name} ${QUICK}`)).text).toContain(`; ${version};`);
});

test('a claim without a size is named as the reason for a missing volume', async () => {
  const { text } = await checkFiles({ 'values.yaml': VALKEY_VALUES }, 'values.yaml --only replace --seeds 1');
  expect(text).toMatch(/\[no-volume\] --> values\.yaml:2 fix: set dataStorage\.requestedSize/);
});

test.each(['values.yaml', 'Chart.yaml values.yaml'])('a Chart.yaml names the version of a chart: %s', async (paths) => {
  const files = {
    'Chart.yaml': `apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies:
  - { name: redis, version: 18.19.4, repository: 'https://charts.bitnami.com/bitnami' }\n`,
    'values.yaml': 'redis:\n  architecture: standalone\n',
  };
  const { text } = await checkFiles(files, `${paths} ${QUICK}`);
  expect(text).toMatch(/chart bitnami\/redis 18\.19\.4/);
  expect(text).not.toMatch(/assumed\)|apiVersion/);
});

const workload = (kind: string, container: string, more = ''): string => `apiVersion: apps/v1
kind: ${kind}
metadata: { name: redis }
spec:
  ${kind === 'StatefulSet' ? 'serviceName: redis\n  replicas: 3\n  podManagementPolicy: Parallel' : ''}
  selector: { matchLabels: { app: redis } }
  template:
    metadata: { labels: { app: redis } }
    spec:
      containers: [{ name: redis, ${container} }]
      ${more}
---
apiVersion: v1
kind: Service
metadata: { name: redis }
spec: { ${kind === 'StatefulSet' ? 'clusterIP: None, ' : ''}selector: { app: redis }, ports: [{ port: 6379 }] }
`;

test.each([
  ['r.yaml', workload('StatefulSet', "image: 'redis:7.4'"), 'redis-0'],
  ['c.yaml', compose({ redis: "{ image: 'redis:7.4', scale: 2 }" }), 'redis-1'],
])('unconnected copies of one server in %s are checked only on request', async (file, text, first) => {
  const refused = await checkFiles({ [file]: text }, `${file} ${QUICK}`);
  expect(refused.status).toBe(2);
  expect(refused.text).toContain(`none replicates another, so each holds different data`);
  expect((await checkFiles({ [file]: text }, `${file} ${QUICK} --group ${first}`)).status).toBe(0);
});

test('a migration prepares the clients before it deploys, and its warning names the loss first', async () => {
  const files = { 'r.yaml': workload('Deployment', "image: 'redis:7.4'") };
  const { text } = await checkFiles(files, 'r.yaml --only replace --seeds 1 --fix --migrate');
  expect(text).toContain('deployed directly, acknowledged writes are lost: the whole dataset, and existing clients');
  expect(text).toMatch(
    /1\. Choose a password.* 2\. Give it to every client.* 3\. Stop .* 4\. Run kubectl .* 5\. Restore/,
  );
});

test.each([
  ['appendonly yes # keep the data', /r\.yaml:\d+: appendonly: the server rejects/],
  ['appendonly yes', /queries redis-\{1\.\.2\}\.redis, since only bash expands such braces/],
])('a script that queries an unknown host does not hide the error of the line %s', async (line, error) => {
  const pods = workload(
    'StatefulSet',
    "image: 'redis:7.4-alpine', command: [sh, /conf/start.sh], volumeMounts: [{ name: conf, mountPath: /conf }]",
    'volumes: [{ name: conf, configMap: { name: redis } }]',
  );
  const scripts = `apiVersion: v1
kind: ConfigMap
metadata: { name: redis }
data:
  redis.conf: |
    cluster-enabled yes
    ${line}
  start.sh: |
    redis-server /conf/redis.conf &
    until redis-cli ping; do sleep 1; done
    for n in {1..2}; do
      until redis-cli -h redis-$n.redis ping; do sleep 1; done
    done
    wait
`;
  expect((await checkFiles({ 'r.yaml': `${pods}---\n${scripts}` }, `r.yaml ${QUICK}`)).text).toMatch(error);
});

test('a deployment that cannot start is not told that its version lacks a directive that it has', async () => {
  const redis = "{ image: 'redis:8.6', command: redis-server --locale-collate C --appendonly maybe }";
  const { text } = await checkFiles({ 'c.yaml': compose({ redis }) }, `c.yaml ${QUICK}`);
  expect(text).toContain('appendonly');
  expect(text).not.toContain('locale-collate');
});

test('a plain deployment of the AOF is said to lose the whole dataset at a declared size too', async () => {
  const files = { 'c.yaml': compose({ redis: server('', '') }) };
  const { text } = await checkFiles(files, 'c.yaml --only kill --seeds 1 --data 1GB --finding restarts-empty');
  expect(text).toContain('or acknowledged writes are lost: the whole dataset, about 1,048,576 keys');
});
