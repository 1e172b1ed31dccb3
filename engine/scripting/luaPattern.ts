/**
 * Lua 5.1 pattern matching. A match is aborted after a fixed number of steps, because it cannot be interrupted.
 *
 * Invariant: a pattern ends at its first null byte; match positions are indexes into the subject.
 * Source: section 5.4.1 of the reference manual of Lua 5.1, and lstrlib.c for behaviour and messages.
 */
import type { LuaState, LuaText } from 'fengari/src/luaTypes.js';
import { StepCounter } from './luaAccount.ts';
import { raise } from './luaStack.ts';
import { isSpace } from '../protocol/splitArguments.ts';

const ESCAPE = 37;
const CAPTURES_MAX = 32;
const DEPTH_MAX = 2000;
const TOO_COMPLEX = 'pattern too complex';
/** Special capture lengths, for a capture that is still open and for a position capture. */
const UNFINISHED = -1;
export const POSITION = -2;
const [OPEN, CLOSE, DOT, STAR, PLUS, MINUS, OPTIONAL, DOLLAR, SET, SET_END, CARET, ZERO, BALANCE, FRONTIER] =
  Array.from('().*+-?$[]^0bf', (character) => character.charCodeAt(0)) as [
    number,
    number,
    number,
    number,
    number,
    number,
    number,
    number,
    number,
    number,
    number,
    number,
    number,
    number,
  ];
const NOTHING = -1;

export interface Capture {
  readonly from: number;
  length: number;
}

const isDigit = (code: number): boolean => code >= 48 && code <= 57;
const isLetter = (code: number): boolean => (code | 32) >= 97 && (code | 32) <= 122;
const isControl = (code: number): boolean => code < 32 || code === 127;

/** The character classes, by their lower-case letter. */
const CLASSES: Readonly<Record<string, (code: number) => boolean>> = {
  a: isLetter,
  c: isControl,
  d: isDigit,
  l: (code) => code >= 97 && code <= 122,
  s: isSpace,
  u: (code) => code >= 65 && code <= 90,
  p: (code) => code > 32 && code < 127 && !isDigit(code) && !isLetter(code),
  w: (code) => isDigit(code) || isLetter(code),
  x: (code) => isDigit(code) || ((code | 32) >= 97 && (code | 32) <= 102),
  z: (code) => code === 0,
};

const isInClass = (code: number, letter: number): boolean => {
  const isOfClass = CLASSES[String.fromCharCode(letter | 32)];
  if (isOfClass === undefined || !isLetter(letter)) return letter === code;
  return isOfClass(code) === letter >= 97;
};

export class Matcher {
  readonly captures: Capture[] = [];
  readonly subject: LuaText;
  readonly steps: StepCounter;
  private readonly L: LuaState;
  private readonly pattern: LuaText;
  /** The length of the pattern, up to its first null byte. */
  private readonly end: number;
  private depth = 0;

  constructor(L: LuaState, subject: LuaText, pattern: LuaText) {
    this.L = L;
    this.subject = subject;
    this.pattern = pattern;
    const end = pattern.indexOf(0);
    this.end = end < 0 ? pattern.length : end;
    this.steps = new StepCounter(L, TOO_COMPLEX);
  }

  /** Matches the pattern from index `from` against the subject at `at`. Returns the end of the match, or -1. */
  find(at: number, from: number): number {
    this.captures.length = 0;
    this.depth = 0;
    return this.match(at, from);
  }

  private match(start: number, from: number): number {
    if (++this.depth > DEPTH_MAX) raise(this.L, TOO_COMPLEX);
    const found = this.matchHere(start, from);
    this.depth--;
    return found;
  }

  private matchHere(start: number, from: number): number {
    const { pattern, end, subject } = this;
    let at = start;
    let patternAt = from;
    for (;;) {
      this.steps.add(1);
      if (patternAt >= end) return at;
      const code = pattern[patternAt] as number;
      if (code === OPEN) {
        return pattern[patternAt + 1] === CLOSE
          ? this.capture(at, patternAt + 2, POSITION)
          : this.capture(at, patternAt + 1, UNFINISHED);
      }
      if (code === CLOSE) return this.closeCapture(at, patternAt + 1);
      if (code === DOLLAR && patternAt + 1 === end) return at === subject.length ? at : NOTHING;
      if (code === ESCAPE) {
        const kind = patternAt + 1 < end ? (pattern[patternAt + 1] as number) : 0;
        const after =
          kind === BALANCE ? this.balanced(at, patternAt + 2) : isDigit(kind) ? this.backReference(at, kind) : null;
        if (after !== null) {
          if (after === NOTHING) return NOTHING;
          at = after;
          patternAt += kind === BALANCE ? 4 : 2;
          continue;
        }
        if (kind === FRONTIER) {
          const next = this.frontier(at, patternAt + 2);
          if (next === NOTHING) return NOTHING;
          patternAt = next;
          continue;
        }
      }
      const next = this.itemEnd(patternAt);
      const suffix = next < end ? (pattern[next] as number) : 0;
      if (suffix === STAR) return this.longest(at, patternAt, next);
      if (suffix === PLUS) return this.isItem(at, patternAt, next) ? this.longest(at + 1, patternAt, next) : NOTHING;
      if (suffix === MINUS) return this.shortest(at, patternAt, next);
      const isHere = this.isItem(at, patternAt, next);
      if (suffix === OPTIONAL) {
        const found = isHere ? this.match(at + 1, next + 1) : NOTHING;
        if (found !== NOTHING) return found;
        patternAt = next + 1;
      } else {
        if (!isHere) return NOTHING;
        at++;
        patternAt = next;
      }
    }
  }

  private capture(at: number, patternAt: number, length: number): number {
    if (this.captures.length >= CAPTURES_MAX) raise(this.L, 'too many captures');
    this.captures.push({ from: at, length });
    const level = this.captures.length;
    const found = this.match(at, patternAt);
    if (found === NOTHING) this.captures.length = level - 1;
    return found;
  }

  private closeCapture(at: number, patternAt: number): number {
    const open =
      this.captures.findLast(({ length }) => length === UNFINISHED) ?? raise(this.L, 'invalid pattern capture');
    open.length = at - open.from;
    const found = this.match(at, patternAt);
    if (found === NOTHING) open.length = UNFINISHED;
    return found;
  }

  /** Matches `%bxy`, a balanced pair of delimiters. Returns the end of the match, or -1. */
  private balanced(at: number, patternAt: number): number {
    const { pattern, subject, end } = this;
    if (patternAt + 1 >= end) raise(this.L, 'unbalanced pattern');
    const [open, close] = [pattern[patternAt], pattern[patternAt + 1]];
    if (at >= subject.length || subject[at] !== open) return NOTHING;
    let level = 1;
    for (let index = at + 1; index < subject.length; index++) {
      if (subject[index] === close) {
        if (--level === 0) {
          this.steps.add(index - at);
          return index + 1;
        }
      } else if (subject[index] === open) level++;
    }
    this.steps.add(subject.length - at);
    return NOTHING;
  }

  /** Matches a back reference such as `%1`. Returns the end of the match, or -1. */
  private backReference(at: number, digit: number): number {
    const caught = this.captures[digit - ZERO - 1];
    if (caught === undefined || caught.length === UNFINISHED) return raise(this.L, 'invalid capture index');
    const { subject } = this;
    const length = Math.max(0, caught.length);
    if (subject.length - at < length) return NOTHING;
    this.steps.add(length);
    for (let index = 0; index < length; index++)
      if (subject[at + index] !== subject[caught.from + index]) return NOTHING;
    return at + length;
  }

  /** Matches the frontier pattern `%f[set]`. Returns the pattern index after it, or -1. */
  private frontier(at: number, patternAt: number): number {
    const { subject, pattern } = this;
    if (patternAt >= this.end || pattern[patternAt] !== SET) raise(this.L, "missing '[' after '%f' in pattern");
    const next = this.itemEnd(patternAt);
    const before = at === 0 ? 0 : (subject[at - 1] as number);
    return !this.isInSet(before, patternAt, next - 1) && this.isInSet(subject[at] ?? 0, patternAt, next - 1)
      ? next
      : NOTHING;
  }

  /** Returns the pattern index after the character, class or set that starts at `from`. */
  private itemEnd(from: number): number {
    const { pattern, end, L } = this;
    const code = pattern[from];
    let patternAt = from + 1;
    if (code === ESCAPE) return patternAt >= end ? raise(L, "malformed pattern (ends with '%')") : patternAt + 1;
    if (code !== SET) return patternAt;
    if (patternAt < end && pattern[patternAt] === CARET) patternAt++;
    do {
      if (patternAt >= end) raise(L, "malformed pattern (missing ']')");
      if (pattern[patternAt++] === ESCAPE && patternAt < end) patternAt++;
    } while (patternAt >= end || pattern[patternAt] !== SET_END);
    return patternAt + 1;
  }

  private isItem(at: number, patternAt: number, next: number): boolean {
    const { subject, pattern } = this;
    if (at >= subject.length) return false;
    const code = subject[at] as number;
    switch (pattern[patternAt]) {
      case DOT:
        return true;
      case ESCAPE:
        return isInClass(code, pattern[patternAt + 1] as number);
      case SET:
        return this.isInSet(code, patternAt, next - 1);
      default:
        return pattern[patternAt] === code;
    }
  }

  /** Whether a character is in the set whose brackets are at the pattern indexes `from` and `last`. */
  private isInSet(code: number, from: number, last: number): boolean {
    const { pattern } = this;
    const isNegated = pattern[from + 1] === CARET;
    for (let patternAt = from + (isNegated ? 2 : 1); patternAt < last; patternAt++) {
      if (pattern[patternAt] === ESCAPE) {
        if (isInClass(code, pattern[++patternAt] as number)) return !isNegated;
      } else if (pattern[patternAt + 1] === MINUS && patternAt + 2 < last) {
        if (code >= (pattern[patternAt] as number) && code <= (pattern[patternAt + 2] as number)) return !isNegated;
        patternAt += 2;
      } else if (pattern[patternAt] === code) return !isNegated;
    }
    return isNegated;
  }

  private longest(at: number, patternAt: number, next: number): number {
    let count = 0;
    while (this.isItem(at + count, patternAt, next)) count++;
    this.steps.add(count);
    for (; count >= 0; count--) {
      const found = this.match(at + count, next + 1);
      if (found !== NOTHING) return found;
    }
    return NOTHING;
  }

  private shortest(from: number, patternAt: number, next: number): number {
    for (let at = from; ; at++) {
      const found = this.match(at, next + 1);
      if (found !== NOTHING) return found;
      if (!this.isItem(at, patternAt, next)) return NOTHING;
    }
  }
}
