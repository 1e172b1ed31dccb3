/** Tests `init`, and `check` as it runs in a CI job. */
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { parse } from 'yaml';
import { runShellLine } from '../support/inProcess.ts';
import { COMMAND, type CliResult } from '../support/programs.ts';

const PASSWORD = 'correct-horse-battery';
const DURABLE = `services:
  cache:
    image: redis:7.2
    command: redis-server --appendonly yes --requirepass ${PASSWORD}
    restart: always
    volumes: [data:/data]
volumes: {data: {}}
`;
const QUICK = '--only cache/kill --workers 1';

let root = '';
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'faultline-ci-'));
  mkdirSync(join(root, '.git'));
});
afterEach(() => rmSync(root, { recursive: true }));

const write = (name: string, text: string): void => {
  mkdirSync(dirname(join(root, name)), { recursive: true });
  writeFileSync(join(root, name), text);
};
const read = (name: string): string => readFileSync(join(root, name), 'utf8');

/** Runs a command line in a shell, with the environment variables of GitHub Actions. */
const typed = (line: string, folder: string = '.', input: string = ''): Promise<CliResult> =>
  runShellLine(line, {
    cwd: join(root, folder),
    input,
    env: { RUNNER_TEMP: join(root, 'temp'), GITHUB_WORKSPACE: root, GITHUB_STEP_SUMMARY: join(root, 'summary.md') },
  });

interface Step {
  readonly run?: string;
  readonly 'working-directory'?: string;
}

test('the workflow that init writes fails on a finding, and passes once the finding is accepted', async () => {
  write('deploy/compose.yaml', DURABLE.replace('always', "'no'"));
  expect((await typed('npx faultline init', 'deploy')).status).toBe(0);
  const { jobs } = parse(read('.github/workflows/faultline.yml')) as { jobs: { check: { steps: readonly Step[] } } };
  // Link the command instead of installing it. init.test.ts covers the workflow's install step.
  mkdirSync(join(root, 'temp/faultline/node_modules/.bin'), { recursive: true });
  symlinkSync(COMMAND, join(root, 'temp/faultline/node_modules/.bin/faultline'));
  const check = jobs.check.steps.findLast(({ run }) => run !== undefined);
  const job = (): Promise<CliResult> =>
    typed(`${check?.run} ${QUICK} --seeds 1 --json --junit ../junit.xml`, check?.['working-directory']);

  const failed = await job();
  expect(failed.status).toBe(1);
  expect(JSON.parse(failed.out)).toMatchObject({ ok: false, gate: { failingFindings: ['no-restart-policy'] } });
  expect(failed.errors).toContain('faultline: checking compose.yaml with the settings in faultline.yaml\n');
  expect(failed.errors).toContain('::error file=deploy/compose.yaml,line=5,');
  expect(read('faultline.sarif')).toContain('"uri": "deploy/compose.yaml"');

  const accept = `accept: {findings: [{id: no-restart-policy, reason: a supervisor logs in with ${PASSWORD}}]}\n`;
  write('deploy/faultline.yaml', read('deploy/faultline.yaml') + accept);
  const { status, out, errors } = await job();
  expect(status).toBe(0);
  for (const text of [out, errors, ...['faultline.sarif', 'summary.md', 'junit.xml'].map(read)]) {
    expect(text).toContain('a supervisor logs in with');
    expect(text).not.toContain(PASSWORD);
  }
});

test('init writes all files or none, and replaces them only with --force', async () => {
  expect((await typed('npx faultline init')).errors).toMatch(/no deployment found/);
  write('compose.yaml', DURABLE);
  write('.github/workflows/faultline.yml', 'mine');
  expect(await typed('npx faultline init')).toMatchObject({ status: 2, errors: expect.stringContaining('--force') });
  expect(readdirSync(root).sort()).toEqual(['.git', '.github', 'compose.yaml']);
  expect((await typed('npx faultline init --force')).out).toContain('Set FAULTLINE_SOURCE');
  expect(read('.github/workflows/faultline.yml')).toContain('upload-sarif');
});

test('a regression fails check, and its replay command uses the settings of the configuration file', async () => {
  write('app/compose.yaml', DURABLE);
  const settings = "files: [../app]\nbaseline: base.json\nseeds: 1\nwithin: 10s\nenv: {AOF: 'no'}\n";
  write('ci/check.yaml', `${settings}placement: {machines: {m1: [cache]}}\n`);
  const check = `npx faultline check --config ci/check.yaml ${QUICK} --no-findings`;
  expect(await typed(check)).toMatchObject({
    status: 2,
    errors: expect.stringContaining('--no-baseline --json > ci/base.json'),
  });
  expect((await typed(`${check} --no-baseline --json > ci/base.json`)).status).toBe(0);
  expect(await typed(check)).toMatchObject({
    status: 0,
    out: expect.stringContaining('Passed: no regressions against'),
  });

  write('app/compose.yaml', DURABLE.replace('appendonly yes', 'appendonly ${AOF:-yes}'));
  const { status, out } = await typed(`${check} --json`);
  const { baseline, faults } = JSON.parse(out);
  expect(status).toBe(1);
  expect(baseline.regressions).toMatchObject([{ kind: 'loss', subject: 'cache/kill' }]);
  expect(JSON.parse((await typed(`${faults[0].replay} --json`)).out).outcome.data).toEqual(faults[0].outcome.data);
});

test('check reads a deployment from standard input', async () => {
  const check = `npx faultline check - ${QUICK} --seeds 1 --no-findings --json`;
  const { topology, faults } = JSON.parse((await typed(check, '.', DURABLE)).out);
  expect(topology).toBe('<stdin>');
  expect((await typed(faults[0].replay, '.', DURABLE)).status).toBe(0);
  expect((await typed(check, '.', 'services:\n  db:\n    image: keydb\n')).errors).toMatch(/^faultline: <stdin>:3: /);
});

test.each([
  ['-', /standard input is empty/],
  ['- --fix', /--fix: cannot change standard input/],
  ['compose.yaml --fail-on severe', /--fail-on: expected one of critical/],
  ['compose.yaml --fail-on high --upgrade-to redis-8.2', /--fail-on: cannot be used with --upgrade-to/],
  ['compose.yaml --sarif missing/a.sarif', /--sarif: missing\/a\.sarif: no such file/],
  ['compose.yaml --markdown compose.yaml', /--markdown: compose\.yaml is also an input/],
  ['--config missing.yaml', /missing\.yaml: no such file/],
])('check %s exits with status 2 and a one-line error', async (words, message) => {
  write('compose.yaml', DURABLE);
  const { status, errors } = await typed(`npx faultline check ${words}`);
  expect([status, errors.trimEnd().split('\n')]).toEqual([2, [expect.stringMatching(message)]]);
});

test('the finding about slow DNS fails a check only if slowDns is set', { tags: 'nightly' }, async () => {
  write('compose.yaml', readFileSync(new URL('../../scenarios/seeds/sentinel.compose.yaml', import.meta.url), 'utf8'));
  const accepted = ['no-volume', 'min-replicas-unset', 'no-restart-policy']
    .map((id) => `{id: ${id}, reason: known}`)
    .join(', ');
  const settings = `failOn: high\nrequire: rto<=15s\naccept: {findings: [${accepted}]}\n`;
  const check = 'npx faultline check --only main/kill --workers 1 --json';
  write('faultline.yaml', settings);
  const advised = await typed(check);
  expect(advised.status).toBe(0);
  expect(advised.out).toContain('sentinels do not fail over (slow-dns-blocks-failover)');

  write('faultline.yaml', `${settings}slowDns: 3s\n`);
  expect(JSON.parse((await typed(check)).out)).toMatchObject({
    required: { ok: false, broken: ['redis-main/kill'] },
    gate: { failingFindings: ['slow-dns-blocks-failover'] },
  });
  expect((await typed(`${check} --no-findings --fail-on none --slow-dns 50ms`)).status).toBe(0);
  expect(await typed('npx faultline check --slow-dns soon')).toMatchObject({
    status: 2,
    errors: expect.stringContaining('--slow-dns: expected a duration'),
  });
});

test('a baseline written with --lang ko is compared like an English one', async () => {
  write('compose.yaml', DURABLE);
  const check = `npx faultline check compose.yaml ${QUICK} --seeds 1 --require 'rpo<=5s' --json`;
  for (const language of ['en', 'ko']) write(`${language}.json`, (await typed(`${check} --lang ${language}`)).out);
  expect(JSON.parse(read('ko.json')).required).toMatchObject({ ok: true, line: expect.stringMatching(/^met: /) });
  write('compose.yaml', DURABLE.replace('--appendonly yes', '--appendonly no'));
  const against = async (file: string): Promise<object> => ({
    ...JSON.parse((await typed(`${check} --baseline ${file}`)).out).baseline,
    file: '',
  });
  const english = await against('en.json');
  expect(english).toMatchObject({
    regressions: expect.arrayContaining([expect.objectContaining({ subject: 'rpo<=5s' })]),
  });
  expect(await against('ko.json')).toEqual(english);
});
