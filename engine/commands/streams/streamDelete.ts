/**
 * XDELEX and XACKDEL delete entries that consumer groups may refer to. KEEPREF leaves them pending, DELREF removes them
 * from all groups, and ACKED deletes only entries that every group has read and acknowledged. Source: replies of Redis
 * 8.2.3.
 */
import type { Bytes } from '../../core/bytes.ts';
import { type StreamId, compareIds } from '../../keyspace/streamId.ts';
import { StreamValue } from '../../keyspace/streamValue.ts';
import { ErrorReply, SYNTAX_ERROR, error } from '../../protocol/reply.ts';
import { type Writable, isKeyword, writeCollection } from '../arguments.ts';
import { type Call, type CommandRow, type Handler, ONE_KEY } from '../command.ts';
import { readCountedIds } from './streamArguments.ts';

const NOT_THERE = -1;
const DELETED = 1;
const STILL_NEEDED = 2;

const WRONG_NUMBER = error('ERR Number of IDs must be a positive integer');
const TOO_FEW = error('ERR The `numids` parameter must match the number of arguments');

const POLICIES = ['keepref', 'delref', 'acked'] as const;
export type DeletionPolicy = (typeof POLICIES)[number];

/** Parses KEEPREF, DELREF or ACKED. Returns undefined for any other argument. */
export const readDeletionPolicy = (argument: Bytes | undefined): DeletionPolicy | undefined =>
  POLICIES.find((word) => isKeyword(argument, word));

interface Request {
  readonly way: DeletionPolicy;
  readonly ids: readonly StreamId[];
}

const readRequest = (argv: readonly Bytes[], from: number): Request | ErrorReply => {
  let way: DeletionPolicy | null = null;
  let ids: readonly StreamId[] | null = null;
  for (let at = from; at < argv.length; at++) {
    const given = readDeletionPolicy(argv[at]);
    if (given !== undefined && way === null) way = given;
    else if (isKeyword(argv[at], 'ids') && at + 1 < argv.length) {
      const read = readCountedIds(argv, at + 1, WRONG_NUMBER, TOO_FEW);
      if (read instanceof ErrorReply) return read;
      ids = read;
      at += 1 + read.length;
    } else return SYNTAX_ERROR;
  }
  return ids === null ? SYNTAX_ERROR : { way: way ?? 'keepref', ids };
};

const isNeeded = (stream: StreamValue, id: StreamId): boolean =>
  [...stream.groups.values()].some((group) => compareIds(id, group.lastId) > 0 || group.pending.get(id) !== undefined);

/** Deletes an entry, and with DELREF its pending references. With ACKED, returns false if a group still needs it. */
export const deleteAs = (stream: StreamValue, id: StreamId, way: DeletionPolicy): boolean => {
  if (way === 'acked' && isNeeded(stream, id)) return false;
  stream.delete(id);
  if (way === 'delref') {
    for (const group of stream.groups.values()) {
      const pending = group.pending.get(id);
      if (pending !== undefined) group.release(pending);
    }
  }
  return true;
};

const finish = (call: Call, { entry }: Writable<StreamValue>, changed: number, deleted: number): void => {
  if (changed === 0) return;
  call.db.changed(entry);
  call.changed(changed);
  if (deleted > 0) call.db.notify('t', 'xdel', entry.key);
};

const xdelex: Handler = (call, argv) => {
  const target = writeCollection(call, argv[1] as Bytes, StreamValue);
  if (target instanceof ErrorReply) return target;
  const request = readRequest(argv, 2);
  if (request instanceof ErrorReply) return request;
  const { ids, way } = request;
  if (target === undefined) return ids.map(() => NOT_THERE);
  const answers = ids.map((id) => {
    const isThere = target.value.has(id);
    if (!isThere && way !== 'delref') return NOT_THERE;
    return !deleteAs(target.value, id, way) ? STILL_NEEDED : isThere ? DELETED : NOT_THERE;
  });
  const deleted = answers.filter((answer) => answer === DELETED).length;
  finish(call, target, deleted, deleted);
  return answers;
};

const xackdel: Handler = (call, argv) => {
  const target = writeCollection(call, argv[1] as Bytes, StreamValue);
  if (target instanceof ErrorReply) return target;
  const request = readRequest(argv, 3);
  if (request instanceof ErrorReply) return request;
  const { ids, way } = request;
  const group = target?.value.groups.get(argv[2] as Bytes);
  if (target === undefined || group === undefined) return ids.map(() => NOT_THERE);
  let acknowledged = 0;
  let deleted = 0;
  const answers = ids.map((id) => {
    const pending = group.pending.get(id);
    if (pending === undefined) return NOT_THERE;
    group.release(pending);
    acknowledged++;
    const isThere = target.value.has(id);
    if (!deleteAs(target.value, id, way)) return STILL_NEEDED;
    if (isThere) deleted++;
    return DELETED;
  });
  finish(call, target, acknowledged, deleted);
  return answers;
};

const WRITE_FAST = ['write', 'fast'] as const;

export const streamDeleteCommands: readonly CommandRow[] = [
  { name: 'xdelex', arity: -5, flags: WRITE_FAST, keys: ONE_KEY, since: '8.2.0', handler: xdelex },
  { name: 'xackdel', arity: -6, flags: WRITE_FAST, keys: ONE_KEY, since: '8.2.0', handler: xackdel },
];
