/**
 * Commands for keys of any type: existence, names, copying, whole databases.
 * Source: db.c of Redis 7.0, for behaviour.
 */
import { type Bytes, bytes } from '../../core/bytes.ts';
import { scanDown } from '../../core/indexedSet.ts';
import type { Database } from '../../keyspace/database.ts';
import { type Entry, NO_EXPIRY } from '../../keyspace/entry.ts';
import { type Value, copyValue, typeName } from '../../keyspace/value.ts';
import { UNLINK } from '../../keyspace/keyspace.ts';
import { ErrorReply, NO_SUCH_KEY, OK, SYNTAX_ERROR, Status, error } from '../../protocol/reply.ts';
import { isKeyword, peekEntry, readLong } from '../arguments.ts';
import { ALL_KEYS, type Call, type CommandRow, type Handler, type KeyRange, NO_KEYS, ONE_KEY } from '../command.ts';
import { globMatch } from '../glob.ts';
import { objectCommands } from './object.ts';
import { readCursor, readScanOptions, scanMatches } from './scan.ts';

const SAME_OBJECT = error('ERR source and destination objects are the same');
const DATABASE_OUT_OF_RANGE = error('ERR DB index is out of range');

const NO_TYPE = new Status('none');

/** The number of random picks that RANDOMKEY tries before it searches the whole database. */
const RANDOM_KEY_TRIES_MAX = 100;

const removing =
  (isUnlink: boolean): Handler =>
  (call, argv) => {
    const isLazy = isUnlink || call.keyspace.deletionNames.userDel === UNLINK;
    let removed = 0;
    for (let index = 1; index < argv.length; index++) {
      const key = argv[index] as Bytes;
      // On a primary this lookup deletes an expired key, which then does not count. On a writable replica it counts.
      call.db.has(key);
      if (!call.db.remove(key, isLazy)) continue;
      call.db.notify('g', 'del', key);
      removed++;
    }
    if (removed > 0) call.changed(removed);
    return removed;
  };

const exists: Handler = (call, argv) => {
  let found = 0;
  for (let index = 1; index < argv.length; index++) if (peekEntry(call, argv[index] as Bytes) !== undefined) found++;
  return found;
};

const touch: Handler = (call, argv) => {
  let found = 0;
  for (let index = 1; index < argv.length; index++) {
    if (call.db.lookupRead(argv[index] as Bytes) !== undefined) found++;
  }
  return found;
};

const type: Handler = (call, argv) => {
  const entry = peekEntry(call, argv[1] as Bytes);
  return entry === undefined ? NO_TYPE : new Status(typeName(entry.value));
};

const keys: Handler = (call, argv) => {
  const pattern = argv[1] as Bytes;
  const out: Bytes[] = [];
  const all = pattern === '*';
  for (const entry of call.db.entries()) {
    if ((all || globMatch(pattern, entry.key)) && !call.db.isExpired(entry) && !call.db.isImported(entry.key))
      out.push(entry.key);
  }
  call.cost(call.db.size);
  return out;
};

const scan: Handler = (call, argv) => {
  const cursor = readCursor(argv[1] as Bytes);
  if (cursor instanceof ErrorReply) return cursor;
  const options = readScanOptions(call, argv, 'scan');
  if (options instanceof ErrorReply) return options;
  const found: Entry[] = [];
  const next = scanDown(call.db.entries(), cursor, options.count, (entry) => found.push(entry));
  call.cost(found.length);
  const out: Bytes[] = [];
  // Filter after the scan, because checking an expired key may delete it and change the list.
  for (const entry of found) {
    if (!scanMatches(options, entry.key) || call.db.isImported(entry.key)) continue;
    // Checking the type counts as a keyspace hit or miss.
    const isThere = options.type === null ? call.db.has(entry.key) : peekEntry(call, entry.key) !== undefined;
    if (isThere && (options.type === null || isKeyword(options.type, typeName(entry.value)))) out.push(entry.key);
  }
  return [bytes(String(next)), out];
};

const randomkey: Handler = (call) => {
  const { db } = call;
  for (let tries = 0; tries < RANDOM_KEY_TRIES_MAX; tries++) {
    const entry = db.randomEntry(call.random);
    if (entry === undefined) return null;
    if (!db.isImported(entry.key) && db.has(entry.key)) return entry.key;
  }
  // On a replica all keys may have expired. In that case, return an expired key.
  const visible = db.entries().filter(({ key }) => !db.isImported(key));
  if (visible.length === 0) return null;
  return (visible.find((entry) => !db.isExpired(entry)) ?? visible[call.random.below(visible.length)])?.key ?? null;
};

/** Stores a value under another key, with its expiry and encoding. */
const storeLike = (
  db: Database,
  key: Bytes,
  value: Value,
  like: Readonly<Pick<Entry, 'expireAtMs' | 'form'>>,
): void => {
  const entry = db.put(key, value);
  entry.form = like.form;
  if (like.expireAtMs !== NO_EXPIRY) db.setExpiry(entry, like.expireAtMs);
};

const renameAs =
  (onlyIfNew: boolean): Handler =>
  (call, argv) => {
    const from = argv[1] as Bytes;
    const to = argv[2] as Bytes;
    const source = call.db.lookupWrite(from);
    if (source === undefined) return NO_SUCH_KEY;
    if (from === to) return onlyIfNew ? 0 : OK;
    const target = call.db.lookupWrite(to);
    if (target !== undefined && onlyIfNew) return 0;
    // The target is removed first, so that it counts as new for blocked clients.
    if (target !== undefined) call.db.remove(to);
    call.db.remove(from);
    storeLike(call.db, to, source.value, source);
    call.db.notify('g', 'rename_from', from);
    call.db.notify('g', 'rename_to', to);
    call.changed(1);
    return onlyIfNew ? 1 : OK;
  };

/** The database whose number is the argument. */
const readDatabase = (call: Call, argument: Bytes): Database | ErrorReply => {
  const id = readLong(argument);
  if (id instanceof ErrorReply) return id;
  return call.keyspace.databases[id] ?? DATABASE_OUT_OF_RANGE;
};

const move: Handler = (call, argv) => {
  const key = argv[1] as Bytes;
  const target = readDatabase(call, argv[2] as Bytes);
  if (target instanceof ErrorReply) return target;
  if (target === call.db) return SAME_OBJECT;
  const source = call.db.lookupWrite(key);
  if (source === undefined || target.lookupWrite(key) !== undefined) return 0;
  call.db.remove(key);
  storeLike(target, key, source.value, source);
  call.db.notify('g', 'move_from', key);
  target.notify('g', 'move_to', key);
  call.changed(1);
  return 1;
};

const copy: Handler = (call, argv) => {
  const from = argv[1] as Bytes;
  const to = argv[2] as Bytes;
  let target: Database | ErrorReply = call.db;
  let replaces = false;
  for (let index = 3; index < argv.length; index++) {
    if (isKeyword(argv[index], 'replace')) {
      replaces = true;
    } else if (isKeyword(argv[index], 'db') && index + 1 < argv.length) {
      target = readDatabase(call, argv[++index] as Bytes);
      if (target instanceof ErrorReply) return target;
    } else {
      return SYNTAX_ERROR;
    }
  }
  if (target === call.db && from === to) return SAME_OBJECT;
  const source = call.db.lookupRead(from);
  if (source === undefined) return 0;
  if (target.lookupWrite(to) !== undefined) {
    if (!replaces) return 0;
    target.remove(to);
  }
  storeLike(target, to, copyValue(source.value), source);
  target.notify('g', 'copy_to', to);
  call.changed(1);
  return 1;
};

const dbsize: Handler = (call) => call.db.visibleSize + call.keyspace.ballastKeys(call.db);

/** Parses the ASYNC or SYNC option of a flush. Returns whether to flush lazily, or null for a syntax error. */
const readFlushMode = (argv: readonly Bytes[], byDefault: boolean): boolean | null => {
  if (argv.length === 1) return byDefault;
  if (argv.length > 2) return null;
  return isKeyword(argv[1], 'async') ? true : isKeyword(argv[1], 'sync') ? false : null;
};

/** Empties one database, or all (-1). Returns the number of keys removed, or an error. */
export const flush = (call: Call, argv: readonly Bytes[], database: number): number | ErrorReply => {
  const isLazy = readFlushMode(argv, call.keyspace.flushesLazily);
  if (isLazy === null) return SYNTAX_ERROR;
  // Always propagated, because the replicas' databases may not be empty.
  call.propagate(argv);
  return call.keyspace.flush(database, isLazy);
};

const flushdb: Handler = (call, argv) => {
  const removed = flush(call, argv, call.db.id);
  if (typeof removed !== 'number') return removed;
  call.changed(removed);
  return OK;
};

const swapdb: Handler = (call, argv) => {
  const first = readLong(argv[1] as Bytes);
  if (first instanceof ErrorReply) return error('ERR invalid first DB index');
  const second = readLong(argv[2] as Bytes);
  if (second instanceof ErrorReply) return error('ERR invalid second DB index');
  const count = call.keyspace.databases.length;
  if (first < 0 || second < 0 || first >= count || second >= count) return DATABASE_OUT_OF_RANGE;
  if (first !== second) call.keyspace.swap(first, second);
  call.changed(1);
  return OK;
};

const TWO_KEYS: KeyRange = { first: 1, last: 2, step: 1 };
const WRITE = ['write'] as const;
const WRITE_FAST = ['write', 'fast'] as const;
const READ = ['readonly'] as const;
const READ_FAST = ['readonly', 'fast'] as const;
const ARBITRARY = ['readonly', 'touches_arbitrary_keys'] as const;

export const keyCommands: readonly CommandRow[] = [
  { name: 'del', arity: -2, flags: WRITE, keys: ALL_KEYS, since: '1.0.0', handler: removing(false) },
  { name: 'unlink', arity: -2, flags: WRITE_FAST, keys: ALL_KEYS, since: '4.0.0', handler: removing(true) },
  { name: 'exists', arity: -2, flags: READ_FAST, keys: ALL_KEYS, since: '1.0.0', handler: exists },
  { name: 'touch', arity: -2, flags: READ_FAST, keys: ALL_KEYS, since: '3.2.1', handler: touch },
  { name: 'type', arity: 2, flags: READ_FAST, keys: ONE_KEY, since: '1.0.0', handler: type },
  { name: 'keys', arity: 2, flags: READ, keys: NO_KEYS, since: '1.0.0', handler: keys },
  { name: 'scan', arity: -2, flags: ARBITRARY, keys: NO_KEYS, since: '2.8.0', handler: scan },
  { name: 'randomkey', arity: 1, flags: ARBITRARY, keys: NO_KEYS, since: '1.0.0', handler: randomkey },
  { name: 'rename', arity: 3, flags: WRITE, keys: TWO_KEYS, since: '1.0.0', handler: renameAs(false) },
  { name: 'renamenx', arity: 3, flags: WRITE_FAST, keys: TWO_KEYS, since: '1.0.0', handler: renameAs(true) },
  { name: 'move', arity: 3, flags: WRITE_FAST, keys: ONE_KEY, since: '1.0.0', handler: move },
  { name: 'copy', arity: -3, flags: ['write', 'denyoom'], keys: TWO_KEYS, since: '6.2.0', handler: copy },
  { name: 'dbsize', arity: 1, flags: READ_FAST, keys: NO_KEYS, since: '1.0.0', handler: dbsize },
  { name: 'flushdb', arity: -1, flags: WRITE, keys: NO_KEYS, since: '1.0.0', handler: flushdb },
  { name: 'swapdb', arity: 3, flags: WRITE_FAST, keys: NO_KEYS, since: '4.0.0', handler: swapdb },
  ...objectCommands,
];
