/**
 * XCLAIM and XAUTOCLAIM transfer pending entries to another consumer. Entries that were deleted from the stream are
 * removed from the pending entries list. Source: t_stream.c of Redis 7.0 (xclaimCommand, xautoclaimCommand), for
 * behaviour.
 */
import type { Bytes } from '../../core/bytes.ts';
import { INT64_MAX, narrow, parseInt64 } from '../../core/integers.ts';
import type { StreamConsumer, StreamGroup } from '../../keyspace/streamGroup.ts';
import {
  ID_MIN,
  type StreamId,
  type Wide,
  compareIds,
  idAfter,
  idText,
  plusUnsigned,
} from '../../keyspace/streamId.ts';
import type { StreamValue } from '../../keyspace/streamValue.ts';
import { ErrorReply, type Reply, SYNTAX_ERROR, error } from '../../protocol/reply.ts';
import { type Writable, isKeyword } from '../arguments.ts';
import { type Call, type CommandRow, type Handler, ONE_KEY } from '../command.ts';
import { cText, entryReply, lookUpStream, noGroup, readId, readStart } from './streamArguments.ts';
import { touchConsumer } from './streamDelivery.ts';
import { GroupPropagation } from './streamPropagation.ts';

const AUTOCLAIM_COUNT = 100;
/** XAUTOCLAIM examines this many entries for each that it may claim. */
const ATTEMPTS_PER_ENTRY = 10;
/** The largest COUNT of XAUTOCLAIM, which prevents integer overflow. */
const AUTOCLAIM_COUNT_MAX = INT64_MAX / 16n;
const WRONG_COUNT = error('ERR COUNT must be > 0');

/** The stream, group and consumer on which XCLAIM or XAUTOCLAIM operates. */
interface ClaimContext extends Writable<StreamValue> {
  readonly key: Bytes;
  readonly group: StreamGroup;
  readonly consumerName: Bytes;
  readonly out: GroupPropagation;
}

/** Finds the named group in `target`, the stream at the command's key. Returns NOGROUP if either is missing. */
const find = (
  argv: readonly Bytes[],
  target: Writable<StreamValue> | undefined | ErrorReply,
): ClaimContext | ErrorReply => {
  const key = argv[1] as Bytes;
  if (target instanceof ErrorReply) return target;
  const group = target?.value.groups.get(argv[2] as Bytes);
  if (target === undefined || group === undefined) {
    return noGroup(`No such key '${cText(key)}' or consumer group '${cText(argv[2] as Bytes)}'`);
  }
  return { ...target, key, group, consumerName: argv[3] as Bytes, out: new GroupPropagation() };
};

const readNumber = (argument: Bytes, what: string): Wide | ErrorReply => {
  const value = parseInt64(argument);
  return value === null ? error(`ERR Invalid ${what}`) : narrow(value);
};

const readIdleMin = (argument: Bytes, command: string): number | ErrorReply => {
  const value = readNumber(argument, `min-idle-time argument for ${command}`);
  return value instanceof ErrorReply ? value : Math.max(0, Number(value));
};

interface ClaimOptions {
  /** The delivery time to store, or null for the current time. */
  deliveredMs: number | null;
  /** The delivery count to store. If negative, the current count is incremented, except with JUSTID. */
  retryCount: Wide;
  force: boolean;
  justId: boolean;
  lastId: StreamId;
}

/** Reads the value of IDLE, TIME, RETRYCOUNT or LASTID. Returns null, or an error. */
const readValue = (call: Call, name: Bytes, value: Bytes, options: ClaimOptions): ErrorReply | null => {
  if (isKeyword(name, 'lastid')) {
    const id = readId(value);
    if (id instanceof ErrorReply) return id;
    options.lastId = id;
    return null;
  }
  const option = isKeyword(name, 'idle') ? 'IDLE' : isKeyword(name, 'time') ? 'TIME' : 'RETRYCOUNT';
  const number = readNumber(value, `${option} option argument for XCLAIM`);
  if (number instanceof ErrorReply) return number;
  if (option === 'RETRYCOUNT') options.retryCount = number;
  else options.deliveredMs = option === 'IDLE' ? call.nowMs - Number(number) : Number(number);
  return null;
};

const TAKES_VALUE: readonly string[] = ['idle', 'time', 'retrycount', 'lastid'];

const readClaimOptions = (call: Call, argv: readonly Bytes[], from: number): ClaimOptions | ErrorReply => {
  const options: ClaimOptions = { deliveredMs: null, retryCount: -1, force: false, justId: false, lastId: ID_MIN };
  for (let at = from; at < argv.length; at++) {
    const name = argv[at] as Bytes;
    const value = argv[at + 1];
    if (isKeyword(name, 'force')) options.force = true;
    else if (isKeyword(name, 'justid')) options.justId = true;
    else if (value !== undefined && TAKES_VALUE.some((word) => isKeyword(name, word))) {
      const problem = readValue(call, name, value, options);
      if (problem !== null) return problem;
      at++;
    } else return error(`ERR Unrecognized XCLAIM option '${cText(name)}'`);
  }
  return options;
};

/** The reply for a claimed entry. */
const claimedReply = (stream: StreamValue, id: StreamId, justId: boolean): Reply => {
  const [entry] = stream.entries(id, id, 1);
  return justId || entry === undefined ? idText(id) : entryReply(entry);
};

const xclaim: Handler = (call, argv) => {
  const claiming = find(argv, lookUpStream(call, argv[1] as Bytes));
  if (claiming instanceof ErrorReply) return claiming;
  const idleMsMin = readIdleMin(argv[4] as Bytes, 'XCLAIM');
  if (idleMsMin instanceof ErrorReply) return idleMsMin;
  const ids: StreamId[] = [];
  // The options start at the first argument that is not an ID.
  for (const argument of argv.slice(5)) {
    const id = readId(argument);
    if (id instanceof ErrorReply) break;
    ids.push(id);
  }
  const options = readClaimOptions(call, argv, 5 + ids.length);
  if (options instanceof ErrorReply) return options;
  const { group, key, entry, consumerName, out } = claiming;
  if (call.keyspace.version.behaviour.seesIdleConsumers) touchConsumer(call, key, group, consumerName);
  const movesOn = compareIds(options.lastId, group.lastId) > 0;
  if (movesOn) group.lastId = options.lastId;
  const replies = ids.flatMap((id, place) =>
    claimOne(call, claiming, id, argv[5 + place] as Bytes, idleMsMin, options),
  );
  // If an entry was claimed, its propagated XCLAIM already carries the group's last ID.
  if (movesOn && out.commands.length === 0) {
    out.groupId(key, group, call.keyspace.version.behaviour);
    call.changed(1);
  }
  call.propagate(...out.commands);
  if (out.commands.length > 0) call.db.changed(entry);
  call.cost(ids.length);
  return replies;
};

/** Claims one entry, and returns its reply in a list, or an empty list. `idArgument` is the ID as the client wrote it. */
const claimOne = (
  call: Call,
  { value: stream, group, key, consumerName, out }: ClaimContext,
  id: StreamId,
  idArgument: Bytes,
  idleMsMin: number,
  { deliveredMs, retryCount, force, justId }: ClaimOptions,
): Reply[] => {
  const known = group.pending.get(id);
  if (!stream.has(id)) {
    if (known === undefined) return [];
    out.claim(key, group, known, idArgument);
    group.release(known);
    call.changed(1);
    return [];
  }
  if (known === undefined && !force) return [];
  if (known !== undefined && known.consumer !== null && idleMsMin !== 0 && call.nowMs - known.deliveredMs < idleMsMin)
    return [];
  const consumer = touchConsumer(call, key, group, consumerName);
  const before = known?.deliveries ?? 1;
  const counted = justId ? before : plusUnsigned(before, 1);
  const isSound = deliveredMs !== null && deliveredMs >= 0 && deliveredMs <= call.nowMs;
  const entry = group.assign(id, consumer, {
    deliveredMs: isSound ? deliveredMs : call.nowMs,
    deliveries: retryCount >= 0 ? retryCount : counted,
  });
  consumer.activeMs = call.nowMs;
  out.claim(key, group, entry, idArgument);
  call.changed(1);
  return [claimedReply(stream, id, justId)];
};

interface AutoclaimOptions {
  readonly idleMsMin: number;
  readonly start: StreamId;
  readonly count: number;
  readonly justId: boolean;
}

const readAutoclaimOptions = (argv: readonly Bytes[]): AutoclaimOptions | ErrorReply => {
  const idleMsMin = readIdleMin(argv[4] as Bytes, 'XAUTOCLAIM');
  if (idleMsMin instanceof ErrorReply) return idleMsMin;
  const start = readStart(argv[5] as Bytes);
  if (start instanceof ErrorReply) return start;
  let count = AUTOCLAIM_COUNT;
  let justId = false;
  for (let at = 6; at < argv.length; at++) {
    const value = argv[at + 1];
    if (value !== undefined && isKeyword(argv[at], 'count')) {
      const given = parseInt64(value);
      if (given === null || given < 1n || given > AUTOCLAIM_COUNT_MAX) return WRONG_COUNT;
      count = Number(given);
      at++;
    } else if (isKeyword(argv[at], 'justid')) justId = true;
    else return SYNTAX_ERROR;
  }
  return { idleMsMin, start, count, justId };
};

const xautoclaim: Handler = (call, argv) => {
  // Look up the key first: the lookup counts as an access even if the arguments turn out to be invalid.
  const target = lookUpStream(call, argv[1] as Bytes);
  const options = readAutoclaimOptions(argv);
  if (options instanceof ErrorReply) return options;
  const claiming = find(argv, target);
  if (claiming instanceof ErrorReply) return claiming;
  const { value: stream, group, key, entry: keyEntry, consumerName, out } = claiming;
  const { idleMsMin, justId } = options;
  const claimed: Reply[] = [];
  const deleted: Reply[] = [];
  let consumer: StreamConsumer | null = call.keyspace.version.behaviour.seesIdleConsumers
    ? touchConsumer(call, key, group, consumerName)
    : null;
  let next = group.pending.atOrAfter(options.start);
  for (let attempts = options.count * ATTEMPTS_PER_ENTRY; attempts > 0 && next !== undefined; attempts--) {
    if (claimed.length + deleted.length >= options.count) break;
    const entry = next;
    const behind = idAfter(entry.id);
    if (!stream.has(entry.id)) {
      out.claim(key, group, entry, idText(entry.id));
      group.release(entry);
      deleted.push(idText(entry.id));
      call.changed(1);
    } else if (idleMsMin === 0 || entry.consumer === null || call.nowMs - entry.deliveredMs >= idleMsMin) {
      consumer ??= touchConsumer(call, key, group, consumerName);
      consumer.activeMs = call.nowMs;
      const deliveries = justId ? entry.deliveries : plusUnsigned(entry.deliveries, 1);
      out.claim(
        key,
        group,
        group.assign(entry.id, consumer, { deliveredMs: call.nowMs, deliveries }),
        idText(entry.id),
      );
      claimed.push(claimedReply(stream, entry.id, justId));
      call.changed(1);
    }
    next = behind === null ? undefined : group.pending.atOrAfter(behind);
  }
  call.propagate(...out.commands);
  if (out.commands.length > 0) call.db.changed(keyEntry);
  call.cost(claimed.length + deleted.length);
  return [idText(next?.id ?? ID_MIN), claimed, deleted];
};

const WRITE_FAST = ['write', 'fast'] as const;

export const streamClaimCommands: readonly CommandRow[] = [
  { name: 'xclaim', arity: -6, flags: WRITE_FAST, keys: ONE_KEY, since: '5.0.0', handler: xclaim },
  { name: 'xautoclaim', arity: -6, flags: WRITE_FAST, keys: ONE_KEY, since: '6.2.0', handler: xautoclaim },
];
