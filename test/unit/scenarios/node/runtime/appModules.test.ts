/** Tests ES modules, top-level await and module loading errors in applications. */
import { describe, expect, test } from 'vitest';
import { appWorkloads } from '../../../../../scenarios/node/app/appWorkload.ts';
import { type AppOptions, loadApp } from '../../../../../scenarios/node/app/loadApp.ts';
import { createAppDirectory, linesOf, scenario } from '../../../../support/appRun.ts';
import { runAsync } from '../../../../../scenarios/node/runner/runAsync.ts';

const { write } = createAppDirectory();
let count = 0;

/** Writes the files to a new directory, runs the first as an application, and returns its output lines. */
const printed = async (
  files: Readonly<Record<string, string>>,
  options: AppOptions = {},
): Promise<readonly string[]> => {
  count++;
  const [entry = ''] = Object.entries(files).map(([name, text]) => write(`${count}/${name}`, text));
  const workloads = appWorkloads(await loadApp(entry, { restart: 'no', ...options }));
  return linesOf(await runAsync(scenario, 1, { workloads }));
};

const SLEEP = 'await new Promise((done) => setTimeout(done, 700));';

describe('top-level await', () => {
  test.each(['app.mjs', 'app.ts', 'app.js'])(
    'top-level await works in %s and in the modules and packages that it imports',
    async (entry) => {
      expect(
        await printed({
          [entry]: `import { own } from './own.mjs'; import slow from 'slow'; ${SLEEP} console.log(own, slow, Math.round(performance.now()));`,
          'own.mjs': `import 'slow'; ${SLEEP} export const own = 1;`,
          'node_modules/slow/package.json': '{ "type": "module", "exports": { "import": "./index.js" } }',
          'node_modules/slow/index.js': `${SLEEP} export default 2`,
        }),
      ).toEqual(['1 2 2100']);
    },
  );

  test('a rejected top-level await is reported as an uncaught error with its source line', async () => {
    const text = `interface A {\n  a: 1;\n}\n${SLEEP}\nawait Promise.reject(new Error('no'));`;
    expect(await printed({ 'app.ts': text })).toEqual([
      'Uncaught Error: no',
      expect.stringMatching(/app\.ts:5:22$/),
      '[exited with status 1]',
    ]);
  });

  test('top-level await works in a mocks file, also if it waits for a timer', async () => {
    const files = { 'app.mjs': 'import pay from "pay"; console.log(await pay);' };
    const mocks = write('mocks.mjs', 'export const modules = { pay: await 5 };');
    expect(await printed(files, { mocks })).toEqual(['5']);
    const late = write('late.mjs', `${SLEEP} export const modules = { pay: 6 };`);
    expect(await printed(files, { mocks: late })).toEqual(['6']);
  });
});

describe('require of an ES module', () => {
  test('a CommonJS package can require an ES module', async () => {
    expect(
      await printed({
        'app.mjs': 'import config from "config"; console.log(config.every);',
        'node_modules/config/index.js': 'module.exports = require("./config.mjs").default;',
        'node_modules/config/package.json': '{ "imports": { "#every": { "import": "./every.cjs" } } }',
        'node_modules/config/config.mjs': 'import { every } from "#every"; export default ({ every })',
        'node_modules/config/every.cjs': 'exports.every = 500;',
      }),
    ).toEqual(['500']);
  });

  test('requiring an ES module supports every form of export, live bindings and import cycles', async () => {
    expect(
      await printed({
        'app.cjs': `const a = require('./a.mjs'); a.bump();
          console.log(Object.keys(a).join(), a.count, a.seen(), a.early, a.b.default.name, a.file, require('./c.mjs'));
          import('./a.mjs').then((same) => console.log(same.count));`,
        'a.mjs': `export * from './b.mjs'; export * as b from './b.mjs'
          export let count = 0, { x, y: [z] } = { x: 1, y: [2] };
          export default function () { return 'hoisted'; }
          const bump = () => count++, file = import.meta.url.split('/').at(-1);
          export { bump, file };`,
        'b.mjs': `import hoisted, { count } from './a.mjs';
          export const early = hoisted(), seen = () => count;
          export default class Named {}`,
        'c.mjs': 'const value = 7; export { value as "module.exports" };',
      }),
    ).toEqual(['b,bump,count,default,early,file,seen,x,z,__esModule 1 1 hoisted Named a.mjs 7', '1']);
  });
});

test.each<readonly [Readonly<Record<string, string>>, RegExp]>([
  [{ 'app.js': '\n\nlet a = ;' }, /app\.js:3: syntax error: Unexpected token ';'$/],
  [{ 'app.cjs': 'require("./b.mjs")', 'b.mjs': '\nexport let = ;' }, /b\.mjs:2: syntax error: /],
  [{ 'app.js': '\nimport { a } from "./b.mjs";', 'b.mjs': '' }, /app\.js:2: .* does not provide an export named 'a'$/],
  [{ 'app.js': '\nrequire("./none");' }, /app\.js:2: cannot find module '\.\/none'$/],
  [{ 'app.js': '\nimport("none");' }, /app\.js:2: cannot find package 'none'; install it/],
  [{ 'app.mjs': '\nimport "none";' }, /app\.mjs:2: cannot find package 'none'; install it/],
  [{ 'app.js': 'require("./b.mjs");', 'b.mjs': 'await 1;' }, /app\.js:1: cannot require .*b\.mjs, .*use import\(\)$/],
  [{ 'app.js': 'require("./b.ts");', 'b.ts': '' }, /app\.js:1: .*b\.ts must be compiled/],
  [
    {
      'app.js': 'require("valkey-glide");',
      'node_modules/valkey-glide/index.js': 'try { require("./a.node"); } catch {} throw new Error("no binding");',
      'node_modules/valkey-glide/a.node': '',
    },
    /^valkey-glide: this native add-on could use the real network/,
  ],
])('a module that cannot be loaded gives a one-line error with its location: %j', async (files, message) => {
  await expect(printed(files)).rejects.toThrow(message);
});

test('an application can catch the error for a missing module and continue', async () => {
  const text = 'try { require("none"); } catch (error) { console.log(error.code, error instanceof Error); }';
  expect(await printed({ 'app.js': text })).toEqual(['MODULE_NOT_FOUND true']);
});
