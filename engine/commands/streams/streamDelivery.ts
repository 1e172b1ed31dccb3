/**
 * Delivers stream entries to a consumer: either new entries, which become pending, or its pending entries again.
 * Source: t_stream.c of Redis 7.0 (streamReplyWithRange, streamReplyWithRangeFromConsumerPEL), for behaviour.
 */
import type { Bytes } from '../../core/bytes.ts';
import { advance } from '../../keyspace/streamCounters.ts';
import type { StreamConsumer, StreamGroup } from '../../keyspace/streamGroup.ts';
import { ID_MAX, type StreamId, compareIds, idText, plusUnsigned } from '../../keyspace/streamId.ts';
import type { StreamValue } from '../../keyspace/streamValue.ts';
import { NULL_ARRAY, type Reply } from '../../protocol/reply.ts';
import type { Call } from '../command.ts';
import { entryReply } from './streamArguments.ts';
import type { GroupPropagation } from './streamPropagation.ts';

/** The consumer and options of an XREADGROUP, for one stream. */
export interface GroupReading {
  readonly key: Bytes;
  readonly stream: StreamValue;
  readonly group: StreamGroup;
  readonly consumerName: Bytes;
  /** Whether NOACK was given, so that delivered entries do not become pending. */
  readonly noAck: boolean;
  /** The minimum idle time of the CLAIM option, or null if no pending entries are claimed. */
  readonly claimMs: number | null;
  readonly start: StreamId;
  /** The maximum number of entries to deliver. */
  readonly max: number;
}

/** Finds or creates a consumer, and updates its `seen-time`. */
export const touchConsumer = (call: Call, key: Bytes, group: StreamGroup, name: Bytes): StreamConsumer => {
  const known = group.consumers.get(name);
  if (known !== undefined) {
    known.seenMs = call.nowMs;
    return known;
  }
  call.changed(1);
  call.db.notify('t', 'xgroup-createconsumer', key);
  return group.addConsumer(name, call.nowMs);
};

/**
 * Like `touchConsumer`, for XREADGROUP. With NOACK it propagates the creation of the consumer, because no XCLAIM will
 * create the consumer on replicas.
 */
export const touchReader = (
  call: Call,
  { key, group, consumerName, noAck }: GroupReading,
  out: GroupPropagation,
): StreamConsumer => {
  if (noAck && !group.consumers.has(consumerName) && !call.keyspace.version.behaviour.sharesConsumers)
    out.newConsumer(key, group, consumerName);
  return touchConsumer(call, key, group, consumerName);
};

/** Runs `deliver`. If that creates the consumer without propagating an XCLAIM, propagates the creation explicitly. */
export const withReader = <Result>(
  call: Call,
  { key, group, consumerName }: GroupReading,
  out: GroupPropagation,
  deliver: () => Result,
): Result => {
  const isNew = call.keyspace.version.behaviour.sharesConsumers && !group.consumers.has(consumerName);
  const { claims } = out;
  const result = deliver();
  if (isNew && group.consumers.has(consumerName) && out.claims === claims) out.newConsumer(key, group, consumerName);
  return result;
};

/** Delivers the entries from `start` onwards. They are new to the group, unless its last ID was moved back. */
export const deliverNew = (call: Call, reading: GroupReading, out: GroupPropagation): readonly Reply[] => {
  const { key, stream, group, noAck, start, max } = reading;
  const consumer = touchReader(call, reading, out);
  const entries = stream.entries(start, ID_MAX, max);
  // A propagated XCLAIM carries the group's last ID, but not its `entries-read` counter.
  const { sharesEntriesRead, claimsBeforeMoving } = call.keyspace.version.behaviour;
  const propagatesIdSeparately = noAck || sharesEntriesRead;
  const before = group.lastId;
  let mustPropagateId = false;
  for (const { id } of entries) {
    if (compareIds(id, group.lastId) > 0) {
      advance(stream, group, id);
      mustPropagateId = propagatesIdSeparately;
    }
    if (noAck) continue;
    const pending = group.assign(id, consumer, { deliveredMs: call.nowMs, deliveries: 1 });
    consumer.activeMs = call.nowMs;
    out.claim(key, group, pending, idText(id), claimsBeforeMoving ? before : group.lastId);
  }
  if (mustPropagateId) out.groupId(key, group, call.keyspace.version.behaviour);
  call.cost(entries.length);
  return reading.claimMs === null ? entries.map(entryReply) : entries.map((entry) => [...entryReply(entry), 0, 0]);
};

/** Claims and delivers idle pending entries for XREADGROUP CLAIM, each with its idle time and delivery count. */
export const deliverClaimed = (call: Call, reading: GroupReading, out: GroupPropagation): readonly Reply[] => {
  const { key, stream, group, claimMs, max } = reading;
  if (claimMs === null) return [];
  const idle = group
    .idle(call.nowMs, claimMs)
    .filter(({ id }) => stream.has(id))
    .slice(0, max);
  if (idle.length === 0) return [];
  const consumer = touchReader(call, reading, out);
  consumer.activeMs = call.nowMs;
  call.cost(idle.length);
  return idle.map((pending) => {
    const before: readonly Reply[] = [call.nowMs - pending.deliveredMs, pending.deliveries];
    out.claim(
      key,
      group,
      group.assign(pending.id, consumer, { deliveredMs: call.nowMs, deliveries: plusUnsigned(pending.deliveries, 1) }),
      idText(pending.id),
    );
    const [entry] = stream.entries(pending.id, pending.id, 1);
    return [...(entry === undefined ? [] : entryReply(entry)), ...before];
  });
};

/** Delivers the consumer's pending entries again. Deleted ones have null instead of fields. */
export const deliverAgain = (call: Call, reading: GroupReading, out: GroupPropagation): Reply => {
  const { stream, start, max } = reading;
  const replies: Reply[] = [];
  for (const pending of touchReader(call, reading, out).pending.from(start)) {
    if (replies.length >= max) break;
    const [entry] = stream.entries(pending.id, pending.id, 1);
    if (entry === undefined) replies.push([idText(pending.id), NULL_ARRAY]);
    else {
      reading.group.deliver(pending, { deliveredMs: call.nowMs, deliveries: plusUnsigned(pending.deliveries, 1) });
      replies.push(entryReply(entry));
    }
  }
  call.cost(replies.length);
  return replies;
};
