/** Tests the mocks that users provide for features that the simulation does not support. */
import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { loadApp } from '../../../../../scenarios/node/app/loadApp.ts';
import { appWorkloads } from '../../../../../scenarios/node/app/appWorkload.ts';
import { at } from '../../../../../scenarios/authoring/plan.ts';
import { createAppDirectory, linesOf, scenario } from '../../../../support/appRun.ts';
import { runAsync } from '../../../../../scenarios/node/runner/runAsync.ts';

const { run, write } = createAppDirectory();
const support = (file: string): string => join(import.meta.dirname, `../../../../support/apps/${file}`);

test('mocks replace built-in modules, packages and globals by name', async () => {
  const mocks = write(
    'mocks.mjs',
    `
    import { writeFileSync } from 'node:fs';
    const written = {};
    export const modules = {
      'node:fs': { writeFileSync: (path, text) => { written[path] = text; }, readFileSync: (path) => written[path] ?? typeof writeFileSync },
      stripe: class { charge = async (cents) => 'paid ' + cents; },
    };
    export const globals = { fetch: async (url) => Response.json({ url }, { status: 201 }) };`,
  );
  expect(
    linesOf(
      await run(
        `
    const fs = require('fs');
    const Stripe = require('stripe');
    fs.writeFileSync('a', 'kept');
    (async () => {
      const answer = await fetch('http://pay/1');
      console.log(fs.readFileSync('a'), fs.readFileSync('b'), await new Stripe().charge(5), answer.status, (await answer.json()).url);
    })();`,
        { mocks },
      ),
    ),
  ).toEqual(['kept function paid 5 201 http://pay/1']);
});

test('a mock also replaces a package that would otherwise be bundled', async () => {
  const file = write('bundled.mjs', 'import { pay } from "esm-only"; console.log(pay());');
  const directory = join(dirname(file), 'node_modules', 'esm-only');
  mkdirSync(directory, { recursive: true });
  write('node_modules/esm-only/package.json', '{ "type": "module", "exports": "./index.js" }');
  write('node_modules/esm-only/index.js', 'export const pay = () => "real";');
  const said = async (mocks: object): Promise<readonly string[]> =>
    linesOf(await runAsync(scenario, 1, { workloads: appWorkloads(await loadApp(file, mocks)) }));
  expect(await said({})).toEqual(['real']);
  expect(await said({ mocks: write('fake.cjs', 'exports.modules = { "esm-only": { pay: () => "fake" } };') })).toEqual([
    'fake',
  ]);
});

test('a package stays outside the bundle of an application with mocks, also if only its importer finds it', async () => {
  write('mono/lib/node_modules/inner/package.json', '{ "type": "module", "exports": { "import": "./index.js" } }');
  write('mono/lib/node_modules/inner/index.js', 'export default "real"; export const named = 1;');
  write(
    'mono/lib/pay.ts',
    'import inner, { named } from "inner"; export const pay = (): string => `${inner} ${named}`;',
  );
  const file = write(
    'mono/app.ts',
    'import { pay } from "./lib/pay.ts"; import absent from "absent"; console.log(pay(), absent.size);',
  );
  const printed = async (more: string) => {
    const mocks = write('mono/mocks.cjs', `exports.modules = { absent: new Blob(['ab']), ${more} };`);
    return linesOf(await runAsync(scenario, 1, { workloads: appWorkloads(await loadApp(file, { mocks })) }));
  };
  expect(await printed('')).toEqual(['real 1 2']);
  expect(await printed('inner: { __esModule: true, default: "fake", named: 2 }')).toEqual(['fake 2 2']);
});

test.each([
  ['', /bad\.cjs: has no exports; mocks must be exported as modules, globals or users/],
  ['exports.fs = {};', /bad\.cjs: unexpected export 'fs'; mocks must be exported as/],
  ['exports.modules = 1;', /bad\.cjs: modules must be an object/],
  ['exports.users = 1;', /bad\.cjs: users must be a function/],
  ['exports.modules = { "./pay.js": {} };', /bad\.cjs: modules\['\.\/pay\.js'\]: only packages and built-in modules/],
  ['\nnone();', /bad\.cjs: ReferenceError: none is not defined, at .*bad\.cjs:2:1/],
])('an invalid mocks file ends the run: %s', async (text, message) => {
  await expect(run('', { mocks: write('bad.cjs', text) })).rejects.toThrow(message);
});

test('the error for a missing mocks file names the file', async () => {
  await expect(run('', { mocks: 'nowhere.js' })).rejects.toThrow(/nowhere\.js: file not found/);
});

test('an unsupported call is reported once, even if the application catches the error', async () => {
  const [told, ...rest] = linesOf(
    await run(`
    const child = require('child_process');
    for (let times = 0; times < 2; times++) try { child.execSync('ls'); } catch { console.log('goes on'); }`),
  );
  expect(told).toMatch(/^\[child_process\.execSync: the simulation does not support child processes; mock the call/);
  expect(rest).toEqual(['goes on', 'goes on']);
});

test('a web service serves its mock users, and returns 503 while Redis is paused', async () => {
  const spec = await loadApp(support('shop.ts'), { mocks: support('shopUsers.ts'), env: { COMMAND_TIMEOUT: '500' } });
  const plan = [{ when: at(3000), do: 'pause', target: 'redis', forMs: 3000 }] as const;
  const report = await runAsync({ ...scenario, durationMs: 11_000, plan }, 1, { workloads: appWorkloads(spec) });
  const counts = JSON.parse(linesOf(report).at(-1) ?? '{}') as Readonly<Record<string, number>>;
  expect(counts['201']).toBeGreaterThan(60);
  expect(counts['503']).toBeGreaterThan(20);
  expect(Object.keys(counts)).toEqual(['201', '503']);
});

test('requests of mock users reach an HTTP handler, time out or are refused as in Node.js', async () => {
  const mocks = write(
    'asks.cjs',
    `
    exports.users = async ({ request }) => {
      const { status, headers, body } = await request({ url: '/orders?a=1', body: { item: 3 }, headers: { 'X-User': 'Ann' } });
      console.log(status, headers['x-method'], body);
      console.log((await request({ url: '/hangs', timeoutMs: 100 }).catch((error) => error)).message);
      console.log((await request({ url: 'http://localhost:4000/' }).catch((error) => error)).message);
      console.log((await request({ url: '/close' })).body, (await request({ url: '/' }).catch((error) => error)).message);
    };`,
  );
  expect(
    linesOf(
      await run(
        `
    const http = require('http');
    const server = http.createServer(async (req, res) => {
      if (req.url === '/hangs') return;
      if (req.url === '/close') server.close(() => console.log('closed'));
      let body = '';
      for await (const chunk of req) body += chunk;
      res.statusCode = 202;
      res.setHeader('X-Method', req.method);
      res.write(body);
      res.end(req.headers['x-user']);
    });
    setTimeout(() => server.listen(3000), 500);`,
        { mocks },
      ),
    ),
  ).toEqual([
    '202 POST {"item":3}Ann',
    'no answer to GET /hangs within 100 ms',
    'connect ECONNREFUSED localhost:4000',
    'closed',
    ' connect ECONNREFUSED localhost',
  ]);
});
