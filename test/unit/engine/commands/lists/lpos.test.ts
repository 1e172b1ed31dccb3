/** Tests which end of a list LPOS searches under MAXLEN. The replies are those of redis-server 7.0. */
import { expect, test } from 'vitest';
import { DirectCall } from '../../../../support/directCall.ts';

test.for([
  ['a COUNT 0 MAXLEN 4', [0, 2]],
  ['a RANK -1 COUNT 0 MAXLEN 4', [4, 2]],
  ['b RANK -1 MAXLEN 2', null],
  ['c RANK -1 MAXLEN 2', 3],
] as const)('LPOS %s compares only the elements at the end where it starts', ([words, expected]) => {
  const call = new DirectCall();
  call.run('RPUSH', 'l', ...'abaca');
  expect(call.run('LPOS', 'l', ...words.split(' '))).toEqual(expected);
});
