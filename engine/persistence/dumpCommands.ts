/**
 * DUMP and RESTORE: a value as RDB files store it, followed by version and checksum.
 * Source: dumpCommand, restoreCommand and verifyDumpPayload in cluster.c of Redis 7.0, for behaviour.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import { Crc64 } from '../core/crc64.ts';
import { isKeyword, readInt64 } from '../commands/arguments.ts';
import { type Call, type CommandRow, type Handler, ONE_KEY } from '../commands/command.ts';
import { isAlreadyPast, msText, storedMs } from '../commands/keys/expireTime.ts';
import type { Keyspace } from '../keyspace/keyspace.ts';
import type { Value } from '../keyspace/value.ts';
import { ErrorReply, OK, type Reply, SYNTAX_ERROR, error } from '../protocol/reply.ts';
import { ENGINE_DEFAULT_VERSION, type Version, acceptsPayload } from '../versions.ts';
import { littleEndian, readLittleEndian } from './byteOrder.ts';
import { RdbError } from './rdbError.ts';
import { RdbInput } from './rdbInput.ts';
import { readValue } from './rdbValueReader.ts';
import { ValueWriter, valueFormats } from './rdbValueWriter.ts';

const VERSION_BYTES = 2;
/** The size of the checksum at the end of a DUMP payload. */
export const CHECKSUM_BYTES = 8;
const FOOTER_BYTES: number = VERSION_BYTES + CHECKSUM_BYTES;

const BUSY_KEY = error('BUSYKEY Target key name already exists.');
const INVALID_TTL = error('ERR Invalid TTL value, must be >= 0');
const INVALID_IDLE_TIME = error('ERR Invalid IDLETIME value, must be >= 0');
const INVALID_FREQUENCY = error('ERR Invalid FREQ value, must be >= 0 and <= 255');
const WRONG_FOOTER = error('ERR DUMP payload version or checksum are wrong');
const BAD_DATA = error('ERR Bad data format');

const ABSTTL = bytes('ABSTTL');

const checksum = (text: Bytes): Bytes => {
  const crc = new Crc64();
  crc.update(text);
  return crc.digest();
};

/** Appends version and checksum to a body. */
export const sealPayload = (body: Bytes, version: Version = ENGINE_DEFAULT_VERSION): Bytes => {
  const checked = bytes(body + littleEndian(version.snapshots.payload, VERSION_BYTES));
  return bytes(checked + checksum(checked));
};

/** A value in the format of DUMP and RESTORE. */
export const dumpPayload = (value: Value, { limits: { listMaxListpackSize }, version }: Keyspace): Bytes => {
  const writer = new ValueWriter({ compression: true, listMaxListpackSize, ...valueFormats(version) });
  return sealPayload(bytes(String.fromCharCode(writer.type(value)) + writer.value(value)), version);
};

const dump: Handler = (call, argv) => {
  const value = call.db.lookupRead(argv[1] as Bytes)?.value;
  return value === undefined ? null : dumpPayload(value, call.keyspace);
};

interface RestoreOptions {
  replaces: boolean;
  isAbsolute: boolean;
  idleSeconds: bigint | null;
  frequency: bigint | null;
}

const readOptions = (argv: readonly Bytes[]): RestoreOptions | ErrorReply => {
  const options: RestoreOptions = { replaces: false, isAbsolute: false, idleSeconds: null, frequency: null };
  for (let index = 4; index < argv.length; index++) {
    const hasMore = index + 1 < argv.length;
    if (isKeyword(argv[index], 'replace')) options.replaces = true;
    else if (isKeyword(argv[index], 'absttl')) options.isAbsolute = true;
    else if (isKeyword(argv[index], 'idletime') && hasMore && options.frequency === null) {
      const idle = readInt64(argv[++index] as Bytes);
      if (idle instanceof ErrorReply) return idle;
      if (idle < 0n) return INVALID_IDLE_TIME;
      options.idleSeconds = idle;
    } else if (isKeyword(argv[index], 'freq') && hasMore && options.idleSeconds === null) {
      const frequency = readInt64(argv[++index] as Bytes);
      if (frequency instanceof ErrorReply) return frequency;
      if (frequency < 0n || frequency > 255n) return INVALID_FREQUENCY;
      options.frequency = frequency;
    } else return SYNTAX_ERROR;
  }
  return options;
};

/** Returns a DUMP payload without its footer, or null if its RDB version or checksum is wrong. */
export const openPayload = (payload: Bytes, { skipsChecksums, version }: Keyspace): Bytes | null => {
  const end = payload.length - FOOTER_BYTES;
  if (end < 0 || !acceptsPayload(version, readLittleEndian(payload, end, VERSION_BYTES))) return null;
  const checked = bytes(payload.slice(0, end + VERSION_BYTES));
  return skipsChecksums || payload.endsWith(checksum(checked)) ? bytes(payload.slice(0, end)) : null;
};

const readBody = (call: Call, body: Bytes): Value | null => {
  const source = { size: body.length, read: (from: number, length: number) => bytes(body.slice(from, from + length)) };
  const input = new RdbInput(source, false);
  try {
    return readValue(input, input.byte(), call.keyspace.limits);
  } catch (failure) {
    if (!(failure instanceof RdbError)) throw failure;
    return null;
  }
};

const restore: Handler = (call, argv): Reply => {
  const key = argv[1] as Bytes;
  const options = readOptions(argv);
  if (options instanceof ErrorReply) return options;
  const looksFirst = !options.replaces || call.keyspace.version.behaviour.expiresBeforeRestore;
  if (looksFirst && call.db.lookupWrite(key) !== undefined && !options.replaces) return BUSY_KEY;
  const ttl = readInt64(argv[2] as Bytes);
  if (ttl instanceof ErrorReply) return ttl;
  if (ttl < 0n) return INVALID_TTL;
  const body = openPayload(argv[3] as Bytes, call.keyspace);
  if (body === null) return WRONG_FOOTER;
  const value = readBody(call, body);
  if (value === null) return BAD_DATA;
  call.cost(Math.ceil(body.length / 64));
  const when = ttl === 0n || options.isAbsolute ? ttl : ttl + BigInt(call.nowMs);
  const isPast = when !== 0n && isAlreadyPast(call, when);
  const replaced = options.replaces && call.db.remove(key, false, !isPast);
  if (isPast) {
    if (replaced) {
      call.db.notify('g', 'del', key);
      call.changed(1);
      call.propagate([call.keyspace.deletionNames.serverDel, key]);
    }
    return OK;
  }
  const entry = call.db.put(key, value);
  if (when !== 0n) {
    call.db.setExpiry(entry, storedMs(when));
    if (!options.isAbsolute && call.keyspace.version.behaviour.replicatesAbsoluteExpiry)
      call.propagate([argv[0] as Bytes, key, msText(when), ...argv.slice(3), ABSTTL]);
  }
  const { lfu } = call.keyspace;
  if (lfu !== null && options.frequency !== null) entry.accessedMs = lfu.packed(Number(options.frequency), call.nowMs);
  if (lfu === null && options.idleSeconds !== null) entry.accessedMs = call.nowMs - Number(options.idleSeconds) * 1000;
  call.db.notify('g', 'restore', key);
  call.changed(1);
  return OK;
};

export const dumpCommands: readonly CommandRow[] = [
  { name: 'dump', arity: 2, flags: ['readonly'], keys: ONE_KEY, since: '2.6.0', handler: dump },
  { name: 'restore', arity: -4, flags: ['write', 'denyoom'], keys: ONE_KEY, since: '2.6.0', handler: restore },
  {
    name: 'restore-asking',
    arity: -4,
    flags: ['write', 'denyoom', 'asking'],
    keys: ONE_KEY,
    since: '3.0.0',
    handler: restore,
  },
];
