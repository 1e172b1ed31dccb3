/**
 * Writes a stream as commands for the base of an append-only file: entries, counters, groups and their pending entries.
 * Source: rewriteStreamObject in aof.c of Redis 7.0, for which commands it writes.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import { type StreamConsumer, type StreamGroup, inNameOrder } from '../keyspace/streamGroup.ts';
import { ID_MAX, ID_MIN, idText } from '../keyspace/streamId.ts';
import type { StreamValue } from '../keyspace/streamValue.ts';
import { encodeCommand } from '../protocol/encode.ts';

const command = (...words: readonly (string | Bytes)[]): string => encodeCommand(words as readonly Bytes[]);

const consumerCommands = (key: Bytes, group: StreamGroup, { name, pending }: StreamConsumer): string => {
  if (pending.size === 0) return command('XGROUP', 'CREATECONSUMER', key, group.name, name);
  let text = '';
  for (const { id, deliveredMs, deliveries } of pending.from(ID_MIN)) {
    text += command(
      'XCLAIM',
      key,
      group.name,
      name,
      '0',
      idText(id),
      'TIME',
      String(deliveredMs),
      'RETRYCOUNT',
      String(deliveries),
      'JUSTID',
      'FORCE',
    );
  }
  return text;
};

/** Arguments of the XADD that creates an empty stream. */
const EMPTY_STREAM: readonly Bytes[] = [bytes('MAXLEN'), bytes('0'), bytes('0-1'), bytes('x'), bytes('y')];

export const streamCommandsText = (key: Bytes, stream: StreamValue, hasCounters = true): string => {
  let text = '';
  for (const { id, fields, values } of stream.entries(ID_MIN, ID_MAX, Infinity)) {
    text += command('XADD', key, idText(id), ...fields.flatMap((field, index) => [field, values[index] as Bytes]));
  }
  if (stream.size === 0) text += command('XADD', key, ...EMPTY_STREAM);
  const counters = ['ENTRIESADDED', String(stream.entriesAdded), 'MAXDELETEDID', idText(stream.maxDeletedId)];
  text += command('XSETID', key, idText(stream.lastId), ...(hasCounters ? counters : []));
  for (const group of inNameOrder(stream.groups)) {
    text += command(
      'XGROUP',
      'CREATE',
      key,
      group.name,
      idText(group.lastId),
      ...(hasCounters ? ['ENTRIESREAD', String(group.entriesRead)] : []),
    );
    for (const consumer of inNameOrder(group.consumers)) text += consumerCommands(key, group, consumer);
    for (const { id, deliveries } of group.givenBack) {
      text += command(
        'XNACK',
        key,
        group.name,
        'FAIL',
        'IDS',
        '1',
        idText(id),
        'RETRYCOUNT',
        String(deliveries),
        'FORCE',
      );
    }
  }
  return text + producerCommands(key, stream);
};

const producerCommands = (key: Bytes, { producers }: StreamValue): string => {
  if (producers === null) return '';
  const { durationSeconds, idsMax } = producers.limits;
  let text = command('XCFGSET', key, 'IDMP-DURATION', String(durationSeconds), 'IDMP-MAXSIZE', String(idsMax));
  for (const [name, ids] of producers.byName)
    for (const [id, entry] of ids) text += command('XIDMPRECORD', key, name, id, idText(entry));
  return text;
};
