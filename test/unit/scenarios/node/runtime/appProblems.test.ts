/** Tests how an application's errors and unsupported calls are handled and reported. */
import { dirname, join } from 'node:path';
import stream from 'node:stream';
import { describe, expect, test } from 'vitest';
import { appsOf } from '../../../../../scenarios/cli/options/appFlags.ts';
import { loadApp } from '../../../../../scenarios/node/app/loadApp.ts';
import { at, kill } from '../../../../../scenarios/authoring/plan.ts';
import { createAppDirectory, linesOf } from '../../../../support/appRun.ts';

const { run, write } = createAppDirectory();

describe('an application that exits', () => {
  test('an uncaught error is reported with its location, and the application restarts', async () => {
    const report = await run('setTimeout(() => { throw new TypeError("oops"); }, 3000);');
    expect(linesOf(report).slice(0, 3)).toEqual([
      'Uncaught TypeError: oops',
      expect.stringMatching(/^ {4}at .*app\.cjs:1:\d+/),
      '[exited with status 1]',
    ]);
    expect(report.apps?.[0]?.starts).toBe(2);
  });

  test('process.exit runs the exit handlers and skips the code after the call', async () => {
    const report = await run(
      'process.on("exit", (status) => console.log("bye", status)); process.exit(3); console.log("never");',
      { restart: 'no' },
    );
    expect(linesOf(report)).toEqual(['bye 3', '[exited with status 3]']);
  });

  test('a plan step can kill an application by name, and the application restarts', async () => {
    const report = await run(
      'console.log("up at", Date.now() > 0, process.env.ROLE);',
      { name: 'shop', env: { ROLE: 'cart' } },
      [kill(at(2000), 'shop')],
    );
    expect(linesOf(report)).toEqual(['up at true cart', 'up at true cart']);
  });
});

test("an application's timers, promises and clock run in simulated time", async () => {
  const [line = ''] = linesOf(
    await run(`
    const { once, EventEmitter } = require('events');
    const { setTimeout: sleep } = require('timers/promises');
    (async () => {
      const begun = Date.now();
      await sleep(1234);
      const emitter = new EventEmitter();
      process.nextTick(() => emitter.emit('done', 7));
      const [seven] = await once(emitter, 'done');
      console.log(JSON.stringify([Date.now() - begun, seven, new Date() instanceof Date, typeof Date(), Buffer.from('a') instanceof Uint8Array]));
    })();`),
  );
  expect(JSON.parse(line)).toEqual([1234, 7, true, 'string', true]);
});

test('a built-in Node.js function used as a promise handler runs without simulated delay', async () => {
  const { apps } = await run(
    'const { emit } = process; process.on("told", console.log); Promise.resolve("told").then(emit.bind(process)); Promise.reject(7).catch(console.log);',
  );
  expect(apps?.[0]?.output.map(({ atMs, text }) => [Math.round(atMs * 10), text])).toEqual([
    [0, ''],
    [0, '7'],
  ]);
});

test('AsyncLocalStorage keeps its store across timers, ticks and promises', async () => {
  const lines = linesOf(
    await run(`
    const { AsyncLocalStorage } = require('async_hooks');
    const store = new AsyncLocalStorage();
    const handle = (id) => store.run(id, async () => {
      const seen = [store.getStore()];
      await new Promise((resolve) => setTimeout(() => { seen.push(store.getStore()); resolve(); }, 10));
      seen.push(store.getStore());
      await new Promise((resolve) => process.nextTick(() => { seen.push(store.getStore()); resolve(); }));
      console.log(seen.join(' '));
    });
    handle('a');
    handle('b');`),
  );
  expect(lines).toEqual(['a a a a', 'b b b b']);
});

describe('an unhandled promise rejection', () => {
  test('an unhandled rejection terminates the application immediately', async () => {
    const lines = linesOf(
      await run(
        'setTimeout(async () => { throw new Error("forgotten"); }, 3000); setTimeout(() => console.log("never"), 3001);',
        { restart: 'no' },
      ),
    );
    expect(lines).toEqual([
      'Uncaught (in a promise) Error: forgotten',
      expect.stringMatching(/^ {4}at .*app\.cjs:1:\d+/),
      '[exited with status 1]',
    ]);
  });

  test('unhandledRejection does not fire for a promise that is caught in the same event loop turn', async () => {
    expect(
      linesOf(
        await run(`
      process.on('unhandledRejection', (reason, promise) => console.log('heard', reason, promise instanceof Promise));
      const late = Promise.reject('late');
      process.nextTick(() => Promise.resolve().then(() => late.catch((reason) => console.log('handled', reason))));
      setTimeout(() => Promise.reject('early'), 10);`),
      ),
    ).toEqual(['handled late', 'heard early true']);
  });

  test('an unsupported call inside an async function ends the run with the same error as a direct call', async () => {
    await expect(run('(async () => { await 1; require("child_process").execSync("ls"); })();')).rejects.toThrow(
      /^child_process\.execSync: the simulation does not support child processes/,
    );
  });
});

test.each([
  ['require("http").get("http://x")', /^app: connects to x:80, where nothing is simulated; provide a mock/],
  ['fetch("http://x")', /^app: connects to x:80, where nothing is simulated; provide a mock/],
  [
    'require("fs").symlinkSync("a", "b")',
    /^fs\.symlinkSync: the simulation does not support this file operation; provide a mock for fs/,
  ],
  [
    'require("net").connect({ path: "/tmp/s" })',
    /^net\.connect: the simulation does not support Unix sockets such as \/tmp\/s; specify a host and port/,
  ],
])('an unsupported API ends the run with a one-line error: %s', async (text, message) => {
  await expect(run(text)).rejects.toThrow(message);
});

test('loadApp rejects a missing file, a directory, zero instances and a syntax error', async () => {
  await expect(loadApp(join(dirname(write('a.cjs', '')), 'none.js'))).rejects.toThrow(/none\.js: file not found/);
  await expect(loadApp(dirname(write('a.cjs', '')))).rejects.toThrow(
    /not a file; specify the application's entry module/,
  );
  await expect(loadApp(write('a.cjs', ''), { instances: 0 })).rejects.toThrow(
    /the number of instances must be from 1 to 100, got 0/,
  );
  await expect(loadApp(write('broken.ts', 'const = 1;'))).rejects.toThrow(/broken\.ts: line 1: /);
});

test.each([
  [{ instances: '2' }, /--instances: requires --app/],
  [{ env: ['A=1'] }, /--env: requires --app/],
  [{ mocks: 'a.ts' }, /--mocks: requires --app/],
  [{ app: ['x.js'], env: ['A'] }, /--env: 'A' is not in NAME=value form/],
  [{ app: ['x.js'], instances: '0' }, /--instances: expected an integer from 1 to 100, got '0'/],
])('the application flags %j are rejected', async (flags, message) => {
  await expect(appsOf(flags)).rejects.toThrow(message);
});

test("an application's changes to Node.js modules do not leak into the host process", async () => {
  const before = { ...stream };
  await run(`
    const stream = require('stream');
    class Own extends stream.Readable {}
    stream.Readable.prototype.mine = true;
    stream.extra = Own;`);
  expect({ ...stream }).toEqual(before);
  expect(new stream.Readable()).not.toHaveProperty('mine');
  expect(stream).not.toHaveProperty('extra');
});
