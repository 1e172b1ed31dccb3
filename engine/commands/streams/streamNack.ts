/**
 * XNACK releases a consumer's pending entries. They stay pending without an owner until the next claim. SILENT
 * decrements the delivery count, and FATAL sets it to the maximum to mark the entry as unprocessable. Source: replies
 * of Redis 8.8.0.
 */
import type { Bytes } from '../../core/bytes.ts';
import { INT64_MAX, narrow } from '../../core/integers.ts';
import type { StreamId, Wide } from '../../keyspace/streamId.ts';
import { ErrorReply, error } from '../../protocol/reply.ts';
import { isKeyword, readInt64 } from '../arguments.ts';
import { type CommandRow, type Handler, ONE_KEY } from '../command.ts';
import { cText, lookUpStream, noGroup, readCountedIds } from './streamArguments.ts';

const WRONG_MODE = error('ERR mode must be SILENT, FAIL, or FATAL');
const WRONG_NUMBER = error('ERR numids must be a positive integer');
const TOO_FEW = error("ERR number of IDs doesn't match numids");
const NO_IDS = error('ERR syntax error, expected IDS keyword');
const NEGATIVE = error('ERR Invalid RETRYCOUNT value, must be >= 0');

const MODES = ['silent', 'fail', 'fatal'] as const;
type Mode = (typeof MODES)[number];

interface Request {
  ids: readonly StreamId[];
  retryCount: Wide | null;
  /** Whether FORCE was given, so that entries that are not pending are included. */
  force: boolean;
}

const readRequest = (argv: readonly Bytes[]): Readonly<Request> | ErrorReply => {
  const request: Request = { ids: [], retryCount: null, force: false };
  for (let at = 4; at < argv.length; at++) {
    const value = argv[at + 1];
    if (isKeyword(argv[at], 'force')) request.force = true;
    else if (value !== undefined && isKeyword(argv[at], 'retrycount')) {
      const count = readInt64(value);
      if (count instanceof ErrorReply) return count;
      if (count < 0n) return NEGATIVE;
      request.retryCount = narrow(count);
      at++;
    } else if (value !== undefined && isKeyword(argv[at], 'ids')) {
      const ids = readCountedIds(argv, at + 1, WRONG_NUMBER, TOO_FEW);
      if (ids instanceof ErrorReply) return ids;
      request.ids = ids;
      at += 1 + ids.length;
    } else return error(`ERR Unrecognized XNACK option '${cText(argv[at] as Bytes)}'`);
  }
  return request.ids.length === 0 ? NO_IDS : request;
};

const countAfter = (mode: Mode, before: Wide): Wide => {
  if (mode === 'fatal') return narrow(INT64_MAX);
  return mode === 'silent' && before > 0 ? narrow(BigInt(before) - 1n) : before;
};

const xnack: Handler = (call, argv) => {
  const target = lookUpStream(call, argv[1] as Bytes);
  if (target instanceof ErrorReply) return target;
  const group = target?.value.groups.get(argv[2] as Bytes);
  if (target === undefined || group === undefined) {
    return noGroup(`No such key '${cText(argv[1] as Bytes)}' or consumer group '${cText(argv[2] as Bytes)}'`);
  }
  const mode = MODES.find((word) => isKeyword(argv[3], word));
  if (mode === undefined) return WRONG_MODE;
  const request = readRequest(argv);
  if (request instanceof ErrorReply) return request;
  const { ids, retryCount, force } = request;
  let done = 0;
  for (const id of ids) {
    const known = group.pending.get(id);
    if (known === undefined && !(force && target.value.has(id))) continue;
    group.giveBack(id, retryCount ?? countAfter(mode, known?.deliveries ?? 0));
    done++;
  }
  if (done === 0) return 0;
  // Signal the key as ready, so that clients blocked in XREADGROUP CLAIM are served.
  call.db.changed(target.entry, true);
  call.changed(done);
  return done;
};

export const streamNackCommands: readonly CommandRow[] = [
  { name: 'xnack', arity: -7, flags: ['write', 'fast'], keys: ONE_KEY, since: '8.8.0', handler: xnack },
];
