/**
 * Glob patterns with Redis's rules: `*`, `?`, `[a-z]`, `[^…]`, `\x`. For KEYS, SCAN, PSUBSCRIBE, CONFIG GET and ACL.
 *
 * If the text after a star does not match, only the last star is tried again, because earlier ones cannot help. So the
 * work is at most pattern length times text length, for any pattern.
 * Source: stringmatchlen in util.c of Redis 7.0, for behaviour.
 */
import type { Bytes } from '../core/bytes.ts';
import { lower } from '../core/bytes.ts';

const STAR = 42;
const QUESTION = 63;
const BRACKET_OPEN = 91;
const BRACKET_CLOSE = 93;
const BACKSLASH = 92;
const CARET = 94;
const DASH = 45;

/**
 * Whether `pattern` matches the whole `text`. `ignoreCase` applies to ASCII letters. An empty text matches only an
 * empty pattern, not even `*`; callers for which `*` means everything check that first, as in Redis.
 */
export const globMatch = (pattern: Bytes, text: Bytes, ignoreCase = false): boolean =>
  ignoreCase ? match(lower(pattern), lower(text)) : match(pattern, text);

const match = (pattern: Bytes, text: Bytes): boolean => {
  if (text.length === 0) return pattern.length === 0;
  let at = 0;
  let textAt = 0;
  /** The pattern index after the last `*`, and the text index from which matching is retried. */
  let starNext = -1;
  let starTextAt = 0;
  for (;;) {
    if (at < pattern.length && pattern.charCodeAt(at) === STAR) {
      starNext = ++at;
      starTextAt = textAt;
      if (at === pattern.length) return true;
      continue;
    }
    if (textAt === text.length) return at === pattern.length;
    const next = at < pattern.length ? step(pattern, at, text.charCodeAt(textAt)) : -1;
    if (next >= 0) {
      at = next;
      textAt++;
    } else if (starNext >= 0) {
      at = starNext;
      textAt = ++starTextAt;
    } else {
      return false;
    }
  }
};

/** The index after the pattern's element at `at` if it matches `code`, else -1. */
const step = (pattern: Bytes, at: number, code: number): number => {
  const element = pattern.charCodeAt(at);
  if (element === QUESTION) return at + 1;
  if (element === BRACKET_OPEN) return stepClass(pattern, at + 1, code);
  // A trailing backslash matches a literal backslash.
  if (element === BACKSLASH && at + 1 < pattern.length) return pattern.charCodeAt(at + 1) === code ? at + 2 : -1;
  return element === code ? at + 1 : -1;
};

/** Like `step`, for a character class. An unclosed class extends to the end of the pattern. */
const stepClass = (pattern: Bytes, from: number, code: number): number => {
  const inverted = pattern.charCodeAt(from) === CARET;
  let at = inverted ? from + 1 : from;
  let found = false;
  for (; at < pattern.length && pattern.charCodeAt(at) !== BRACKET_CLOSE; at++) {
    let low = pattern.charCodeAt(at);
    if (low === BACKSLASH && at + 1 < pattern.length) {
      if (pattern.charCodeAt(++at) === code) found = true;
      continue;
    }
    let high = low;
    if (at + 2 < pattern.length && pattern.charCodeAt(at + 1) === DASH) {
      high = pattern.charCodeAt(at + 2);
      at += 2;
      if (low > high) [low, high] = [high, low];
    }
    if (code >= low && code <= high) found = true;
  }
  return found === inverted ? -1 : Math.min(at + 1, pattern.length);
};
