/**
 * Tests application output: stack traces have original source locations, durations are in simulated time, and
 * unsupported calls that a library catches are not reported.
 */
import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { loadApp } from '../../../../../scenarios/node/app/loadApp.ts';
import { appWorkloads } from '../../../../../scenarios/node/app/appWorkload.ts';
import { describeDifference } from '../../../../../scenarios/node/runner/verify.ts';
import { runAsync, runEachAsync } from '../../../../../scenarios/node/runner/runAsync.ts';
import { verification } from '../../../../../sim/run/run.ts';
import { createAppDirectory, linesOf, scenario } from '../../../../support/appRun.ts';

const { run, write } = createAppDirectory();

test('stack traces of a bundled application show only the original source files and lines', async () => {
  const failing = write(
    'fail.ts',
    'type Id = number;\n\n\nexport const fail = (id: Id): never => {\n  throw new TypeError(`no job ${id}`);\n};\n',
  );
  const file = write(
    'worker.ts',
    `import { fail } from './fail.ts';
interface Job { readonly id: number }
const work = ({ id }: Job): never => fail(id);
setTimeout(() => {
  try {
    work({ id: 1 });
  } catch (error) {
    console.error(error);
  }
  setTimeout(() => work({ id: 2 }), 100);
}, 100);`,
  );
  const lines = linesOf(
    await runAsync(scenario, 1, { workloads: appWorkloads(await loadApp(file, { restart: 'no' })) }),
  );
  const places = (first: string): readonly string[] => [
    `    at fail (${failing}:5:9)`,
    `    at work (${file}:3:38)`,
    `    at Timeout.<anonymous> (${file}:${first})`,
  ];
  expect(lines.slice(0, 5)).toEqual(
    ['TypeError: no job 1', ...places('6:5')].concat(
      expect.stringContaining('Uncaught TypeError: no job 2') as unknown as string,
    ),
  );
  expect(lines.slice(5).map((line) => line.replace(/\(?[^ (]*\//, ''))).toEqual([
    '    at fail fail.ts:5:9)',
    '    at work worker.ts:3:38)',
    '    at Timeout.<anonymous> worker.ts:10:20)',
    '[exited with status 1]',
  ]);
});

test('non-determinism in a bundled application is reported with the original source line', async () => {
  const file = write(
    'chance.ts',
    `import { generateKeyPairSync } from 'node:crypto';
import { connect } from 'node:net';
interface Secret { readonly text: string }
const socket = connect(6379, 'redis');
const tell = ({ text }: Secret): void => void socket.write('SET key ' + text + '\\r\\n');
setTimeout(() => tell({ text: generateKeyPairSync('ed25519').publicKey.export({ format: 'jwk' }).x }), 500);`,
  );
  const verified = await runEachAsync(verification(scenario, 1, { workloads: appWorkloads(await loadApp(file)) }));
  expect(verified.equal ? '' : String(describeDifference(verified, [await loadApp(file)]))).toMatch(
    /^not deterministic: chance behaved differently in two runs[^]*at tell \(.*chance\.ts:5:\d+\)\n.*chance\.ts:6:\d+\)\n/,
  );
});

test('console methods work in an application, and console.time measures simulated time', async () => {
  expect(
    linesOf(
      await run(`
    console.time('job');
    console.group('jobs');
    console.count();
    console.assert(1 > 2, 'wrong');
    console.groupEnd();
    (function here() { console.trace('seen'); })();
    setTimeout(() => { console.timeLog('job', 'half'); }, 250);
    setTimeout(() => { console.timeEnd('job'); console.timeEnd('job'); }, 1500);`),
    ),
  ).toEqual([
    'jobs',
    '  default: 1',
    '  Assertion failed: wrong',
    'Trace: seen',
    expect.stringMatching(/^ {4}at here \(.*app\.cjs:7:\d+\)$/),
    expect.stringMatching(/^ {4}at .*app\.cjs:7:\d+\)$/),
    expect.stringMatching(/^job: 250(?:\.\d+)?ms half$/),
    'job: 1.500s',
    "No such label 'job' for console.time()",
  ]);
});

test('a caught unsupported call is reported if the application made it, but not if a library did', async () => {
  const attempt = "try { require('child_process').execSync('git status'); } catch {}";
  mkdirSync(join(dirname(write('package.json', '{}')), 'node_modules', 'probing'), { recursive: true });
  write('node_modules/probing/index.js', attempt);
  expect(linesOf(await run(`require('probing'); console.log('on');`))).toEqual(['on']);
  expect(linesOf(await run(`${attempt} ${attempt} console.log('on');`))).toEqual([
    expect.stringMatching(/^\[child_process\.execSync: the simulation does not support child processes; mock the call/),
    'on',
  ]);
});
