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

/** The notification classes that the letter `A` includes. */
const ALL_CLASSES = 'g$lshzxetd';
/** The order in which CONFIG GET lists the notification classes. */
const CLASS_ORDER = `${ALL_CLASSES}n`;
const TRAILING_FLAGS = 'KEm';

/**
 * Normalises a `notify-keyspace-events` value to Redis's order, using `A` if possible. Returns null if it is invalid.
 */
export const readEventClasses = (text: Bytes): Bytes | null => {
  const letters = new Set([...text].flatMap((letter) => (letter === 'A' ? [...ALL_CLASSES] : [letter])));
  for (const letter of letters) if (!CLASS_ORDER.includes(letter) && !TRAILING_FLAGS.includes(letter)) return null;
  const has = (letter: string): boolean => letters.has(letter);
  const front = [...ALL_CLASSES].every(has) ? `A${has('n') ? 'n' : ''}` : [...CLASS_ORDER].filter(has).join('');
  return bytes(front + [...TRAILING_FLAGS].filter(has).join(''));
};

/** Formats the notification classes for CONFIG GET, which omits `n` after `A`. */
export const formatEventClasses = (classes: Bytes): Bytes => bytes(classes.replace('An', 'A'));

/** Creates the listener that publishes notifications of these classes. Returns null if neither `K` nor `E` is set. */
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
