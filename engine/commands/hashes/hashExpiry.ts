/**
 * The hash field expiry commands. Expiries are propagated as absolute times. A time in the past deletes the field,
 * which is propagated as HDEL.
 * Source: t_hash.c of Redis 7.4 (hexpireGenericCommand, httlGenericCommand, hpersistCommand), for behaviour.
 */
import { type Bytes, bytes } from '../../core/bytes.ts';
import type { HashValue } from '../../keyspace/hashValue.ts';
import { ErrorReply, type Reply } from '../../protocol/reply.ts';
import { type Writable, finishChange, isKeyword } from '../arguments.ts';
import { type Call, type CommandRow, type Handler, ONE_KEY } from '../command.ts';
import { EX, EXAT, type ExpiryForm, PX, PXAT, isAlreadyPast, msText } from '../keys/expireTime.ts';
import {
  type ConditionalFields,
  NOT_ABOVE_ZERO,
  fieldArguments,
  readConditionalFields,
  readFieldExpiry,
  readFields,
} from './fieldArguments.ts';
import { readHash, writeHash } from './hashAccess.ts';

export const HDEL: Bytes = bytes('HDEL');
const HPEXPIREAT = bytes('HPEXPIREAT');
const HPERSIST = bytes('HPERSIST');

const NO_FIELD = -2;
const NO_EXPIRY = -1;
const NOT_MET = 0;
const DONE = 1;
const REMOVED = 2;

const CONDITIONS = ['nx', 'xx', 'gt', 'lt'] as const;
type Condition = (typeof CONDITIONS)[number];

/** Whether the NX, XX, GT or LT condition is met. A field without an expiry counts as having an infinite TTL. */
const holds = (condition: Condition | null, before: number | null, when: number): boolean => {
  switch (condition) {
    case 'nx':
      return before === null;
    case 'xx':
      return before !== null;
    case 'gt':
      return before !== null && when > before;
    case 'lt':
      return before === null || when < before;
    case null:
      return true;
  }
};

const expireAs =
  (name: string, form: ExpiryForm): Handler =>
  (call, argv) => {
    const key = argv[1] as Bytes;
    const target = writeHash(call, key);
    if (target instanceof ErrorReply) return target;
    const when = readFieldExpiry(call, argv[2] as Bytes, form, name);
    if (when instanceof ErrorReply) return when;
    const request = call.keyspace.version.behaviour.placesFieldsAnywhere
      ? readConditionalFields(argv, CONDITIONS)
      : readLastFields(argv);
    if (request instanceof ErrorReply) return request;
    const { fields, condition } = request;
    return target === undefined ? fields.map(() => NO_FIELD) : expireFields(call, target, fields, condition, when);
  };

const readLastFields = (argv: readonly Bytes[]): ConditionalFields<Condition> | ErrorReply => {
  const condition = CONDITIONS.find((word) => isKeyword(argv[3], word)) ?? null;
  const fields = readFields(argv, condition === null ? 3 : 4, NOT_ABOVE_ZERO);
  return fields instanceof ErrorReply ? fields : { fields, condition };
};

export const expireFields = (
  call: Call,
  target: Writable<HashValue>,
  fields: readonly Bytes[],
  condition: Condition | null,
  when: bigint,
): readonly number[] => {
  const {
    value: hash,
    entry: { key },
  } = target;
  const isPast = isAlreadyPast(call, when);
  const done: Bytes[] = [];
  const answers = fields.map((field) => {
    if (!hash.has(field)) return NO_FIELD;
    if (!holds(condition, hash.expiryOf(field), Number(when))) return NOT_MET;
    done.push(field);
    if (isPast) hash.delete(field);
    else hash.setExpiry(field, Number(when));
    return isPast ? REMOVED : DONE;
  });
  if (done.length === 0) {
    call.propagate();
    return answers;
  }
  call.changed(done.length);
  finishExpiry(call, target, isPast ? 'hdel' : 'hexpire');
  call.propagate(isPast ? [HDEL, key, ...done] : [HPEXPIREAT, key, msText(when), ...fieldArguments(done)]);
  return answers;
};

export const finishExpiry = (call: Call, target: Writable<HashValue>, event: string): void => {
  finishChange(call, target, 'h', event);
  call.db.watchFields(target.entry.key, target.value);
};

const ttlAs =
  (show: (atMs: number, nowMs: number) => number): Handler =>
  (call, argv) => {
    const hash = readHash(call, argv[1] as Bytes);
    if (hash instanceof ErrorReply) return hash;
    const fields = readFields(argv, 2);
    if (fields instanceof ErrorReply) return fields;
    return fields.map((field) => {
      if (hash === undefined || !hash.has(field)) return NO_FIELD;
      const atMs = hash.expiryOf(field);
      return atMs === null ? NO_EXPIRY : show(atMs, call.nowMs);
    });
  };

const inSeconds = (durationMs: number): number => Math.ceil(durationMs / 1000);

const persist: Handler = (call, argv): Reply => {
  const target = writeHash(call, argv[1] as Bytes);
  if (target instanceof ErrorReply) return target;
  const fields = readFields(argv, 2);
  if (fields instanceof ErrorReply) return fields;
  return target === undefined ? fields.map(() => NO_FIELD) : persistFields(call, target, fields);
};

export const persistFields = (call: Call, target: Writable<HashValue>, fields: readonly Bytes[]): readonly number[] => {
  const {
    value: hash,
    entry: { key },
  } = target;
  const done: Bytes[] = [];
  const answers = fields.map((field) => {
    if (!hash.has(field)) return NO_FIELD;
    if (hash.expiryOf(field) === null) return NO_EXPIRY;
    hash.setExpiry(field, null);
    done.push(field);
    return DONE;
  });
  if (done.length > 0) {
    finishExpiry(call, target, 'hpersist');
    call.changed(done.length);
    call.propagate([HPERSIST, key, ...fieldArguments(done)]);
  }
  return answers;
};

const WRITE = ['write', 'fast'] as const;
const READ = ['readonly', 'fast'] as const;

export const hashExpiryCommands: readonly CommandRow[] = [
  ...(
    [
      ['hexpire', EX],
      ['hpexpire', PX],
      ['hexpireat', EXAT],
      ['hpexpireat', PXAT],
    ] as const
  ).map(([name, form]): CommandRow => ({
    name,
    arity: -6,
    flags: [...WRITE, 'denyoom'],
    keys: ONE_KEY,
    since: '7.4.0',
    handler: expireAs(name, form),
  })),
  { name: 'hpersist', arity: -5, flags: WRITE, keys: ONE_KEY, since: '7.4.0', handler: persist },
  {
    name: 'httl',
    arity: -5,
    flags: READ,
    keys: ONE_KEY,
    since: '7.4.0',
    handler: ttlAs((atMs, nowMs) => inSeconds(atMs - nowMs)),
  },
  {
    name: 'hpttl',
    arity: -5,
    flags: READ,
    keys: ONE_KEY,
    since: '7.4.0',
    handler: ttlAs((atMs, nowMs) => atMs - nowMs),
  },
  {
    name: 'hexpiretime',
    arity: -5,
    flags: READ,
    keys: ONE_KEY,
    since: '7.4.0',
    handler: ttlAs((atMs) => inSeconds(atMs)),
  },
  { name: 'hpexpiretime', arity: -5, flags: READ, keys: ONE_KEY, since: '7.4.0', handler: ttlAs((atMs) => atMs) },
];
