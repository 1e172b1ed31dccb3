/** Storing results, for ZRANGESTORE, ZUNIONSTORE and similar commands. Source: t_zset.c of Redis 7.0, for behaviour. */
import type { Bytes } from '../../core/bytes.ts';
import type { Scored } from '../../keyspace/scoreTree.ts';
import { SortedSetValue } from '../../keyspace/sortedSetValue.ts';
import { removeTarget } from '../arguments.ts';
import type { Call } from '../command.ts';

/**
 * Replaces the target by a sorted set, or removes it if the result is empty. `choosesAfresh`: choose the encoding once
 * for the whole set. `event`: name of the notification. Returns the number of members.
 */
export const storeSortedSet = (
  call: Call,
  target: Bytes,
  items: readonly Scored[],
  choosesAfresh: boolean,
  event: string,
): number => {
  if (items.length === 0) {
    removeTarget(call, target);
    return 0;
  }
  const { limits } = call.keyspace;
  const result = new SortedSetValue();
  let longest = 0;
  for (const { member, score } of items) {
    result.set(member, score, limits);
    longest = Math.max(longest, member.length);
  }
  if (choosesAfresh) result.chooseEncoding(limits, longest);
  // If the target has expired, this deletes it.
  call.db.lookupWrite(target);
  call.db.put(target, result);
  call.db.notify('z', event, target);
  call.changed(1);
  return items.length;
};
