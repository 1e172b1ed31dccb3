/** Storing results, for ZRANGESTORE, ZUNIONSTORE and similar commands. Source: t_zset.c of Redis 7.0, for behaviour. */
import type { Bytes } from '../../core/bytes.ts';
import type { Scored } from '../../keyspace/scoreTree.ts';
import { SortedSetValue } from '../../keyspace/sortedSetValue.ts';
import { removeTarget } from '../arguments.ts';
import type { Call } from '../command.ts';

/**
 * Stores a sorted set in the target key, or deletes the key if the result is empty. Returns the number of members. With
 * `reselectsEncoding`, the encoding is chosen from the finished set. `event` names the keyspace notification.
 */
export const storeSortedSet = (
  call: Call,
  target: Bytes,
  items: readonly Scored[],
  reselectsEncoding: boolean,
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
  if (reselectsEncoding) result.chooseEncoding(limits, longest);
  // If the target has expired, this deletes it.
  call.db.lookupWrite(target);
  call.db.put(target, result);
  call.db.notify('z', event, target);
  call.changed(1);
  return items.length;
};
