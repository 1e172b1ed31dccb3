/**
 * Tests half-closed sockets. As in Node.js, a socket that an application has ended closes only when the server closes
 * its side, so a paused server keeps it open.
 */
import { expect, test } from 'vitest';
import { at, pause } from '../../../../../scenarios/authoring/plan.ts';
import { createAppDirectory, linesOf } from '../../../../support/appRun.ts';

const { run } = createAppDirectory();
const PROGRAM = `
  const socket = require('node:net').connect(6379, 'redis');
  socket.on('data', (data) => console.log(String(data).trim()));
  socket.on('close', () => console.log('closed at', Math.floor(performance.now() / 100)));
  setTimeout(() => socket.end('PING\\r\\n', () => console.log('finished')), 1500);
`;

test('a half-closed socket still receives the reply to an earlier command', async () => {
  expect(linesOf(await run(PROGRAM))).toEqual(['finished', '+PONG', 'closed at 15']);
});

test('a half-closed socket stays open until the paused server resumes', async () => {
  expect(linesOf(await run(PROGRAM, {}, [pause(at(1000), 'redis', 2000)]))).toEqual([
    'finished',
    '+PONG',
    'closed at 30',
  ]);
});

test('destroySoon closes a half-closed socket without waiting for the paused server', async () => {
  const program = `${PROGRAM} setTimeout(() => socket.destroySoon(), 2000);`;
  expect(linesOf(await run(program, {}, [pause(at(1000), 'redis', 2000)]))).toEqual(['finished', 'closed at 20']);
});
