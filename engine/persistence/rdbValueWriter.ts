/**
 * Writes values as Redis 7.0 stores them: small collections as a single listpack or intset, others element by element.
 * A string that represents an integer is stored as one. Other strings are compressed if that saves space.
 * Source: rdbSaveObject and rdbSaveRawString in rdb.c of Redis 7.0, for the format.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import { parseSafeInteger } from '../core/integers.ts';
import { Packed } from '../keyspace/entry.ts';
import { HashValue } from '../keyspace/hashValue.ts';
import { ListValue } from '../keyspace/listValue.ts';
import { SetValue } from '../keyspace/setValue.ts';
import type { SortedSetValue } from '../keyspace/sortedSetValue.ts';
import { storedScoreText } from '../keyspace/storedScore.ts';
import { StreamValue } from '../keyspace/streamValue.ts';
import type { Value } from '../keyspace/value.ts';
import type { Version } from '../versions.ts';
import { doubleBytes, littleEndian, littleEndian64, littleEndianBig } from './byteOrder.ts';
import { LISTPACK_EMPTY_BYTES, listpackEntry, packEntries } from './listpack.ts';
import { LzfCompressor } from './lzf.ts';
import {
  ENCODED_INT16,
  ENCODED_INT32,
  ENCODED_INT8,
  ENCODED_LZF,
  LENGTH_ENCODED,
  NODE_PACKED,
  TYPE_HASH,
  TYPE_HASH_EXPIRING,
  TYPE_HASH_EXPIRING_VALKEY,
  TYPE_HASH_LISTPACK,
  TYPE_LIST,
  TYPE_LIST_QUICKLIST_2,
  TYPE_SET,
  TYPE_SET_INTSET,
  TYPE_STREAM_LISTPACKS,
  TYPE_STREAM_LISTPACKS_2,
  TYPE_STREAM_LISTPACKS_5,
  TYPE_STRING,
  TYPE_ZSET_2,
  TYPE_ZSET_LISTPACK,
} from './rdbFormat.ts';
import { encodeLength } from './rdbLength.ts';
import { type StreamFormat, streamText } from './streamValueWriter.ts';

/** The minimum length of a string that is compressed, and the minimum number of bytes that compression must save. */
const COMPRESSED_LENGTH_MIN = 21;
const COMPRESSED_GAIN_MIN = 4;

/** The longest string for which the integer encoding is tried. */
const INTEGER_LENGTH_MAX = 11;

/** The maximum list node sizes for `list-max-listpack-size` -1 to -5. `COUNTED_NODE_BYTES` applies to other values. */
const NODE_BYTES: readonly number[] = [4096, 8192, 16384, 32768, 65536];
const COUNTED_NODE_BYTES = 8192;
/** Redis's estimate of an element's size in addition to its text. */
const NODE_ENTRY_OVERHEAD = 8;

export interface ValueWriteOptions {
  /** Whether strings are compressed (`rdbcompression`). */
  readonly compression: boolean;
  /** The size limit of list nodes (`list-max-listpack-size`). */
  readonly listMaxListpackSize: number;
  /** Whether hashes with expiring fields use Valkey's format. Default: Redis's format. */
  readonly isForValkey?: boolean;
  /** The format in which streams are written. Default: the format of Redis 7.0. */
  readonly streamFormat?: StreamFormat;
  /**
   * Whether even small lists, hashes and sorted sets are written element by element, so that Redis 6.2 can read them.
   */
  readonly avoidsListpacks?: boolean;
}

/** The options that depend on the version of the writing server. */
export const valueFormats = ({
  product,
  behaviour,
}: Version): Pick<ValueWriteOptions, 'isForValkey' | 'streamFormat' | 'avoidsListpacks'> => ({
  isForValkey: product === 'valkey',
  streamFormat: behaviour.knowsProducers ? 'whole' : behaviour.countsEntriesRead ? 'counted' : 'plain',
  avoidsListpacks: !behaviour.savesListpacks,
});

const STREAM_TYPES: Readonly<Record<StreamFormat, number>> = {
  plain: TYPE_STREAM_LISTPACKS,
  counted: TYPE_STREAM_LISTPACKS_2,
  whole: TYPE_STREAM_LISTPACKS_5,
};

const encoded = (kind: number): string => String.fromCharCode((LENGTH_ENCODED << 6) | kind);

const encodeInteger = (number: number): string => {
  if (number >= -128 && number <= 127) return encoded(ENCODED_INT8) + littleEndian(number, 1);
  if (number >= -32768 && number <= 32767) return encoded(ENCODED_INT16) + littleEndian(number, 2);
  return encoded(ENCODED_INT32) + littleEndian(number, 4);
};

export class ValueWriter {
  private readonly options: ValueWriteOptions;
  private readonly compressor: LzfCompressor | null;
  private readonly packs: boolean;
  private readonly streamFormat: StreamFormat;

  constructor(options: ValueWriteOptions) {
    this.options = options;
    this.compressor = options.compression ? new LzfCompressor() : null;
    this.packs = options.avoidsListpacks !== true;
    this.streamFormat = options.streamFormat ?? 'counted';
  }

  string(text: Bytes): string {
    const { length } = text;
    if (length <= INTEGER_LENGTH_MAX) {
      const number = parseSafeInteger(text);
      if (number !== null && (number | 0) === number) return encodeInteger(number);
    } else if (length >= COMPRESSED_LENGTH_MIN && this.compressor !== null) {
      const compressed = this.compressor.compress(text, length - COMPRESSED_GAIN_MIN);
      if (compressed !== null) {
        return encoded(ENCODED_LZF) + encodeLength(compressed.length) + encodeLength(length) + compressed;
      }
    }
    return encodeLength(length) + text;
  }

  /** The type code for a value. */
  type(value: Value | Packed): number {
    if (value instanceof Packed) return this.packs ? value.type : this.type(value.open());
    if (typeof value === 'string') return TYPE_STRING;
    if (value instanceof ListValue) return this.packs ? TYPE_LIST_QUICKLIST_2 : TYPE_LIST;
    if (value instanceof SetValue) return value.encoding === 'intset' ? TYPE_SET_INTSET : TYPE_SET;
    if (value instanceof HashValue) return this.hashType(value);
    if (value instanceof StreamValue) return STREAM_TYPES[this.streamFormat];
    return this.packs && value.encoding === 'listpack' ? TYPE_ZSET_LISTPACK : TYPE_ZSET_2;
  }

  private hashType({ earliestMs, encoding }: HashValue): number {
    if (earliestMs !== Infinity)
      return this.options.isForValkey === true ? TYPE_HASH_EXPIRING_VALKEY : TYPE_HASH_EXPIRING;
    return this.packs && encoding === 'listpack' ? TYPE_HASH_LISTPACK : TYPE_HASH;
  }

  /** The encoded value, without its type. */
  value(value: Value | Packed): string {
    if (value instanceof Packed) return this.packs ? this.packed(value) : this.value(value.open());
    if (typeof value === 'string') return this.string(value);
    if (value instanceof ListValue) return this.packs ? this.list(value) : this.plainList(value);
    if (value instanceof SetValue) return this.set(value);
    if (value instanceof StreamValue) return streamText(value, (text) => this.string(text), this.streamFormat);
    return value instanceof HashValue ? this.hash(value) : this.sortedSet(value);
  }

  private packed({ type, pack }: Packed): string {
    return (type === TYPE_LIST_QUICKLIST_2 ? encodeLength(1) + encodeLength(NODE_PACKED) : '') + this.string(pack);
  }

  private plainList(list: ListValue): string {
    let text = encodeLength(list.size);
    for (const part of list.parts()) for (const element of part) text += this.string(element);
    return text;
  }

  private list(list: ListValue): string {
    const fill = this.options.listMaxListpackSize;
    const bytesMax = fill < 0 ? (NODE_BYTES[Math.min(-fill, NODE_BYTES.length) - 1] as number) : COUNTED_NODE_BYTES;
    const countMax = fill < 0 ? Infinity : Math.max(1, fill);
    let text = '';
    let nodes = 0;
    let entries = '';
    let count = 0;
    const endNode = (): void => {
      text += encodeLength(NODE_PACKED) + this.string(packEntries(entries, count));
      nodes++;
      entries = '';
      count = 0;
    };
    for (const part of list.parts()) {
      for (const element of part) {
        const size = LISTPACK_EMPTY_BYTES + entries.length + element.length + NODE_ENTRY_OVERHEAD;
        if (count > 0 && (size > bytesMax || count >= countMax)) endNode();
        entries += listpackEntry(element);
        count++;
      }
    }
    endNode();
    return encodeLength(nodes) + text;
  }

  private set(set: SetValue): string {
    if (set.encoding === 'intset') return this.string(bytes(encodeIntset(set.list())));
    let text = encodeLength(set.size);
    for (const member of set.members.values()) text += this.string(member);
    return text;
  }

  /**
   * Encodes a hash with expiring fields. Redis stores each expiry as 1 plus its offset from the earliest, or 0 for
   * none.
   */
  private expiringHash(hash: HashValue): string {
    const isForValkey = this.options.isForValkey === true;
    const values = hash.values();
    let text = isForValkey ? '' : littleEndian64(hash.earliestMs);
    text += encodeLength(hash.size);
    for (const [index, field] of hash.fields().entries()) {
      const atMs = hash.expiryOf(field);
      const pair = this.string(field) + this.string(values[index] as Bytes);
      text += isForValkey
        ? pair + littleEndianBig(BigInt(atMs ?? -1))
        : encodeLength(atMs === null ? 0 : atMs - hash.earliestMs + 1) + pair;
    }
    return text;
  }

  private hash(hash: HashValue): string {
    if (hash.earliestMs !== Infinity) return this.expiringHash(hash);
    const fields = hash.fields();
    const values = hash.values();
    let text = '';
    if (this.packs && hash.encoding === 'listpack') {
      for (let index = 0; index < fields.length; index++) {
        text += listpackEntry(fields[index] as Bytes) + listpackEntry(values[index] as Bytes);
      }
      return this.string(packEntries(text, fields.length * 2));
    }
    for (let index = 0; index < fields.length; index++) {
      text += this.string(fields[index] as Bytes) + this.string(values[index] as Bytes);
    }
    return encodeLength(fields.length) + text;
  }

  private sortedSet(set: SortedSetValue): string {
    const items = set.slice();
    let text = '';
    if (this.packs && set.encoding === 'listpack') {
      for (const { member, score } of items)
        text += listpackEntry(member) + listpackEntry(bytes(storedScoreText(score)));
      return this.string(packEntries(text, items.length * 2));
    }
    // Highest score first, as in Redis: each element is then inserted at the front when the file is loaded.
    for (const { member, score } of items.reverse()) text += this.string(member) + doubleBytes(score);
    return encodeLength(items.length) + text;
  }
}

/** Encodes an intset: the member width, the count, then the members, all little-endian. `members` must be sorted. */
const encodeIntset = (members: readonly Bytes[]): string => {
  const numbers = members.map((member) => BigInt(member));
  const fits = (bits: number): boolean => numbers.every((number) => BigInt.asIntN(bits, number) === number);
  const width = fits(16) ? 2 : fits(32) ? 4 : 8;
  let text = littleEndian(width, 4) + littleEndian(numbers.length, 4);
  for (const number of numbers) text += width === 8 ? littleEndianBig(number) : littleEndian(Number(number), width);
  return text;
};
