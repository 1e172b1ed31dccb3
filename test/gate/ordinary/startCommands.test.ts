/** Tests what `check` reports about server start commands: their shells, arguments and mistakes. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { faultlineAt } from '../../support/inProcess.ts';

const check = async (cwd: string, line: string): Promise<string> => {
  const { out, errors } = await faultlineAt({ cwd }, 'check', ...`${line} --seeds 1 --no-findings`.split(' '));
  return `${out}\n${errors}`.replace(/\s+/g, ' ');
};

const checkFile = (content: object, line: string): Promise<string> => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-start-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'store.yaml'), JSON.stringify(content, null, 1));
  return check(folder, `store.yaml ${line}`);
};

test.each([
  ['server-arguments', 'compose.yaml --only kill', /'requirepass' has no value, so the server takes the next option/],
  ['server-arguments', 'quoted-save.yaml --only replace', /all data is lost/],
  [
    'broken-script-blamed-on-importer',
    'compose.yaml',
    /cat: sentinel: No such file or directory.*write \| instead of >/,
  ],
  ['broken-script-blamed-on-importer', 'cluster.yaml', /line 2 of the script.*n1:6379: not found.*on one line/],
  [
    'old-sentinel-resolves-again',
    'compose.yaml --only store-a/kill --slow-dns 3s',
    /^(?!.*(?:TILT|end of the run))If store-a/,
  ],
])(
  'for the deployment %s, `faultline check %s` reports what its start command does to the server',
  async (folder, line, wanted) => expect(await check(join(import.meta.dirname, folder), line)).toMatch(wanted),
);

const REPLACED = '--only replace --require rpo<=0s,rto<=2s';
const KILLED = '--only kill --require rto<=2s';
const DAEMON = 'redis-server --appendonly yes --daemonize yes && tail -f /dev/null';

test.each([
  ['redis-server --save 900 1', {}, REPLACED, /^FAILED/],
  ['redis-server --save 900 1', { stop_grace_period: '2m' }, REPLACED, /^FAILED/],
  ['redis-server --save 900 1', { init: true }, REPLACED, /^FAILED/],
  ['redis-server --save 900 1', { image: 'redis:7.4-alpine' }, REPLACED, /^PASSED/],
  ['exec redis-server --save 900 1', {}, REPLACED, /^PASSED/],
  ["trap 'redis-cli shutdown' TERM; redis-server & wait", {}, REPLACED, /^PASSED/],
  ["trap 'redis-cli shutdown' TERM; redis-server --port 7000 & wait", {}, REPLACED, /passes the stop signal on/],
  [DAEMON, {}, KILLED, /^FAILED/],
  ['echo daemonize yes > a.conf; redis-server a.conf; sleep 365d', {}, KILLED, /^FAILED/],
  ['redis-server & until redis-cli ping; do sleep 1; done; while :; do sleep 1; done', {}, KILLED, /^FAILED/],
  ['redis-server & wait', {}, KILLED, /^PASSED/],
  ['redis-server & wait', { restart: 'on-failure' }, KILLED, /^FAILED/],
  ['while true; do redis-server; done', {}, KILLED, /whether the container exits/],
  ['redis-server\n  --appendonly yes', {}, KILLED, /does not get --appendonly/],
])('check gives the expected result for a container that runs %j with %j', async (script, more, line, wanted) => {
  const store = {
    image: 'redis:7.4',
    restart: 'always',
    command: ['sh', '-c', script],
    volumes: ['data:/data'],
    ...more,
  };
  expect(await checkFile({ services: { store }, volumes: { data: {} } }, line)).toMatch(wanted);
});

test.each([
  ['redis-server', {}, '--only update --require rpo<=0s', /^FAILED/],
  ['exec redis-server', {}, '--only update --require rpo<=0s', /^PASSED/],
  [DAEMON, {}, '--only kill --require rto<=70s', /^FAILED/],
  [
    DAEMON,
    { livenessProbe: { exec: { command: ['redis-cli', 'ping'] } } },
    '--only kill --require rto<=70s',
    /^PASSED/,
  ],
])('check gives the expected result for a pod that runs %j with %j', async (script, more, line, wanted) => {
  const volumeMounts = [{ name: 'data', mountPath: '/data' }];
  const containers = [{ name: 'redis', image: 'redis:7.4', command: ['sh', '-c', script], volumeMounts, ...more }];
  const spec = { template: { spec: { containers } }, volumeClaimTemplates: [{ metadata: { name: 'data' } }] };
  const set = { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'store' }, spec };
  expect(await checkFile(set, line)).toMatch(wanted);
});
