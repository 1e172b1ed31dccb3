/**
 * Tests the result store. Each input and option of a command with stored results is changed, and the output is compared
 * with that of `--fresh`, which simulates the complete scenario.
 */
import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, afterEach, beforeEach, expect, test, vi } from 'vitest';
import { findCauses } from '../../scenarios/api/library.ts';
import { readScenario } from '../../scenarios/index.ts';
import { WorkerPool } from '../../scenarios/node/io/workerPool.ts';
import { checkDeployment, faultlineAt } from '../support/inProcess.ts';
import { MARKER, leakIn } from '../support/marker.ts';
import { COMMAND } from '../support/programs.ts';
import { fewerInCi } from '../support/tiers.ts';

const COMPOSE = `services:
  web:
    image: shop:1
    environment: { API_TOKEN: token-${MARKER} }
  main:
    image: redis:7.0
    restart: always
    command: redis-server --appendonly \${AOF:-no} --requirepass one-${MARKER}
  copy:
    image: redis:7.0
    restart: always
    environment: { PASSWORD: one-${MARKER}, OTHER_SECRET: '\${OTHER_SECRET:-}' }
    command:
      - sh
      - -c
      - |
        redis-cli -h main -a $$PASSWORD ping
        [ ! -f /tmp/seen ] || curl -f http://user:$$OTHER_SECRET@registry/up || exit 1
        touch /tmp/seen
        exec redis-server --replicaof main 6379 --masterauth $$PASSWORD --requirepass $$PASSWORD
`;
const SCENARIO = JSON.stringify({
  name: 'short',
  topology: { file: 'compose.yaml' },
  plan: [
    { when: { atMs: 500 }, do: 'command', target: 'main', with: { argv: ['ACL', 'SETUSER', 'u', `>two-${MARKER}`] } },
    { when: { atMs: 1000 }, do: 'kill', target: 'main' },
  ],
  durationMs: 2000,
  settlingMs: 2000,
});
const WITH_FINDINGS = 'check compose.yaml --only main/kill --within 2s --seeds 1';
const CHECK = `${WITH_FINDINGS} --no-findings`;
/**
 * A `--why` command. It sets `--workers` because only worker jobs are counted, and a search this small would otherwise
 * run on the main thread.
 */
const WHY = 'run short.json --why --workers 1';
const QUORUM = 'quorum --only sentinel --sentinels 1 --seeds 1';

const root = mkdtempSync(join(tmpdir(), 'faultline-stored-'));
let cwd = '';
const write = (name: string, text: string): void => writeFileSync(join(cwd, name), text);

beforeEach(() => {
  cwd = mkdtempSync(join(root, 'case-'));
  mkdirSync(join(cwd, 'cache/faultline/results'), { recursive: true, mode: 0o700 });
  vi.stubEnv('XDG_CACHE_HOME', join(cwd, 'cache'));
  write('compose.yaml', COMPOSE);
  write('short.json', SCENARIO);
});
afterEach(() => void vi.unstubAllEnvs());
afterAll(() => rmSync(root, { recursive: true }));

const stored = (): readonly string[] =>
  readdirSync(join(cwd, 'cache/faultline/results'), { recursive: true, withFileTypes: true })
    .filter(({ name }) => name.length === 64)
    .map(({ parentPath, name }) => join(parentPath, name));

/** Runs a command. Returns its output (without wall-clock times, plus any `--fix` files) and its worker job count. */
const typed = async (line: string): Promise<{ readonly out: string; readonly jobs: number }> => {
  const spy = vi.spyOn(WorkerPool.prototype, 'runSome');
  const { status, out, errors } = await faultlineAt({ cwd }, ...line.split(' '));
  const jobs = spy.mock.calls.flatMap(([given]) => given).length;
  spy.mockRestore();
  expect(status, errors).toBeLessThan(2);
  const fixed = readdirSync(cwd).filter((name) => name.includes('.mended.'));
  const written = fixed.map((name) => readFileSync(join(cwd, name), 'utf8')).join('');
  for (const name of fixed) rmSync(join(cwd, name));
  return { out: out.replace(/"wallMs": [\d.]+/g, '') + written, jobs };
};

/** Runs the command twice and compares both outputs with `--fresh`. Returns the fraction of runs not yet stored. */
const computedShare = async (line: string): Promise<number> => {
  const [first, again, fresh] = [await typed(line), await typed(line), await typed(`${line} --fresh`)];
  expect(first.out).toBe(fresh.out);
  expect(again).toEqual({ out: fresh.out, jobs: 0 });
  return first.jobs / fresh.jobs;
};

test.each([
  ...fewerInCi(
    [
      '--seed 2',
      '--seeds 2',
      '--within 3s',
      '--env AOF=yes',
      '--as valkey-8',
      '--only copy/kill',
      '--spread',
      '--supervised',
      '--pairs',
      '--data 100mb',
      '--dns-ttl 5s',
      '--slow-dns 1s',
      '--data 100mb --write-rate 1mb/s',
    ],
    5,
  ).map((flags) => [CHECK, flags]),
  ...fewerInCi(['--fix', '--cache', '--fix --migrate'], 0).map((flags) => [WITH_FINDINGS, flags]),
  ...fewerInCi(['--seed 2', '--as valkey-8'], 1).map((flags) => [WHY, flags]),
  ...fewerInCi(['--seed 2', '--sentinels 2'], 0).map((flags) => [QUORUM, flags]),
])('with stored results of %s, adding %s prints the same as --fresh', async (line, flags) => {
  await typed(line);
  expect(await computedShare(`${line} ${flags} --json`)).toBeLessThanOrEqual(1);
});

test.each([
  ['a directive', '--appendonly', '--min-replicas-to-write 1 --appendonly'],
  ['a restart policy', 'restart: always', 'restart: "no"'],
  ['an image', 'redis:7.0', 'redis:6.2'],
  ['a start script', 'touch /tmp/seen', 'touch /data/seen'],
])('an edit to %s invalidates the stored results', async (_, from, to) => {
  await typed(CHECK);
  write('compose.yaml', COMPOSE.replace(from, to));
  expect(await computedShare(`${CHECK} --json`)).toBe(1);
});

test.each(fewerInCi([CHECK, WHY, WITH_FINDINGS], 2))(
  '%s reuses all cached results after edits to other services, comments or passwords',
  async (line) => {
    await typed(line);
    for (const [from, to] of [
      [
        'services:\n',
        '# A comment.\nservices:\n  api:\n    build: .\n    environment: { DB_PASSWORD: hunter2hunter2 }\n  envoy:\n    image: envoyproxy/envoy\n    depends_on: [main]\n',
      ],
      ['shop:1', 'shop:2\n    ports: ["80:80"]'],
      [MARKER, 'another-password'],
    ] as const) {
      write('compose.yaml', COMPOSE.replaceAll(from, to));
      expect(await computedShare(`${line} --json`), to).toBe(0);
    }
  },
);

test('other reports and follow-up commands reuse the runs of a check', { tags: 'nightly' }, async () => {
  const { findings } = JSON.parse((await typed(`${WITH_FINDINGS} --json`)).out) as { findings: { id: string }[] };
  for (const flags of ['--verbose', '--lang ko', '--require lost<=0%'])
    expect(await computedShare(`${WITH_FINDINGS} ${flags}`), flags).toBe(0);
  for (const flags of [`--finding ${findings[0]?.id}`, '--fix'])
    expect(await computedShare(`${WITH_FINDINGS} ${flags}`), flags).toBeLessThan(1);
  expect((await typed(`${WITH_FINDINGS} --budget 1ms`)).out).toBe((await typed(WITH_FINDINGS)).out);
});

test('the quorum command simulates only the seeds that have no cached result', { tags: 'nightly' }, async () => {
  await typed(QUORUM);
  expect(await computedShare(`${QUORUM} --seeds 2 --json`)).toBe(0.5);
});

test.for(['--upgrade-to redis-7.2 --seeds 1', '--within 2s --show main/kill --why --workers 1'])(
  'repeating check %s reuses all stored runs',
  { tags: 'nightly' },
  async (flags) => {
    expect(await computedShare(`check compose.yaml ${flags} --json`)).toBeGreaterThan(0);
  },
);

test('no secret of a deployment, a scenario or the environment is stored', async () => {
  vi.stubEnv('OTHER_SECRET', `three-${MARKER}`);
  await typed(`${CHECK} --only copy/kill --env OTHER_SECRET`);
  await typed(WHY);
  // V8 writes some strings with two bytes for each character.
  const text = stored()
    .map((path) => readFileSync(path, 'latin1').replaceAll('\0', ''))
    .join('\n');
  expect(text).toContain('curl');
  expect(leakIn(text)).toBeNull();
});

test('no results are cached by --fresh, --verify, replay, --property or library calls', async () => {
  write('own.mjs', 'export const property = () => true;\n');
  for (const line of [
    `${CHECK} --fresh`,
    `${WHY} --verify --save run.json`,
    'replay run.json --why',
    `${WHY} --property own.mjs`,
  ])
    await typed(line);
  await checkDeployment(join(cwd, 'compose.yaml'), { only: 'main/kill', withinMs: 2000, seeds: 1, findings: false });
  await findCauses(
    readScenario(JSON.parse(SCENARIO), 'short.json', () => COMPOSE),
    1,
    { workers: 1 },
  );
  expect(stored()).toEqual([]);
});

test(
  'a killed check resumes from its stored runs, and two checks can share the store concurrently',
  { tags: 'nightly' },
  async () => {
    const child = spawn(process.execPath, [COMMAND, ...CHECK.split(' '), '--seeds', '1000'], { cwd, stdio: 'ignore' });
    const exited = once(child, 'exit');
    try {
      await expect.poll(() => stored().length).toBeGreaterThan(0);
    } finally {
      child.kill('SIGKILL');
      await exited;
    }
    expect(await computedShare(CHECK)).toBeLessThan(1);
    const line = `${CHECK} --within 3s --json`;
    const both = await Promise.all(
      [1, 2].map(() => promisify(execFile)(process.execPath, [COMMAND, ...line.split(' ')], { cwd })),
    );
    expect(await computedShare(line)).toBe(0);
    for (const { stdout } of both) expect(stdout).toBe((await typed(line)).out);
  },
);

test('a different build does not reuse stored results', async () => {
  const { jobs } = await typed(QUORUM);
  for (const part of ['bin', 'dist/lib', 'package.json']) cpSync(part, join(cwd, part), { recursive: true });
  const counts = ['', '\n// Changed.\n'].map((text) => {
    appendFileSync(join(cwd, 'dist/lib/quorumWorker.cjs'), text);
    spawnSync(process.execPath, ['bin/faultline', ...QUORUM.split(' ')], { cwd });
    return stored().length;
  });
  expect(counts).toEqual([jobs, 2 * jobs]);
});
