/**
 * Writes a data set as commands, in chunks, from a snapshot: the base of the append-only file if `aof-use-rdb-preamble`
 * is off.
 * Source: aof.c of Redis 7.0 (rewriteAppendOnlyFileRio), for which commands it writes.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import { Packed } from '../keyspace/entry.ts';
import { HashValue } from '../keyspace/hashValue.ts';
import { ListValue } from '../keyspace/listValue.ts';
import { SetValue } from '../keyspace/setValue.ts';
import type { Snapshot, SnapshotItem } from '../keyspace/snapshot.ts';
import type { SortedSetValue } from '../keyspace/sortedSetValue.ts';
import { StreamValue } from '../keyspace/streamValue.ts';
import type { Value } from '../keyspace/value.ts';
import { doubleText } from '../protocol/decimalText.ts';
import { encodeCommand } from '../protocol/encode.ts';
import { streamCommandsText } from './streamRewrite.ts';

/** At most this many elements go into one command. */
const ITEMS_PER_COMMAND = 64;
/** Approximate size of a chunk. */
const CHUNK_BYTES = 16384;

/**
 * Yields the base file in chunks, starting with the annotations in `head`, and closes the snapshot. With `hasCounters`,
 * streams include the counters that Redis 7.0 added.
 */
export function* writeAofBase(snapshot: Snapshot, head: Bytes, hasCounters = true): Generator<Bytes, void> {
  const libraries = snapshot.libraries.map((code) => encodeCommand([bytes('FUNCTION'), bytes('LOAD'), code]));
  let text: string = head + libraries.join('');
  try {
    for (const { database, keys } of snapshot.sizes) {
      if (keys === 0) continue;
      text += encodeCommand([bytes('SELECT'), bytes(String(database))]);
      for (const item of snapshot.items(database)) {
        text += itemCommands(item, hasCounters);
        if (text.length < CHUNK_BYTES) continue;
        yield bytes(text);
        text = '';
      }
    }
  } finally {
    snapshot.close();
  }
  yield bytes(text);
}

const itemCommands = (item: SnapshotItem, hasCounters: boolean): string => {
  const text = valueCommands(item.key, item.value instanceof Packed ? item.value.open() : item.value, hasCounters);
  if (item.expireAtMs < 0) return text;
  return text + encodeCommand([bytes('PEXPIREAT'), item.key, bytes(String(item.expireAtMs))]);
};

const valueCommands = (key: Bytes, value: Value, hasCounters: boolean): string => {
  if (typeof value === 'string') return encodeCommand([bytes('SET'), key, value]);
  if (value instanceof ListValue) return batchedCommands('RPUSH', key, value.slice(0, value.size), 1);
  if (value instanceof SetValue) return batchedCommands('SADD', key, value.list(), 1);
  if (value instanceof StreamValue) return streamCommandsText(key, value, hasCounters);
  return value instanceof HashValue
    ? batchedCommands('HMSET', key, hashArguments(value), 2) + fieldExpiries(key, value)
    : batchedCommands('ZADD', key, sortedSetArguments(value), 2);
};

const hashArguments = (hash: HashValue): Bytes[] => {
  const values = hash.values();
  return hash.fields().flatMap((field, index) => [field, values[index] as Bytes]);
};

const fieldExpiries = (key: Bytes, hash: HashValue): string => {
  if (hash.earliestMs === Infinity) return '';
  return hash
    .fields()
    .map((field) => {
      const atMs = hash.expiryOf(field);
      return atMs === null
        ? ''
        : encodeCommand([bytes('HPEXPIREAT'), key, bytes(String(atMs)), bytes('FIELDS'), bytes('1'), field]);
    })
    .join('');
};

const sortedSetArguments = (set: SortedSetValue): Bytes[] =>
  set.slice().flatMap(({ member, score }) => [bytes(doubleText(score)), member]);

/** Splits a long command into commands of at most `ITEMS_PER_COMMAND` elements, each of `width` arguments. */
const batchedCommands = (name: string, key: Bytes, words: readonly Bytes[], width: number): string => {
  let text = '';
  const step = ITEMS_PER_COMMAND * width;
  for (let at = 0; at < words.length; at += step) {
    text += encodeCommand([bytes(name), key, ...words.slice(at, at + step)]);
  }
  return text;
};
