/** Classifies Redis commands for the statistics about an application. */
import { MICROS_PER_MS, MS_PER_SECOND } from '../../../../engine/core/units.ts';

/** Commands that client libraries send for handshakes and discovery. They do not count as application requests. */
const HOUSEKEEPING_COMMANDS: ReadonlySet<string> = new Set([
  'auth',
  'client',
  'cluster',
  'command',
  'hello',
  'info',
  'ping',
  'quit',
  'readonly',
  'readwrite',
  'role',
  'script',
  'select',
  'sentinel',
]);
/**
 * Blocking commands. They wait for other clients to supply data, so a missing reply is not an outage. WAIT and WAITAOF
 * are not listed, because they delay the application's own write, and that delay does count.
 */
const BLOCKING_COMMANDS: ReadonlySet<string> = new Set([
  'blmove',
  'blmpop',
  'blpop',
  'brpop',
  'brpoplpush',
  'bzmpop',
  'bzpopmax',
  'bzpopmin',
  'xread',
  'xreadgroup',
]);
/** Commands after which the server pushes messages that are not replies to a request. */
const SUBSCRIBING_COMMANDS: ReadonlySet<string> = new Set(['monitor', 'psubscribe', 'ssubscribe', 'subscribe']);

/** Returns whether a command with this name can block. */
export const mayBlock = (name: string): boolean => BLOCKING_COMMANDS.has(name);

/** Returns whether this request blocks when no data is available. XREAD and XREADGROUP need the BLOCK option. */
export const isBlocking = (name: string, argv: readonly string[]): boolean =>
  BLOCKING_COMMANDS.has(name) && (!name.startsWith('xread') || argv.some((word) => word.toLowerCase() === 'block'));

/** The keys on which a blocking command waits. */
export const blockedKeys = (name: string, argv: readonly string[]): readonly string[] => {
  if (name.endsWith('mpop')) return argv.slice(3, 3 + Number(argv[2]));
  if (!name.startsWith('xread')) return argv.slice(1, /move|push/.test(name) ? 2 : -1);
  const streams = argv.slice(argv.findIndex((word) => word.toLowerCase() === 'streams') + 1);
  return streams.slice(0, streams.length / 2);
};

/**
 * Matches commands that can be replicated as DEL or HDEL. If any other command causes a replicated deletion, the server
 * has removed an expired key or field.
 */
const DELETING = /^(?:del|unlink|getdel|getex|h?p?expire|h[gs]etex|hgetdel|hdel|m?set|restore|spop|increx|eval|fcall)/;

/**
 * Returns whether the replicated command named `effect` is the server's own removal of an expired key or field, rather
 * than a deletion requested by `commands`, which the application sent.
 */
export const isExpiry = (effect: string, commands: readonly { readonly name: string }[]): boolean =>
  /^(?:h?del|unlink)$/.test(effect) && !commands.some(({ name }) => DELETING.test(name) && !name.endsWith('time'));

/** Returns a blocking command's timeout in microseconds, or `Infinity` if it has none. */
export const blockMicrosOf = (name: string, argv: readonly string[]): number => {
  const isInMs = name.startsWith('xread');
  const at = isInMs ? argv.findIndex((word) => word.toLowerCase() === 'block') + 1 : name.endsWith('mpop') ? 1 : -1;
  return Number(argv.at(at)) * MICROS_PER_MS * (isInMs ? 1 : MS_PER_SECOND) || Infinity;
};

/**
 * A call that takes longer than this counts as unserved even if it gets a reply. Equals the availability probes'
 * timeout.
 */
export const LATE_MICROS = 1_000_000;

export const isScriptLoad = (name: string, argv: readonly string[]): boolean =>
  name === 'script' && argv[1]?.toLowerCase() === 'load';
export const isSubscribingCommand = (name: string): boolean => SUBSCRIBING_COMMANDS.has(name);
export const isHousekeepingCommand = (name: string): boolean =>
  HOUSEKEEPING_COMMANDS.has(name) || SUBSCRIBING_COMMANDS.has(name) || name.endsWith('unsubscribe');

/** Whether a client library sends the command to open, check or close a connection, or to discover servers. */
export const isHandshake = (name: string): boolean => HOUSEKEEPING_COMMANDS.has(name) && name !== 'script';

/** Maps EVALSHA to EVAL, because a library may send the same script call in either form. */
export const unifiedName = (name: string): string => (name.startsWith('evalsha') ? name.replace('sha', '') : name);
