/**
 * Keyspace notifications. `notify-keyspace-events` names classes of events with letters.
 * Source: notify.c of Redis 7.0, for behaviour.
 */
import { type Bytes, bytes } from '../core/bytes.ts';

/**
 * Keyspace notification classes: `g` generic commands, `$` strings, `l` lists, `s` sets, `h` hashes, `z` sorted sets,
 * `t` streams, `x` expired, `e` evicted, `m` key miss, `n` new key, `d` modules (not supported).
 */
export type EventClass = 'g' | '$' | 'l' | 's' | 'h' | 'z' | 'x' | 'e' | 't' | 'm' | 'n' | 'd';

export type KeyEventListener = (databaseId: number, kind: EventClass, event: string, key: Bytes) => void;

/** The classes that `A` includes. */
const ALL_CLASSES = 'g$lshzxetd';
/** The order in CONFIG GET. */
const SHOWN = `${ALL_CLASSES}n`;
const BEHIND = 'KEm';

/** The directive's letters in Redis's order, with `A` if possible; null if one is invalid. */
export const readEventClasses = (text: Bytes): Bytes | null => {
  const letters = new Set([...text].flatMap((letter) => (letter === 'A' ? [...ALL_CLASSES] : [letter])));
  for (const letter of letters) if (!SHOWN.includes(letter) && !BEHIND.includes(letter)) return null;
  const has = (letter: string): boolean => letters.has(letter);
  const front = [...ALL_CLASSES].every(has) ? `A${has('n') ? 'n' : ''}` : [...SHOWN].filter(has).join('');
  return bytes(front + [...BEHIND].filter(has).join(''));
};

/** The format of CONFIG GET, which leaves out `n` after `A`. */
export const shownEventClasses = (classes: Bytes): Bytes => bytes(classes.replace('An', 'A'));

/** Creates the listener for these classes; null: none is enabled. `publish` sends a message to a channel. */
export const keyEventListener = (
  classes: Bytes,
  publish: (channel: Bytes, message: Bytes) => void,
): KeyEventListener | null => {
  const toKeys = classes.includes('K');
  const toEvents = classes.includes('E');
  if (!toKeys && !toEvents) return null;
  const wanted = classes.replace('A', ALL_CLASSES);
  return (databaseId, kind, event, key) => {
    if (!wanted.includes(kind)) return;
    if (toKeys) publish(bytes(`__keyspace@${databaseId}__:${key}`), bytes(event));
    if (toEvents) publish(bytes(`__keyevent@${databaseId}__:${event}`), key);
  };
};
