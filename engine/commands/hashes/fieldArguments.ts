/**
 * Parses the arguments of the hash field expiry commands: `FIELDS number field …`, times and conditions. Since Redis
 * 8.8, HEXPIRE, HSETEX and HGETEX accept them in any order; earlier versions require FIELDS last.
 * Source: t_hash.c of Redis 7.4, for behaviour; replies of Redis 8.8.0.
 */
import { type Bytes, bytes, lower } from '../../core/bytes.ts';
import { parseInt64 } from '../../core/integers.ts';
import { ErrorReply, NOT_AN_INTEGER, error } from '../../protocol/reply.ts';
import { arityError, isKeyword } from '../arguments.ts';
import type { Call } from '../command.ts';
import { type ExpiryForm, expiryForm, invalidExpireTime } from '../keys/expireTime.ts';

/** The latest expiry time that a field can have. */
const FIELD_MS_MAX = 0x3fffffffffffn;

const POSITIVE_NUMBER = error('ERR Number of fields must be a positive integer');
export const NOT_ABOVE_ZERO: ErrorReply = error('ERR Parameter `numFields` should be greater than 0');
export const INVALID_NUMBER: ErrorReply = error('ERR invalid number of fields');
const FIELDS_MISSING = error('ERR Mandatory argument FIELDS is missing or not at the right position');
const WRONG_NUMBER = error('ERR The `numfields` parameter must match the number of arguments');
const NEGATIVE = error('ERR invalid expire time, must be >= 0');

const FIELDS = bytes('FIELDS');

/** Parses `FIELDS number field …`, from index `at` to the last argument. */
export const readFields = (
  argv: readonly Bytes[],
  at: number,
  invalid: ErrorReply = POSITIVE_NUMBER,
): readonly Bytes[] | ErrorReply => {
  if (!isKeyword(argv[at], 'fields')) return FIELDS_MISSING;
  const count = parseInt64(argv[at + 1] ?? bytes(''));
  if (count === null || count < 1n) return invalid;
  const fields = argv.slice(at + 2);
  return BigInt(fields.length) === count ? fields : WRONG_NUMBER;
};

export const fieldArguments = (fields: readonly Bytes[]): readonly Bytes[] => [
  FIELDS,
  bytes(String(fields.length)),
  ...fields,
];

/** Parses an expiry argument, and returns it as Unix time in ms. */
export const readFieldExpiry = (call: Call, argument: Bytes, form: ExpiryForm, name: string): bigint | ErrorReply => {
  const value = parseInt64(argument);
  if (value === null) return NOT_AN_INTEGER;
  if (value < 0n) return NEGATIVE;
  const when = (form.inSeconds ? value * 1000n : value) + (form.isRelative ? BigInt(call.nowMs) : 0n);
  return when > FIELD_MS_MAX ? invalidExpireTime(name) : when;
};

const TWICE = error('ERR FIELDS keyword specified multiple times');
const TOO_FEW = error('ERR wrong number of arguments');
const NO_TIME = error('ERR missing expire time');
const INCOMPLETE = error('ERR FIELDS requires at least numfields and one field argument');
const MISSING = error('ERR missing FIELDS argument');
const MANY_CONDITIONS = error('ERR Multiple condition flags specified');
const FIELDS_MAX = 0x7fffffffn;

const unknown = (word: Bytes): ErrorReply => error(`ERR unknown argument: ${word}`);

/** Returns the arguments that follow the `FIELDS number` at index `at`. Each field takes `argumentsPerField` arguments. */
export type ReadCounted = (
  argv: readonly Bytes[],
  at: number,
  argumentsPerField: number,
  invalid?: ErrorReply,
) => readonly Bytes[] | ErrorReply;

export const readCounted: ReadCounted = (argv, at, argumentsPerField, invalid = INVALID_NUMBER) => {
  const count = parseInt64(argv[at + 1] ?? bytes(''));
  if (count === null || count < 1n || count > FIELDS_MAX) return invalid;
  const end = at + 2 + Number(count) * argumentsPerField;
  return end > argv.length ? TOO_FEW : argv.slice(at + 2, end);
};

export interface ConditionalFields<Condition> {
  readonly fields: readonly Bytes[];
  readonly condition: Condition | null;
}

/** Parses the condition and the fields of HEXPIRE, in any order, starting at its third argument. */
export const readConditionalFields = <Condition extends string>(
  argv: readonly Bytes[],
  conditions: readonly Condition[],
): ConditionalFields<Condition> | ErrorReply => {
  const found = new Set<Condition>();
  let fields: readonly Bytes[] | null = null;
  for (let at = 3; at < argv.length; at++) {
    const condition = conditions.find((word) => isKeyword(argv[at], word));
    if (condition !== undefined) found.add(condition);
    else if (isKeyword(argv[at], 'fields')) {
      if (fields !== null) return TWICE;
      if (at + 2 >= argv.length) return INCOMPLETE;
      const read = readCounted(argv, at, 1, NOT_ABOVE_ZERO);
      if (read instanceof ErrorReply) return read;
      fields = read;
      at += 1 + fields.length;
    } else return unknown(argv[at] as Bytes);
  }
  if (fields === null) return MISSING;
  return found.size > 1 ? MANY_CONDITIONS : { fields, condition: [...found][0] ?? null };
};

export interface TimedFields<Word> {
  /** The field names. For HSETEX, each name is followed by its value. */
  readonly fields: readonly Bytes[];
  readonly condition: 'fnx' | 'fxx' | null;
  /** The expiry as Unix time in ms, or the keyword given instead (KEEPTTL or PERSIST). */
  readonly when: bigint | Word | null;
}

const ONE_CONDITION = error('ERR Only one of FXX or FNX arguments can be specified');

/** Parses the arguments after the key of HSETEX or HGETEX. `instead` is the keyword that may replace an expiry. */
export const readTimedFields = <Word extends 'keepttl' | 'persist'>(
  call: Call,
  argv: readonly Bytes[],
  name: 'hsetex' | 'hgetex',
  instead: Word,
  readWords: ReadCounted = readCounted,
): TimedFields<Word> | ErrorReply => {
  let condition: 'fnx' | 'fxx' | null = null;
  let when: bigint | Word | null = null;
  let fields: readonly Bytes[] | null = null;
  for (let at = 2; at < argv.length; at++) {
    const word: string = lower(argv[at] as Bytes);
    const form = expiryForm(argv[at] as Bytes);
    if (word === 'fields') {
      if (fields !== null) return TWICE;
      if (at + 1 >= argv.length) return arityError(name);
      const read = readWords(argv, at, name === 'hsetex' ? 2 : 1);
      if (read instanceof ErrorReply) return read;
      fields = read;
      at += 1 + fields.length;
    } else if (name === 'hsetex' && (word === 'fnx' || word === 'fxx')) {
      if (condition !== null) return ONE_CONDITION;
      condition = word;
    } else if (word === instead || form !== undefined) {
      if (when !== null)
        return error(`ERR Only one of EX, PX, EXAT, PXAT or ${instead.toUpperCase()} arguments can be specified`);
      const given = argv[at + 1];
      if (form !== undefined && given === undefined) return NO_TIME;
      const read = form === undefined ? instead : readFieldExpiry(call, argv[++at] as Bytes, form, name);
      if (read instanceof ErrorReply) return read;
      when = read;
    } else return unknown(argv[at] as Bytes);
  }
  return fields === null ? arityError(name) : { fields, condition, when };
};
