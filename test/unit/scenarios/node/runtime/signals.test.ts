/**
 * Tests how applications exit on a signal: through their handlers, when idle, immediately, or by being killed after the
 * grace period.
 */
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { at, terminate } from '../../../../../scenarios/authoring/plan.ts';
import type { RunReport } from '../../../../../sim/index.ts';
import { createAppDirectory, linesOf } from '../../../../support/appRun.ts';

const IOREDIS = JSON.stringify(createRequire(import.meta.url).resolve('ioredis'));
const { run, write } = createAppDirectory();
const outcomeOf = ({ strikes }: RunReport): string => strikes.map(({ outcome }) => outcome).join();

test('on SIGTERM, a worker finishes its job, closes its connection, exits and is restarted', async () => {
  const report = await run(
    `
    const Redis = require(${IOREDIS});
    const redis = new Redis(process.env.REDIS_URL);
    let job = null;
    const timer = setInterval(() => { job ??= new Promise((done) => setTimeout(done, 700)).then(() => redis.incr('jobs')).then((count) => { job = null; return count; }); }, 100);
    process.on('exit', (status) => console.log('exit', status));
    process.on('SIGTERM', async (name) => {
      clearInterval(timer);
      console.log(name, 'job', await job, await redis.quit());
    });`,
    {},
    [terminate(at(2000), 'app', { forMs: 1000 })],
  );
  expect(linesOf(report)).toEqual(['SIGTERM job 3 OK', 'exit 0', '[exited with status 0]']);
  expect(outcomeOf(report)).toMatch(/^exited with status 0, [1-6]\d\d ms after SIGTERM$/);
  expect(report.apps?.map(({ starts }) => starts)).toEqual([2]);
});

test('an application without a SIGTERM handler is terminated immediately', async () => {
  const report = await run('process.on("exit", () => console.log("never")); setInterval(() => {}, 100);', {}, [
    terminate(at(2000), 'app'),
  ]);
  expect([linesOf(report), outcomeOf(report)]).toEqual([
    ['[terminated by SIGTERM]'],
    'exited with status 143, 0 ms after SIGTERM',
  ]);
});

test.each([
  ['setInterval(() => {}, 100);', 'still running 1,500 ms after SIGTERM, so it was killed'],
  ['setInterval(() => {}, 100).unref();', 'exited with status 0, 0 ms after SIGTERM'],
  ['AbortSignal.timeout(5000);', 'exited with status 0, 0 ms after SIGTERM'],
  ['require("net").connect(6379, process.env.REDIS_HOST);', 'still running 1,500 ms after SIGTERM, so it was killed'],
  ['setTimeout(() => { process.exitCode = 4; }, 2300);', 'exited with status 4, 300 ms after SIGTERM'],
])('only referenced timers and open sockets delay the exit after a handled SIGTERM: %s', async (text, outcome) => {
  expect(
    outcomeOf(
      await run(`process.on('SIGTERM', () => {}); ${text}`, {}, [terminate(at(2000), 'app', { graceMs: 1500 })]),
    ),
  ).toBe(outcome);
});

test('on SIGTERM, a web service finishes its requests, and mock users do not keep it running', async () => {
  const mocks = write(
    'users.cjs',
    `exports.users = ({ request }) => {
    const ask = async () => {
      const { status } = await request({ url: '/' }).catch(({ code }) => ({ status: code }));
      console.log(status);
      setTimeout(ask, 500);
    };
    void ask();
  };`,
  );
  const report = await run(
    `
    const server = require('http').createServer((_, res) => setTimeout(() => res.end('done'), 400)).listen(80);
    process.on('SIGTERM', () => server.close(() => console.log('closed')));`,
    { mocks },
    [terminate(at(2000), 'app')],
  );
  expect(linesOf(report).slice(0, 5)).toEqual(['200', '200', 'closed', '200', '[exited with status 0]']);
});

test('an application can send a signal to itself, but not to another process', async () => {
  expect(
    linesOf(
      await run(
        `
    process.once('SIGUSR2', () => process.kill(process.pid, 'SIGINT'));
    setTimeout(() => process.kill(process.pid, 'SIGUSR2'), 100);`,
        { restart: 'no' },
      ),
    ),
  ).toEqual(['[terminated by SIGINT]']);
  await expect(run('process.kill(1);')).rejects.toThrow(
    /^process\.kill: the simulation does not support signalling other processes/,
  );
});

test('the report says that an application has exited, if that is why its work is not measured', async () => {
  const report = await run(
    `
    const redis = new (require(${IOREDIS}))(process.env.REDIS_URL).on('close', () => process.exit(0));
    setInterval(() => redis.incr('jobs'), 200);`,
    { restart: 'no', progress: ['INCR jobs'] },
    [{ when: at(3100), do: 'kill', target: 'redis', forMs: 100 }],
  );
  expect(JSON.stringify(report.outcome)).toContain('its process then exited, and nothing restarted it');
});
