/**
 * Functions that read arguments and values. They return what they have read, or the `ErrorReply` for the client; check
 * that with `instanceof`.
 * Source: getLongLongFromObjectOrReply and related functions in object.c of Redis 7.0, for behaviour.
 */
import type { Bytes } from '../core/bytes.ts';
import { lower } from '../core/bytes.ts';
import { INT64_MAX, INT64_MIN, parseInt64 } from '../core/integers.ts';
import type { Entry } from '../keyspace/entry.ts';
import type { EventClass } from '../keyspace/keyEvents.ts';
import { SetValue } from '../keyspace/setValue.ts';
import type { Collection } from '../keyspace/value.ts';
import { type ErrorReply, NOT_AN_INTEGER, WRONG_TYPE, error } from '../protocol/reply.ts';
import type { Call } from './command.ts';

/** Whether an argument is a keyword. `word` must be in lower case; the argument may be in any case. */
export const isKeyword = (argument: Bytes | undefined, word: string): boolean =>
  argument !== undefined && argument.length === word.length && lower(argument) === word;

/** Parses a signed 64-bit integer. */
export const readInt64 = (argument: Bytes): bigint | ErrorReply => parseInt64(argument) ?? NOT_AN_INTEGER;

/** Parses a count or an index. Values beyond 2^53 are rounded, because only their magnitude matters. */
export const readLong = (argument: Bytes): number | ErrorReply => {
  const value = parseInt64(argument);
  return value === null ? NOT_AN_INTEGER : Number(value);
};

/** Parses an integer from `min` to `max`. `message` is the error for a value outside that range. */
const readLongInRange = (argument: Bytes, min: bigint, max: bigint, message: string): number | ErrorReply => {
  const value = parseInt64(argument);
  if (value === null) return NOT_AN_INTEGER;
  return value < min || value > max ? error(message) : Number(value);
};

/** Parses a count that may be negative. Accepts every 64-bit integer except the smallest. */
export const readSignedCount = (argument: Bytes): number | ErrorReply =>
  readLongInRange(
    argument,
    -INT64_MAX,
    INT64_MAX,
    `ERR value is out of range, value must between ${-INT64_MAX} and ${INT64_MAX}`,
  );

/** Parses a count of at least one. `message` is the error for any other input. */
export const readAtLeastOne = (argument: Bytes, message: string): number | ErrorReply => {
  const value = parseInt64(argument);
  return value === null || value < 1n ? error(message) : Number(value);
};

/** Parses a count of at least zero. */
export const readPositive = (
  argument: Bytes,
  message = 'ERR value is out of range, must be positive',
): number | ErrorReply => {
  const value = parseInt64(argument);
  if (value === null || value < 0n) return error(message);
  return Number(value);
};

export const fitsInt64 = (value: bigint): boolean => value >= INT64_MIN && value <= INT64_MAX;

/** The string at a key; undefined if there is none. Counts as an access. */
export const readString = (call: Call, key: Bytes): Bytes | undefined | ErrorReply => {
  const entry = call.db.lookupRead(key);
  if (entry === undefined) return undefined;
  return typeof entry.value === 'string' ? entry.value : WRONG_TYPE;
};

/** The class of a collection type. */
export type CollectionClass<Type extends Collection> = new () => Type;

/** The collection at a key; undefined if there is none. Counts as an access. Do not change it. */
export const readCollection = <Type extends Collection>(
  call: Call,
  key: Bytes,
  kind: CollectionClass<Type>,
): Readonly<Type> | undefined | ErrorReply => {
  const entry = call.db.lookupRead(key);
  if (entry === undefined) return undefined;
  return entry.value instanceof kind ? entry.value : WRONG_TYPE;
};

/** The set at a key; undefined if there is none. Counts as an access. Do not change it. */
export const readSet = (call: Call, key: Bytes): Readonly<SetValue> | undefined | ErrorReply =>
  readCollection(call, key, SetValue);

/** A collection that may be modified in place, with its keyspace entry. */
export interface Writable<Type extends Collection> {
  readonly entry: Entry;
  readonly value: Type;
}

/** Returns the collection at a key for modification, or undefined if there is none. Call `finishChange` afterwards. */
export const writeCollection = <Type extends Collection>(
  call: Call,
  key: Bytes,
  kind: CollectionClass<Type>,
): Writable<Type> | undefined | ErrorReply => {
  const entry = call.db.lookupWrite(key);
  if (entry === undefined) return undefined;
  return entry.value instanceof kind ? { entry, value: entry.value } : WRONG_TYPE;
};

/** Completes an in-place change: sends the keyspace notification `event`, and removes the key if it is now empty. */
export const finishChange = (
  call: Call,
  { entry, value }: Writable<Collection>,
  kind: EventClass,
  event: string,
): void => {
  call.db.notify(kind, event, entry.key);
  if (value.size > 0) {
    call.db.changed(entry);
    return;
  }
  call.db.remove(entry.key);
  call.db.notify('g', 'del', entry.key);
};

/** Returns a key's entry without updating its access time, or undefined if there is none. */
export const peekEntry = (call: Call, key: Bytes): Readonly<Entry> | undefined => {
  const isThere = call.db.has(key);
  call.db.countRead(key, isThere);
  return isThere ? call.db.peek(key) : undefined;
};

/**
 * Removes the target of a STORE command whose result is empty, even if it has expired: the deletion is propagated as
 * part of the command.
 */
export const removeTarget = (call: Call, key: Bytes): void => {
  if (!call.db.remove(key)) return;
  call.db.notify('g', 'del', key);
  call.changed(1);
};

/** The error for a wrong number of arguments. */
export const arityError = (name: string): ErrorReply => error(`ERR wrong number of arguments for '${name}' command`);
