/** Tests that an application's keepalive, TLS and timers behave as in Node.js, also when its recording is replayed. */
import { expect, test } from 'vitest';
import { at, power } from '../../../../../scenarios/authoring/plan.ts';
import { readSavedRun, saveRun, savedRunText } from '../../../../../scenarios/index.ts';
import { appWorkloads } from '../../../../../scenarios/node/app/appWorkload.ts';
import { loadApp } from '../../../../../scenarios/node/app/loadApp.ts';
import { Tapes } from '../../../../../sim/applications/tapes.ts';
import { withTls } from '../../../../../sim/inputs/importers/tlsLines.ts';
import { type ResolvedScenario, runScenario } from '../../../../../sim/index.ts';
import { createAppDirectory, linesOf, scenario } from '../../../../support/appRun.ts';
import { runAsync } from '../../../../../scenarios/node/runner/runAsync.ts';

const { write } = createAppDirectory();

/** Returns what the program prints, and asserts that a replay of its saved run has the same trace. */
const printed = async (program: string, changes: Partial<ResolvedScenario> = {}): Promise<readonly string[]> => {
  const [changed, tapes] = [{ ...scenario, ...changes }, new Tapes()];
  const report = await runAsync(changed, 1, {
    workloads: appWorkloads(await loadApp(write('app.cjs', program), {})),
    tapes,
  });
  const text = savedRunText(saveRun({ ...changed, workload: { ...changed.workload, apps: tapes.all } }, 1, ''));
  expect(runScenario(readSavedRun(JSON.parse(text), 'saved').scenario, 1).traceHash).toBe(report.traceHash);
  return linesOf(report);
};

test.each([
  'net.connect(6379, "redis").setKeepAlive(true, 3000)',
  'net.connect({ port: 6379, host: "redis", keepAlive: true, keepAliveInitialDelay: 3000 })',
])('%s notices a power loss 10 s after its idle time', async (socket) => {
  const program = `const net = require('net'); ${socket}.on('error', ({ code }) => console.log(code, Math.round(performance.now() / 1000)));`;
  expect(await printed(program, { plan: [power(at(1000), 'redis')], durationMs: 20_000 })).toEqual(['ETIMEDOUT 13']);
});

test.each([
  ['tls', true, 'rediss: +PONG'],
  ['net', true, 'rediss: ECONNRESET'],
  ['tls', false, 'redis: timeout'],
  ['net', false, 'redis: +PONG'],
])('with %s.connect to a port whose TLS is %s, the application sees %s', async (module, isTls, expected) => {
  const program = `
    const { protocol, hostname, port } = new URL(process.env.REDIS_URL);
    const say = (what) => (console.log(protocol, what), socket.destroy());
    const socket = require('${module}').connect({ host: hostname, port, timeout: 1000 }, () => socket.write('PING\\r\\n'));
    socket.on('data', (data) => say(String(data).trim())).on('error', ({ code }) => say(code)).on('timeout', () => say('timeout'));`;
  const processes = scenario.topology.processes.map((process) => (isTls ? withTls(process) : process));
  expect(await printed(program, { topology: { ...scenario.topology, processes } })).toEqual([expected]);
});

test('an immediate runs before a timer, and a loop of immediates lets time pass', async () => {
  const program = `
    setTimeout(() => console.log('timeout'), 0);
    setImmediate(() => console.log('immediate'));
    let isOver = false;
    setTimeout(() => (isOver = true), 2000);
    const loop = () => (isOver ? console.log(Math.round(performance.now() / 100)) : setImmediate(loop));
    loop();`;
  expect(await printed(program)).toEqual(['immediate', 'timeout', '20']);
});

test('a timer is the this of its callback, can be disposed of, and stays cleared after refresh', async () => {
  const program = `
    setInterval(function () { console.log('once'); clearInterval(this); }, 10);
    const timer = setTimeout(() => console.log('cleared'), 10);
    timer[Symbol.dispose ?? Symbol.for('nodejs.dispose')]();
    timer.refresh();`;
  expect(await printed(program)).toEqual(['once']);
});

test.each([
  ['connect', 'redis', 6379, 'yes'],
  ['connect', 'redis', 6379, true, true],
  ['keepAlive', 3000, 1000],
  ['keepAlive', 3000, 1000, -1],
])('a recording with the operation %s %j %j %j is rejected', (what, ...rest) => {
  const read = (workload: object) => () => {
    const saved = saveRun({ ...scenario, workload: { ...scenario.workload, ...workload } }, 1, '');
    readSavedRun(JSON.parse(savedRunText(saved)), 'saved');
  };
  const call = what === 'connect' ? [what, ...rest.toSpliced(2, 0, 0)] : [what, 0, ...rest];
  const client = { name: 'client', zone: 'zone-a' };
  expect(read({ outside: [{ ...client, arrivals: [[1, what, 0, ...rest]] }] })).toThrow('is not a valid arrival');
  expect(read({ apps: [{ ...client, restart: 'no', starts: [[[0, call]]] }] })).toThrow(
    'is not a valid application call',
  );
});
