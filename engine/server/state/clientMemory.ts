/**
 * Estimates a client's memory in redis-server: query buffer, arguments, MULTI queue, subscriptions and output.
 * Source: getClientMemoryUsage and readQueryFromClient in networking.c, multiStateMemOverhead in multi.c of Redis 7.0.
 */
import type { Client, Transaction } from '../../commands/client.ts';
import { allocated } from '../../keyspace/memoryEstimate.ts';

const CLIENT_BYTES = 768;
const POINTER_BYTES = 8;
const LIST_NODE_BYTES = 24;
const WATCHED_KEY_BYTES = 56;
const QUEUED_COMMAND_BYTES = 24;
const TABLE_ENTRY_BYTES = 24;
const TABLE_SLOTS_MIN = 4;
const RADIX_NODE_BYTES = 32;
/** The number of bytes that Redis reads from a socket in one call. */
const READ_BYTES = 16_384;
const TEXT_HEADER_BYTES = 6;
/** The memory of an empty query buffer. */
const UNUSED_INPUT_BYTES = 8;
/** The idle time after which Redis frees the unused part of a client's query buffer. */
const IDLE_SECONDS_MAX = 2;

export interface ClientMemory {
  /** The bytes used in the query buffer. `inputFree` is its unused capacity. */
  readonly input: number;
  readonly inputFree: number;
  /** The size in bytes of the arguments of the request that is being parsed or executed. */
  readonly words: number;
  /** The size in bytes of the commands queued by MULTI. */
  readonly queued: number;
  readonly total: number;
}

const lengthOf = (words: readonly string[]): number => words.reduce((sum, word) => sum + word.length, 0);

const tableBytes = (size: number): number => {
  if (size === 0) return 0;
  let slots = TABLE_SLOTS_MIN;
  while (slots < size) slots *= 2;
  return size * TABLE_ENTRY_BYTES + slots * POINTER_BYTES;
};

/** Returns the allocated size of a client's query buffer, and its free space. */
const inputBuffer = (client: Client, used: number, nowMs: number): { readonly size: number; readonly free: number } => {
  const idleSeconds = Math.floor(nowMs / 1000) - Math.floor(client.lastInteractionMs / 1000);
  if (idleSeconds > IDLE_SECONDS_MAX)
    return { size: used === 0 ? UNUSED_INPUT_BYTES : allocated(used + TEXT_HEADER_BYTES), free: 0 };
  const isUnused = used === 0 && client.lastCommand === 'NULL';
  if (isUnused) return { size: UNUSED_INPUT_BYTES, free: UNUSED_INPUT_BYTES / 2 };
  const usual = allocated(READ_BYTES + TEXT_HEADER_BYTES);
  const size = used + TEXT_HEADER_BYTES <= usual ? usual : allocated(used + READ_BYTES + TEXT_HEADER_BYTES);
  return { size, free: size - TEXT_HEADER_BYTES - used };
};

/** Returns the size of a transaction's queue, measuring only the commands added since the last call. */
const queuedBytes = (transaction: Transaction): number => {
  const measured = (transaction.measured ??= { commands: 0, bytes: 0 });
  for (const argv of transaction.queue.slice(measured.commands))
    measured.bytes += lengthOf(argv) + argv.length * POINTER_BYTES;
  measured.commands = transaction.queue.length;
  return measured.bytes;
};

export const clientMemory = (client: Client, nowMs: number): ClientMemory => {
  const { decoder, outputMemory, request, subscriptions, tracking, transaction } = client;
  const input = request === null ? decoder.unparsed : decoder.held;
  const buffer = inputBuffer(client, input, nowMs);
  const words = request ?? (client.blocked !== null && 'argv' in client.blocked ? client.blocked.argv : decoder.begun);
  const wordBytes = lengthOf(words);
  const queue = transaction?.queue ?? [];
  const queued = transaction === null ? 0 : queuedBytes(transaction);
  let queueCapacity = queue.length === 0 ? 0 : 2;
  while (queueCapacity < queue.length) queueCapacity *= 2;
  // Once one watched key has changed, the client's watches no longer need memory.
  const watched = client.dirty ? 0 : client.watched.length;
  const listens =
    subscriptions === null
      ? 0
      : tableBytes(subscriptions.channel.size) +
        tableBytes(subscriptions.shard.size) +
        subscriptions.pattern.size * LIST_NODE_BYTES;
  const prefixes =
    tracking === null || tracking.prefixes.length === 0
      ? 0
      : (1 + tracking.prefixes.filter((prefix) => prefix !== '').length) * RADIX_NODE_BYTES;
  const total =
    CLIENT_BYTES +
    buffer.size +
    outputMemory.bufferBytes +
    outputMemory.bytes +
    wordBytes +
    words.length * POINTER_BYTES +
    queued +
    queueCapacity * QUEUED_COMMAND_BYTES +
    watched * WATCHED_KEY_BYTES +
    listens +
    prefixes;
  return { input, inputFree: buffer.free, words: wordBytes, queued, total };
};

/** Updates a client's `countedBytes` and returns the increase. Replicas count as 0: they use the replication buffer. */
export const countClient = (client: Client, nowMs: number): number => {
  const before = client.countedBytes;
  client.countedBytes = client.kind === 'replica' ? 0 : clientMemory(client, nowMs).total;
  return client.countedBytes - before;
};
