/**
 * XTRIM, and the trim options that XADD shares. An approximate or limited trim is propagated as an exact trim, so that
 * replicas with a different block layout remove the same entries. With DELREF and ACKED (Redis 8.2), entries are
 * deleted one at a time: see `streamDelete.ts`.
 * Source: t_stream.c of Redis 7.0 (streamParseAddOrTrimArgsOrReply, streamRewriteTrimArgument, xtrimCommand), for
 * behaviour.
 */
import { type Bytes, bytes } from '../../core/bytes.ts';
import { ID_MAX, compareIds, idText } from '../../keyspace/streamId.ts';
import { StreamValue, type TrimTarget } from '../../keyspace/streamValue.ts';
import { ErrorReply, SYNTAX_ERROR, error } from '../../protocol/reply.ts';
import { isKeyword, readLong, writeCollection } from '../arguments.ts';
import { type Call, type CommandRow, type Handler, ONE_KEY } from '../command.ts';
import { type DeletionPolicy, deleteAs, readDeletionPolicy } from './streamDelete.ts';
import { type Producer, readProducer } from './streamProducerCommands.ts';
import { type IdArgument, cText, readId, readNewEntryId } from './streamArguments.ts';

/** Default limit of an approximate trim in blocks, and the bounds of the resulting number of entries. */
const TRIM_BLOCKS_MAX = 100;
const TRIM_ENTRIES_DEFAULT = 10_000;
const TRIM_ENTRIES_MAX = 1_000_000;

const TWO_STRATEGIES = error('ERR syntax error, MAXLEN and MINID options at the same time are not compatible');
const NEGATIVE_MAXLEN = error('ERR The MAXLEN argument must be >= 0.');
const NEGATIVE_LIMIT = error('ERR The LIMIT argument must be >= 0.');
const LIMIT_ALONE = error('ERR syntax error, LIMIT cannot be used without specifying a trimming strategy');
const NO_STRATEGY = error('ERR syntax error, XTRIM must be called with a trimming strategy');
const EXACT_LIMIT = error('ERR syntax error, LIMIT cannot be used without the special ~ option');

const EQUALS = bytes('=');

export interface TrimOptions {
  /** The MAXLEN or MINID threshold, or null for no trimming. */
  readonly target: TrimTarget | null;
  /** The index of the threshold in argv. */
  readonly targetAt: number;
  readonly wholeBlocks: boolean;
  /** The maximum number of entries to remove, or 0 for no limit. */
  readonly limit: number;
  readonly way: DeletionPolicy;
}

export interface AddOptions {
  readonly trim: TrimOptions;
  readonly makesStream: boolean;
  readonly producer: Producer | null;
  /** The index of the entry ID in argv, or the length of argv if the ID is missing. */
  readonly idAt: number;
  /** The ID that the client specified, or null for `*`. */
  readonly given: IdArgument | null;
}

/** The options that have been read so far. */
interface ParsedOptions {
  target: TrimTarget | null;
  targetAt: number;
  wholeBlocks: boolean;
  limit: number;
  hasLimit: boolean;
  makesStream: boolean;
  producer: Producer | null;
  way: DeletionPolicy | null;
  at: number;
}

const readTarget = (argv: readonly Bytes[], reading: ParsedOptions): ErrorReply | null => {
  if (reading.target !== null) return TWO_STRATEGIES;
  const isLength = isKeyword(argv[reading.at], 'maxlen');
  const sign = cText(argv[reading.at + 1] as Bytes);
  const hasSign = argv.length - reading.at > 2 && (sign === '~' || sign === '=');
  reading.wholeBlocks = hasSign && sign === '~';
  reading.at += hasSign ? 2 : 1;
  const argument = argv[reading.at] as Bytes;
  if (isLength) {
    const length = readLong(argument);
    if (length instanceof ErrorReply) return length;
    if (length < 0) return NEGATIVE_MAXLEN;
    reading.target = { length };
  } else {
    const from = readId(argument);
    if (from instanceof ErrorReply) return from;
    reading.target = { from };
  }
  reading.targetAt = reading.at;
  return null;
};

const readLimit = (argv: readonly Bytes[], reading: ParsedOptions): ErrorReply | null => {
  reading.at++;
  const limit = readLong(argv[reading.at] as Bytes);
  if (limit instanceof ErrorReply) return limit;
  if (limit < 0) return NEGATIVE_LIMIT;
  reading.limit = limit;
  reading.hasLimit = true;
  return null;
};

/** Returns the effective LIMIT. Replicated commands have no limit, because the primary has already applied it. */
const finishLimit = (call: Call, reading: ParsedOptions): number | ErrorReply => {
  if (call.fromStream) return 0;
  if (reading.hasLimit) return reading.wholeBlocks ? reading.limit : EXACT_LIMIT;
  if (!reading.wholeBlocks) return 0;
  const limit = TRIM_BLOCKS_MAX * call.keyspace.limits.streamNodeMaxEntries;
  return limit <= 0 ? TRIM_ENTRIES_DEFAULT : Math.min(limit, TRIM_ENTRIES_MAX);
};

const readOptions = (call: Call, argv: readonly Bytes[], isAdd: boolean): AddOptions | ErrorReply => {
  const reading: ParsedOptions = {
    target: null,
    targetAt: 0,
    wholeBlocks: false,
    limit: 0,
    hasLimit: false,
    makesStream: true,
    producer: null,
    way: null,
    at: 2,
  };
  let given: IdArgument | null = null;
  for (; reading.at < argv.length; reading.at++) {
    const word = argv[reading.at] as Bytes;
    const hasMore = reading.at + 1 < argv.length;
    let problem: ErrorReply | null = null;
    if (isAdd && cText(word) === '*') break;
    const producer =
      isAdd && call.keyspace.version.behaviour.knowsProducers ? readProducer(argv, reading.at, reading.producer) : null;
    if (producer instanceof ErrorReply) return producer;
    if (producer !== null) {
      reading.producer = producer;
      reading.at += producer.id === null ? 1 : 2;
      continue;
    }
    const way =
      reading.way === null && call.keyspace.version.behaviour.deletesAcknowledged
        ? readDeletionPolicy(word)
        : undefined;
    if (way !== undefined) reading.way = way;
    else if (hasMore && (isKeyword(word, 'maxlen') || isKeyword(word, 'minid'))) problem = readTarget(argv, reading);
    else if (hasMore && isKeyword(word, 'limit')) problem = readLimit(argv, reading);
    else if (isAdd && isKeyword(word, 'nomkstream')) reading.makesStream = false;
    else if (isAdd) {
      const id = readNewEntryId(word);
      if (id instanceof ErrorReply) return id;
      given = id;
      break;
    } else return SYNTAX_ERROR;
    if (problem !== null) return problem;
  }
  if (reading.target === null && reading.limit !== 0) return LIMIT_ALONE;
  if (reading.target === null && !isAdd) return NO_STRATEGY;
  const limit = finishLimit(call, reading);
  if (limit instanceof ErrorReply) return limit;
  const { target, targetAt, wholeBlocks, makesStream, producer, way, at } = reading;
  return {
    trim: { target, targetAt, wholeBlocks, limit, way: way ?? 'keepref' },
    makesStream,
    producer,
    idAt: at,
    given,
  };
};

/** Reads XADD's options before the ID. */
export const readAddOptions = (call: Call, argv: readonly Bytes[]): AddOptions | ErrorReply =>
  readOptions(call, argv, true);

/**
 * Trims entry by entry. Stops after the first block that the threshold does not fully cover, even if ACKED kept all of
 * its entries.
 */
const trimOneByOne = (stream: StreamValue, target: TrimTarget, limit: number, way: DeletionPolicy): number => {
  const { maxDeletedId } = stream;
  let deleted = 0;
  for (const block of [...stream.blocks]) {
    if (('length' in target && stream.size <= target.length) || (limit !== 0 && deleted + block.live > limit)) break;
    const goes =
      'length' in target ? stream.size - block.live >= target.length : compareIds(block.lastId, target.from) < 0;
    for (const { id } of block.entries.filter(({ isDeleted }) => !isDeleted)) {
      if (!goes && ('length' in target ? stream.size <= target.length : compareIds(id, target.from) >= 0)) break;
      if (deleteAs(stream, id, way)) deleted++;
    }
    if (!goes) break;
  }
  // Restore `maxDeletedId`, which tracks explicit deletions but not trimming.
  stream.maxDeletedId = maxDeletedId;
  return deleted;
};

/** Trims a stream. Returns the number of removed entries. */
export const trimStream = (
  call: Call,
  key: Bytes,
  stream: StreamValue,
  { target, wholeBlocks, limit, way }: TrimOptions,
): number => {
  if (target === null || (way !== 'keepref' && wholeBlocks && !call.keyspace.version.behaviour.trimsWithReferences))
    return 0;
  const deleted =
    way === 'keepref' ? stream.trim(target, wholeBlocks, limit) : trimOneByOne(stream, target, limit, way);
  if (deleted > 0) call.db.notify('t', 'xtrim', key);
  call.cost(deleted);
  return deleted;
};

/** The arguments with an exact trim instead of an approximate one, for propagation. */
export const exactTrim = (argv: readonly Bytes[], stream: StreamValue, { target, targetAt }: TrimOptions): Bytes[] => {
  const exact = [...argv];
  exact[targetAt - 1] = EQUALS;
  exact[targetAt] =
    target !== null && 'length' in target ? bytes(String(stream.size)) : idText(stream.edge(true)?.id ?? ID_MAX);
  return exact;
};

const xtrim: Handler = (call, argv) => {
  const options = readOptions(call, argv, false);
  if (options instanceof ErrorReply) return options;
  const target = writeCollection(call, argv[1] as Bytes, StreamValue);
  if (target === undefined) return 0;
  if (target instanceof ErrorReply) return target;
  const { entry, value } = target;
  const deleted = trimStream(call, entry.key, value, options.trim);
  if (deleted === 0) return 0;
  if (options.trim.wholeBlocks) call.propagate(exactTrim(argv, value, options.trim));
  call.db.changed(entry);
  call.changed(deleted);
  return deleted;
};

export const streamTrimCommands: readonly CommandRow[] = [
  { name: 'xtrim', arity: -4, flags: ['write'], keys: ONE_KEY, since: '5.0.0', handler: xtrim },
];
