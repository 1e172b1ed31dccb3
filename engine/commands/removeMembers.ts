/** The shared implementation of SREM, HDEL and ZREM. Source: t_set.c, t_hash.c and t_zset.c of Redis 7.0. */
import type { Bytes } from '../core/bytes.ts';
import type { HashValue } from '../keyspace/hashValue.ts';
import type { SetValue } from '../keyspace/setValue.ts';
import type { SortedSetValue } from '../keyspace/sortedSetValue.ts';
import { ErrorReply } from '../protocol/reply.ts';
import type { EventClass } from '../keyspace/keyEvents.ts';
import { type CollectionClass, type Writable, finishChange, writeCollection } from './arguments.ts';
import type { Call, Handler } from './command.ts';

type Members = SetValue | HashValue | SortedSetValue;

/**
 * Creates a handler that removes the given members from a collection, and deletes the key if it becomes empty. The
 * reply is the number of members removed.
 */
export const removeMembers = (kind: CollectionClass<Members>, eventClass: EventClass, event: string): Handler =>
  removeMembersOf((call, key) => writeCollection(call, key, kind), eventClass, event);

/** Like `removeMembers`, but looks up the collection with `find`. */
export const removeMembersOf =
  (
    find: (call: Call, key: Bytes) => Writable<Members> | undefined | ErrorReply,
    eventClass: EventClass,
    event: string,
  ): Handler =>
  (call, argv) => {
    const target = find(call, argv[1] as Bytes);
    if (target === undefined) return 0;
    if (target instanceof ErrorReply) return target;
    let removed = 0;
    for (let index = 2; index < argv.length; index++) if (target.value.delete(argv[index] as Bytes)) removed++;
    if (removed === 0) return 0;
    finishChange(call, target, eventClass, event);
    call.changed(removed);
    return removed;
  };
