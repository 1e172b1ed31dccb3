/**
 * HSETEX sets fields with an expiry, HGETEX reads fields and changes their expiry, and HGETDEL reads and deletes them.
 * Source: replies of Redis 8.2.3.
 */
import { type Bytes, bytes } from '../../core/bytes.ts';
import { parseInt64 } from '../../core/integers.ts';
import { HashValue } from '../../keyspace/hashValue.ts';
import { ErrorReply, type Reply } from '../../protocol/reply.ts';
import { arityError, finishChange, isKeyword } from '../arguments.ts';
import { type Call, type CommandRow, type Handler, ONE_KEY } from '../command.ts';
import { expiryForm, isAlreadyPast, msText } from '../keys/expireTime.ts';
import {
  INVALID_NUMBER,
  type ReadCounted,
  type TimedFields,
  fieldArguments,
  readCounted,
  readFieldExpiry,
  readFields,
  readTimedFields,
} from './fieldArguments.ts';
import { writeHash } from './hashAccess.ts';
import { HDEL, expireFields, finishExpiry, persistFields } from './hashExpiry.ts';

const HSETEX = bytes('HSETEX');
const KEEPTTL = bytes('KEEPTTL');
const PXAT_WORD = bytes('PXAT');

/** Reads all the arguments after `FIELDS number` as field-value pairs. */
const readLastPairs: ReadCounted = (argv, at) => {
  const count = parseInt64(argv[at + 1] ?? bytes(''));
  if (count === null || count < 1n) return INVALID_NUMBER;
  const pairs = argv.slice(at + 2);
  return BigInt(pairs.length) === count * 2n ? pairs : arityError('hsetex');
};

const fieldsOf = (pairs: readonly Bytes[]): readonly Bytes[] => pairs.filter((_word, index) => index % 2 === 0);

const hsetex: Handler = (call, argv) => {
  const key = argv[1] as Bytes;
  const request = readTimedFields(
    call,
    argv,
    'hsetex',
    'keepttl',
    call.keyspace.version.behaviour.placesFieldsAnywhere ? readCounted : readLastPairs,
  );
  if (request instanceof ErrorReply) return request;
  const target = writeHash(call, key);
  if (target instanceof ErrorReply) return target;
  const { condition, when, fields: pairs } = request;
  const fields = fieldsOf(pairs);
  const there = fields.filter((field) => target?.value.has(field) === true);
  if ((condition === 'fnx' && there.length > 0) || (condition === 'fxx' && there.length < fields.length)) return 0;
  const isPast = typeof when === 'bigint' && isAlreadyPast(call, when);
  if (isPast) {
    // The expiry is in the past, so nothing is set and existing fields are deleted.
    if (there.length === 0 || target === undefined) return 1;
    for (const field of there) target.value.delete(field);
    finishChange(call, target, 'h', 'hdel');
    call.changed(there.length);
    call.propagate([HDEL, key, ...there]);
    return 1;
  }
  const hash = target?.value ?? new HashValue();
  for (const [index, field] of fields.entries()) {
    hash.set(field, pairs[index * 2 + 1] as Bytes, call.keyspace.limits, when === 'keepttl');
    if (typeof when === 'bigint') hash.setExpiry(field, Number(when));
  }
  if (target === undefined) {
    call.db.put(key, hash);
    call.db.notify('h', 'hset', key);
  } else finishExpiry(call, target, 'hset');
  if (typeof when === 'bigint') call.db.notify('h', 'hexpire', key);
  call.changed(fields.length);
  const expiry = when === null ? [] : when === 'keepttl' ? [KEEPTTL] : [PXAT_WORD, msText(when)];
  const [word, , ...rest] = fieldArguments(pairs) as readonly [Bytes, Bytes, ...Bytes[]];
  call.propagate([HSETEX, key, ...expiry, word, bytes(String(fields.length)), ...rest]);
  return 1;
};

const readGetRequest = (
  call: Call,
  argv: readonly Bytes[],
): Pick<TimedFields<'persist'>, 'fields' | 'when'> | ErrorReply => {
  const word = argv[2] as Bytes;
  const form = expiryForm(word);
  const when = form === undefined ? null : readFieldExpiry(call, argv[3] as Bytes, form, 'hgetex');
  if (when instanceof ErrorReply) return when;
  const fields = readFields(argv, form !== undefined ? 4 : isKeyword(word, 'persist') ? 3 : 2);
  return fields instanceof ErrorReply ? fields : { fields, when: isKeyword(word, 'persist') ? 'persist' : when };
};

const hgetex: Handler = (call, argv): Reply => {
  const target = writeHash(call, argv[1] as Bytes);
  if (target instanceof ErrorReply) return target;
  const request = call.keyspace.version.behaviour.placesFieldsAnywhere
    ? readTimedFields(call, argv, 'hgetex', 'persist')
    : readGetRequest(call, argv);
  if (request instanceof ErrorReply) return request;
  const { when, fields } = request;
  if (target === undefined) return fields.map(() => null);
  const values = fields.map((field) => target.value.get(field) ?? null);
  if (when === 'persist') persistFields(call, target, fields);
  else if (when !== null) expireFields(call, target, fields, null, when);
  return values;
};

const hgetdel: Handler = (call, argv): Reply => {
  const key = argv[1] as Bytes;
  const target = writeHash(call, key);
  if (target instanceof ErrorReply) return target;
  const fields = readFields(argv, 2);
  if (fields instanceof ErrorReply) return fields;
  if (target === undefined) return fields.map(() => null);
  const values = fields.map((field) => target.value.get(field) ?? null);
  const removed = fields.filter((field) => target.value.delete(field));
  if (removed.length > 0) {
    finishChange(call, target, 'h', 'hdel');
    call.changed(removed.length);
    call.propagate([HDEL, key, ...removed]);
  }
  return values;
};

export const hashFieldSetCommands: readonly CommandRow[] = [
  { name: 'hsetex', arity: -6, flags: ['write', 'denyoom', 'fast'], keys: ONE_KEY, since: '8.0.0', handler: hsetex },
  { name: 'hgetex', arity: -5, flags: ['write', 'fast'], keys: ONE_KEY, since: '8.0.0', handler: hgetex },
  { name: 'hgetdel', arity: -5, flags: ['write', 'fast'], keys: ONE_KEY, since: '8.0.0', handler: hgetdel },
];
