/** Tests that the check for lazy freeing also handles collections with a single element. */
import { expect, test } from 'vitest';
import { DirectCall } from '../../../support/directCall.ts';

test.each([
  ['RPUSH', 'a'],
  ['SADD', 'a'],
  ['ZADD', '1', 'a'],
  ['HSET', 'a', 'b'],
])('UNLINK removes a collection with one element, created by %s', (command, ...element) => {
  const direct = new DirectCall();
  direct.run(command as string, 'k', ...element);
  expect(direct.run('UNLINK', 'k')).toBe(1);
  expect(direct.run('EXISTS', 'k')).toBe(0);
});
