/** Tests the watchdog that stops applications which never yield or which leak memory. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import inspector from 'node:inspector';
import { dirname, join } from 'node:path';
import { text as textOf } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import { app, explore } from '../../scenarios/api/library.ts';
import { appsOf } from '../../scenarios/cli/options/appFlags.ts';
import { liveBytes } from '../../scenarios/node/runtime/watchdog/memory.ts';
import { ApplicationError } from '../../sim/applications/applicationError.ts';
import { createAppDirectory, linesOf, scenario } from '../support/appRun.ts';
import { faultline } from '../support/programs.ts';
import { fewerInCi } from '../support/tiers.ts';

const { run, write } = createAppDirectory();
const LIMIT = { watchdogMs: 500 };

test.each(
  fewerInCi(
    [
      'for (;;) try { for (;;); } catch {}',
      'const end = Date.now() + 5; while (Date.now() < end);',
      '(async () => { for (;;) await 1; })();',
      'const again = () => process.nextTick(again); again();',
      'new (require("async_hooks").AsyncLocalStorage)().run(1, async () => { for (;;) await 1; });',
    ],
    { every: 2 },
  ),
)('the watchdog stops an application that never yields: %s', async (loop) => {
  const stopped = run(`setTimeout(() => { ${loop} }, 1500);`, LIMIT);
  await expect(stopped).rejects.toThrow(ApplicationError);
  await expect(stopped).rejects.toThrow(/^app: stopped at 1\.500 s of simulated time: it ran for 0\.5 s of CPU time/);
  expect(linesOf(await run('console.log("next")'))).toEqual(['next']);
});

test("the watchdog's error has the stack of the code that was spinning", async () => {
  await expect(run('\nconst spin = () => { for (;;); };\nspin();', { watchdogMs: 1500 })).rejects.toMatchObject({
    stack: expect.stringMatching(/at spin \(.*app\.cjs:2:\d+\)\n.*app\.cjs:3:1/),
  });
});

test('the watchdog stops an application that leaks memory, but not one that only creates garbage', async () => {
  const text = (keep: string): string => `const all = []; setInterval(() => ${keep}(Buffer.alloc(2 ** 20)), 20);`;
  // Collect garbage first. Growth is measured from the run's start, so earlier tests' garbage would hide the leak.
  liveBytes();
  await expect(run(text('all.push'), { watchdogMemoryMb: 100 })).rejects.toThrow(
    /^app: stopped at [\d.]+ s of simulated time: .* more than 100 MB/,
  );
  expect(linesOf(await run(text('void'), { watchdogMemoryMb: 100 }))).toEqual([]);
});

// Use a new process: the watchdog measures the process size, and earlier tests leave free memory in this one.
test('the watchdog stops an endless loop that allocates memory', () => {
  const file = write('grows.js', 'const all = []; for (;;) all.push({});');
  const { status, errors } = faultline('run', 'sentinel/primary-killed', '--app', file, '--watchdog-memory', '30');
  expect([status, errors]).toEqual([2, expect.stringMatching(/one callback allocated more than 30 MB/)]);
});

test('the watchdog does not change the trace hash, and is disabled under a debugger', async () => {
  // Each callback runs for longer than one of the watchdog's time slices.
  const slow =
    'setInterval(() => console.log(Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 150)), 2500);';
  const { traceHash } = await run(slow, { watchdogMs: 0 });
  expect((await run(slow)).traceHash).toBe(traceHash);
  inspector.open(0, '127.0.0.1');
  try {
    expect((await run(slow, { watchdogMs: 1 })).traceHash).toBe(traceHash);
  } finally {
    inspector.close();
  }
});

test.each(
  fewerInCi([
    ['run', 'sentinel/primary-killed'],
    ['run', 'sentinel/primary-killed', '--seeds', '2'],
    ['check', join(packageRoot(), 'scenarios/seeds/standalone.compose.yaml')],
    ['explore', 'sentinel/primary-killed', '--out', 'found'],
    ['shrink', 'sentinel/primary-killed', '--seed', '1', '--out', 'found'],
  ]),
)('a watchdog stop exits with status 2 and saves no run: faultline %s %s %s', (...words) => {
  const cwd = dirname(write('loop.js', 'for (;;);'));
  const argv = [join(packageRoot(), 'bin/faultline'), ...words, '--app', 'loop.js', '--watchdog', '300ms'];
  const { status, stderr } = spawnSync(process.execPath, argv, { cwd, encoding: 'utf8', timeout: 240_000 });
  expect(stderr).toMatch(/^faultline: loop: stopped at 0\.000 s of simulated time/m);
  expect([status, existsSync(join(cwd, 'found'))]).toEqual([2, false]);
});

test('explore() rejects when the watchdog fires, with one worker or several', { tags: 'nightly' }, async () => {
  const workloads = [app(write('spin.js', 'for (;;);'), { watchdogMs: 300 })];
  for (const workers of [1, 2])
    await expect(explore({ scenario: 'sentinel/primary-killed', seeds: 2, workers, workloads })).rejects.toThrow(
      /^spin: stopped at 0\.000 s of simulated time/,
    );
});

test('the watchdog stops a callback that blocks forever', async () => {
  await expect(run('Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);', { watchdogMs: 1 })).rejects.toThrow(
    /^app: stopped at 0\.000 s of simulated time/,
  );
});

test(
  'the watchdog does not fire when the process is suspended for longer than its limit',
  { tags: 'nightly' },
  async () => {
    const cwd = dirname(write('waits.js', 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2500);'));
    write('alone.json', JSON.stringify({ ...scenario, durationMs: 1000 }));
    const words = ['run', 'alone.json', '--app', 'waits.js', '--watchdog', '1s'];
    const child = spawn(process.execPath, [join(packageRoot(), 'bin/faultline'), ...words], { cwd });
    const ended = Promise.all([textOf(child.stdout), textOf(child.stderr), once(child, 'exit')]);
    await sleep(1000);
    child.kill('SIGSTOP');
    await sleep(1500);
    child.kill('SIGCONT');
    const [stdout, stderr] = await ended;
    expect(stderr).toBe('');
    expect(stdout).toContain('no command from waits ever succeeded');
  },
);

test('invalid watchdog options are rejected', async () => {
  await expect(appsOf({ watchdog: '1s' })).rejects.toThrow('--watchdog: requires --app');
  await expect(appsOf({ app: ['a.js'], watchdog: '5' })).rejects.toThrow(/--watchdog: expected off or a duration/);
  await expect(run('', { watchdogMs: -1 })).rejects.toThrow(/watchdogMs must be an integer from 0 to/);
});
