/** XINFO: describes a stream, its groups and their consumers. Source: xinfoCommand in t_stream.c of Redis 7.0. */
import { type Bytes, EMPTY, bytes } from '../../core/bytes.ts';
import { lagOf } from '../../keyspace/streamCounters.ts';
import {
  ENTRIES_READ_UNKNOWN,
  NEVER_ACTIVE,
  type PendingEntry,
  type StreamConsumer,
  type StreamGroup,
  inNameOrder,
} from '../../keyspace/streamGroup.ts';
import { ID_MAX, ID_MIN, idText, rawId } from '../../keyspace/streamId.ts';
import type { ProducerLimits, StreamProducers } from '../../keyspace/streamProducers.ts';
import { StreamValue } from '../../keyspace/streamValue.ts';
import { ErrorReply, MapReply, NO_SUCH_KEY, type Reply } from '../../protocol/reply.ts';
import { isKeyword, readCollection, readLong } from '../arguments.ts';
import { type Call, type CommandRow, type Handler, type KeyRange } from '../command.ts';
import { radixNodes } from '../../keyspace/radixNodes.ts';
import type { Version } from '../../versions.ts';
import { cText, entryReply, noGroup, subcommandSyntaxError } from './streamArguments.ts';
import { helpRow } from '../help.ts';

/** Default number of entries that FULL shows of each list. */
const FULL_COUNT = 10;

const map = (...pairs: readonly (readonly [string, Reply])[]): MapReply =>
  new MapReply(pairs.map(([name, value]) => [bytes(name), value]));

const readGroupCount = ({ entriesRead }: StreamGroup): Reply =>
  entriesRead === ENTRIES_READ_UNKNOWN ? null : entriesRead;

/** The first `max` pending entries. */
const pendingList = (entries: Iterable<PendingEntry>, max: number, show: (entry: PendingEntry) => Reply): Reply => {
  const replies: Reply[] = [];
  for (const entry of entries) {
    if (replies.length >= max) break;
    replies.push(show(entry));
  }
  return replies;
};

const fullConsumer = (
  { name, seenMs, activeMs, pending }: StreamConsumer,
  max: number,
  { behaviour }: Version,
): Reply =>
  map(
    ['name', name],
    ['seen-time', seenMs],
    ...(behaviour.seesIdleConsumers ? ([['active-time', activeMs]] as const) : []),
    ['pel-count', pending.size],
    [
      'pending',
      pendingList(pending.from(ID_MIN), max, ({ id, deliveredMs, deliveries }) => [
        idText(id),
        deliveredMs,
        deliveries,
      ]),
    ],
  );

const fullGroup = (stream: Readonly<StreamValue>, group: StreamGroup, max: number, version: Version): Reply =>
  map(
    ['name', group.name],
    ['last-delivered-id', idText(group.lastId)],
    ['entries-read', readGroupCount(group)],
    ['lag', lagOf(stream, group, version.behaviour)],
    ['pel-count', group.pending.size],
    ...(version.behaviour.givesEntriesBack ? ([['nacked-count', group.givenBack.size]] as const) : []),
    [
      'pending',
      pendingList(group.pending.from(ID_MIN), max, ({ id, consumer, deliveredMs, deliveries }) => [
        idText(id),
        consumer?.name ?? EMPTY,
        deliveredMs,
        deliveries,
      ]),
    ],
    ['consumers', inNameOrder(group.consumers).map((consumer) => fullConsumer(consumer, max, version))],
  );

/** Parses `FULL [COUNT n]`. Returns the count, or null if FULL was not given. */
const readFull = (argv: readonly Bytes[]): number | null | ErrorReply => {
  if (argv.length === 3) return null;
  if ((argv.length !== 4 && argv.length !== 6) || !isKeyword(argv[3], 'full')) return subcommandSyntaxError(argv);
  if (argv.length === 4) return FULL_COUNT;
  if (!isKeyword(argv[4], 'count')) return subcommandSyntaxError(argv);
  const count = readLong(argv[5] as Bytes);
  if (count instanceof ErrorReply) return count;
  if (count < 0) return FULL_COUNT;
  return count === 0 ? Infinity : count;
};

/** Creates a handler that replies with `show` applied to the stream at argv[2]. */
const streamInfoHandler =
  (show: (stream: Readonly<StreamValue>, argv: readonly Bytes[], call: Call) => Reply): Handler =>
  (call, argv) => {
    const stream = readCollection(call, argv[2] as Bytes, StreamValue);
    if (stream === undefined) return NO_SUCH_KEY;
    return stream instanceof ErrorReply ? stream : show(stream, argv, call);
  };

const producersInfo = (
  producers: StreamProducers | null,
  limits: Readonly<ProducerLimits>,
): readonly (readonly [string, Reply])[] => {
  const { durationSeconds, idsMax } = producers?.limits ?? limits;
  return [
    ['idmp-duration', durationSeconds],
    ['idmp-maxsize', idsMax],
    ['pids-tracked', producers?.byName.size ?? 0],
    ['iids-tracked', producers?.size ?? 0],
    ['iids-added', producers?.added ?? 0],
    ['iids-duplicates', producers?.duplicates ?? 0],
  ];
};

const streamInfo = streamInfoHandler((stream, argv, call) => {
  const full = readFull(argv);
  if (full instanceof ErrorReply) return full;
  const head: readonly (readonly [string, Reply])[] = [
    ['length', stream.size],
    ['radix-tree-keys', stream.blocks.length],
    ['radix-tree-nodes', radixNodes(stream.blocks.map(({ id }) => rawId(id)))],
    ['last-generated-id', idText(stream.lastId)],
    ['max-deleted-entry-id', idText(stream.maxDeletedId)],
    ['entries-added', stream.entriesAdded],
    ['recorded-first-entry-id', idText(stream.firstId)],
    ...(call.keyspace.version.behaviour.knowsProducers
      ? producersInfo(stream.producers, call.keyspace.producerLimits)
      : []),
  ];
  call.cost(stream.blocks.length);
  const groups = inNameOrder(stream.groups);
  if (full !== null) {
    return map(
      ...head,
      ['entries', stream.entries(ID_MIN, ID_MAX, full).map(entryReply)],
      ['groups', groups.map((group) => fullGroup(stream, group, full, call.keyspace.version))],
    );
  }
  const [first] = stream.entries(ID_MIN, ID_MAX, 1);
  const [last] = stream.entries(ID_MIN, ID_MAX, 1, true);
  return map(
    ...head,
    ['groups', groups.length],
    ['first-entry', first === undefined ? null : entryReply(first)],
    ['last-entry', last === undefined ? null : entryReply(last)],
  );
});

const groupsInfo = streamInfoHandler((stream, _argv, call) =>
  inNameOrder(stream.groups).map((group) =>
    map(
      ['name', group.name],
      ['consumers', group.consumers.size],
      ['pending', group.pending.size],
      ['last-delivered-id', idText(group.lastId)],
      ['entries-read', readGroupCount(group)],
      ['lag', lagOf(stream, group, call.keyspace.version.behaviour)],
    ),
  ),
);

const consumersInfo = streamInfoHandler((stream, argv, call) => {
  const group = stream.groups.get(argv[3] as Bytes);
  if (group === undefined) {
    return noGroup(`No such consumer group '${cText(argv[3] as Bytes)}' for key name '${cText(argv[2] as Bytes)}'`);
  }
  const { seesIdleConsumers } = call.keyspace.version.behaviour;
  return inNameOrder(group.consumers).map(({ name, seenMs, activeMs, pending }) =>
    map(
      ['name', name],
      ['pending', pending.size],
      ['idle', Math.max(0, call.nowMs - seenMs)],
      ...(seesIdleConsumers
        ? ([['inactive', activeMs === NEVER_ACTIVE ? NEVER_ACTIVE : Math.max(0, call.nowMs - activeMs)]] as const)
        : []),
    ),
  );
});

const KEY_AT_TWO: KeyRange = { first: 2, last: 2, step: 1 };
const READ = ['readonly'] as const;

export const streamInfoCommands: readonly CommandRow[] = [
  { name: 'xinfo|stream', arity: -3, flags: READ, keys: KEY_AT_TWO, since: '5.0.0', handler: streamInfo },
  { name: 'xinfo|groups', arity: 3, flags: READ, keys: KEY_AT_TWO, since: '5.0.0', handler: groupsInfo },
  { name: 'xinfo|consumers', arity: 4, flags: READ, keys: KEY_AT_TWO, since: '5.0.0', handler: consumersInfo },
  helpRow('xinfo', '5.0.0'),
];
