/**
 * OBJECT: the encoding of a value and its last access. It does not count as an access.
 * Source: objectCommand in object.c of Redis 7.0, for behaviour.
 */
import { type Bytes, bytes } from '../../core/bytes.ts';
import { parseInt64, parseSafeInteger } from '../../core/integers.ts';
import type { Entry } from '../../keyspace/entry.ts';
import { type Reply, error } from '../../protocol/reply.ts';
import type { Call, CommandRow, Handler, KeyRange } from '../command.ts';
import { helpRow } from '../help.ts';

const NO_LFU = error(
  'ERR An LFU maxmemory policy is not selected, access frequency not tracked. Please note that when switching between ' +
    'policies at runtime LRU and LFU data will take some time to adjust.',
);

const NO_IDLE_TIME = error(
  'ERR An LFU maxmemory policy is selected, idle time not tracked. Please note that when switching between ' +
    'policies at runtime LRU and LFU data will take some time to adjust.',
);

/** Longest string with the encoding `embstr`. */
const EMBEDDED_LENGTH_MAX = 44;
/** Integers below this limit are shared objects in Redis, as OBJECT REFCOUNT shows. */
const SHARED_INTEGERS = 10000;
const SHARED_REFERENCES = 0x7fffffff;

/** The encoding for OBJECT ENCODING. */
export const encodingName = (entry: Readonly<Entry>): string => {
  const { value } = entry;
  if (typeof value !== 'string') return value.encoding;
  if (entry.form === 'raw') return 'raw';
  if (entry.form === 'plain' && value.length <= 20 && parseInt64(value) !== null) return 'int';
  return value.length <= EMBEDDED_LENGTH_MAX ? 'embstr' : 'raw';
};

/** The number for OBJECT REFCOUNT. */
export const referencesOf = (entry: Readonly<Entry>): number => (isShared(entry) ? SHARED_REFERENCES : 1);

const isShared = (entry: Readonly<Entry>): boolean => {
  if (typeof entry.value !== 'string' || entry.form !== 'plain' || entry.value.length > 4) return false;
  const value = parseSafeInteger(entry.value);
  return value !== null && value >= 0 && value < SHARED_INTEGERS;
};

/** Creates a handler that replies with `show` applied to the key's entry, or with null if the key is missing. */
const objectHandler =
  (show: (entry: Readonly<Entry>, call: Call) => Reply): Handler =>
  (call, argv) => {
    const key = argv[2] as Bytes;
    const entry = call.db.has(key) ? call.db.peek(key) : undefined;
    // OBJECT counts as a keyspace hit or miss, but sends no `keymiss` notification.
    if (entry === undefined) call.keyspace.misses++;
    else call.keyspace.hits++;
    return entry === undefined ? null : show(entry, call);
  };

const KEY_AT_TWO: KeyRange = { first: 2, last: 2, step: 1 };
const READ = ['readonly'] as const;

const row = (name: string, since: string, show: (entry: Readonly<Entry>, call: Call) => Reply): CommandRow => ({
  name: `object|${name}`,
  arity: 3,
  flags: READ,
  keys: KEY_AT_TWO,
  since,
  handler: objectHandler(show),
});

export const objectCommands: readonly CommandRow[] = [
  row('encoding', '2.2.3', (entry) => bytes(encodingName(entry))),
  row('freq', '4.0.0', (entry, call) => call.keyspace.lfu?.frequency(entry.accessedMs, call.nowMs) ?? NO_LFU),
  row('idletime', '2.2.3', (entry, call) =>
    call.keyspace.lfu !== null ? NO_IDLE_TIME : Math.max(0, Math.floor((call.nowMs - entry.accessedMs) / 1000)),
  ),
  row('refcount', '2.2.3', referencesOf),
  helpRow('object', '6.2.0'),
];
