/** Tests that a program behaves the same under `sim.start` and as an application, and leaves nothing behind. */
import { EventEmitter } from 'node:events';
import { Readable } from 'node:stream';
import { describe, expect, test, vi } from 'vitest';
import { app, runScenario } from '../../scenarios/api/library.ts';
import { appWorkloads } from '../../scenarios/node/app/appWorkload.ts';
import { loadApp } from '../../scenarios/node/app/loadApp.ts';
import { runScenario as runSynchronously } from '../../sim/index.ts';
import { createAppDirectory, linesOf, scenario } from '../support/appRun.ts';
import { failureOf, run } from './helpers.ts';

const { write } = createAppDirectory();
let count = 0;
const fileWith = (text: string, extension = 'mjs'): string => write(`program-${++count}.${extension}`, text);

const started = async (file: string, options = {}) => {
  let lines: readonly string[] = [];
  await run(
    async (sim) => {
      lines = (await sim.start('a', file, options)).output;
      await sim.sleep(1000);
    },
    { seeds: 1 },
  );
  return lines;
};
const asApp = async (file: string, options = {}) =>
  linesOf(await runScenario(scenario, 1, { workloads: [app(file, options)] }));

const SERVER = `const { createServer } = await import('node:http');
  await new Promise((done) => createServer((_, response) => response.end('ok')).listen(80, done));`;

describe.each([
  ['sim.start', started],
  ['app()', asApp],
] as const)('a program of %s', (_, printed) => {
  test.each([
    ['fetch', `${SERVER} console.log(await (await fetch('http://localhost/')).text())`],
    ['Blob', `console.log(await new Blob(['o', 'k']).text())`],
    ['web streams', `for await (const text of ReadableStream.from(['ok'])) console.log(text)`],
    ['crypto.subtle', `console.log((await crypto.subtle.digest('SHA-1', Buffer.from('a'))).byteLength === 20 && 'ok')`],
    ['vm', `console.log((await import('node:vm')).runInNewContext('"ok"'))`],
    [
      'streams of zlib',
      `import { createGunzip, createGzip } from 'node:zlib';
      createGzip().end('ok').pipe(createGunzip()).on('data', (text) => console.log(String(text)));`,
    ],
    [
      'a TCP server',
      `import { connect, createServer } from 'node:net';
      createServer((socket) => socket.end('ok')).listen(81, () => connect(81).on('data', (text) => console.log(String(text))));`,
    ],
  ])('can use %s', async (_feature, text) => expect(await printed(fileWith(text))).toEqual(['ok']));

  test.each(['ts', 'mjs'])('in a .%s file has mocks that use what it can use', async (extension) => {
    const mocks = fileWith(`exports.modules = { store: { size: new Blob(['a']).size } };`, 'cjs');
    const file = fileWith(`import { size } from 'store'; console.log(size);`, extension);
    expect(await printed(file, { mocks })).toEqual(['1']);
  });

  test("leaves no patch of Node's classes for the next run", async () => {
    const [{ emit }, { from }] = [EventEmitter.prototype, Readable];
    const file = fileWith(`import EventEmitter from 'node:events';
      import { Readable } from 'node:stream';
      const owners = [EventEmitter.prototype, Readable, Readable.prototype, URL.prototype, Object.getPrototypeOf(Buffer.prototype)];
      console.log(owners.filter((owner) => Object.hasOwn(owner, 'mark')).length, typeof Readable.from);
      for (const owner of owners) Object.defineProperty(owner, 'mark', { value: 1, configurable: true });
      const { emit } = EventEmitter.prototype;
      EventEmitter.prototype.emit = function (...given) { return emit.apply(this, given); };
      delete Readable.from;`);
    expect([await printed(file), await printed(file)]).toEqual([['0 function'], ['0 function']]);
    expect([EventEmitter.prototype.emit, Readable.from]).toEqual([emit, from]);
  });
});

test("a spy on one of Node's classes that the body has removed does not come back", async () => {
  const { listeners } = EventEmitter.prototype;
  const file = fileWith(`import 'node:events';`);
  await run(async (sim) => {
    const spy = vi.spyOn(EventEmitter.prototype, 'listeners');
    await sim.start('a', file);
    spy.mockRestore();
  });
  expect(EventEmitter.prototype.listeners).toBe(listeners);
});

test.each([
  ['uncaught', `setTimeout(() => assert.ok(false, 'wrong'), 10)`],
  ['handled', `process.on('uncaughtException', () => {}); setTimeout(() => assert.ok(false, 'wrong'), 10)`],
  ['printed', `try { assert.ok(false, 'wrong') } catch (error) { console.error(error) }`],
  ['of the console', `console.assert(false, 'wrong')`],
])('a failed assertion that is %s fails both a test and a run', async (_, text) => {
  const file = fileWith(`import assert from 'node:assert'; ${text}`);
  const failure = await failureOf((sim) => sim.start('a', file, { restart: true }).then(() => sim.sleep(100)));
  expect(failure.message).toMatch(/failed an assertion: Assertion.*wrong/);
  const { failures } = await runScenario(scenario, 1, { workloads: [app(file)] });
  expect(failures.join('\n')).toMatch(/assertion.*wrong/i);
});

test('applications reach each other by name, and concurrent runs of a seed have the same hash', async () => {
  const server = app(fileWith(SERVER), { name: 'web' });
  const client = app(fileWith(`setTimeout(async () => console.log(await (await fetch('http://web/')).text()), 100);`));
  const reports = await Promise.all([1, 2].map(async () => runScenario(scenario, 1, { workloads: [server, client] })));
  expect(reports.map(linesOf)).toEqual([['ok'], ['ok']]);
  expect(reports[0]?.traceHash).toBe(reports[1]?.traceHash);
});

test('an application is refused where its run could not be awaited', async () => {
  const file = fileWith('', 'cjs');
  const workloads = appWorkloads(await loadApp(file));
  expect(() => runSynchronously(scenario, 1, { workloads })).toThrow('a run with app() must be awaited');
  expect((await failureOf(() => asApp(file))).message).toContain('app() cannot run inside the body');
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  await expect(asApp(file).finally(vi.useRealTimers)).rejects.toThrow('fake timers are active');
});
