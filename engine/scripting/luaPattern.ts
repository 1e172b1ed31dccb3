/**
 * Lua 5.1 pattern matching. A match is aborted after a fixed number of steps, because it cannot be interrupted.
 *
 * Invariant: a pattern ends at its first null byte; match positions are indexes into the subject.
 * Source: section 5.4.1 of the reference manual of Lua 5.1, and lstrlib.c for behaviour and messages.
 */
import type { LuaState, LuaText } from 'fengari/src/luaTypes.js';
import { Steps } from './luaAccount.ts';
import { raise } from './luaStack.ts';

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
const isSpace = (code: number): boolean => code === 32 || (code >= 9 && code <= 13);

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
  readonly steps: Steps;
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
    this.steps = new Steps(L, TOO_COMPLEX);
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
    let place = from;
    for (;;) {
      this.steps.add(1);
      if (place >= end) return at;
      const code = pattern[place] as number;
      if (code === OPEN) {
        return pattern[place + 1] === CLOSE
          ? this.capture(at, place + 2, POSITION)
          : this.capture(at, place + 1, UNFINISHED);
      }
      if (code === CLOSE) return this.closeCapture(at, place + 1);
      if (code === DOLLAR && place + 1 === end) return at === subject.length ? at : NOTHING;
      if (code === ESCAPE) {
        const kind = place + 1 < end ? (pattern[place + 1] as number) : 0;
        const after = kind === BALANCE ? this.balanced(at, place + 2) : isDigit(kind) ? this.repeated(at, kind) : null;
        if (after !== null) {
          if (after === NOTHING) return NOTHING;
          at = after;
          place += kind === BALANCE ? 4 : 2;
          continue;
        }
        if (kind === FRONTIER) {
          const next = this.frontier(at, place + 2);
          if (next === NOTHING) return NOTHING;
          place = next;
          continue;
        }
      }
      const next = this.itemEnd(place);
      const suffix = next < end ? (pattern[next] as number) : 0;
      if (suffix === STAR) return this.longest(at, place, next);
      if (suffix === PLUS) return this.isItem(at, place, next) ? this.longest(at + 1, place, next) : NOTHING;
      if (suffix === MINUS) return this.shortest(at, place, next);
      const isHere = this.isItem(at, place, next);
      if (suffix === OPTIONAL) {
        const found = isHere ? this.match(at + 1, next + 1) : NOTHING;
        if (found !== NOTHING) return found;
        place = next + 1;
      } else {
        if (!isHere) return NOTHING;
        at++;
        place = next;
      }
    }
  }

  private capture(at: number, place: number, length: number): number {
    if (this.captures.length >= CAPTURES_MAX) raise(this.L, 'too many captures');
    this.captures.push({ from: at, length });
    const level = this.captures.length;
    const found = this.match(at, place);
    if (found === NOTHING) this.captures.length = level - 1;
    return found;
  }

  private closeCapture(at: number, place: number): number {
    const open =
      this.captures.findLast(({ length }) => length === UNFINISHED) ?? raise(this.L, 'invalid pattern capture');
    open.length = at - open.from;
    const found = this.match(at, place);
    if (found === NOTHING) open.length = UNFINISHED;
    return found;
  }

  /** Matches `%bxy`, a balanced pair of delimiters. Returns the end of the match, or -1. */
  private balanced(at: number, place: number): number {
    const { pattern, subject, end } = this;
    if (place + 1 >= end) raise(this.L, 'unbalanced pattern');
    const [open, close] = [pattern[place], pattern[place + 1]];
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
  private repeated(at: number, digit: number): number {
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
  private frontier(at: number, place: number): number {
    const { subject, pattern } = this;
    if (place >= this.end || pattern[place] !== SET) raise(this.L, "missing '[' after '%f' in pattern");
    const next = this.itemEnd(place);
    const before = at === 0 ? 0 : (subject[at - 1] as number);
    return !this.isInSet(before, place, next - 1) && this.isInSet(subject[at] ?? 0, place, next - 1) ? next : NOTHING;
  }

  /** Returns the pattern index after the character, class or set that starts at `from`. */
  private itemEnd(from: number): number {
    const { pattern, end, L } = this;
    const code = pattern[from];
    let place = from + 1;
    if (code === ESCAPE) return place >= end ? raise(L, "malformed pattern (ends with '%')") : place + 1;
    if (code !== SET) return place;
    if (place < end && pattern[place] === CARET) place++;
    do {
      if (place >= end) raise(L, "malformed pattern (missing ']')");
      if (pattern[place++] === ESCAPE && place < end) place++;
    } while (place >= end || pattern[place] !== SET_END);
    return place + 1;
  }

  private isItem(at: number, place: number, next: number): boolean {
    const { subject, pattern } = this;
    if (at >= subject.length) return false;
    const code = subject[at] as number;
    switch (pattern[place]) {
      case DOT:
        return true;
      case ESCAPE:
        return isInClass(code, pattern[place + 1] as number);
      case SET:
        return this.isInSet(code, place, next - 1);
      default:
        return pattern[place] === code;
    }
  }

  /** Whether a character is in the set whose brackets are at the pattern indexes `from` and `last`. */
  private isInSet(code: number, from: number, last: number): boolean {
    const { pattern } = this;
    const isNegated = pattern[from + 1] === CARET;
    for (let place = from + (isNegated ? 2 : 1); place < last; place++) {
      if (pattern[place] === ESCAPE) {
        if (isInClass(code, pattern[++place] as number)) return !isNegated;
      } else if (pattern[place + 1] === MINUS && place + 2 < last) {
        if (code >= (pattern[place] as number) && code <= (pattern[place + 2] as number)) return !isNegated;
        place += 2;
      } else if (pattern[place] === code) return !isNegated;
    }
    return isNegated;
  }

  private longest(at: number, place: number, next: number): number {
    let count = 0;
    while (this.isItem(at + count, place, next)) count++;
    this.steps.add(count);
    for (; count >= 0; count--) {
      const found = this.match(at + count, next + 1);
      if (found !== NOTHING) return found;
    }
    return NOTHING;
  }

  private shortest(from: number, place: number, next: number): number {
    for (let at = from; ; at++) {
      const found = this.match(at, next + 1);
      if (found !== NOTHING) return found;
      if (!this.isItem(at, place, next)) return NOTHING;
    }
  }
}
