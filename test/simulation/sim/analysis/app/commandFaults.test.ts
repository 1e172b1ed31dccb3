/** Tests the step `atCommand` in a plan, on an application that runs inside the simulation. */
import { expect, test } from 'vitest';
import { runScenario } from '../../../../../sim/index.ts';
import { createAppDirectory, linesOf, scenario } from '../../../../support/appRun.ts';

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

test('a step whose command never comes fails the run', async () => {
  const { failures } = await apps.run(COUNTER, {}, [step('DECR n', 'delayed')]);
  expect(failures.join()).toContain('no DECR n came');
});

test('the step is refused in a run without applications', () => {
  expect(() => runScenario({ ...scenario, plan: [step('INCR', 'delayed')] }, 1)).toThrow('needs an application');
});
