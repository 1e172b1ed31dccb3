/**
 * Tests the timers that packages keep in their modules. Each generated package offers `after(ms, callback)` on one shared
 * timer. The truth is known: in every run, on every machine, the callback comes when it would in the first.
 */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { type Body, failureOf, run } from './helpers.ts';

const FOLDER = realpathSync(mkdtempSync(join(tmpdir(), 'faultline-timers-')));
afterAll(() => rmSync(FOLDER, { recursive: true }));

interface Package {
  after(ms: number, callback: () => void): void;
}

let count = 0;
/**
 * Returns the name of a new package, and a function that loads it. A body cannot reach its variables through that
 * function, as it cannot reach those of an inner module of a real package.
 */
const packageWith = (code: string, format: string = 'cjs'): readonly [string, () => Package] => {
  const name = `timers-${++count}`;
  const file = join(FOLDER, 'node_modules', name, `index.${format}`);
  mkdirSync(join(file, '..'), { recursive: true });
  writeFileSync(file, `${code}\n${format === 'cjs' ? 'module.exports = { after };' : 'export { after };'}`);
  const require = createRequire(file);
  require(file);
  return [name, () => Reflect.apply(require, null, [file]) as Package];
};

/** How a package sets its timer for the next tick, and what it does once nothing waits. */
const KEEPERS: Readonly<Record<string, readonly [start: string, again: string, stop: string]>> = {
  'a refreshed timeout': [
    'if (timer) timer.refresh(); else timer = setTimeout(tick, 100).unref();',
    'timer.refresh();',
    '',
  ],
  'a new timeout for each tick': ['timer = setTimeout(() => tick(), 100);', 'timer = setTimeout(tick, 100);', ''],
  'an interval': ['timer = setInterval(tick, 100);', '', 'clearInterval(timer);'],
  'an interval in a member': ['state.timer = setInterval(tick.bind(state), 100);', '', 'clearInterval(state.timer);'],
  'timeouts that it does not store': ['setTimeout(tick, 100);', 'setTimeout(tick, 100);', ''],
  'a timeout that it sets after a promise': [
    'setTimeout(tick, 100);',
    'Promise.resolve().then(() => setTimeout(tick, 100));',
    '',
  ],
};

const wheelOf = ([start, again, stop]: readonly string[]): string => `let timer, waiting = [];
const state = {};
function tick() {
  const due = waiting.filter((one) => (one.ms -= 100) <= 0);
  waiting = waiting.filter((one) => one.ms > 0);
  if (waiting.length > 0) { ${again} } else { ${stop} }
  for (const { callback } of due) callback();
}
function after(ms, callback) {
  if (waiting.push({ ms, callback }) === 1) { ${start} }
}`;

const expectOnTime = async ({ after }: Package): Promise<void> => {
  const start = Date.now();
  await new Promise<void>((resolve) => after(500, resolve));
  expect(Date.now() - start).toBe(500);
};

const BODIES: Readonly<Record<string, (load: () => Package) => Body>> = {
  'is idle when a run ends': (load) => () => expectOnTime(load()),
  'is pending when a run ends': (load) => async () => {
    await expectOnTime(load());
    load().after(30_000, () => expect.fail('the run is over'));
  },
  'is idle when its machine is killed': (load) => async (sim) => {
    await sim.spawn('a', () => expectOnTime(load()));
    await sim.kill('a');
    await expectOnTime(load());
  },
  'is pending when its machine is killed': (load) => async (sim) => {
    await sim.spawn('a', () => load().after(30_000, () => {}));
    await sim.kill('a');
    await sim.spawn('b', () => expectOnTime(load()));
  },
};

describe.each(['cjs', 'mjs'])('a package in %s', (format) => {
  describe.each(Object.entries(KEEPERS))('that keeps %s', (_, keeper) => {
    test.each(Object.entries(BODIES))('works if that %s', (__, bodyOf) =>
      run(bodyOf(packageWith(wheelOf(keeper), format)[1]), { seeds: 3, limitMs: 10_000 }),
    );
  });

  test.each([
    'let timer; function after() { timer ??= setInterval(() => timer, 100); }',
    'let isOn; function poll() { setTimeout(poll, 100); } function after() { if (!isOn) poll(); isOn = true; }',
  ])('fails the test if its timer never stops, unless it is shared: %s', async (code) => {
    const [[name, load], [other, loadOther]] = [packageWith(code, format), packageWith(code, format)];
    const { message } = await failureOf(() => load().after(0, () => {}));
    expect(message).toMatch(
      new RegExp(`the package ${name} keeps a timer in a module[^]*sim.start[^]*shared: \\['${name}'\\]`),
    );
    await run(() => loadOther().after(0, () => {}), { seeds: 2, shared: [other] });
  });

  test.each([
    'const after = (ms, callback) => { const timer = setInterval(() => callback(timer), ms); };',
    'const after = [function (ms, callback) { const timer = setInterval(() => callback(timer), ms); }][0];',
    'const after = [function (ms, callback) { setTimeout(() => callback(), ms); }][0];',
    'const call = (callback) => call && callback(); const after = (ms, callback) => setTimeout(call, ms, callback);',
    'class Client { start(ms) { setTimeout(() => this.callback(Client), ms); } } const after = (ms, callback) => Object.assign(new Client(), { callback }).start(ms);',
    'function after(ms) { setTimeout(() => after && arguments[1](), ms); }',
    'function call() { this.callback(call); } const after = (ms, callback) => Object.assign(setTimeout(call, ms), { callback });',
    'const all = new Set(); const after = (ms, callback) => all.add(setInterval(() => all && callback(), ms));',
  ])('does not fire the timer of one call after its machine or run has ended: %s', async (code) => {
    const [, load] = packageWith(code, format);
    const calls: number[] = [];
    await run(async (sim) => {
      await sim.spawn('a', () => load().after(100, () => void calls.push(1)));
      await sim.kill('a');
      await sim.sleep(1000);
      load().after(100, () => void calls.push(2));
    });
    expect(calls).toEqual([]);
  });
});

test('a timer that a run has left idle works for real code afterwards, and then in a body again', async () => {
  const [, load] = packageWith(wheelOf(KEEPERS['a refreshed timeout'] ?? []));
  await run(() => expectOnTime(load()));
  await new Promise<void>((resolve) => load().after(100, resolve));
  await run(() => expectOnTime(load()));
});

test('the calls that a timer makes after the run do not reach a mock', async () => {
  const [[, load], callback] = [packageWith(wheelOf(KEEPERS['an interval'] ?? [])), vi.fn()];
  await run(() => load().after(1000, callback));
  expect(callback).not.toHaveBeenCalled();
});
