/** Uses a marker as the password, then decodes all output of the CLI and the library and searches it for the marker. */
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { app, deployment, expectHolds, explore } from '../../scenarios/api/library.ts';
import { readScenario } from '../../scenarios/index.ts';
import { type RunReport, type WorkloadFactory, noOtherFiles } from '../../sim/index.ts';
import { runShellLine } from '../support/inProcess.ts';
import { MARKER, leakIn } from '../support/marker.ts';
import { type CliResult } from '../support/programs.ts';

const APP = resolve('test/support/apps/indiscreet.cjs');
const PASSWORD = `${MARKER}!`;
const root = mkdtempSync(join(tmpdir(), 'faultline-secrets-'));
afterAll(() => rmSync(root, { recursive: true }));

const compose = (password: string): string => `services:
  redis:
    image: redis:7.0
    command: redis-server --appendonly yes --requirepass ${password}
  worker:
    image: shop
    environment:
      REDIS_URL: redis://:${password}@redis:6379
      REDIS_PASSWORD: '${password}'
      PAYMENT_KEY: pay-${MARKER}
`;
/** A scenario that always fails, because it expects lost writes from a harmless pause. */
const FAILING = {
  name: 'short',
  plan: [{ when: { atMs: 1000 }, do: 'pause', target: 'redis', forMs: 100 }],
  durationMs: 2000,
  settlingMs: 1000,
  expects: { lost: { min: 1 } },
};

let directory = '';
let printed: string[] = [];
beforeEach(() => {
  directory = mkdtempSync(join(root, 'case-'));
  printed = [];
  mkdirSync(join(directory, 'out'));
  const files = {
    'compose.yaml': compose(PASSWORD),
    'variable.yaml': compose('${REDIS_PASSWORD}'),
    'login.txt': PASSWORD,
    'short.json': JSON.stringify({ ...FAILING, topology: { file: 'compose.yaml' } }),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
});

/** Runs a command line in a shell, and keeps its output for `expectNoLeak`. */
const typed = async (line: string, env: Readonly<Record<string, string>> = {}): Promise<CliResult> => {
  const said = await runShellLine(line, { cwd: directory, env });
  printed.push(said.out, said.errors);
  return said;
};
const reportOf = async (line: string, env: Readonly<Record<string, string>> = {}): Promise<RunReport> => {
  const { out, errors } = await typed(`${line} --json`, env);
  expect(out, errors).not.toBe('');
  return JSON.parse(out) as RunReport;
};
const linesOf = ({ apps = [] }: RunReport): readonly string[] =>
  apps.flatMap(({ output }) => output.map(({ text }) => text));

/** Asserts that no printed text and no file in `out` contains the marker. Returns the names of the files. */
const expectNoLeak = (): readonly string[] => {
  const files = readdirSync(join(directory, 'out'), { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  );
  for (const { parentPath, name } of files)
    expect(leakIn(readFileSync(join(parentPath, name), 'utf8'), name.endsWith('.html') ? 1 : 2), name).toBeNull();
  expect(leakIn(printed.join('\n'))).toBeNull();
  return files.map(({ name }) => name);
};

test('run hides a password from --env, and its replay command and saved run give the same hash', async () => {
  const report = await reportOf(
    `npx faultline run variable.yaml --app worker=${APP} --env 'REDIS_PASSWORD=${PASSWORD}' --save out/run.json --html out/run.html`,
  );
  expect(linesOf(report)).toContain('redis returned what was stored');
  expect(report.replay).toContain('--env REDIS_PASSWORD ');
  expect((await reportOf(report.replay ?? '', { REDIS_PASSWORD: PASSWORD })).traceHash).toBe(report.traceHash);
  expect(await typed(report.replay ?? '')).toMatchObject({
    status: 2,
    errors: expect.stringContaining('is not set in the environment') as unknown,
  });
  expect(await reportOf('npx faultline replay out/run.json')).toMatchObject({
    traceHash: report.traceHash,
    replayed: { hashAsSaved: true },
  });
  expect(expectNoLeak()).toHaveLength(2);
});

test.each([
  ['a separate file', 'LOGIN_FILE=$PWD/login.txt'],
  ['a variable of any name', `'LOGIN=${PASSWORD}'`],
])('an application connects with the password from %s', async (_, variable) => {
  const report = await reportOf(
    `npx faultline run short.json --app ${APP} --env ${variable} --trace out/trace.jsonl --save out/run.json`,
  );
  expect(linesOf(report)).toContain('redis returned what was stored');
  // The application must also connect in the saved run, which no longer contains the real password.
  expect(
    linesOf(await reportOf(`npx faultline run out/run.json --app ${APP} --env LOGIN_FILE=$PWD/login.txt`)),
  ).toContain('redis returned what was stored');
  expect(expectNoLeak()).toHaveLength(2);
});

test('a wrong password fails to authenticate and is also redacted', async () => {
  const report = await reportOf(
    `npx faultline run short.json --app ${APP} --env 'REDIS_URL=redis://:wrong${MARKER}@redis' --trace out/trace.jsonl --save out/run.json`,
  );
  expect(report.apps?.[0]?.writes?.acknowledged).toBe(0);
  expect(readFileSync(join(directory, 'out/trace.jsonl'), 'utf8')).toContain('WRONGPASS');
  expectNoLeak();
});

test('--vary does not show passwords', async () => {
  const { rows } = JSON.parse(
    (await typed(`npx faultline run short.json --app ${APP} --vary 'env.LOGIN=${PASSWORD},wrong' --json`)).out,
  ) as { rows: { value: string; answered: number }[] };
  expect(rows.map(({ value, answered }) => [value, answered > 0])).toEqual([
    ['[value 1]', true],
    ['[value 2]', false],
  ]);
  expectNoLeak();
});

test('redacting a password that equals a host name leaves the host name intact', async () => {
  writeFileSync(join(directory, 'compose.yaml'), compose('redis'));
  const lines = linesOf(await reportOf(`npx faultline run short.json --app ${APP} --env LOGIN=redis`));
  expect(lines[0]).toBe('password=[redacted] {"password":"[redacted]"} redis://:redacted-1@redis:6379 none');
  expect(lines).toContain('redis returned what was stored');
});

test('explore, merge, shrink and new write no password', async () => {
  const own = `--app ${APP} --env 'LOGIN=${PASSWORD}' --env PAYMENT_KEY=pay-${MARKER}`;
  const search = `npx faultline explore short.json --seeds 2 --no-mutate --workers 1 --out out/found ${own}`;
  expect((await typed(`${search} --resume out/state.json --junit out/junit.xml --github`)).status).toBe(1);
  for (const shard of [1, 2]) await typed(`${search} --no-shrink --shard ${shard}/2 --json > out/shard${shard}.json`);
  expect(
    (await typed(`npx faultline merge out/shard1.json out/shard2.json --workers 1 --out out/merged ${own}`)).status,
  ).toBe(1);
  expect((await typed(`npx faultline shrink short.json --runs 5 --json --out out/shrunk ${own}`)).status).toBe(1);
  expect((await typed('npx faultline new mine compose.yaml && mv mine.json out')).status).toBe(0);
  const generated = expectNoLeak().find((name) => name.endsWith('.test.ts')) ?? '';
  expect(readFileSync(join(directory, 'out/found', generated), 'utf8')).toContain(
    "env: { LOGIN: 'redacted-1', PAYMENT_KEY: 'redacted-2' }",
  );
});

test('check writes the password only to the file that --fix creates', async () => {
  const check = 'npx faultline check compose.yaml --only redis/kill --seeds 1 --within 5s --workers 1';
  writeFileSync(join(directory, 'compose.yaml'), compose(PASSWORD).replace('--appendonly yes', '--save ""'));
  expect((await typed(`${check} --verbose --fix --html out/check.html --junit out/junit.xml`)).out).toContain(
    '--requirepass [redacted]',
  );
  expect((await typed(`${check} --json`)).out).toContain('--requirepass [redacted]');
  expect(readFileSync(join(directory, 'compose.mended.yaml'), 'utf8')).toContain(`--requirepass ${PASSWORD}`);
  expect(expectNoLeak()).toHaveLength(2);
});

test('check prints only the variable name of a password from --env, and the application can log in', async () => {
  writeFileSync(join(directory, 'word.yaml'), compose('${WORD}'));
  const check = `npx faultline check word.yaml --env 'WORD=${PASSWORD}' --only redis/kill --seeds 1 --within 5s --workers 1 --no-findings --json`;
  expect((await typed(check)).out).toContain('--env WORD ');
  const {
    faults: [row],
  } = JSON.parse((await typed(`${check} --app worker=${APP}`)).out) as { faults: { replay: string }[] };
  expect(linesOf(await reportOf(`${row?.replay ?? ''} --save out/run.json`, { WORD: PASSWORD }))).toContain(
    'redis returned what was stored',
  );
  expect(expectNoLeak()).toHaveLength(1);
});

test('the library leaks no password in files or errors, and a custom workload can still log in', async () => {
  const scenario = readScenario(
    { ...FAILING, topology: JSON.parse(JSON.stringify(deployment(join(directory, 'compose.yaml')))) as unknown },
    'short',
    noOtherFiles,
  );
  const found = await explore({
    scenario,
    seeds: 1,
    saveTo: join(directory, 'out'),
    workloads: [app(pathToFileURL(APP), { env: { LOGIN: PASSWORD } })],
  });
  expect(() => expectHolds(found)).toThrow(/--env LOGIN\b(?!=)/);
  printed.push(JSON.stringify(found));
  expect(expectNoLeak()).toHaveLength(1);

  const outcomes: string[] = [];
  const loggingIn =
    (password: string): WorkloadFactory =>
    ({ connect }) => ({
      name: 'own',
      zone: 'zone-a',
      program: (host) =>
        connect(host, { to: { server: 'redis:6379', password } }).add(
          'set',
          'member',
          ({ outcome }) => void outcomes.push(outcome),
        ),
    });
  for (const password of [PASSWORD, 'wrong'])
    await explore({ scenario, seeds: 1, saveTo: null, workloads: [loggingIn(password)] });
  expect(outcomes.map((outcome) => outcome === 'ok')).toEqual([true, false]);
});

test('a token is hidden whatever its variable is called, and a setting is not', async () => {
  const report = await reportOf(
    `npx faultline run compose.yaml --app worker=${APP} --env GH_PAT=x9Q${MARKER}kF2 --env QUEUE=orders-v2 --save out/run.json`,
  );
  expect(report.replay).toContain("--env GH_PAT --env 'QUEUE=orders-v2'");
  expectNoLeak();
});

test.each([
  ['a command line', `redis-server --rename-command FLUSHALL ${MARKER}`],
  ['a start script', `sh -c 'echo "rename-command FLUSHALL ${MARKER}" > /tmp/r.conf && redis-server /tmp/r.conf'`],
])('the new name of a command in %s is hidden, and a step of the plan can call it', async (_, command) => {
  const plan = [{ when: { atMs: 1000 }, do: 'command', target: 'redis', with: { argv: [MARKER.toUpperCase()] } }];
  const files = {
    'renamed.yaml': `services:\n  redis:\n    image: redis:7.4\n    command: ${JSON.stringify(command)}\n`,
    'renamed.json': JSON.stringify({ ...FAILING, plan, topology: { file: 'renamed.yaml' } }),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  const { traceHash, strikes } = await reportOf('npx faultline run renamed.json --save out/run.json');
  expect(JSON.stringify(strikes)).toMatch(/redacted-1.*OK/);
  expect(await reportOf('npx faultline replay out/run.json')).toMatchObject({ traceHash });
  expectNoLeak();
});

test('an error does not quote the new name of a command', async () => {
  writeFileSync(join(directory, 'bad.conf'), `rename-command NOSUCH ${MARKER} extra\n`);
  expect(await typed('npx faultline run bad.conf')).toMatchObject({ status: 2 });
  expectNoLeak();
});
