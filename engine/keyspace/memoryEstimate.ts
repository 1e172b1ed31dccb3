/**
 * Estimates how much memory a key would use in Redis, which the JavaScript heap does not reveal. It uses the sizes of
 * Redis's structures and allocator, so that MEMORY USAGE and `maxmemory` are comparable. The result is exact for
 * strings, small collections and sets. Skiplist node heights are random in Redis, so their average is used.
 *
 * Invariant: equal entries have equal estimates. At most `samples` elements are examined, or all if `samples` is 0.
 * Source: objectComputeSize in object.c of Redis 7.0, and jemalloc's size classes.
 */
import { grainBytes } from '../core/ballast.ts';
import type { Bytes } from '../core/bytes.ts';
import { parseInt64 } from '../core/integers.ts';
import type { Entry } from './entry.ts';
import { HashValue } from './hashValue.ts';
import { ListValue } from './listValue.ts';
import { SetValue } from './setValue.ts';
import { SortedSetValue } from './sortedSetValue.ts';
import { streamBytes } from './streamMemory.ts';
import type { Value } from './value.ts';

/** Default number of elements that MEMORY USAGE examines. */
export const SAMPLES_DEFAULT = 5;

const OBJECT_BYTES = 16;
const DICT_BYTES = 56;
const DICT_ENTRY_BYTES = 24;
const POINTER_BYTES = 8;
const QUICKLIST_BYTES = 40;
const QUICKLIST_NODE_BYTES = 40;
/** Default capacity of a quicklist node. */
const QUICKLIST_NODE_CONTENT_BYTES = 8192;
const INTSET_HEADER_BYTES = 8;
const SORTED_SET_BYTES = 16 + 32 + DICT_BYTES + 640;
/** The size of a skiplist node of average height. Each additional level occurs in one node out of four. */
const SKIPLIST_NODE_BYTES = 53;
const LISTPACK_HEADER_BYTES = 7;
const SHORT_TEXT_MAX = 31;
const EMBEDDED_LENGTH_MAX = 44;

/** Size of the block that the allocator returns: 8, steps of 16 up to 128, then four sizes per doubling. */
export const allocated = (size: number): number => {
  if (size <= 8) return 8;
  if (size <= 128) return Math.ceil(size / 16) * 16;
  let step = 32;
  while (size > step * 8) step *= 2;
  return Math.ceil(size / step) * step;
};

const textBytes = (length: number): number =>
  allocated(length + 1 + (length <= SHORT_TEXT_MAX ? 1 : length < 256 ? 3 : length < 65_536 ? 5 : 9));

const stringBytes = (value: Bytes): number => {
  if (value.length === 1 && grainBytes(value.charCodeAt(0)) > 0) return grainBytes(value.charCodeAt(0));
  if (value.length <= 20 && parseInt64(value) !== null) return OBJECT_BYTES;
  if (value.length <= EMBEDDED_LENGTH_MAX) return allocated(OBJECT_BYTES + 3 + value.length + 1);
  return OBJECT_BYTES + textBytes(Math.max(value.length, SHORT_TEXT_MAX + 1));
};

/** Returns the size of a listpack element, including its trailing length field. */
const packedBytes = (element: Bytes): number => {
  const number = element.length <= 20 ? parseInt64(element) : null;
  if (number !== null) {
    const size = number < 0n ? -number : number;
    if (number >= 0n && size < 128n) return 2;
    if (size < 4096n) return 3;
    if (size < 32_768n) return 4;
    if (size < 8_388_608n) return 5;
    return size < 2_147_483_648n ? 6 : 10;
  }
  const { length } = element;
  return length + (length < 64 ? 2 : length < 4096 ? 4 : 10);
};

/** Extrapolates the total size of `size` elements from the sample `items`. */
const sampled = <Item>(items: readonly Item[], size: number, weigh: (item: Item) => number): number => {
  let sum = 0;
  for (const item of items) sum += weigh(item);
  return items.length === 0 ? 0 : Math.floor((sum / items.length) * size);
};

/** Returns the size of a hash table's bucket array, whose length is rounded up to a power of two. */
const tableBytes = (size: number): number => {
  let slots = 4;
  while (slots < size) slots *= 2;
  return slots * POINTER_BYTES;
};

const nodesFor = (packed: number): number => Math.max(1, Math.ceil(packed / QUICKLIST_NODE_CONTENT_BYTES));

/** Estimates the number of quicklist nodes in a list. */
export const listNodes = (list: ListValue): number =>
  nodesFor(sampled(list.slice(0, Math.min(SAMPLES_DEFAULT, list.size)), list.size, packedBytes));

const listBytes = (list: ListValue, count: number): number => {
  const packed = sampled(list.slice(0, count), list.size, packedBytes);
  const nodes = nodesFor(packed);
  const each = allocated(Math.ceil(packed / nodes) + LISTPACK_HEADER_BYTES);
  return OBJECT_BYTES + QUICKLIST_BYTES + nodes * (QUICKLIST_NODE_BYTES + each);
};

const setBytes = (set: SetValue, count: number): number => {
  const members = set.members.values().slice(0, count);
  if (set.encoding === 'intset') {
    const width = members.some((member) => member.length > 9) ? 8 : members.some((member) => member.length > 4) ? 4 : 2;
    return OBJECT_BYTES + allocated(INTSET_HEADER_BYTES + set.size * width);
  }
  return (
    OBJECT_BYTES +
    DICT_BYTES +
    tableBytes(set.size) +
    sampled(members, set.size, (member) => DICT_ENTRY_BYTES + textBytes(member.length))
  );
};

const hashBytes = (hash: HashValue, count: number): number => {
  const contents = hash.values();
  const pairs = hash
    .fields()
    .slice(0, count)
    .map((field, place): readonly [Bytes, Bytes] => [field, contents[place] as Bytes]);
  if (hash.encoding === 'listpack') {
    return (
      OBJECT_BYTES +
      allocated(
        LISTPACK_HEADER_BYTES + sampled(pairs, hash.size, ([field, value]) => packedBytes(field) + packedBytes(value)),
      )
    );
  }
  return (
    OBJECT_BYTES +
    DICT_BYTES +
    tableBytes(hash.size) +
    sampled(pairs, hash.size, ([field, value]) => DICT_ENTRY_BYTES + textBytes(field.length) + textBytes(value.length))
  );
};

const sortedSetBytes = (set: SortedSetValue, count: number): number => {
  const items = set.slice(0, Math.min(count, set.size));
  if (set.encoding === 'listpack') {
    return (
      OBJECT_BYTES +
      allocated(
        LISTPACK_HEADER_BYTES +
          sampled(items, set.size, ({ member, score }) => packedBytes(member) + packedBytes(String(score) as Bytes)),
      )
    );
  }
  return (
    OBJECT_BYTES +
    SORTED_SET_BYTES +
    tableBytes(set.size) +
    sampled(items, set.size, ({ member }) => DICT_ENTRY_BYTES + SKIPLIST_NODE_BYTES + textBytes(member.length))
  );
};

/** Size of a value, including its object. */
const valueBytes = (value: Value, samples: number): number => {
  const count = samples === 0 ? Number.MAX_SAFE_INTEGER : samples;
  if (typeof value === 'string') return stringBytes(value);
  if (value instanceof ListValue) return listBytes(value, Math.min(count, value.size));
  if (value instanceof SetValue) return setBytes(value, count);
  if (value instanceof HashValue) return hashBytes(value, count);
  return value instanceof SortedSetValue ? sortedSetBytes(value, count) : OBJECT_BYTES + streamBytes(value, count);
};

/** Size of a key: its name, its value, and its entries in the database's tables. */
export const entryBytes = (entry: Readonly<Entry>, samples: number = SAMPLES_DEFAULT): number =>
  DICT_ENTRY_BYTES +
  textBytes(entry.key.length) +
  valueBytes(entry.value, samples) +
  (entry.expiryPlace < 0 ? 0 : DICT_ENTRY_BYTES);

/** Size of a database's tables for a number of keys, and of keys with an expiry. */
export const tablesBytes = (keys: number, expiring: number): number =>
  (keys === 0 ? 0 : tableBytes(keys)) + (expiring === 0 ? 0 : tableBytes(expiring));
