/**
 * Applies what a start script has decided differently from its first start to a process's directives. Whatever else has
 * changed these (the importer, another version, an edited setting) therefore stays in effect.
 */
import { configName } from '../../engine/index.ts';
import type { Lines } from './serverLines.ts';

/** Their first value says what they are about. */
const OF_SUBJECT: readonly string[] = ['user', 'rename-command', 'client-output-buffer-limit', 'loadmodule'];

/** Lines with the same key set the same thing. */
const keyOf = ([name = '', first = '', ...rest]: readonly string[]): string => {
  if (name === 'sentinel') return `${name} ${first.toLowerCase()} ${rest.length > 1 ? rest[0] : ''}`;
  return OF_SUBJECT.includes(name) ? `${name} ${first}` : configName(name);
};

const byKey = (lines: Lines): ReadonlyMap<string, Lines> => {
  const groups = new Map<string, Lines>();
  for (const words of lines) groups.set(keyOf(words), [...(groups.get(keyOf(words)) ?? []), words]);
  return groups;
};

/** `own`: the process's directives. `first`, `now`: the script's results. */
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
  // What was removed from the result of the first start stays removed.
  return [...kept, ...now.filter((words) => !ofOwn.has(keyOf(words)) && !ofFirst.has(keyOf(words)))];
};
