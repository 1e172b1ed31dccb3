/**
 * A socket that an application has ended is closed when the server has closed it too, as in Node: one that stands still
 * keeps it open.
 */
import { expect, test } from 'vitest';
import { at, pause } from '../../../../../../scenarios/authoring/plan.ts';
import { linesOf, programs } from '../../../../../support/appRun.ts';

const { run } = programs();
const PROGRAM = `
  const socket = require('node:net').connect(6379, 'redis');
  socket.on('data', (data) => console.log(String(data).trim()));
  socket.on('close', () => console.log('closed at', Math.floor(performance.now() / 100)));
  setTimeout(() => socket.end('PING\\r\\n', () => console.log('finished')), 1500);
`;

test('the answer to what was sent before still comes', async () => {
  expect(linesOf(await run(PROGRAM))).toEqual(['finished', '+PONG', 'closed at 15']);
});

test('a server that stands still closes it when it goes on', async () => {
  expect(linesOf(await run(PROGRAM, {}, [pause(at(1000), 'redis', 2000)]))).toEqual([
    'finished',
    '+PONG',
    'closed at 30',
  ]);
});

test('whoever does not want to wait destroys it', async () => {
  const program = `${PROGRAM} setTimeout(() => socket.destroySoon(), 2000);`;
  expect(linesOf(await run(program, {}, [pause(at(1000), 'redis', 2000)]))).toEqual(['finished', 'closed at 20']);
});
