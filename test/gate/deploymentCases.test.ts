/** Regression tests for `check`: small deployments, each with the text that its report must contain. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkFiles, checkIn } from './checkedFiles.ts';
import { SharedRuns } from './sharedRuns.ts';
import { openingOf } from '../../scenarios/check/summary/opening.ts';
import { fewerInCi } from '../support/tiers.ts';

const check = (folder: string, line: string) => checkIn(join(import.meta.dirname, `deployments/${folder}`), line);

const QUICK = '--seeds 1 --no-findings';

test.each([
  [
    'operator-immutable-setting',
    'failover.yaml',
    2,
    /failover\.yaml:9: .* applies io-threads with CONFIG SET, which Redis rejects/,
  ],
  ['service-behind-profile', 'compose.yaml', 2, /queue runs Redis, but only in the profile full: add --profile full/],
  [
    'config-in-missing-secret',
    'store.yaml',
    2,
    /\/conf\/server\.conf comes from the Secret store-settings, which is not in these files/,
  ],
  [
    'self-healing-called-manual',
    `compose.yaml --only pause ${QUICK}`,
    0,
    /^If store hangs, writes fail while that lasts, then resume by themselves\./,
  ],
  ['self-healing-called-manual', 'compose.yaml', 0, /Nothing to change, unless/],
  ['old-image-unannounced', `compose.yaml --only kill ${QUICK}`, 0, /redis 5\.0\.14, simulated as redis-6\.2/],
  [
    'volume-beside-data-directory',
    'compose.yaml --only replace',
    0,
    /set dir \/data.*Redis writes to \/, not to the volume on \/data.*start script/,
  ],
  [
    'folder-skips-subfolders',
    `. --only kill ${QUICK} --require rpo<=1s`,
    1,
    /^FAILED.*leaves out node-a\/redis\.conf, node-b\/redis\.conf/,
  ],
  [
    'plain-files-restart-policy',
    `redis.conf --only kill ${QUICK}`,
    0,
    /assuming that nothing restarts it\..*add --supervised/,
  ],
  ['plain-files-restart-policy', `redis.conf --only kill ${QUICK} --supervised`, 0, /crashes .* for 0\.1 s/],
  [
    'pods-pinned-to-one-node',
    `pinned.yaml --only power ${QUICK} --require survives=1machine`,
    1,
    /^FAILED.* If node-1 loses power/,
  ],
  [
    'pods-pinned-to-one-node',
    'pinned.yaml --only node-1/power',
    0,
    /Change first: remove the nodeSelector.*all 3 pods can run only on node-1.*tried: set a disruption budget.*rejected/,
  ],
])('in the folder %s, check %s gives the expected report and exit status', async (folder, line, status, says) => {
  const printed = await check(folder, line);
  expect(printed.text).toMatch(says);
  expect(printed.text).not.toMatch(/pause: manual recovery|permanent|from-a-secret|has no volume/);
  expect(printed.status).toBe(status);
});

test('min-replicas-to-write is recommended with a second replica, and --fix does not apply it alone', async () => {
  const { text } = await check(
    'first-change-defeats-failover',
    'compose.yaml --only one/partition-with-clients --seeds 1 --fix',
  );
  expect(text).toContain('Change first: set min-replicas-to-write 1; also run 2 replicas (by hand)');
  expect(text).toContain('The fix for min-replicas-unset must be made by hand');
  expect(text).toContain('nothing was written');
  expect(text).not.toMatch(/no fix was found|no safe rollout/);
});

test('a check that runs out of time tests data-loss faults first, and never claims that no data is lost', async () => {
  const values = readFileSync(new URL('deployments/unfinished-run-says-no-loss/values.yaml', import.meta.url), 'utf8');
  const result = await new SharedRuns().check({ file: 'values.yaml', text: values }, {}, 6);
  const text = openingOf(result)
    .map((line) => line.text)
    .join(' ');
  expect(text).toMatch(/are not known/);
  expect(text).not.toMatch(/Worst loss: none|no data is lost/);
  expect(result.report.faults.map(({ cell }) => cell)).toMatchInlineSnapshot(`
    [
      "redis-node/rolling-update",
      "redis-node-0/restart",
      "redis-node-0/replace",
      "redis-node-0/lag-then-crash",
      "redis-node-0/partition-with-clients",
    ]
  `);
});

const server = (more: string): string => `services:\n  db:\n    image: redis:7.2\n    restart: always\n${more}`;

test('COMPOSE_FILE and COMPOSE_PROFILES in .env choose what is checked', async () => {
  const files = {
    '.env': 'COMPOSE_FILE=compose.yaml:compose.prod.yaml\nCOMPOSE_PROFILES=full\n',
    'compose.yaml': server('    profiles: [full]\n    command: redis-server --save 900 1\n'),
    'compose.prod.yaml': 'services:\n  db:\n    volumes: ["/srv/redis:/data"]\n',
  };
  const { text } = await checkFiles(files, '--only kill --finding restarts-empty');
  expect(text).toContain('docker compose -f compose.yaml -f compose.prod.yaml up -d');
  expect((await checkFiles(files, `compose.yaml --only kill ${QUICK}`)).text).toContain(
    'compose.prod.yaml was not read',
  );
});

test('the suggested docker stack deploy command requires .env variables to be set in the shell', async () => {
  const stack = server('    deploy: { mode: replicated }\n    command: redis-server --requirepass "${PW}"\n');
  const { text } = await checkFiles(
    { '.env': 'PW=hunter2hunter2\n', 'stack.yaml': stack },
    'stack.yaml --only kill --finding restarts-empty',
  );
  expect(text).toContain('PW="${PW:?}" docker stack deploy -c stack.yaml');
  expect(text).not.toContain('hunter2');
});

test('check does not report "Nothing to change" if part of the deployment is not modelled', async () => {
  const compose = `services:
  db:
    image: redis:7.4
    restart: always
    stop_signal: SIGUSR1
    command: redis-server --appendonly yes --appendfsync always
    volumes: ['data:/data']
volumes: { data: {} }
`;
  const { text } = await checkFiles({ 'compose.yaml': compose }, 'compose.yaml');
  expect(text).toContain('a part of the files is not modelled');
  expect(text).not.toContain('Nothing to change');
});

test.each([
  ['', 'There is no first change to recommend, but a finding has a fix.'],
  ['--requirepass Zq81xKd02LmPw', 'No finding proposes a change.'],
])('with the options %j and nothing to change first, check says "%s"', async (options, sentence) => {
  const command = `    command: redis-server --appendonly yes --appendfsync always ${options}\n    volumes: ['data:/data']\n`;
  const compose = `services:\n  db:\n    image: redis:7.4\n    restart: always\n${command}volumes: { data: {} }\n`;
  const { text } = await checkFiles({ 'compose.yaml': compose }, 'compose.yaml --only db/kill');
  expect(text).toContain(sentence);
  expect(text).toContain('Not counted as findings: brief downtime.');
});

test('a deployment whose replica never gets in sync is not checked', async () => {
  const text = `${server('').replace('7.2', '7.4')}  copy: { image: 'redis:6.2', command: redis-server --replicaof db 6379 }\n`;
  expect(await checkFiles({ 'compose.yaml': text }, 'compose.yaml')).toMatchObject({
    status: 1,
    text: expect.stringMatching(/^NOT CHECKED: .* copy never got in sync: copy cannot read snapshots/),
  });
});

test.each([
  ['127.0.0.1:6379:6379', 'low: without a password'],
  ['6379', 'medium: port 6379 is published'],
])('the severity of a missing password depends on the published port: %s', async (port, says) => {
  const { text } = await checkFiles(
    { 'compose.yaml': server(`    ports: ['${port}']\n`) },
    'compose.yaml --only pause',
  );
  expect(text).toContain(says);
});

test.each(
  fewerInCi([
    'sentinel.compose.yaml',
    'kubernetes.values.yaml',
    'cluster.compose.yaml',
    'replication.compose.yaml',
    'standalone.compose.yaml',
  ]),
)('the report of %s has at most 40 lines of 100 columns', { tags: 'nightly' }, async (file) => {
  const lines = (await checkIn('.', `scenarios/seeds/${file}`)).stdout.trimEnd().split('\n');
  expect(lines.length).toBeLessThanOrEqual(40);
  expect(lines.filter((line) => line.length > 100)).toEqual([]);
  expect(lines.join('\n')).toMatch(new RegExp(`^If .*--> scenarios/seeds/${file}:\\d+`, 's'));
});

test('an RPO requirement fails if two primaries remain at the end of the run', async () => {
  const line = `store.yaml --only store-0/replace ${QUICK} --accept storage --require rpo<=1s`;
  const { status, text } = await check('sentinels-pin-an-address', line);
  expect([status, text]).toEqual([1, expect.stringContaining('data loss is not measured: two primaries remain')]);
});
