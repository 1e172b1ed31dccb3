/** Tests the recording of an application's client library calls, which get a reply, fail or never settle. */
import { expect, test } from 'vitest';
import { AppCalls } from '../../../../sim/applications/appCalls.ts';

const SECOND = 1_000_000;

test('call errors are counted by message, and failed calls count towards the longest duration', () => {
  let now = 0;
  const calls = new AppCalls(() => now);
  const [first, second, third] = [calls.begin('SET'), calls.begin('get'), calls.begin('incr')];
  now = SECOND;
  first(null);
  second('Command timed out');
  now = 3 * SECOND;
  third('Command timed out');
  third(null);
  expect(calls.report()).toEqual({ asked: 3, errors: { 'Command timed out': 2 }, neverSettled: 0, longestMs: 3000 });
});

test('a call pending for over 10 s at the end counts as never settled, unless its process exited', () => {
  let now = 0;
  const calls = new AppCalls(() => now);
  calls.begin('set');
  calls.exited();
  calls.begin('set');
  now = 5 * SECOND;
  calls.begin('set');
  now = 12 * SECOND;
  expect(calls.report()).toMatchObject({ asked: 3, neverSettled: 1 });
});

test('housekeeping commands such as INFO and SUBSCRIBE do not count as application calls', () => {
  const calls = new AppCalls(() => 0);
  for (const name of ['INFO', 'subscribe']) calls.begin(name)('failed');
  expect(calls.report()).toBeNull();
});

test('slow or repeatedly failing calls count as downtime, but command errors and blocking calls do not', () => {
  let now = 0;
  const calls = new AppCalls(() => now);
  const [slow, blocking, routed] = [calls.begin('get'), calls.begin('blpop'), calls.begin('')];
  calls.claim('brpop', true);
  now = 2 * SECOND;
  slow(null);
  for (now = 5 * SECOND; now <= 7 * SECOND; now += SECOND / 2) calls.begin('set')('The client is offline');
  calls.begin('set')('ERR syntax error');
  blocking(null);
  routed(null);
  expect([...calls.works.values()].flatMap(({ setbacks }) => setbacks)).toMatchObject([
    { fromMs: 0, toMs: 2000 },
    { fromMs: 5000, toMs: 7000 },
  ]);
});

test('a sent command is not linked to an older library call that is waiting for another connection', () => {
  let now = 1;
  const calls = new AppCalls(() => now);
  calls.begin('evalsha');
  now = 9;
  calls.begin('evalsha');
  expect([calls.claim('eval', false, null, 5), calls.claim('eval', false, null, 0)]).toEqual([9, 1]);
});
