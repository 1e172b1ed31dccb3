/**
 * Translates Lua 5.1 source for the Lua 5.3 lexer. Operators and escapes that exist only in 5.3 are rewritten to what
 * they mean in 5.1. Line numbers are preserved.
 *
 * Invariant: strings, comments and long brackets keep their meaning. Source that is invalid in 5.1 stays invalid.
 * Source: the lexers of both versions (llex.c), for behaviour.
 */
import type { Bytes } from '../core/bytes.ts';

/** Two-character tokens of Lua 5.3 that Lua 5.1 reads as two separate characters. */
const TWO_TOKENS: readonly string[] = ['//', '<<', '>>', '::'];
/** The escape characters that mean the same in Lua 5.1 and 5.3. */
const ESCAPES = 'abfnrtv\\"\'\n\r';
const LONG_OPEN = /\[(=*)\[/y;
/** Matches the start of a comment, string or long bracket, or an operator that exists only in Lua 5.3. */
const INTERESTING = /--|["']|\[=*\[|\/\/|<<|>>|::|[&|]|~(?!=)/;
/**
 * Operators of Lua 5.3 that are invalid in 5.1. They are replaced by the character codes 1, 2 and 3, which are invalid
 * in both. `lua51Patches.ts` restores them in the error message.
 */
export const LUA53_OPERATORS = '&|~';

export const translateLua51Source = (source: Bytes): Bytes => {
  if (!INTERESTING.test(source)) return source;
  const tokens = new RegExp(INTERESTING, 'g');
  let out = '';
  let at = 0;
  for (let match = tokens.exec(source); match !== null; match = tokens.exec(source)) {
    const { index } = match;
    const [token] = match;
    out += source.slice(at, index);
    if (TWO_TOKENS.includes(token)) {
      out += `${token.charAt(0)} `;
      at = index + 1;
    } else if (LUA53_OPERATORS.includes(token)) {
      out += String.fromCharCode(LUA53_OPERATORS.indexOf(token) + 1);
      at = index + 1;
    } else {
      const end = endOf(source, index, token);
      const text = source.slice(index, end);
      out += token === '"' || token === "'" ? translateLua51String(text) : text;
      at = end;
    }
    tokens.lastIndex = at;
  }
  return (out + source.slice(at)) as Bytes;
};

/** Returns the end of the comment, string or long bracket at `index`, or the end of the source if it is unclosed. */
const endOf = (source: Bytes, index: number, token: string): number => {
  if (token === '--') return endOfComment(source, index + token.length);
  if (token.startsWith('[')) return endOfLong(source, index + token.length, token.length - 2);
  for (let at = index + 1; at < source.length; at++) {
    const character = source.charAt(at);
    if (character === '\\') at++;
    else if (character === token || character === '\n') return at + 1;
  }
  return source.length;
};

const endOfComment = (source: Bytes, from: number): number => {
  const long = new RegExp(LONG_OPEN);
  long.lastIndex = from;
  const open = long.exec(source);
  if (open !== null) return endOfLong(source, from + open[0].length, open[0].length - 2);
  const line = source.indexOf('\n', from);
  return line < 0 ? source.length : line;
};

const endOfLong = (source: Bytes, from: number, level: number): number => {
  const close = `]${'='.repeat(level)}]`;
  const end = source.indexOf(close, from);
  return end < 0 ? source.length : end + close.length;
};

/** Removes the backslash from escapes that Lua 5.1 reads as plain characters, such as `\x41`, `\z` and `\u{…}`. */
const translateLua51String = (text: string): string =>
  text.replace(/\\([^0-9])/gs, (escape, character: string) => (ESCAPES.includes(character) ? escape : character));
