/** Tests the step `atCommand` in a plan, on an application that runs inside the simulation. */
import { expect, test } from 'vitest';
import { runScenario } from '../../../../sim/index.ts';
import { createAppDirectory, linesOf, scenario } from '../../../support/appRun.ts';

const apps = createAppDirectory();
const COUNTER = `
  const socket = require('net').connect(6379, 'redis', () => setTimeout(() => socket.write('INCR n\\r\\n'), 100));
  socket.on('data', (reply) => console.log(String(reply).trim(), Math.round(performance.now() / 100) * 100));
  socket.on('error', (error) => console.log(error.code));`;
const step = (command: string, fault: string) => ({ when: { atMs: 1 }, do: 'atCommand', with: { command, fault } });

test.for([
  ['replyLost', ['ECONNRESET']],
  ['delayed', [':1 3100']],
  ['paused', [':1 3100']],
] as const)('%s reaches an application', async ([fault, lines]) => {
  expect(linesOf(await apps.run(COUNTER, {}, [step('INCR n', fault)]))).toEqual(lines);
});

test('killedBefore lets through only what an application wrote earlier in the same turn', async () => {
  const source = `
    const [first, second, third] = [1, 2, 3].map(() => require('net').connect(6379, 'redis'));
    setTimeout(() => {
      first.write('SET a 1\\r\\n');
      second.write('SET b 1\\r\\nSET c 1\\r\\nSET d 1\\r\\n');
      first.write('SET e 1\\r\\n');
      setTimeout(() => console.log('survived'), 1);
    }, 100);
    third.on('data', (reply) => console.log(String(reply).match(/\\b[a-e]\\b/g)?.sort().join() ?? 'none'));
    third.write('KEYS *\\r\\n');`;
  const restart = { when: { atMs: 1000 }, do: 'start', target: 'app' };
  const report = await apps.run(source, {}, [step('SET c', 'killedBefore'), restart]);
  expect(linesOf(report).slice(0, 2)).toEqual(['none', 'a,b']);
});

test('a step whose command never comes fails the run', async () => {
  const { failures } = await apps.run(COUNTER, {}, [step('DECR n', 'delayed')]);
  expect(failures.join()).toContain('no DECR n came');
});

test('the step is refused in a run without applications', () => {
  expect(() => runScenario({ ...scenario, plan: [step('INCR', 'delayed')] }, 1)).toThrow('needs an application');
});
