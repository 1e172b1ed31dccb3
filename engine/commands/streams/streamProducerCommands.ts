/**
 * Idempotent stream producers: the IDMP options of XADD, and XCFGSET and XIDMPRECORD, which configure and restore the
 * tracked IDs. With IDMPAUTO, the idempotent ID is a hash of the entry's content. Source: replies of Redis 8.8.0.
 */
import { type Bytes, bytes, join } from '../../core/bytes.ts';
import { sha1 } from '../../core/sha.ts';
import type { Keyspace } from '../../keyspace/keyspace.ts';
import { StreamProducers } from '../../keyspace/streamProducers.ts';
import { StreamValue } from '../../keyspace/streamValue.ts';
import { ErrorReply, NO_SUCH_KEY, OK, SYNTAX_ERROR, error } from '../../protocol/reply.ts';
import { isKeyword, readInt64, writeCollection } from '../arguments.ts';
import { type CommandRow, type Handler, ONE_KEY } from '../command.ts';
import { readId } from './streamArguments.ts';

const NO_PRODUCER = error('ERR syntax error, IDMP requires a non-empty producer ID');
const NO_PRODUCER_AUTO = error('ERR syntax error, IDMPAUTO requires a non-empty producer ID');
const NO_ID = error('ERR syntax error, IDMP requires a non-empty idempotent ID');
const TWICE = error('ERR syntax error, IDMP/IDMPAUTO specified multiple times');
const NOTHING = error('ERR At least one parameter must be specified');
const WRONG_DURATION = error('ERR IDMP-DURATION must be between 1 and 86400 seconds');
const WRONG_SIZE = error('ERR IDMP-MAXSIZE must be between 1 and 10000 entries');
const NO_RECORDED_PRODUCER = error('ERR producer ID must be non-empty');
const NO_RECORDED_ID = error('ERR idempotent ID must be non-empty');
const NO_MESSAGE = error('ERR No such message in stream');

const DURATION_MAX = 86_400n;
const SIZE_MAX = 10_000n;
const AUTO_BYTES = 16;

export interface Producer {
  readonly name: Bytes;
  /** The idempotent ID, or null with IDMPAUTO, which derives the ID from the entry's content. */
  readonly id: Bytes | null;
}

/** Parses `IDMP producer id` or `IDMPAUTO producer` at index `at`. Returns null if neither option is there. */
export const readProducer = (
  argv: readonly Bytes[],
  at: number,
  known: Producer | null,
): Producer | ErrorReply | null => {
  const isAuto = isKeyword(argv[at], 'idmpauto');
  if (!isAuto && !isKeyword(argv[at], 'idmp')) return null;
  if (known !== null) return TWICE;
  const [name, id] = argv.slice(at + 1);
  if (name === undefined || (!isAuto && id === undefined)) return null;
  if (name.length === 0) return isAuto ? NO_PRODUCER_AUTO : NO_PRODUCER;
  if (!isAuto && id?.length === 0) return NO_ID;
  return { name, id: isAuto ? null : (id as Bytes) };
};

export const idOf = ({ id }: Producer, words: readonly Bytes[]): Bytes =>
  id ?? bytes(sha1(join(words.map((word) => bytes(`${word.length}:${word}`)))).slice(0, AUTO_BYTES));

export const producersOf = (stream: StreamValue, keyspace: Keyspace): StreamProducers => {
  stream.producers ??= new StreamProducers(keyspace.producerLimits);
  return stream.producers;
};

const xcfgset: Handler = (call, argv) => {
  let duration: bigint | null = null;
  let size: bigint | null = null;
  const target = writeCollection(call, argv[1] as Bytes, StreamValue);
  if (target === undefined) return NO_SUCH_KEY;
  if (target instanceof ErrorReply) return target;
  if (argv.length === 2) return NOTHING;
  for (let at = 2; at < argv.length; at += 2) {
    const value = argv[at + 1];
    if (value === undefined) return SYNTAX_ERROR;
    if (!isKeyword(argv[at], 'idmp-duration') && !isKeyword(argv[at], 'idmp-maxsize')) return SYNTAX_ERROR;
    const number = readInt64(value);
    if (number instanceof ErrorReply) return number;
    if (isKeyword(argv[at], 'idmp-duration')) {
      if (number < 1n || number > DURATION_MAX) return WRONG_DURATION;
      duration = number;
    } else {
      if (number < 1n || number > SIZE_MAX) return WRONG_SIZE;
      size = number;
    }
  }
  const producers = producersOf(target.value, call.keyspace);
  const { durationSeconds, idsMax } = producers.limits;
  if (producers.configure({ durationSeconds: Number(duration ?? durationSeconds), idsMax: Number(size ?? idsMax) })) {
    call.db.changed(target.entry);
    call.changed(1);
  }
  return OK;
};

const xidmprecord: Handler = (call, argv) => {
  if (argv[2]?.length === 0) return NO_RECORDED_PRODUCER;
  if (argv[3]?.length === 0) return NO_RECORDED_ID;
  const id = readId(argv[4] as Bytes);
  if (id instanceof ErrorReply) return id;
  const target = writeCollection(call, argv[1] as Bytes, StreamValue);
  if (target === undefined) return NO_SUCH_KEY;
  if (target instanceof ErrorReply) return target;
  if (!target.value.has(id)) return NO_MESSAGE;
  const producers = producersOf(target.value, call.keyspace);
  if (producers.find(argv[2] as Bytes, argv[3] as Bytes) !== undefined) return OK;
  producers.add(argv[2] as Bytes, argv[3] as Bytes, id);
  call.db.changed(target.entry);
  call.changed(1);
  return OK;
};

export const streamProducerCommands: readonly CommandRow[] = [
  { name: 'xcfgset', arity: -2, flags: ['write', 'fast'], keys: ONE_KEY, since: '8.6.0', handler: xcfgset },
  {
    name: 'xidmprecord',
    arity: 5,
    flags: ['write', 'denyoom', 'fast'],
    keys: ONE_KEY,
    since: '8.6.2',
    handler: xidmprecord,
  },
];
