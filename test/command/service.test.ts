/**
 * Tests `--app SERVICE=FILE`: `run` and `check` configure the application from its service in the deployment file, and
 * report how faults affect it.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { faultline, faultlineJson as json } from '../support/programs.ts';

const WORKER = 'test/support/apps/worker.cjs';
let directory = '';
let compose = '';
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'faultline-service-'));
  compose = join(directory, 'compose.yaml');
  writeFileSync(join(directory, '.env'), 'NAME=mails\n');
  writeFileSync(
    compose,
    `${readFileSync('scenarios/seeds/sentinel.compose.yaml', 'utf8')}
  worker:
    build: .
    deploy: { replicas: 2 }
    environment: { QUEUE: '\${NAME}', SENTINELS: 'redis-sentinel-1:26379,redis-sentinel-2:26379' }
`,
  );
});
afterAll(() => rmSync(directory, { recursive: true }));

test('run gives an application exactly the environment and replica count of its Compose service', () => {
  const { apps, replay, ok } = json('run', compose, '--app', `worker=${WORKER}`, '--json') as {
    readonly apps: readonly Record<string, unknown>[];
    readonly replay: string;
    readonly ok: boolean;
  };
  expect(ok).toBe(true);
  expect(apps.map(({ name, output }) => [name, (output as readonly { readonly text: string }[])[0]?.text])).toEqual(
    ['worker-1', 'worker-2'].map((name) => [
      name,
      'mails by redis-sentinel-1:26379,redis-sentinel-2:26379, and no sentinels',
    ]),
  );
  expect(replay).toMatch(/--app worker=test\/support\/apps\/worker\.cjs$/);
});

test('check reports the downtime of an application for each fault case', { tags: 'nightly' }, () => {
  const words = ['check', compose, '--app', `worker=${WORKER}`, '--instances', '1'];
  const {
    faults: [row],
  } = json(...words, '--only', 'redis-main/kill', '--seeds', '1', '--no-findings', '--json') as {
    readonly faults: readonly {
      readonly replay: string;
      readonly app: { readonly outageMs: { readonly max: number } };
    }[];
  };
  expect(row?.app.outageMs.max).toBeGreaterThan(3000);
  expect(row?.app.outageMs.max).toBeLessThan(10_000);
  expect(row?.replay).toContain(
    "--app worker=test/support/apps/worker.cjs --instances 1 --show 'redis-main/kill' --seed 1",
  );
  // ioredis gets no error from a partitioned connection, so it waits until the fault ends.
  const {
    apps: [app],
  } = json(...words, '--show', 'redis-main/partition', '--json') as {
    readonly apps: readonly { readonly outageMs: number }[];
  };
  expect(app?.outageMs).toBeGreaterThan(40_000);
});

test('check stops with an error if no command of the application succeeds even without faults', () => {
  const { status, errors } = faultline(
    'check',
    compose,
    '--app',
    `worker=${WORKER}`,
    '--env',
    'SENTINELS=redis-main:26379',
    '--only',
    'redis-main/kill',
    '--quiet',
  );
  expect(status).toBe(2);
  expect(errors).toMatch(
    /worker\.cjs: no command from worker(?:-1)? succeeded, even with no faults injected; its output: mails by redis-main:26379/,
  );
});

test.each<[readonly string[], RegExp]>([
  [['check', 'COMPOSE', '--app', `wroker=${WORKER}`], /no service 'wroker' in .*compose\.yaml; did you mean worker\?/],
  [['run', 'COMPOSE', '--app', `wroker=${WORKER}`], /no service 'wroker' in compose\.yaml; did you mean worker\?/],
  [['run', 'sentinel/primary-killed', '--app', `worker=${WORKER}`], /--app SERVICE=FILE: replaces a service/],
  [['check', 'COMPOSE', '--instances', '2'], /--instances: requires --app/],
  [
    ['check', 'COMPOSE', '--app', `worker=${WORKER}`, '--app', `worker=${WORKER}`],
    /--app: service worker is specified twice/,
  ],
])('faultline %j exits with status 2 and a one-line error', (words, message) => {
  const { status, errors } = faultline(...words.map((word) => (word === 'COMPOSE' ? compose : word)));
  expect(status).toBe(2);
  expect(errors).toMatch(message);
  expect(errors.trimEnd().split('\n')).toHaveLength(1);
});
