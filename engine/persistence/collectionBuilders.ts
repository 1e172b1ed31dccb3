/**
 * Builds collections from the elements read from a snapshot. Throws the error from `source.error` if the elements are
 * inconsistent, such as duplicate members.
 */
import type { Bytes } from '../core/bytes.ts';
import { HashValue } from '../keyspace/hashValue.ts';
import { ListValue } from '../keyspace/listValue.ts';
import { SetValue } from '../keyspace/setValue.ts';
import { SortedSetValue } from '../keyspace/sortedSetValue.ts';
import { scoreOf } from '../keyspace/storedScore.ts';
import type { EncodingLimits } from '../keyspace/value.ts';

/** The input from which elements were read. It creates the error for invalid elements. */
export interface ElementSource {
  error(problem: string): Error;
}

export const listOf = (elements: Iterable<Bytes>): ListValue => {
  const list = new ListValue();
  for (const element of elements) list.pushRight(element);
  return list;
};

export const addMember = (source: ElementSource, set: SetValue, member: Bytes, limits: EncodingLimits): void => {
  if (!set.add(member, limits)) throw source.error('the same set member twice');
};

export const setOf = (source: ElementSource, members: readonly Bytes[], limits: EncodingLimits): SetValue => {
  const set = new SetValue();
  for (const member of members) addMember(source, set, member, limits);
  return set;
};

export const hashOf = (source: ElementSource, words: Iterable<Bytes>, limits: EncodingLimits): HashValue => {
  const hash = new HashValue();
  let field: Bytes | null = null;
  for (const word of words) {
    if (field === null) {
      field = word;
      continue;
    }
    if (!hash.set(field, word, limits)) throw source.error('the same hash field twice');
    field = null;
  }
  if (field !== null) throw source.error('a hash field without a value');
  return hash;
};

export const addScored = (
  source: ElementSource,
  set: SortedSetValue,
  member: Bytes,
  score: number,
  limits: EncodingLimits,
): void => {
  if (Number.isNaN(score)) throw source.error('a score that is not a number');
  if (set.set(member, score, limits) !== 'added') throw source.error('the same sorted set member twice');
};

export const sortedSetOf = (source: ElementSource, words: readonly Bytes[], limits: EncodingLimits): SortedSetValue => {
  const set = new SortedSetValue();
  if (words.length % 2 !== 0) throw source.error('a sorted set member without a score');
  for (let index = 0; index < words.length; index += 2) {
    addScored(source, set, words[index] as Bytes, scoreOf(words[index + 1] as Bytes), limits);
  }
  return set;
};
