/** Tests how the client that sends an operator's commands formats replies as text. */
import { describe, expect, test } from 'vitest';
import { ErrorReply, type Reply, Status, bytes } from '../../../../../engine/index.ts';
import { describeReply } from '../../../../../sim/world/client/operator.ts';

describe('describeReply', () => {
  test.each<[string, Reply, string]>([
    ['a status', new Status('OK'), 'OK'],
    ['an error', new ErrorReply('MOVED 12182 10.0.0.3:6379'), 'MOVED 12182 10.0.0.3:6379'],
    ['a string', bytes('hello'), 'hello'],
    ['a number', 12_182, '12182'],
    ['a null reply', null, 'nil'],
    ['a list', [bytes('10.0.0.1'), bytes('6379')], '10.0.0.1 6379'],
    ['a list in a list', [bytes('master'), 64, [[bytes('a'), null]]], 'master 64 a nil'],
    ['an empty list', [], ''],
  ])('describeReply formats a reply as text: %s', (_what, reply, told) => {
    expect(describeReply(reply)).toBe(told);
  });
});
