/**
 * XREAD and XREADGROUP: read entries after an ID from several streams, and wait if there are none. A blocked client
 * gets entries of only one stream. A client that waits for a group gets an error if the group or the stream is deleted.
 * Source: t_stream.c (xreadCommand) and blocked.c (serveClientsBlockedOnStreamKey,
 * unblockDeletedStreamReadgroupClients) of Redis 7.0, for behaviour.
 */
import type { Bytes } from '../../core/bytes.ts';
import { ID_MAX, type StreamId, compareIds, idAfter } from '../../keyspace/streamId.ts';
import { StreamValue } from '../../keyspace/streamValue.ts';
import { ErrorReply, MapReply, NULL_ARRAY, type Reply, error } from '../../protocol/reply.ts';
import { writeCollection } from '../arguments.ts';
import { type Blocking, type Call, type CommandRow, type Handler, NO_KEYS } from '../command.ts';
import { entryReply, noGroup } from './streamArguments.ts';
import {
  type GroupReading,
  deliverAgain,
  deliverClaimed,
  deliverNew,
  touchReader,
  withReader,
} from './streamDelivery.ts';
import { GroupPropagation } from './streamPropagation.ts';
import {
  type GroupNames,
  type ReadOptions,
  type Source,
  keysOfRead,
  readReadOptions,
  readSources,
} from './streamReadArguments.ts';

/** The default COUNT for a blocked client, since many entries may follow its ID by the time it is served. */
const BLOCKED_DEFAULT_COUNT = 1000;

const STREAM_GONE = error('UNBLOCKED the stream key no longer exists');
const GROUP_GONE = noGroup('the consumer group this client was blocked on no longer exists');

/** Streams with their entries, in the client's protocol version. */
const streamsReply = (call: Call, streams: readonly (readonly [Bytes, Reply])[]): Reply =>
  call.client.protocol === 3 ? new MapReply(streams) : streams;

const startAfter = (id: StreamId): StreamId => idAfter(id) ?? ID_MAX;

const hasEntriesAfter = (stream: StreamValue, after: StreamId): boolean =>
  stream.size > 0 && compareIds(stream.lastLiveId(), after) > 0;

/** Returns the entries of one stream for XREAD, or null if there are none. */
const readPlain = (call: Call, stream: StreamValue, after: StreamId, max: number): Reply | null => {
  if (!hasEntriesAfter(stream, after)) return null;
  const entries = stream.entries(startAfter(after), ID_MAX, max);
  call.cost(entries.length);
  return entries.map(entryReply);
};

/** Returns the entries of one stream for XREADGROUP, or null if there are none. An explicit ID always gets a reply. */
const readAsGroup = (
  call: Call,
  options: ReadOptions,
  { key, stream, after, group }: Source,
  out: GroupPropagation,
): Reply | null => {
  const { names, noAck, count, claimMs } = options;
  if (stream === undefined || group === null || names === null) return null;
  const isHistory = compareIds(after, ID_MAX) !== 0;
  const reading = {
    key,
    stream,
    group,
    noAck,
    claimMs: isHistory ? null : claimMs,
    consumerName: names.consumer,
    max: count ?? Infinity,
    start: startAfter(isHistory ? after : group.lastId),
  };
  const reply = withReader(call, reading, out, () => {
    const claimed = deliverClaimed(call, reading, out);
    if (claimed.length > 0 || isHistory || hasEntriesAfter(stream, group.lastId))
      return isHistory ? deliverAgain(call, reading, out) : withNew(call, reading, claimed, out);
    if (call.keyspace.version.behaviour.seesIdleConsumers) touchReader(call, reading, out);
    return null;
  });
  if (reply === null) return null;
  call.changed(1);
  changedAt(call, key);
  return reply;
};

const withNew = (
  call: Call,
  reading: GroupReading,
  claimed: readonly Reply[],
  out: GroupPropagation,
): readonly Reply[] => {
  const max = reading.max - claimed.length;
  return max <= 0 || !hasEntriesAfter(reading.stream, reading.group.lastId)
    ? claimed
    : [...claimed, ...deliverNew(call, { ...reading, max }, out)];
};

const changedAt = (call: Call, key: Bytes): void => {
  const entry = call.db.lookupWrite(key);
  if (entry !== undefined) call.db.changed(entry);
};

/** Runs a blocked XREAD again after an entry was added. */
const retryPlain = (call: Call, key: Bytes, after: StreamId, max: number): Reply | null => {
  const target = writeCollection(call, key, StreamValue);
  if (target === undefined || target instanceof ErrorReply) return null;
  const { value: stream } = target;
  if (compareIds(stream.lastId, after) <= 0) return null;
  return streamsReply(call, [[key, stream.entries(startAfter(after), ID_MAX, max).map(entryReply)]]);
};

/** Runs a blocked XREADGROUP again. It returns an error if the group or the stream is gone. */
const retryAsGroup = (
  call: Call,
  key: Bytes,
  names: GroupNames,
  { noAck, claimMs }: ReadOptions,
  max: number,
): Reply | null => {
  const target = writeCollection(call, key, StreamValue);
  if (target === undefined || target instanceof ErrorReply) return STREAM_GONE;
  const { value: stream, entry } = target;
  const group = stream.groups.get(names.group);
  if (group === undefined) return GROUP_GONE;
  const out = new GroupPropagation();
  const reading = {
    key,
    stream,
    group,
    noAck,
    claimMs,
    max,
    consumerName: names.consumer,
    start: startAfter(group.lastId),
  };
  const reply = withReader(call, reading, out, () => {
    const claimed = deliverClaimed(call, reading, out);
    if (claimed.length > 0) return withNew(call, reading, claimed, out);
    return compareIds(stream.lastId, group.lastId) > 0 ? deliverNew(call, reading, out) : null;
  });
  if (reply === null) return null;
  call.propagate(...out.commands);
  call.db.changed(entry);
  return streamsReply(call, [[key, reply]]);
};

const waiting = (options: ReadOptions, sources: readonly Source[], timeoutMs: number): Blocking => {
  const { names, keys, count, claimMs } = options;
  const max = count ?? BLOCKED_DEFAULT_COUNT;
  if (names !== null) {
    return {
      keys,
      timeoutMs,
      timeoutReply: NULL_ARRAY,
      needsStream: true,
      retry: (later, key) => retryAsGroup(later, key, names, options, max),
      ...(claimMs === null
        ? {}
        : { wakeAtMs: () => Math.min(...sources.map(({ group }) => (group?.oldestDeliveryMs ?? Infinity) + claimMs)) }),
    };
  }
  const afters = new Map<Bytes, StreamId>();
  // If a key is repeated, its first ID is used.
  for (const { key, after } of sources) if (!afters.has(key)) afters.set(key, after);
  return {
    keys,
    timeoutMs,
    timeoutReply: NULL_ARRAY,
    retry: (later, key) => retryPlain(later, key, afters.get(key) as StreamId, max),
  };
};

const readAs =
  (isGroup: boolean): Handler =>
  (call, argv) => {
    const options = readReadOptions(call, argv, isGroup);
    if (options instanceof ErrorReply) return options;
    const sources = readSources(call, options);
    if (sources instanceof ErrorReply) return sources;
    const out = new GroupPropagation();
    const replies: (readonly [Bytes, Reply])[] = [];
    for (const source of sources) {
      const { key, stream, after } = source;
      // Redis looks the key up a second time, which counts as another access.
      call.db.countRead(key, stream !== undefined);
      if (stream === undefined) continue;
      const reply = isGroup
        ? readAsGroup(call, options, source, out)
        : readPlain(call, stream, after, options.count ?? Infinity);
      if (reply !== null) replies.push([key, reply]);
    }
    if (isGroup) call.propagate(...out.commands);
    if (replies.length > 0) return streamsReply(call, replies);
    return options.timeoutMs === null ? NULL_ARRAY : call.block(waiting(options, sources, options.timeoutMs));
  };

export const streamReadCommands: readonly CommandRow[] = [
  {
    name: 'xread',
    arity: -4,
    flags: ['readonly', 'blocking', 'movablekeys'],
    keys: NO_KEYS,
    movableKeys: keysOfRead,
    since: '5.0.0',
    handler: readAs(false),
  },
  {
    name: 'xreadgroup',
    arity: -7,
    flags: ['write', 'blocking', 'movablekeys'],
    keys: NO_KEYS,
    movableKeys: keysOfRead,
    since: '5.0.0',
    handler: readAs(true),
  },
];
