/** Kinds of commands, for what is counted of an application. */
import { MICROS_PER_MS, MS_PER_SECOND } from '../../engine/core/units.ts';

/** By which client libraries introduce themselves and look around: none of them is a wish of the application. */
const OF_LIBRARIES: ReadonlySet<string> = new Set([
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
/** They wait for somebody else, so no answer is no outage. */
const WAITING: ReadonlySet<string> = new Set([
  'blmove',
  'blmpop',
  'blpop',
  'brpop',
  'brpoplpush',
  'bzmpop',
  'bzpopmax',
  'bzpopmin',
  'wait',
  'xread',
  'xreadgroup',
]);
/** These make the server send what belongs to no request. */
const LISTENING: ReadonlySet<string> = new Set(['monitor', 'psubscribe', 'ssubscribe', 'subscribe']);

/** Whether a command of this name may wait for others. */
export const mayBlock = (name: string): boolean => WAITING.has(name);

/** Whether this command waits for others if there is nothing for it. */
export const isBlocking = (name: string, argv: readonly string[]): boolean =>
  WAITING.has(name) && (!name.startsWith('xread') || argv.some((word) => word.toLowerCase() === 'block'));

/** The keys on which a blocking command waits. */
export const blockedKeys = (name: string, argv: readonly string[]): readonly string[] => {
  if (name.endsWith('mpop')) return argv.slice(3, 3 + Number(argv[2]));
  if (!name.startsWith('xread')) return name === 'wait' ? [] : argv.slice(1, /move|push/.test(name) ? 2 : -1);
  const streams = argv.slice(argv.findIndex((word) => word.toLowerCase() === 'streams') + 1);
  return streams.slice(0, streams.length / 2);
};

/** Commands that can be replicated as DEL or HDEL. With any other, the server has removed what it found expired. */
const DELETING = /^(?:del|unlink|getdel|getex|h?p?expire|h[gs]etex|hgetdel|hdel|m?set|restore|spop|increx|eval|fcall)/;

/** Whether an effect in the replication stream is the server's own removal of an expired key or field. */
export const isExpiry = (effect: string, commands: readonly { readonly name: string }[]): boolean =>
  /^(?:h?del|unlink)$/.test(effect) && !commands.some(({ name }) => DELETING.test(name) && !name.endsWith('time'));

/** For how long a blocking command asks to wait, in microseconds; infinite if it sets no limit. */
export const blockMicrosOf = (name: string, argv: readonly string[]): number => {
  const isInMs = name === 'wait' || name.startsWith('xread');
  const at = name.startsWith('xread')
    ? argv.findIndex((word) => word.toLowerCase() === 'block') + 1
    : name.endsWith('mpop')
      ? 1
      : -1;
  return Number(argv.at(at)) * MICROS_PER_MS * (isInMs ? 1 : MS_PER_SECOND) || Infinity;
};

/** Whoever waited longer was not served meanwhile, even if an answer came in the end. As long as probes wait. */
export const LATE_MICROS = 1_000_000;

export const isScriptLoad = (name: string, argv: readonly string[]): boolean =>
  name === 'script' && argv[1]?.toLowerCase() === 'load';
export const isListening = (name: string): boolean => LISTENING.has(name);
export const isOfLibrary = (name: string): boolean =>
  OF_LIBRARIES.has(name) || LISTENING.has(name) || name.endsWith('unsubscribe');

/** A library sends a script by its source or by its hash, as the connection needs it. */
export const unifiedName = (name: string): string => (name.startsWith('evalsha') ? name.replace('sha', '') : name);
