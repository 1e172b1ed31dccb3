/**
 * Keeps a snapshot's small lists, hashes and sorted sets as listpacks until they are accessed: see `keyspace/entry.ts`.
 *
 * Invariant: a listpack that stays packed is validated as strictly as if it were unpacked. A doubtful listpack is
 * unpacked immediately, which reports any error.
 */
import type { Bytes } from '../core/bytes.ts';
import { InvariantError } from '../core/errors.ts';
import { parseInt64 } from '../core/integers.ts';
import { Packed } from '../keyspace/entry.ts';
import type { HashValue } from '../keyspace/hashValue.ts';
import type { ListValue } from '../keyspace/listValue.ts';
import type { SortedSetValue } from '../keyspace/sortedSetValue.ts';
import { scoreOf } from '../keyspace/storedScore.ts';
import type { EncodingLimits } from '../keyspace/value.ts';
import { type ElementSource, hashOf, listOf, sortedSetOf } from './collectionBuilders.ts';
import { areSameEntries, decodeListpack, entryStarts, isNumberEntry, readEntry } from './listpack.ts';
import { TYPE_HASH_LISTPACK, TYPE_LIST_QUICKLIST_2, type TYPE_ZSET_LISTPACK } from './rdbFormat.ts';

export type PackedType = typeof TYPE_HASH_LISTPACK | typeof TYPE_LIST_QUICKLIST_2 | typeof TYPE_ZSET_LISTPACK;

export const unpackCollection = (
  source: ElementSource,
  type: PackedType,
  pack: Bytes,
  limits: EncodingLimits,
): HashValue | ListValue | SortedSetValue => {
  const elements = decodeListpack(pack);
  if (elements === null) throw source.error('integrity check failed: listpack');
  if (type === TYPE_LIST_QUICKLIST_2) return listOf(elements);
  return type === TYPE_HASH_LISTPACK ? hashOf(source, elements, limits) : sortedSetOf(source, elements, limits);
};

const CHECKED: ElementSource = { error: (problem) => new InvariantError(`a listpack that was checked: ${problem}`) };

export class PackedCollection extends Packed {
  declare readonly type: PackedType;
  declare readonly pack: Bytes;
  declare private readonly limits: EncodingLimits;

  constructor(type: PackedType, pack: Bytes, limits: EncodingLimits) {
    super();
    this.type = type;
    this.pack = pack;
    this.limits = limits;
  }

  override open(): HashValue | ListValue | SortedSetValue {
    const collection = unpackCollection(CHECKED, this.type, this.pack, this.limits);
    collection.trim();
    return collection;
  }
}

export const canStayPacked = (type: PackedType, pack: Bytes, limits: EncodingLimits): boolean => {
  const starts = entryStarts(pack);
  if (starts === null || starts.length === 0) return false;
  if (type === TYPE_LIST_QUICKLIST_2) return true;
  const sizeMax = type === TYPE_HASH_LISTPACK ? limits.hashMaxListpackEntries : limits.zsetMaxListpackEntries;
  if (starts.length % 2 !== 0 || starts.length / 2 > sizeMax || !areDistinct(pack, starts)) return false;
  return type === TYPE_HASH_LISTPACK || areScores(pack, starts);
};

/** Whether the entries at even positions, which are the fields or members, are all distinct. */
const areDistinct = (pack: Bytes, starts: readonly number[]): boolean => {
  for (let index = 0; index < starts.length; index += 2) {
    const start = starts[index] as number;
    // Redis never stores an integer as a string. Such an entry could duplicate one that is stored as a number.
    if (!isNumberEntry(pack, start) && parseInt64(readEntry(pack, start)) !== null) return false;
    for (let earlier = 0; earlier < index; earlier += 2)
      if (areSameEntries(pack, starts[earlier] as number, start)) return false;
  }
  return true;
};

const areScores = (pack: Bytes, starts: readonly number[]): boolean => {
  for (let index = 1; index < starts.length; index += 2) {
    const start = starts[index] as number;
    if (!isNumberEntry(pack, start) && Number.isNaN(scoreOf(readEntry(pack, start)))) return false;
  }
  return true;
};
