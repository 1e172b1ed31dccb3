/**
 * Types of values. A string is a plain `Bytes`. The others are classes with Redis's encodings, a digest and a copy
 * function. An empty collection is removed from the database, unless it is a stream.
 */
import type { Bytes } from '../core/bytes.ts';
import { HashValue } from './hashValue.ts';
import { ListValue } from './listValue.ts';
import { laneHi, laneLo } from './runningDigest.ts';
import { SetValue } from './setValue.ts';
import type { SortedSetValue } from './sortedSetValue.ts';
import { StreamValue } from './streamValue.ts';

export type Collection = ListValue | SetValue | HashValue | SortedSetValue | StreamValue;
export type Value = Bytes | Collection;

export type TypeName = 'string' | 'list' | 'set' | 'hash' | 'zset' | 'stream';

export const typeName = (value: Value): TypeName => {
  if (typeof value === 'string') return 'string';
  if (value instanceof SetValue) return 'set';
  if (value instanceof HashValue) return 'hash';
  if (value instanceof ListValue) return 'list';
  return value instanceof StreamValue ? 'stream' : 'zset';
};

/** Size limits for the compact encodings, named after the corresponding directives. */
export interface EncodingLimits {
  setMaxIntsetEntries: number;
  hashMaxListpackEntries: number;
  hashMaxListpackValue: number;
  zsetMaxListpackEntries: number;
  zsetMaxListpackValue: number;
  /** Elements per node of a list; -1 to -5 mean 4, 8, 16, 32 or 64 KiB. */
  listMaxListpackSize: number;
  /** Maximum size of a stream node, in bytes. The next field limits its number of entries. 0 means no limit. */
  streamNodeMaxBytes: number;
  streamNodeMaxEntries: number;
  /** HyperLogLogs larger than this are converted to the dense encoding. */
  hllSparseMaxBytes: number;
}

/** Redis's defaults. */
export const ENCODING_LIMITS_DEFAULT: Readonly<EncodingLimits> = {
  setMaxIntsetEntries: 512,
  hashMaxListpackEntries: 512,
  hashMaxListpackValue: 64,
  zsetMaxListpackEntries: 128,
  zsetMaxListpackValue: 64,
  listMaxListpackSize: -2,
  streamNodeMaxBytes: 4096,
  streamNodeMaxEntries: 100,
  hllSparseMaxBytes: 3000,
};

/** Returns an independent copy of a value. Strings are immutable, so they are not copied. */
export const copyValue = (value: Value): Value => (typeof value === 'string' ? value : value.copy());

export const valueDigestLo = (value: Value): number => (typeof value === 'string' ? laneLo(value) : value.digestLo);

export const valueDigestHi = (value: Value): number => (typeof value === 'string' ? laneHi(value) : value.digestHi);
