/**
 * Merges into a process's directives only what its start script has changed since the first start. Changes from other
 * sources (the importer, another version, an edited setting) therefore stay in effect.
 */
import { configName } from '../../../engine/index.ts';
import type { Lines } from './serverLines.ts';

/** The directives that may appear several times, each with a different first argument, such as one `user` per name. */
const KEYED_BY_FIRST_ARGUMENT: readonly string[] = [
  'user',
  'rename-command',
  'client-output-buffer-limit',
  'loadmodule',
];

/** Returns a key that is equal for directives that configure the same setting. */
const keyOf = ([name = '', first = '', ...rest]: readonly string[]): string => {
  if (name === 'sentinel') return `${name} ${first.toLowerCase()} ${rest.length > 1 ? rest[0] : ''}`;
  return KEYED_BY_FIRST_ARGUMENT.includes(name) ? `${name} ${first}` : configName(name);
};

const byKey = (lines: Lines): ReadonlyMap<string, Lines> => Map.groupBy(lines, keyOf);

/**
 * Compares the directives that a start script generates `now` with those that it generated at the `first` start, and
 * applies the differences to the process's directives (`own`).
 */
export const mergeDirectives = (own: Lines, first: Lines, now: Lines): Lines => {
  const [ofOwn, ofFirst, ofNow] = [byKey(own), byKey(first), byKey(now)];
  const kept = own.flatMap((words) => {
    const key = keyOf(words);
    const [mine = [], before = [], after = []] = [ofOwn.get(key), ofFirst.get(key), ofNow.get(key)];
    if (JSON.stringify(before) === JSON.stringify(after)) return [words];
    if (words !== mine[0]) return [];
    const isAlike = [mine, before, after].every((lines) => lines.length === 1 && lines[0]?.length === words.length);
    return isAlike
      ? after.map((line) => line.map((word, at) => (word === before[0]?.[at] ? (words[at] ?? word) : word)))
      : after;
  });
  // Append only settings that the script did not generate at the first start, so that a deliberately removed setting
  // stays removed.
  return [...kept, ...now.filter((words) => !ofOwn.has(keyOf(words)) && !ofFirst.has(keyOf(words)))];
};
