/** Tests properties, matchers and application logs in a user's project, and the commands that they print. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ExploreReport } from '../../scenarios/cli/documents/exploreDocument.ts';
import type { RunReport } from '../../sim/index.ts';
import { type OutsideProject, type ShellLineResult, outsideProject } from '../support/outsideProject.ts';
import { LOGGER, SHORT } from '../support/shortScenario.ts';

let project: OutsideProject;
const write = (name: string, text: string): void => writeFileSync(join(project.directory, name), text);
const read = (name: string): string => readFileSync(join(project.directory, name), 'utf8');
const faultline = (words: string): ShellLineResult => project.type(`node_modules/.bin/faultline ${words}`);

beforeAll(() => {
  project = outsideProject();
  write('short.json', JSON.stringify(SHORT));
  write('logger.cjs', LOGGER);
  write('compose.yaml', 'services:\n  redis:\n    image: redis:7.0\n    restart: always\n');
  write(
    'kept.mjs',
    `import assert from 'node:assert';
export const property = async ({ ledger }) => {
  await new Promise((resolve) => setTimeout(resolve, 1));
  assert.ok(ledger.lost === 0, ledger.lost + ' writes are gone');
};`,
  );
});
afterAll(() => rmSync(project.directory, { recursive: true }));

test('a failing async --property assertion fails single and multi-seed runs, and can be shrunk and replayed', () => {
  for (const seeds of ['', '--seeds 2 --workers 2']) {
    const { status, out } = faultline(`run short.json --property kept.mjs ${seeds}`);
    expect(status).toBe(1);
    expect(out).toMatch(/property: \d+ writes are gone; at [^;]*kept\.mjs:4:/);
    expect(out).toContain('npx --no -- faultline run short.json --seed 1 --property kept.mjs');
  }
  const [found] = (
    JSON.parse(faultline('explore short.json --seeds 1 --property kept.mjs --json').out) as ExploreReport
  ).failed;
  expect(found).toMatchObject({ check: 'property', cause: '* writes are gone', shrunk: expect.any(String) as string });
  expect(project.type(found?.replay ?? '').out).toContain('reproduces the saved failure: property (* writes are gone)');
  expect(faultline('shrink short.json --property kept.mjs --check property --runs 5').out).toContain(
    'pattern: * writes are gone',
  );
});

test('the command printed by a failed matcher reproduces the run', { tags: 'nightly' }, () => {
  write(
    'matchers.mjs',
    `import { app, checkDeployment, explore, runScenario } from 'faultline';
import { matchers } from 'faultline/matchers';
const workloads = [app('logger.cjs')];
const results = [
  await runScenario('short.json', 9, { workloads }),
  await explore({ scenario: 'short.json', seeds: 2, workloads, workers: 2 }),
  await checkDeployment('compose.yaml', { only: 'redis/kill', seeds: 2, findings: false, withinMs: 5000 }),
];
console.log(JSON.stringify(results.map((result) => matchers.toLoseNoWrites.call({}, result).message())));`,
  );
  const { out, errors } = project.type('node matchers.mjs');
  expect(errors).toBe('');
  for (const message of JSON.parse(out) as readonly string[]) {
    const [, seed, lost, command] = /seed (\d+): lost (\d+) [^]*\nreproduce: npx --no -- faultline (.*)$/.exec(
      message,
    ) ?? [message];
    expect(command, message).toBeDefined();
    expect(JSON.parse(faultline(`${command} --json`).out)).toMatchObject({
      seed: Number(seed),
      outcome: { data: { value: { writes: Number(lost) } } },
      replayed: { hashAsSaved: true },
    });
  }
});

test("the report shows the application's log lines around the fault and at the end of the run", () => {
  const { out } = faultline('run short.json --app logger.cjs --env EVERY_MS=2');
  expect(out).toMatch(/logger: INFO visit 14\d\d\n.*\[kill redis\]\n {2}3\.00\d s {2}logger: INFO visit/);
  expect(out).toMatch(/9\.99\d s {2}logger: INFO visit/);
  expect(out).toContain('--app-log FILE writes all lines');
  expect(out).not.toContain('[32m');
  const skipped = [...out.matchAll(/… ([\d,]+) lines/g)].map(([, count = '']) => Number(count.replace(',', '')));
  expect(out).toMatch(/visit \d+\n.*logger: SUMMARY/);
  const last = Number([...out.matchAll(/visit (\d+)/g)].at(-1)?.[1]);
  expect(skipped.reduce((sum, count) => sum + count, out.split('INFO visit').length - 1)).toBe(last);
});

test('--app-log has every line of every instance, without secrets, also in a replay', () => {
  write('secret.cjs', `console.log('key \\x1b[32m' + process.env.API_TOKEN + '\\x1b[39m');${LOGGER}`);
  const words = 'run short.json --app secret.cjs --instances 2 --env EVERY_MS=5 --env API_TOKEN=hunter7 --json';
  const { apps = [], traceHash } = JSON.parse(faultline(`${words} --app-log a.log --save run.json`).out) as RunReport;
  const log = read('a.log');
  expect(log.split('\n').length - 1).toBe(apps.reduce((sum, app) => sum + app.output.length + app.linesLeftOut, 0));
  expect(log).toMatch(/^6\.00\d s {2}secret-2: INFO visit 1200$/m);
  expect(log + read('run.json')).not.toContain('hunter7');
  expect((JSON.parse(faultline(words).out) as RunReport).traceHash).toBe(traceHash);
  faultline('replay run.json --app-log b.log');
  expect(read('b.log')).toBe(log);
  faultline('check compose.yaml --app logger.cjs --show redis/kill --within 5s --app-log c.log');
  expect(read('c.log')).toContain('logger: SUMMARY');
});

test.each([
  ['run short.json', 'this run has no application'],
  ['run short.json --app logger.cjs --seeds 2', 'applies to a single run'],
  ['run short.json --app logger.cjs --vary env.A=1,2', 'cannot be used with --vary'],
  ['check compose.yaml --app logger.cjs', 'requires --show'],
])('--app-log is refused in %s', (words, message) => {
  const { status, errors } = faultline(`${words} --app-log no.log`);
  expect(errors).toContain(`--app-log: ${message}`);
  expect(status).toBe(2);
});
