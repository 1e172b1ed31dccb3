/**
 * SET, GETEX and other string commands with an expiry. Expiry times are propagated as absolute times, so that replicas
 * that apply them later get the same result.
 * Source: setGenericCommand and getexCommand in t_string.c of Redis 7.0, for behaviour; replies of Redis 8.8.0.
 */
import { type Bytes, bytes, detach } from '../../core/bytes.ts';
import { type Entry, NO_EXPIRY } from '../../keyspace/entry.ts';
import { ErrorReply, OK, type Reply, SYNTAX_ERROR, WRONG_TYPE } from '../../protocol/reply.ts';
import { isKeyword } from '../arguments.ts';
import { type Call, type CommandRow, ONE_KEY } from '../command.ts';
import {
  EX,
  type ExpiryForm,
  PX,
  PXAT,
  deleteAlreadyExpired,
  expiryForm,
  isAlreadyPast,
  msText,
  readExpiry,
  storedMs,
} from '../keys/expireTime.ts';
import { type ValueCondition, comparisonKeyword, holdsFor, isMetByMissingKey } from './valueConditions.ts';

const SET = bytes('SET');
const PERSIST = bytes('PERSIST');
const PXAT_WORD = bytes('PXAT');
const PX_WORD = bytes('PX');
const PEXPIRE = bytes('PEXPIRE');
const PEXPIREAT = bytes('PEXPIREAT');

/** The options after SET's value or GETEX's key. */
interface SetOptions {
  condition: 'nx' | 'xx' | null;
  /** The IFEQ, IFNE, IFDEQ or IFDNE condition, which applies in addition to `condition`. */
  comparison: ValueCondition | null;
  returnsOld: boolean;
  keepsTtl: boolean;
  persists: boolean;
  form: ExpiryForm | null;
  expiry: Bytes | null;
}

const NO_OPTIONS: Readonly<SetOptions> = {
  condition: null,
  comparison: null,
  returnsOld: false,
  keepsTtl: false,
  persists: false,
  form: null,
  expiry: null,
};

/** Which value conditions SET accepts. Valkey has only IFEQ, and does not allow it together with NX or XX. */
type ComparisonDialect = 'redis' | 'valkey' | null;

/** Reads the options from index `from` on. Returns null if one is unknown or conflicts with another. */
const readOptions = (
  argv: readonly Bytes[],
  from: number,
  command: 'set' | 'getex',
  comparesAs: ComparisonDialect = null,
): Readonly<SetOptions> | null => {
  if (argv.length === from) return NO_OPTIONS;
  const options: SetOptions = { ...NO_OPTIONS };
  for (let index = from; index < argv.length; index++) {
    const form = expiryForm(argv[index] as Bytes);
    const word = comparesAs === null ? undefined : comparisonKeyword(argv[index]);
    if (word !== undefined) {
      const { condition, comparison } = options;
      const operand = argv[++index];
      if (condition !== null || operand === undefined) return null;
      if (
        comparesAs === 'valkey'
          ? comparison !== null || word !== 'ifeq'
          : comparison !== null && comparison.word !== word
      )
        return null;
      options.comparison = { word, operand };
    } else if (form !== undefined) {
      // The same unit may be repeated, but not combined with another.
      if (options.keepsTtl || options.persists || (options.form !== null && options.form !== form)) return null;
      if (++index >= argv.length) return null;
      options.form = form;
      options.expiry = argv[index] as Bytes;
    } else if (!readFlag(argv[index] as Bytes, options, command)) {
      return null;
    }
  }
  return comparesAs === 'valkey' && options.comparison !== null && options.condition !== null ? null : options;
};

const readFlag = (argument: Bytes, options: SetOptions, command: 'set' | 'getex'): boolean => {
  if (command === 'getex') {
    if (!isKeyword(argument, 'persist') || options.form !== null) return false;
    options.persists = true;
    return true;
  }
  if (isKeyword(argument, 'nx') && options.condition !== 'xx') options.condition = 'nx';
  else if (isKeyword(argument, 'xx') && options.condition !== 'nx') options.condition = 'xx';
  else if (isKeyword(argument, 'get')) options.returnsOld = true;
  else if (isKeyword(argument, 'keepttl') && options.form === null) options.keepsTtl = true;
  else return false;
  return true;
};

/** Returns the duration that Redis 6.2 replicates for a relative expiry, or null if the absolute time is replicated. */
const replicatedDuration = (call: Call, form: ExpiryForm | null, when: bigint): Bytes | null =>
  form?.isRelative === true && !call.keyspace.version.behaviour.replicatesAbsoluteExpiry
    ? msText(when - BigInt(call.nowMs))
    : null;

/** The expiry option of a replicated SET. */
const expiryOption = (call: Call, form: ExpiryForm | null, when: bigint): readonly Bytes[] => {
  const duration = replicatedDuration(call, form, when);
  return duration === null ? [PXAT_WORD, msText(when)] : [PX_WORD, duration];
};

const set = (call: Call, argv: readonly Bytes[]): Reply => {
  const key = argv[1] as Bytes;
  const value = argv[2] as Bytes;
  const { comparesEqual, comparesValues, freesPastForServer, keepsPxat, keepsSetWord, setsNothingPast } =
    call.keyspace.version.behaviour;
  const options = readOptions(argv, 3, 'set', comparesValues ? 'redis' : comparesEqual ? 'valkey' : null);
  if (options === null) return SYNTAX_ERROR;
  if (options.returnsOld && options.condition === 'nx' && !call.keyspace.version.behaviour.hasRedis7Commands)
    return SYNTAX_ERROR;
  let when: bigint | null = null;
  if (options.form !== null) {
    const expiry = readExpiry(call, options.expiry as Bytes, options.form, 'set');
    if (expiry instanceof ErrorReply) return expiry;
    when = expiry;
  }
  const old = call.db.lookupWrite(key);
  if (options.returnsOld) call.db.countRead(key, old !== undefined);
  if (options.returnsOld && old !== undefined && typeof old.value !== 'string') return WRONG_TYPE;
  const oldValue = options.returnsOld && old !== undefined ? (old.value as Bytes) : null;
  if (options.condition !== null && (options.condition === 'nx') === (old !== undefined)) {
    return options.returnsOld ? oldValue : null;
  }
  if (options.comparison !== null) {
    if (old !== undefined && typeof old.value !== 'string') return WRONG_TYPE;
    const holds =
      old === undefined ? isMetByMissingKey(options.comparison) : holdsFor(old.value as Bytes, options.comparison);
    if (holds instanceof ErrorReply) return holds;
    if (!holds) return options.returnsOld ? oldValue : null;
  }
  if (when !== null && setsNothingPast && isAlreadyPast(call, when)) {
    if (old !== undefined)
      deleteAlreadyExpired(call, key, freesPastForServer ? call.keyspace.deletionNames.serverDel : undefined);
    return options.returnsOld ? oldValue : OK;
  }
  const entry = call.db.put(key, detach(value), options.keepsTtl, old);
  call.db.notify('$', 'set', key);
  call.changed(1);
  if (when !== null) {
    call.db.setExpiry(entry, storedMs(when));
    call.db.notify('g', 'expire', key);
    const word = keepsSetWord && argv.length === 5 ? (argv[0] as Bytes) : SET;
    if (options.form !== PXAT || !keepsPxat)
      call.propagate([word, key, value, ...expiryOption(call, options.form, when)]);
  }
  if (!options.returnsOld) return OK;
  // Propagate without GET, because replicas do not need the old value. A SET with an expiry was handled above.
  if (when === null) call.propagate(argv.filter((argument, index) => index < 3 || !isKeyword(argument, 'get')));
  return oldValue;
};

const setWithExpiry = (call: Call, argv: readonly Bytes[], form: ExpiryForm, commandName: string): Reply => {
  const key = argv[1] as Bytes;
  const value = argv[3] as Bytes;
  const when = readExpiry(call, argv[2] as Bytes, form, commandName);
  if (when instanceof ErrorReply) return when;
  // If the key has expired, this deletes it.
  call.db.lookupWrite(key);
  call.db.setExpiry(call.db.put(key, detach(value)), storedMs(when));
  call.db.notify('$', 'set', key);
  call.db.notify('g', 'expire', key);
  call.changed(1);
  call.propagate([SET, key, value, ...expiryOption(call, form, when)]);
  return OK;
};

const setex = (call: Call, argv: readonly Bytes[]): Reply => setWithExpiry(call, argv, EX, 'setex');

const psetex = (call: Call, argv: readonly Bytes[]): Reply => setWithExpiry(call, argv, PX, 'psetex');

const setnx = (call: Call, argv: readonly Bytes[]): Reply => {
  const key = argv[1] as Bytes;
  if (call.db.lookupWrite(key) !== undefined) return 0;
  call.db.put(key, detach(argv[2] as Bytes));
  call.db.notify('$', 'set', key);
  call.changed(1);
  return 1;
};

const getset = (call: Call, argv: readonly Bytes[]): Reply => {
  const key = argv[1] as Bytes;
  const old = call.db.lookupWrite(key)?.value;
  call.db.countRead(key, old !== undefined);
  if (old !== undefined && typeof old !== 'string') return WRONG_TYPE;
  call.db.put(key, detach(argv[2] as Bytes));
  call.db.notify('$', 'set', key);
  call.changed(1);
  call.propagate([SET, key, argv[2] as Bytes]);
  return old ?? null;
};

/** Looks up an unexpired key for writing. As with a read, a writable replica does not delete an expired key. */
const lookupAsReader = ({ db }: Call, key: Bytes): Entry | undefined => (db.has(key) ? db.lookupWrite(key) : undefined);

const getdel = (call: Call, argv: readonly Bytes[]): Reply => {
  const key = argv[1] as Bytes;
  const old = lookupAsReader(call, key)?.value;
  call.db.countRead(key, old !== undefined);
  if (old !== undefined && typeof old !== 'string') return WRONG_TYPE;
  // A writable replica also deletes a key that has expired.
  if (!call.db.remove(key)) return null;
  call.db.notify('g', 'del', key);
  call.changed(1);
  call.propagate([call.keyspace.deletionNames.userDel, key]);
  return old ?? null;
};

const getex = (call: Call, argv: readonly Bytes[]): Reply => {
  const key = argv[1] as Bytes;
  const options = readOptions(argv, 2, 'getex');
  if (options === null) return SYNTAX_ERROR;
  const entry = lookupAsReader(call, key);
  call.db.countRead(key, entry !== undefined);
  if (entry === undefined) return null;
  const value = entry.value;
  if (typeof value !== 'string') return WRONG_TYPE;
  if (options.form !== null) {
    const when = readExpiry(call, options.expiry as Bytes, options.form, 'getex');
    if (when instanceof ErrorReply) return when;
    if (!options.form.isRelative && isAlreadyPast(call, when)) {
      deleteAlreadyExpired(call, key);
    } else {
      call.db.setExpiry(entry, storedMs(when));
      call.db.notify('g', 'expire', key);
      const duration = replicatedDuration(call, options.form, when);
      call.propagate(duration === null ? [PEXPIREAT, key, msText(when)] : [PEXPIRE, key, duration]);
      call.changed(1);
    }
  } else if (options.persists && entry.expireAtMs !== NO_EXPIRY) {
    call.db.setExpiry(entry, NO_EXPIRY);
    call.db.notify('g', 'persist', key);
    call.changed(1);
    call.propagate([PERSIST, key]);
  }
  return value;
};

const WRITE = ['write', 'denyoom'] as const;
const WRITE_FAST = ['write', 'denyoom', 'fast'] as const;
const TAKE_FAST = ['write', 'fast'] as const;

export const stringSetCommands: readonly CommandRow[] = [
  { name: 'set', arity: -3, flags: WRITE, keys: ONE_KEY, since: '1.0.0', handler: set },
  { name: 'setnx', arity: 3, flags: WRITE_FAST, keys: ONE_KEY, since: '1.0.0', handler: setnx },
  { name: 'setex', arity: 4, flags: WRITE, keys: ONE_KEY, since: '2.0.0', handler: setex },
  { name: 'psetex', arity: 4, flags: WRITE, keys: ONE_KEY, since: '2.6.0', handler: psetex },
  { name: 'getset', arity: 3, flags: WRITE_FAST, keys: ONE_KEY, since: '1.0.0', handler: getset },
  { name: 'getdel', arity: 2, flags: TAKE_FAST, keys: ONE_KEY, since: '6.2.0', handler: getdel },
  { name: 'getex', arity: -2, flags: TAKE_FAST, keys: ONE_KEY, since: '6.2.0', handler: getex },
];
