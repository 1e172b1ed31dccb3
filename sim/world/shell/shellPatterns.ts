/**
 * Matches shell glob patterns such as `*.conf`.
 *
 * Source: POSIX, "Pattern Matching Notation".
 */
import { type IsCharacter, bracketOf, characterOf, tokenizePattern } from './shellRegex.ts';
import type { ShellWork } from './shellWork.ts';

const STAR = '*';
type GlobToken = IsCharacter | typeof STAR;

/** Parses a glob pattern with `*`, `?` and `[a-z]`. A character after a backslash is literal. */
const readPattern = (pattern: string, work: ShellWork, ignoresCase: boolean = false): readonly GlobToken[] =>
  tokenizePattern(pattern.replace(/(?<!\\)\[!/g, '[^'), work).map((token): GlobToken => {
    if (token === STAR) return STAR;
    if (token === '?') return () => true;
    if (token.startsWith('[') && token.length > 1) return characterOf(bracketOf(token), ignoresCase) ?? (() => false);
    const plain = token.at(-1);
    return (character) => character === plain || (ignoresCase && character.toLowerCase() === plain?.toLowerCase());
  });

/** Returns whether the whole text matches a glob pattern. */
export const matchesGlob = (text: string, pattern: string, work: ShellWork, ignoresCase: boolean = false): boolean =>
  matchesTokens(text, readPattern(pattern, work, ignoresCase), work);

/** Escapes a text into a glob pattern that matches only that text. */
export const literalPattern = (text: string): string => text.replace(/[*?[\]\\]/g, '\\$&');

export const hasWildcard = (pattern: string): boolean => /[*?]|\[[^[]*\]/.test(pattern.replace(/\\[^]/g, '_'));

const matchesTokens = (text: string, tokens: readonly GlobToken[], work: ShellWork): boolean => {
  let [at, next, star, resume] = [0, 0, -1, 0];
  while (at < text.length) {
    work.chargeScan(1);
    const token = tokens[next];
    if (token === STAR) {
      star = next++;
      resume = at;
    } else if (token?.(text[at] as string) === true) {
      at++;
      next++;
    } else if (star >= 0) {
      // Backtrack: let the last `*` match one more character.
      next = star + 1;
      at = ++resume;
    } else return false;
  }
  while (tokens[next] === STAR) next++;
  return next === tokens.length;
};

/** Implements `${text#pattern}`, `##`, `%` and `%%`: removes the shortest or longest matching prefix or suffix. */
export const trimPattern = (text: string, operator: string, pattern: string, work: ShellWork): string => {
  const tokens = readPattern(pattern, work);
  const isStart = operator.startsWith('#');
  // `#` and `%` try the shortest piece first, and `##` and `%%` the longest.
  const isUpwards = isStart !== (operator.length === 2);
  for (let count = 0; count <= text.length; count++) {
    work.chargeScan(1);
    const end = isUpwards ? count : text.length - count;
    if (matchesTokens(isStart ? text.slice(0, end) : text.slice(end), tokens, work))
      return isStart ? text.slice(end) : text.slice(0, end);
  }
  return text;
};

/**
 * Implements `${text/pattern/put}`. `operator` is `/` for the first match, `//` for all, `/#` for a prefix or `/%` for
 * a suffix.
 */
export const replacePattern = (
  text: string,
  operator: string,
  pattern: string,
  replacement: string,
  work: ShellWork,
  ignoresCase: boolean,
): string => {
  const tokens = readPattern(pattern, work, ignoresCase);
  if (pattern === '') return operator === '/#' ? replacement + text : operator === '/%' ? text + replacement : text;
  if (text === '') return matchesTokens(text, tokens, work) ? replacement : text;
  const lengthMax = tokens.includes(STAR) ? text.length : tokens.length;
  const longestEnd = (start: number): number => {
    const endMin =
      operator === '/%' ? text.length : start + Math.max(1, tokens.filter((token) => token !== STAR).length);
    for (let end = Math.min(text.length, start + lengthMax); end >= endMin; end--)
      if (matchesTokens(text.slice(start, end), tokens, work)) return end;
    return -1;
  };
  let done = '';
  for (let at = 0; at < text.length;) {
    const end = operator === '/#' && at > 0 ? -1 : longestEnd(at);
    done += end < 0 ? text.charAt(at) : replacement;
    work.chargeText(end < 0 ? 0 : replacement.length);
    if (end >= 0 && operator !== '//') return done + text.slice(end);
    at = Math.max(end, at + 1);
  }
  return done;
};
