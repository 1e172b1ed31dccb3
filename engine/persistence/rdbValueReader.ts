/**
 * Reads a value of an RDB file in any encoding that Redis 7.0 can read, including old ones.
 * Source: rdbLoadObject in rdb.c of Redis 7.0, for the format.
 */
import type { Bytes } from '../core/bytes.ts';
import { Packed } from '../keyspace/entry.ts';
import { HashValue } from '../keyspace/hashValue.ts';
import { ListValue } from '../keyspace/listValue.ts';
import { SetValue } from '../keyspace/setValue.ts';
import { SortedSetValue } from '../keyspace/sortedSetValue.ts';
import { scoreOf } from '../keyspace/storedScore.ts';
import { StreamValue } from '../keyspace/streamValue.ts';
import type { Collection, EncodingLimits, Value } from '../keyspace/value.ts';
import { readDoubleBytes } from './byteOrder.ts';
import { addMember, addScored, hashOf, listOf, setOf, sortedSetOf } from './collectionBuilders.ts';
import { decodeListpack } from './listpack.ts';
import { decodeIntset, decodeZiplist, decodeZipmap } from './legacyEncodings.ts';
import { PackedCollection, type PackedType, canStayPacked, unpackCollection } from './packedCollection.ts';
import {
  NODE_PACKED,
  NODE_PLAIN,
  TYPE_HASH,
  TYPE_HASH_EXPIRING,
  TYPE_HASH_EXPIRING_LISTPACK,
  TYPE_HASH_EXPIRING_VALKEY,
  TYPE_HASH_LISTPACK,
  TYPE_HASH_ZIPLIST,
  TYPE_HASH_ZIPMAP,
  TYPE_LIST,
  TYPE_LIST_QUICKLIST,
  TYPE_LIST_QUICKLIST_2,
  TYPE_LIST_ZIPLIST,
  TYPE_SET,
  TYPE_SET_INTSET,
  TYPE_SET_LISTPACK,
  TYPE_STREAM_LISTPACKS,
  TYPE_STREAM_LISTPACKS_2,
  TYPE_STREAM_LISTPACKS_3,
  TYPE_STREAM_LISTPACKS_4,
  TYPE_STREAM_LISTPACKS_5,
  TYPE_STRING,
  TYPE_ZSET,
  TYPE_ZSET_2,
  TYPE_ZSET_LISTPACK,
  TYPE_ZSET_ZIPLIST,
  UNSUPPORTED_TYPES,
} from './rdbFormat.ts';
import type { RdbInput } from './rdbInput.ts';
import { readStream } from './streamValueReader.ts';

/** The options that determine how loaded collections are stored in memory. */
interface StorageOptions {
  readonly limits: EncodingLimits;
  /**
   * The limits for collections that are compact in the file. Only their element count is limited, not element length.
   */
  readonly packed: EncodingLimits;
  /** Whether small collections stay packed until they are accessed: see `keyspace/entry.ts`. */
  readonly areLeftPacked: boolean;
}

export const storageOptions = (limits: EncodingLimits, areLeftPacked: boolean): StorageOptions => ({
  limits,
  packed: { ...limits, hashMaxListpackValue: Infinity, zsetMaxListpackValue: Infinity },
  areLeftPacked,
});

/** Like `readStored`, but always unpacks the value. */
export const readValue = (input: RdbInput, type: number, limits: EncodingLimits): Value | null =>
  readStored(input, type, storageOptions(limits, false)) as Value | null;

/**
 * Reads a value, which may stay packed. Returns null for an empty collection other than a stream. Throws `RdbError`.
 */
export const readStored = (input: RdbInput, type: number, storage: StorageOptions): Value | Packed | null => {
  if (type === TYPE_STRING) return input.detachedText();
  const collection = readCollection(input, type, storage);
  if (collection instanceof Packed || collection instanceof StreamValue) return collection;
  collection.trim();
  return collection.size === 0 ? null : collection;
};

const readCollection = (input: RdbInput, type: number, storage: StorageOptions): Collection | Packed => {
  const { limits, packed } = storage;
  switch (type) {
    case TYPE_LIST:
      return listOf(readStrings(input, 1));
    case TYPE_LIST_ZIPLIST:
      return listOf(unpack(input, decodeZiplist, 'ziplist'));
    case TYPE_LIST_QUICKLIST:
    case TYPE_LIST_QUICKLIST_2:
      return readQuicklist(input, type, storage);
    case TYPE_SET:
      return readSet(input, limits);
    case TYPE_SET_INTSET:
      return setOf(input, unpack(input, decodeIntset, 'intset'), limits);
    case TYPE_SET_LISTPACK:
      return setOf(input, unpack(input, decodeListpack, 'listpack'), limits);
    case TYPE_HASH:
      return hashOf(input, readStrings(input, 2), limits);
    case TYPE_HASH_ZIPMAP:
      return hashOf(input, unpack(input, decodeZipmap, 'zipmap'), limits);
    case TYPE_HASH_ZIPLIST:
      return hashOf(input, unpack(input, decodeZiplist, 'ziplist'), packed);
    case TYPE_HASH_EXPIRING:
    case TYPE_HASH_EXPIRING_VALKEY:
    case TYPE_HASH_EXPIRING_LISTPACK:
      return readExpiringHash(input, type, limits);
    case TYPE_ZSET:
    case TYPE_ZSET_2:
      return readSortedSet(input, type, limits);
    case TYPE_ZSET_ZIPLIST:
      return sortedSetOf(input, unpack(input, decodeZiplist, 'ziplist'), packed);
    case TYPE_HASH_LISTPACK:
    case TYPE_ZSET_LISTPACK:
      return readPacked(input, type, storage);
    case TYPE_STREAM_LISTPACKS:
    case TYPE_STREAM_LISTPACKS_2:
    case TYPE_STREAM_LISTPACKS_3:
    case TYPE_STREAM_LISTPACKS_4:
    case TYPE_STREAM_LISTPACKS_5:
      return readStream(input, type);
    default:
      throw unsupportedTypeError(input, type);
  }
};

const unsupportedTypeError = (input: RdbInput, type: number): Error => {
  const what = UNSUPPORTED_TYPES.get(type);
  return input.error(what === undefined ? `unknown value type ${type}` : `value type ${type}, ${what}, is not built`);
};

/** Reads a length, then yields `width` strings per element. It reads lazily, because the length may be corrupt. */
function* readStrings(input: RdbInput, width: number): Generator<Bytes, void> {
  const size = input.length() * width;
  for (let index = 0; index < size; index++) yield input.text();
}

const unpack = (input: RdbInput, decode: (blob: Bytes) => Bytes[] | null, name: string): Bytes[] => {
  const elements = decode(input.text());
  if (elements === null) throw input.error(`integrity check failed: ${name}`);
  return elements;
};

const readPacked = (
  input: RdbInput,
  type: PackedType,
  { packed, areLeftPacked }: StorageOptions,
): Collection | Packed => {
  if (!areLeftPacked) return unpackCollection(input, type, input.text(), packed);
  const pack = input.detachedText();
  return canStayPacked(type, pack, packed)
    ? new PackedCollection(type, pack, packed)
    : unpackCollection(input, type, pack, packed);
};

const readQuicklist = (input: RdbInput, type: number, storage: StorageOptions): Collection | Packed => {
  const list = new ListValue();
  const nodes = input.length();
  for (let node = 0; node < nodes; node++) {
    const container = type === TYPE_LIST_QUICKLIST ? NODE_PACKED : input.length();
    if (container === NODE_PLAIN) {
      list.pushRight(input.text());
      continue;
    }
    if (container !== NODE_PACKED) throw input.error(`unknown quicklist container ${container}`);
    if (nodes === 1 && type === TYPE_LIST_QUICKLIST_2) return readPacked(input, type, storage);
    const elements =
      type === TYPE_LIST_QUICKLIST
        ? unpack(input, decodeZiplist, 'ziplist')
        : unpack(input, decodeListpack, 'listpack');
    for (const element of elements) list.pushRight(element);
  }
  return list;
};

const readSet = (input: RdbInput, limits: EncodingLimits): SetValue => {
  const set = new SetValue();
  for (let left = input.length(); left > 0; left--) addMember(input, set, input.text(), limits);
  return set;
};

/** Reads a hash with expiring fields. */
const readExpiringHash = (input: RdbInput, type: number, limits: EncodingLimits): HashValue => {
  const hash = new HashValue();
  const add = (field: Bytes, value: Bytes, atMs: number): void => {
    if (!hash.set(field, value, limits)) throw input.error('the same hash field twice');
    if (atMs > 0) hash.setExpiry(field, atMs);
  };
  const earliestMs = type === TYPE_HASH_EXPIRING_VALKEY ? 0 : input.milliseconds();
  if (type === TYPE_HASH_EXPIRING_LISTPACK) {
    const words = unpack(input, decodeListpack, 'listpack');
    if (words.length % 3 !== 0) throw input.error('a hash field without a value or an expiry');
    for (let at = 0; at < words.length; at += 3) add(words[at] as Bytes, words[at + 1] as Bytes, Number(words[at + 2]));
    return hash;
  }
  for (let left = input.length(); left > 0; left--) {
    const from = type === TYPE_HASH_EXPIRING ? Number(input.wideLength()) : 0;
    const [field, value] = [input.text(), input.text()];
    add(field, value, type === TYPE_HASH_EXPIRING ? (from === 0 ? 0 : earliestMs + from - 1) : input.milliseconds());
  }
  return hash;
};

const readSortedSet = (input: RdbInput, type: number, limits: EncodingLimits): SortedSetValue => {
  const set = new SortedSetValue();
  const size = input.length();
  let longest = 0;
  for (let index = 0; index < size; index++) {
    const member = input.text();
    const score = type === TYPE_ZSET_2 ? readDoubleBytes(input.take(8), 0) : readTextScore(input);
    addScored(input, set, member, score, limits);
    longest = Math.max(longest, member.length);
  }
  set.chooseEncoding(limits, longest);
  return set;
};

const SCORE_NAN = 253;
const SCORE_INFINITE = 254;
const SCORE_NEGATIVE_INFINITE = 255;

/** The score format of older versions: a length and decimal text, or one of three special codes. */
const readTextScore = (input: RdbInput): number => {
  const length = input.byte();
  if (length === SCORE_NAN) return NaN;
  if (length === SCORE_INFINITE) return Infinity;
  return length === SCORE_NEGATIVE_INFINITE ? -Infinity : scoreOf(input.take(length));
};
