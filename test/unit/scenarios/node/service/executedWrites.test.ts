import { expect, test } from 'vitest';
import type { Bytes } from '../../../../../engine/index.ts';
import { adds, isOwed } from '../../../../../scenarios/node/service/executedWrites.ts';

const writesIn = (text: string) =>
  text.split(', ').map((command) => {
    const [name = '', ...keys] = command.split(' ');
    return { name, keys: keys as Bytes[] };
  });

test.each([
  ['set lock, incr stock, del lock', 'set incr'],
  ['del cache', 'del'],
  ['incr hits, expire hits', 'incr expire'],
  ['pexpireat session', ''],
  ['lpush log, ltrim log, rpop jobs, xack events', 'lpush'],
])("of the writes '%s', a request owes '%s'", (text, owed) => {
  const all = writesIn(text);
  expect(all.flatMap((write) => (isOwed(write, all) ? write.name : [])).join(' ')).toBe(owed);
});

test('only the writes that change the data again count as adding', () => {
  const all = writesIn('incrby, decr, hincrbyfloat, zincrby, rpush, append, xadd, set, sadd, zadd, hset, rpoplpush');
  expect(all.filter(adds)).toEqual(all.slice(0, 7));
});
