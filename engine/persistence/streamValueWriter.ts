/**
 * Writes a stream as Redis 6.2, 7.0 or 8.8 stores it: its blocks as listpacks by ID, its counters and its groups;
 * then its producers. A block's listpack begins with its counts and field names; entries with the same fields do not
 * repeat them.
 * Source: rdbSaveObject, rdbSaveStreamPEL and rdbSaveStreamConsumers in rdb.c, streamAppendItem in t_stream.c of Redis
 * 7.0, for the format.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import { type StreamBlock, type StreamEntry, entryParts } from '../keyspace/streamBlock.ts';
import { type PendingEntry, type StreamConsumer, type StreamGroup, inNameOrder } from '../keyspace/streamGroup.ts';
import { ID_MIN, type StreamId, type Wide, difference, rawId } from '../keyspace/streamId.ts';
import { PRODUCER_LIMITS_DEFAULT, StreamProducers } from '../keyspace/streamProducers.ts';
import type { StreamValue } from '../keyspace/streamValue.ts';
import { littleEndian64, littleEndianBig } from './byteOrder.ts';
import { listpackEntry, packEntries } from './listpack.ts';
import { LENGTH_64_BIT, STREAM_ENTRY_DELETED, STREAM_ENTRY_SAME_FIELDS } from './rdbFormat.ts';
import { encodeLength } from './rdbLength.ts';

/** Encodes a string as the value writer does. */
type WriteString = (text: Bytes) => string;

/** The RDB stream format: `plain` for Redis 6.2, `counted` with the counters of 7.0, `whole` with all fields of 8.8. */
export type StreamFormat = 'plain' | 'counted' | 'whole';

const integer = (value: Wide): string => listpackEntry(bytes(String(value)));

const texts = (all: readonly Bytes[]): string => {
  let text = '';
  for (const one of all) text += listpackEntry(one);
  return text;
};

/** Encodes a 64-bit integer as an RDB length. A counter of -1 is written in two's complement. */
const wide = (value: Wide): string =>
  typeof value === 'number' && value >= 0
    ? encodeLength(value)
    : String.fromCharCode(LENGTH_64_BIT) + bigEndian64(BigInt(value));

const bigEndian64 = (value: bigint): string => [...littleEndianBig(value)].reverse().join('');

const entryText = (block: StreamBlock, { id, fields, values, isDeleted }: StreamEntry): string => {
  const hasOwnFields = fields !== block.fields;
  let text =
    integer((isDeleted ? STREAM_ENTRY_DELETED : 0) | (hasOwnFields ? 0 : STREAM_ENTRY_SAME_FIELDS)) +
    integer(difference(block.id.ms, id.ms)) +
    integer(difference(block.id.seq, id.seq));
  if (hasOwnFields) {
    text += integer(fields.length);
    for (const [index, field] of fields.entries()) text += listpackEntry(field) + listpackEntry(values[index] as Bytes);
  } else text += texts(values);
  return text + integer(entryParts(fields.length, hasOwnFields));
};

/** Encodes a stream block as a listpack. */
export const packBlock = (block: StreamBlock): Bytes => {
  let text =
    integer(block.live) + integer(block.deleted) + integer(block.fields.length) + texts(block.fields) + integer(0);
  // Besides the field names, the block's header has four elements: two counts, the field count and a terminator.
  let elements = 4 + block.fields.length;
  for (const entry of block.entries) {
    text += entryText(block, entry);
    elements += entryParts(entry.fields.length, entry.fields !== block.fields) + 1;
  }
  return packEntries(text, elements);
};

const idLengths = ({ ms, seq }: StreamId): string => wide(ms) + wide(seq);

const pendingText = ({ id, deliveredMs, deliveries }: PendingEntry): string =>
  rawId(id) + littleEndian64(deliveredMs) + wide(deliveries);

const consumerText = (
  { name, seenMs, activeMs, pending }: StreamConsumer,
  string: WriteString,
  isWhole: boolean,
): string => {
  let text =
    string(name) + littleEndian64(seenMs) + (isWhole ? littleEndian64(activeMs) : '') + encodeLength(pending.size);
  for (const { id } of pending.from(ID_MIN)) text += rawId(id);
  return text;
};

const groupText = (group: StreamGroup, string: WriteString, format: StreamFormat): string => {
  const isWhole = format === 'whole';
  let text = string(group.name) + idLengths(group.lastId);
  if (format !== 'plain') text += wide(group.entriesRead);
  text += encodeLength(group.pending.size);
  for (const entry of group.pending.from(ID_MIN)) text += pendingText(entry);
  text += encodeLength(group.consumers.size);
  for (const consumer of inNameOrder(group.consumers)) text += consumerText(consumer, string, isWhole);
  if (isWhole) text += encodeLength(group.givenBack.size) + [...group.givenBack].map(({ id }) => rawId(id)).join('');
  return text;
};

const producersText = ({ limits, byName, added, duplicates }: StreamProducers, string: WriteString): string => {
  let text = encodeLength(limits.durationSeconds) + encodeLength(limits.idsMax) + encodeLength(byName.size);
  for (const [name, ids] of byName) {
    text += string(name) + encodeLength(ids.size);
    for (const [id, entry] of ids) text += string(id) + idLengths(entry);
  }
  return text + wide(added) + wide(duplicates);
};

/** Encodes a stream, without its type code. */
export const streamText = (stream: StreamValue, string: WriteString, format: StreamFormat): string => {
  let text = encodeLength(stream.blocks.length);
  for (const block of stream.blocks) text += string(rawId(block.id)) + string(packBlock(block));
  text += encodeLength(stream.size) + idLengths(stream.lastId);
  if (format !== 'plain')
    text += idLengths(stream.firstId) + idLengths(stream.maxDeletedId) + wide(stream.entriesAdded);
  text += encodeLength(stream.groups.size);
  for (const group of inNameOrder(stream.groups)) text += groupText(group, string, format);
  return format === 'whole'
    ? text + producersText(stream.producers ?? new StreamProducers(PRODUCER_LIMITS_DEFAULT), string)
    : text;
};
