/**
 * Helpers for the stream commands: parsing IDs and ranges, looking up streams, and formatting entries.
 * Source: t_stream.c (streamGenericParseIDOrReply, streamParseIntervalIDOrReply) and util.c (string2ull) of Redis 7.0,
 * for behaviour.
 */
import { type Bytes, bytes, upper } from '../../core/bytes.ts';
import { narrow, parseInt64 } from '../../core/integers.ts';
import type { StreamEntry } from '../../keyspace/streamBlock.ts';
import {
  ID_MAX,
  ID_MIN,
  type StreamId,
  WIDE_MAX,
  type Wide,
  idAfter,
  idBefore,
  idText,
} from '../../keyspace/streamId.ts';
import { StreamValue } from '../../keyspace/streamValue.ts';
import { ErrorReply, type Reply, error } from '../../protocol/reply.ts';
import { type Writable, writeCollection } from '../arguments.ts';
import type { Call } from '../command.ts';

const INVALID_ID = error('ERR Invalid stream ID specified as stream command argument');
const INVALID_START = error('ERR invalid start ID for the interval');
const INVALID_END = error('ERR invalid end ID for the interval');

const ID_LENGTH_MAX = 127;
const UNSIGNED_MAX = BigInt(WIDE_MAX);

/** Truncates text at the first zero byte, like a C string. */
export const cText = (text: Bytes): Bytes => {
  const end = text.indexOf('\0');
  return end < 0 ? text : bytes(text.slice(0, end));
};

/** Parses an unsigned integer like C's strtoull, allowing leading spaces, a sign and zeros. Returns null if invalid. */
const readUnsigned = (text: string): Wide | null => {
  // Redis rejects negative integers in canonical form. Other negative numbers wrap around.
  if (/^-[1-9][0-9]*$/.test(text) && BigInt(text) >= -(2n ** 63n)) return null;
  const parts = /^[ \t\n\v\f\r]*([-+]?)([0-9]+)$/.exec(text);
  if (parts === null) return null;
  const value = BigInt(parts[2] as string);
  if (value > UNSIGNED_MAX) return null;
  return narrow(parts[1] === '-' ? BigInt.asUintN(64, -value) : value);
};

/** A stream ID argument. `isOpen` means that the sequence number is to be generated (`ms-*`). */
export interface IdArgument {
  readonly id: StreamId;
  readonly isOpen: boolean;
}

const parse = (argument: Bytes, missing: Wide, isStrict: boolean, takesOpen: boolean): IdArgument | ErrorReply => {
  if (argument.length > ID_LENGTH_MAX) return INVALID_ID;
  const text = cText(argument);
  if (text === '-' || text === '+')
    return isStrict ? INVALID_ID : { id: text === '-' ? ID_MIN : ID_MAX, isOpen: false };
  const dash = text.indexOf('-');
  const ms = readUnsigned(dash < 0 ? text : text.slice(0, dash));
  if (ms === null) return INVALID_ID;
  if (dash < 0) return { id: { ms, seq: missing }, isOpen: false };
  const rest = text.slice(dash + 1);
  if (takesOpen && rest === '*') return { id: { ms, seq: 0 }, isOpen: true };
  const seq = readUnsigned(rest);
  return seq === null ? INVALID_ID : { id: { ms, seq }, isOpen: false };
};

/** Parses the ID of a single entry. `-` and `+` are not allowed. */
export const readId = (argument: Bytes): StreamId | ErrorReply => {
  const given = parse(argument, 0, true, false);
  return given instanceof ErrorReply ? given : given.id;
};

/** Like `readId`, but also accepts `-` and `+`. */
export const readLooseId = (argument: Bytes): StreamId | ErrorReply => {
  const given = parse(argument, 0, false, false);
  return given instanceof ErrorReply ? given : given.id;
};

/** Parses the ID of a new entry, which may have the form `ms-*`. */
export const readNewEntryId = (argument: Bytes): IdArgument | ErrorReply => parse(argument, 0, true, true);

/** Parses all arguments from index `from` as IDs. Returns the error for the first invalid ID. */
export const readIds = (argv: readonly Bytes[], from: number): StreamId[] | ErrorReply => {
  const ids: StreamId[] = [];
  for (const argument of argv.slice(from)) {
    const id = readId(argument);
    if (id instanceof ErrorReply) return id;
    ids.push(id);
  }
  return ids;
};

/** Parses the count at index `at`, then that many IDs. Returns `wrongNumber` or `tooFew` if the count is wrong. */
export const readCountedIds = (
  argv: readonly Bytes[],
  at: number,
  wrongNumber: ErrorReply,
  tooFew: ErrorReply,
): readonly StreamId[] | ErrorReply => {
  const count = parseInt64(argv[at] as Bytes);
  if (count === null || count < 1n) return wrongNumber;
  if (count > BigInt(argv.length - at - 1)) return tooFew;
  return readIds(argv.slice(0, at + 1 + Number(count)), at + 1);
};

const readBound = (
  argument: Bytes,
  missing: Wide,
  beside: (id: StreamId) => StreamId | null,
  none: ErrorReply,
): StreamId | ErrorReply => {
  const isExclusive = argument.length > 1 && argument.startsWith('(');
  const given = parse(isExclusive ? bytes(argument.slice(1)) : argument, missing, isExclusive, false);
  if (given instanceof ErrorReply) return given;
  return isExclusive ? (beside(given.id) ?? none) : given.id;
};

/** Parses the start of a range. A leading `(` excludes the ID itself. */
export const readStart = (argument: Bytes): StreamId | ErrorReply => readBound(argument, 0, idAfter, INVALID_START);

/** Parses the end of a range. An ID without a sequence number includes its whole millisecond. */
export const readEnd = (argument: Bytes): StreamId | ErrorReply => readBound(argument, WIDE_MAX, idBefore, INVALID_END);

/** Looks up a stream for writing, but records a keyspace hit or miss, with its notification, as a read does. */
export const lookUpStream = (call: Call, key: Bytes): Writable<StreamValue> | undefined | ErrorReply => {
  const target = writeCollection(call, key, StreamValue);
  call.db.countRead(key, target !== undefined);
  return target;
};

/** Formats an entry as a reply: its ID, then its fields and values. */
export const entryReply = ({ id, fields, values }: StreamEntry): readonly Reply[] => {
  const words: Bytes[] = [];
  for (let index = 0; index < fields.length; index++) words.push(fields[index] as Bytes, values[index] as Bytes);
  return [idText(id), words];
};

export const noGroup = (text: string): ErrorReply => error(`NOGROUP ${text}`);

/** The error for a subcommand with invalid arguments. */
export const subcommandSyntaxError = (argv: readonly Bytes[]): ErrorReply =>
  error(
    `ERR unknown subcommand or wrong number of arguments for '${cText(argv[1] as Bytes).slice(0, 128)}'. ` +
      `Try ${upper(cText(argv[0] as Bytes))} HELP.`,
  );
