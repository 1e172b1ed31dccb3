/** Tests runs with an application: saving, searching, shrinking and the detection of non-determinism. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ExploreReport } from '../../scenarios/cli/documents/exploreDocument.ts';
import type { RunReport } from '../../sim/index.ts';
import { type OutsideProject, type ShellLineResult, outsideProject } from '../support/outsideProject.ts';
import { scenario } from '../support/appRun.ts';

/** An application that sends INCR over a raw socket every 500 ms and prints the replies. */
const APP = `
const socket = require('net').connect({ host: 'redis', port: 6379 });
socket.on('data', (data) => console.log(String(data).trim()));
socket.on('error', () => {});
setInterval(() => socket.write('INCR visits\\r\\n'), 500);`;

let project: OutsideProject;
beforeAll(() => {
  project = outsideProject();
  write(
    'small.json',
    JSON.stringify({ ...scenario, plan: [{ when: { atMs: 2000 }, do: 'pause', target: 'redis', forMs: 500 }] }),
  );
  write('app.cjs', APP);
  write(
    'few.mjs',
    'export const property = ({ apps = [] }) => (apps.some(({ answered }) => answered > 1) ? "it visits" : null);',
  );
});
afterAll(() => rmSync(project.directory, { recursive: true }));

const write = (name: string, text: string): void => writeFileSync(join(project.directory, name), text);
const faultline = (words: string): ShellLineResult => project.type(`node_modules/.bin/faultline ${words}`);

test("a saved run replays exactly without the application's source file", () => {
  const report = JSON.parse(faultline('run small.json --app app.cjs --save saved.json --json').out) as RunReport;
  expect(report.apps?.[0]?.output.map(({ text }) => text)).toContain(':9');
  rmSync(join(project.directory, 'app.cjs'));
  const again = JSON.parse(faultline('replay saved.json --json').out) as RunReport & {
    readonly replayed: { readonly hashAsSaved: boolean };
  };
  write('app.cjs', APP);
  expect(again.replayed.hashAsSaved).toBe(true);
  expect(again.apps).toEqual(report.apps);
});

test('explore runs the application, and shrinking its failure requires --app', () => {
  const found = JSON.parse(
    faultline('explore small.json --seeds 1 --no-mutate --no-shrink --app app.cjs --property few.mjs --json').out,
  ) as ExploreReport;
  const failed = found.failed.find(({ check }) => check === 'property');
  expect(failed?.replay).toBe(`npx --no -- faultline replay ${failed?.file} --property few.mjs`);
  expect(project.type(failed?.replay ?? '').out).toContain('\nreproduces the saved failure: property (it visits)');
  const { status, errors } = faultline(`shrink ${failed?.file} --property few.mjs`);
  expect({ status, errors }).toEqual({
    status: 2,
    errors: expect.stringContaining('specify the application with --app app.cjs') as string,
  });
  const shrunk = JSON.parse(
    faultline(`shrink ${failed?.file} --property few.mjs --app app.cjs --json --quiet`).out,
  ) as { readonly entries: number; readonly test: string };
  expect(shrunk.entries).toBe(0);
  expect(readFileSync(join(project.directory, shrunk.test), 'utf8')).toContain(
    "app(new URL('../app.cjs', import.meta.url)",
  );
});

test('a seed with an application has the same hash on one worker, on two, and without the watchdog', () => {
  write(
    'stacks.cjs',
    `${APP}\nsetInterval(async () => console.log(await 1, new Error(String(Math.random())).stack), 700);`,
  );
  const hashesOf = (flags: string) => {
    faultline(`run small.json --app stacks.cjs --seeds 4 --csv runs.csv ${flags}`);
    return readFileSync(join(project.directory, 'runs.csv'), 'utf8').match(/\b[0-9a-f]{16}\b/g);
  };
  const [one, ...others] = ['--workers 1', '--workers 2', '--workers 2 --watchdog 0'].map(hashesOf);
  expect([new Set(one).size, ...others]).toEqual([4, one, one]);
});

test("errors that Node.js makes are printed with the application's own source lines, and without Faultline's", () => {
  write(
    'errors.ts',
    `import assert from 'node:assert';
import { connect } from 'node:net';
try { assert.ok(false as boolean, 'wrong'); } catch (error) { console.error(error); }
connect(6379, 'redis').end().write('late', console.error);
connect(26379, 'errors').on('error', console.error);
process.on('uncaughtException', () => {});`,
  );
  faultline('run small.json --app errors.ts --app-log errors.log');
  const log = readFileSync(join(project.directory, 'errors.log'), 'utf8');
  expect(log).toMatch(/AssertionError \[ERR_ASSERTION\]: wrong\n.* at .*errors\.ts:3:14/);
  expect(log).toMatch(/ERR_STREAM_WRITE_AFTER_END\]: [^]*ECONNREFUSED/);
  expect(log).not.toMatch(/dist\/lib|FILE:|async_local_storage|task_queues/);
});

test('--verify names the source line at which a non-deterministic application diverged', () => {
  write(
    'chance.cjs',
    `const { generateKeyPairSync } = require('crypto');\n${APP}\nfunction secret() {\n  socket.write('SET key ' + generateKeyPairSync('ed25519').publicKey.export({ format: 'jwk' }).x + '\\r\\n');\n}\nsetTimeout(secret, 700);`,
  );
  const { status, out } = faultline('run small.json --app chance.cjs --verify --quiet');
  expect(status).toBe(1);
  expect(out).toMatch(
    /not deterministic: chance behaved differently in two runs\. At 0\.70\d s: first \["write",0,"SET key /,
  );
  expect(out).toMatch(/reproduce: .* --verify/);
  expect(out).toMatch(/at Timeout\.secret \(chance\.cjs:8:\d+\)/);
});
