/**
 * Matches shell glob patterns such as `*.conf`.
 *
 * Source: POSIX, "Pattern Matching Notation".
 */
import { type IsCharacter, bracketOf, characterOf, signsIn } from './shellExpressions.ts';
import type { ShellWork } from './shellWork.ts';

const STAR = '*';
type Sign = IsCharacter | typeof STAR;

/** Parses a glob pattern with `*`, `?` and `[a-z]`. A character after a backslash is literal. */
const readPattern = (pattern: string, work: ShellWork, ignoresCase: boolean = false): readonly Sign[] =>
  signsIn(pattern.replace(/(?<!\\)\[!/g, '[^'), work).map((sign): Sign => {
    if (sign === STAR) return STAR;
    if (sign === '?') return () => true;
    if (sign.startsWith('[') && sign.length > 1) return characterOf(bracketOf(sign), ignoresCase) ?? (() => false);
    const plain = sign.at(-1);
    return (character) => character === plain || (ignoresCase && character.toLowerCase() === plain?.toLowerCase());
  });

/** Returns whether the whole text matches a glob pattern. */
export const fits = (text: string, pattern: string, work: ShellWork, ignoresCase: boolean = false): boolean =>
  fitsSigns(text, readPattern(pattern, work, ignoresCase), work);

/** Escapes a text into a glob pattern that matches only that text. */
export const literalPattern = (text: string): string => text.replace(/[*?[\]\\]/g, '\\$&');

export const hasWildcard = (pattern: string): boolean => /[*?]|\[[^[]*\]/.test(pattern.replace(/\\[^]/g, '_'));

const fitsSigns = (text: string, signs: readonly Sign[], work: ShellWork): boolean => {
  let [at, next, star, resume] = [0, 0, -1, 0];
  while (at < text.length) {
    work.looked(1);
    const sign = signs[next];
    if (sign === STAR) {
      star = next++;
      resume = at;
    } else if (sign?.(text[at] as string) === true) {
      at++;
      next++;
    } else if (star >= 0) {
      // Backtrack: let the last `*` match one more character.
      next = star + 1;
      at = ++resume;
    } else return false;
  }
  while (signs[next] === STAR) next++;
  return next === signs.length;
};

/** Implements `${text#pattern}`, `##`, `%` and `%%`: removes the shortest or longest matching prefix or suffix. */
export const without = (text: string, operator: string, pattern: string, work: ShellWork): string => {
  const signs = readPattern(pattern, work);
  const isStart = operator.startsWith('#');
  // `#` and `%` try the shortest piece first, and `##` and `%%` the longest.
  const isUpwards = isStart !== (operator.length === 2);
  for (let count = 0; count <= text.length; count++) {
    work.looked(1);
    const end = isUpwards ? count : text.length - count;
    if (fitsSigns(isStart ? text.slice(0, end) : text.slice(end), signs, work))
      return isStart ? text.slice(end) : text.slice(0, end);
  }
  return text;
};

/**
 * Implements `${text/pattern/put}`. `operator` is `/` for the first match, `//` for all, `/#` for a prefix or `/%` for
 * a suffix.
 */
export const replaced = (
  text: string,
  operator: string,
  pattern: string,
  put: string,
  work: ShellWork,
  ignoresCase: boolean,
): string => {
  const signs = readPattern(pattern, work, ignoresCase);
  if (pattern === '') return operator === '/#' ? put + text : operator === '/%' ? text + put : text;
  if (text === '') return fitsSigns(text, signs, work) ? put : text;
  const lengthMax = signs.includes(STAR) ? text.length : signs.length;
  const longestEnd = (start: number): number => {
    const endMin = operator === '/%' ? text.length : start + Math.max(1, signs.filter((sign) => sign !== STAR).length);
    for (let end = Math.min(text.length, start + lengthMax); end >= endMin; end--)
      if (fitsSigns(text.slice(start, end), signs, work)) return end;
    return -1;
  };
  let done = '';
  for (let at = 0; at < text.length;) {
    const end = operator === '/#' && at > 0 ? -1 : longestEnd(at);
    done += end < 0 ? text.charAt(at) : put;
    work.made(end < 0 ? 0 : put.length);
    if (end >= 0 && operator !== '//') return done + text.slice(end);
    at = Math.max(end, at + 1);
  }
  return done;
};
