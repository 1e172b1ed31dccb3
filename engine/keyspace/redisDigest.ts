/**
 * The digest of DEBUG DIGEST. It is equal for equal data, whatever the encodings and the order of keys and members.
 * Source: computeDatasetDigest and xorObjectDigest in debug.c of Redis 7.0 and 7.4, for behaviour.
 */
import { type Bytes, bytes, toHex } from '../core/bytes.ts';
import { sha1 } from '../core/sha.ts';
import { doubleText, fewestDigits } from '../protocol/decimalText.ts';
import { ENGINE_DEFAULT_VERSION, type Version } from '../versions.ts';
import { type Entry, NO_EXPIRY } from './entry.ts';
import { HashValue } from './hashValue.ts';
import type { Keyspace } from './keyspace.ts';
import { ListValue } from './listValue.ts';
import { SetValue } from './setValue.ts';
import { ID_MAX, ID_MIN } from './streamId.ts';
import { StreamValue } from './streamValue.ts';
import type { Value } from './value.ts';

const ZEROS: Bytes = bytes('\0'.repeat(20));
const EXPIRE_MARK: Bytes = bytes('!!expire!!');
/** Mixed into the digest of a hash field that has an expiry. Valkey omits this. */
const FIELD_EXPIRE_MARK: Bytes = bytes('!!hexpire!!');

/** XORs an item's hash into the digest, so that the order of items does not matter. */
const xorDigest = (digest: Bytes, text: Bytes): Bytes => {
  const other = sha1(text);
  let out = '';
  for (let index = 0; index < digest.length; index++) {
    out += String.fromCharCode(digest.charCodeAt(index) ^ other.charCodeAt(index));
  }
  return out as Bytes;
};

/** Mixes an item into the digest, so that the order of items matters. */
const mixDigest = (digest: Bytes, text: Bytes): Bytes => sha1(xorDigest(digest, text));

const integer = (value: number): Bytes =>
  bytes(String.fromCharCode(value >>> 24, (value >>> 16) & 0xff, (value >>> 8) & 0xff, value & 0xff));

/** Returns Redis's object type number for a value. */
const typeNumber = (value: Value): number => {
  if (typeof value === 'string') return 0;
  if (value instanceof ListValue) return 1;
  if (value instanceof SetValue) return 2;
  if (value instanceof StreamValue) return 6;
  return value instanceof HashValue ? 4 : 3;
};

const withValue = (start: Bytes, value: Value, { behaviour, product }: Version): Bytes => {
  let digest = mixDigest(start, integer(typeNumber(value)));
  if (typeof value === 'string') return mixDigest(digest, value);
  if (value instanceof ListValue) {
    for (const part of value.parts()) for (const element of part) digest = mixDigest(digest, element);
  } else if (value instanceof SetValue) {
    for (const member of value.members.values()) digest = xorDigest(digest, member);
  } else if (value instanceof HashValue) {
    const values = value.values();
    for (const [index, field] of value.fields().entries()) {
      const item = mixDigest(mixDigest(ZEROS, field), values[index] as Bytes);
      digest = xorDigest(
        digest,
        product === 'redis' && value.expiryOf(field) !== null ? xorDigest(item, FIELD_EXPIRE_MARK) : item,
      );
    }
  } else if (value instanceof StreamValue) {
    // A stream's consumer groups and counters, such as `entries-added`, are not part of the digest.
    for (const { id, fields, values } of value.entries(ID_MIN, ID_MAX, Infinity)) {
      digest = mixDigest(digest, bytes(`${id.ms}.${id.seq}`));
      for (const [index, field] of fields.entries())
        digest = mixDigest(mixDigest(digest, field), values[index] as Bytes);
    }
  } else {
    const textOf = behaviour.showsShortScores ? fewestDigits : doubleText;
    for (const { member, score } of value.slice()) {
      digest = xorDigest(digest, mixDigest(mixDigest(ZEROS, member), bytes(textOf(score))));
    }
  }
  return digest;
};

const withEntry = (start: Bytes, entry: Readonly<Entry>, version: Version): Bytes => {
  const digest = withValue(start, entry.value, version);
  return entry.expireAtMs === NO_EXPIRY ? digest : xorDigest(digest, EXPIRE_MARK);
};

/** Returns the DEBUG DIGEST of all databases as 40 hex digits. It is all zeros for an empty node. */
export const redisDigest = (keyspace: Keyspace): Bytes => {
  let digest = ZEROS;
  for (const database of keyspace.databases) {
    if (database.size === 0) continue;
    digest = mixDigest(digest, integer(database.id));
    for (const entry of database.entries())
      digest = xorDigest(digest, withEntry(mixDigest(ZEROS, entry.key), entry, keyspace.version));
  }
  return toHex(digest);
};

/** Returns the DEBUG DIGEST-VALUE of one key as 40 hex digits. It is all zeros if the key does not exist. */
export const redisValueDigest = (
  entry: Readonly<Entry> | undefined,
  version: Version = ENGINE_DEFAULT_VERSION,
): Bytes => toHex(entry === undefined ? ZEROS : withEntry(ZEROS, entry, version));
