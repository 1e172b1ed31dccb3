/** Which values are freed in the background: a value of any length can be asked about. */
import { expect, test } from 'vitest';
import { DirectCall } from '../../../support/directCall.ts';

test.each([
  ['RPUSH', 'a'],
  ['SADD', 'a'],
  ['ZADD', '1', 'a'],
  ['HSET', 'a', 'b'],
])('UNLINK of a value with one element (%s)', (command, ...element) => {
  const direct = new DirectCall();
  direct.run(command as string, 'k', ...element);
  expect(direct.run('UNLINK', 'k')).toBe(1);
  expect(direct.run('EXISTS', 'k')).toBe(0);
});
