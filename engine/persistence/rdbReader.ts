/**
 * Reads an RDB file into a keyspace, in slices. A corrupt file throws an `RdbError` with the offset. The keys read
 * before the error stay in the keyspace, and the caller must discard them.
 * Source: rdb.c of Redis 7.0 (rdbLoadRioWithLoadingCtx), for the format.
 */
import type { Host } from '../host.ts';
import { type Bytes, detach } from '../core/bytes.ts';
import type { Database } from '../keyspace/database.ts';
import { NO_EXPIRY } from '../keyspace/entry.ts';
import type { Keyspace } from '../keyspace/keyspace.ts';
import {
  OPCODE_AUX,
  OPCODE_EOF,
  OPCODE_EXPIRE_MS,
  OPCODE_EXPIRE_SECONDS,
  OPCODE_FREQ,
  OPCODE_FUNCTION2,
  OPCODE_FUNCTION_PRE_GA,
  OPCODE_IDLE,
  OPCODE_MODULE_AUX,
  OPCODE_RESIZE_DB,
  OPCODE_SELECT_DB,
  SIGNATURE_BYTES,
} from './rdbFormat.ts';
import { type RdbError, RdbHeaderError } from './rdbError.ts';
import { RdbInput, type RdbSource } from './rdbInput.ts';
import { readStored, storageOptions } from './rdbValueReader.ts';
import { type Version, snapshotProblem } from '../versions.ts';

export interface RdbReadOptions {
  /** The version of the server that reads the file. */
  readonly version: Version;
  /** Skip keys that had expired by this time. Primaries do so; replicas and AOF preambles keep all keys (null). */
  readonly skipExpiredBeforeMs: number | null;
  /** Called for every expired key that is skipped. */
  readonly expired?: (database: number, key: Bytes) => void;
  readonly checksum: boolean;
  /** Whether the file's keys replace existing keys. Otherwise a duplicate key is an error. */
  readonly merges?: boolean;
  /** Called for each function library, before the keys are read. The libraries are also listed in the result. */
  readonly library?: (code: Bytes) => void;
  /** How much of the file to read between two yields; default: all of it. */
  readonly sliceBytes?: number;
  /** Called with the number of keys loaded since the last call, to account for the time they cost. */
  readonly spend?: (keys: number) => void;
}

export interface EmptyKeys {
  readonly first: readonly Bytes[];
  readonly count: number;
}

/** At most this many empty keys are named in the log. */
const EMPTY_KEYS_NAMED = 10;

/** Logs what Redis logs after loading a file. */
export const logLoaded = (host: Host, { keys, expired, empty, isUnchecked }: RdbContents): void => {
  for (const key of empty.first) host.log('warning', `rdbLoadObject skipping empty key: ${key}`);
  if (isUnchecked) host.log('warning', 'RDB file was saved with checksum disabled: no check performed.');
  const done = `Done loading RDB, keys loaded: ${keys}, keys expired: ${expired}`;
  if (empty.count === 0) host.log('notice', `${done}.`);
  else host.log('warning', `${done}, empty keys skipped: ${empty.count}.`);
};

export interface RdbContents {
  readonly keys: number;
  readonly expired: number;
  /** Keys that were skipped because their collection is empty: the first few, and their number. */
  readonly empty: EmptyKeys;
  /** Whether checksum verification was requested, but the file has no checksum. */
  readonly isUnchecked: boolean;
  /** Auxiliary fields by name: `repl-id`, `repl-offset`, `repl-stream-db`, … */
  readonly auxiliary: ReadonlyMap<Bytes, Bytes>;
  /** The code of function libraries. They replace the existing ones. */
  readonly libraries: readonly Bytes[];
  /** Where the snapshot ends. In an AOF, commands may follow. */
  readonly end: number;
}

/** Loads an RDB file into the keyspace, one slice per `next()`. */
export function* readRdb(source: RdbSource, keyspace: Keyspace, options: RdbReadOptions): Generator<void, RdbContents> {
  const reading = new ItemReader(new RdbInput(source, options.checksum), keyspace, options);
  const { sliceBytes = Infinity } = options;
  let sliceEnd = sliceBytes;
  const spend = (): void => {
    options.spend?.(reading.inSlice);
    reading.inSlice = 0;
  };
  readHeader(reading.input, options.version);
  for (let code = reading.input.byte(); code !== OPCODE_EOF; code = reading.input.byte()) {
    if (!reading.readOpcode(code)) reading.readKey(code);
    if (reading.input.position < sliceEnd) continue;
    spend();
    yield;
    sliceEnd = reading.input.position + sliceBytes;
  }
  reading.input.checkTrailer();
  spend();
  const { keys, expired, empty, auxiliary, libraries, input } = reading;
  return { keys, expired, empty, isUnchecked: input.isUnchecked, auxiliary, libraries, end: input.position };
}

const NO_IDLE = -1;

/** Reads everything between the header and the end: opcodes, and keys with their attributes. */
export class ItemReader {
  readonly input: RdbInput;
  readonly auxiliary: Map<Bytes, Bytes> = new Map();
  readonly libraries: Bytes[] = [];
  keys = 0;
  expired = 0;
  readonly empty: { first: Bytes[]; count: number } = { first: [], count: 0 };
  inSlice = 0;
  private readonly keyspace: Keyspace;
  private readonly storage: ReturnType<typeof storageOptions>;
  readonly options: RdbReadOptions;
  private database: Database;
  /** Attributes of the next key. */
  private expireAtMs = NO_EXPIRY;
  private idleSeconds = NO_IDLE;

  constructor(input: RdbInput, keyspace: Keyspace, options: RdbReadOptions) {
    this.input = input;
    this.keyspace = keyspace;
    // Digests and memory accounting read every value anyway, so collections stay packed only without them.
    this.storage = storageOptions(keyspace.limits, !keyspace.keepsDigest && keyspace.ledger === null);
    this.options = options;
    this.database = keyspace.database(0);
  }

  /** Reads the item that an opcode introduces. Returns false if `code` is a value type rather than an opcode. */
  readOpcode(code: number): boolean {
    const { input, keyspace } = this;
    switch (code) {
      case OPCODE_EXPIRE_MS:
        this.expireAtMs = input.expireTime();
        return true;
      case OPCODE_EXPIRE_SECONDS:
        this.expireAtMs = input.littleEndian(4) * 1000;
        return true;
      // Access frequencies are not used here.
      case OPCODE_FREQ:
        input.byte();
        return true;
      case OPCODE_IDLE:
        this.idleSeconds = input.length();
        return true;
      case OPCODE_RESIZE_DB:
        input.length();
        input.length();
        return true;
      case OPCODE_AUX: {
        const name = input.text();
        this.auxiliary.set(detach(name), detach(input.text()));
        return true;
      }
      case OPCODE_SELECT_DB: {
        const id = input.length();
        if (id >= keyspace.databases.length) throw input.error(`database number ${id} out of range`);
        this.database = keyspace.database(id);
        return true;
      }
      case OPCODE_FUNCTION2: {
        const code = detach(input.text());
        this.libraries.push(code);
        this.options.library?.(code);
        return true;
      }
      case OPCODE_FUNCTION_PRE_GA:
        throw input.error('functions of a release candidate of 7.0 are not read');
      case OPCODE_MODULE_AUX:
        throw input.error('the file holds module data, which is not built');
      default:
        return false;
    }
  }

  readKey(type: number): void {
    const { input, options, database, expireAtMs, idleSeconds } = this;
    const key = input.text();
    const value = readStored(input, type, this.storage);
    this.expireAtMs = NO_EXPIRY;
    this.idleSeconds = NO_IDLE;
    this.inSlice++;
    // Redis skips empty collections too.
    if (value === null) {
      this.empty.count++;
      if (this.empty.count <= EMPTY_KEYS_NAMED) this.empty.first.push(detach(key));
      return;
    }
    if (options.skipExpiredBeforeMs !== null && expireAtMs !== NO_EXPIRY && expireAtMs < options.skipExpiredBeforeMs) {
      this.expired++;
      options.expired?.(database.id, detach(key));
      return;
    }
    if (options.merges === true) database.remove(key);
    const entry = database.add(key, value, expireAtMs);
    if (entry === null) throw input.error('the same key twice');
    if (idleSeconds !== NO_IDLE) entry.accessedMs -= idleSeconds * 1000;
    this.keys++;
  }
}

/** Reads the signature, which ends with the version. */
export const readHeader = (input: RdbInput, reader: Version): void => {
  const signature = input.take(SIGNATURE_BYTES);
  const problem = snapshotProblem(reader, signature);
  if (problem !== null) throw headerError(input, problem);
  input.version = Number(signature.slice(-VERSION_DIGITS));
};

const VERSION_DIGITS = 3;

const headerError = (input: RdbInput, reason: string): RdbError => new RdbHeaderError(reason, input.position, reason);
