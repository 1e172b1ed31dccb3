/**
 * Splits the text of haproxy.cfg into lines of tokens. A topology may not contain control characters, so tokens keep
 * control characters and backslashes in escaped form.
 *
 * Source: HAProxy 2.6 configuration manual, "Quoting and escaping" and "Environment variables".
 */
import { type Bytes, bytes, isBytes, utf8 } from '../../../engine/core/bytes.ts';

export interface ConfigLine {
  /** The line number, starting at 1. */
  readonly line: number;
  /** The line's tokens, or null if a quote is not closed. */
  readonly words: readonly string[] | null;
}

/** The value of an environment variable; undefined if it is not set. */
export type EnvironmentLookup = (name: string) => string | undefined;

const ESCAPED: Readonly<Record<string, string>> = { r: '\r', n: '\n', t: '\t' };
const ESCAPE = /\\(?:x([0-9A-Fa-f]{2})|([rnt \\#'"]))/y;
const VARIABLE = /\$(?:\{([A-Za-z_]\w*)(?:-([^}]*))?\}|([A-Za-z_]\w*))/y;

/** Escapes control characters and backslashes, so that the text can be stored in a topology. */
export const escaped = (text: string): string =>
  (isBytes(text) ? text : utf8(text)).replace(/[\u0000-\u001f\u007f\\]/g, (letter) => {
    const [name] = Object.entries(ESCAPED).find(([, meant]) => meant === letter) ?? [];
    return letter === '\\' ? '\\\\' : `\\${name ?? `x${letter.charCodeAt(0).toString(16).padStart(2, '0')}`}`;
  });

/** Decodes the escape sequences of a token into bytes. */
export const unescaped = (word: string): Bytes =>
  bytes(word.replace(new RegExp(ESCAPE, 'g'), (_, hex?: string, plain?: string) => decodeEscape(hex, plain)));

const decodeEscape = (hex: string | undefined, plain: string = ''): string =>
  hex === undefined ? (ESCAPED[plain] ?? plain) : String.fromCharCode(Number.parseInt(hex, 16));

/** Tokenises a configuration, skipping empty lines and comments. */
export const configLines = (text: string, variables: EnvironmentLookup): readonly ConfigLine[] =>
  utf8(text)
    .split(/\r?\n/)
    .flatMap((one, index) => {
      const words = wordsOf(one, variables);
      return words?.length === 0 ? [] : [{ line: index + 1, words: words?.map(escaped) ?? null }];
    });

const matchAt = (pattern: RegExp, text: string, at: number): RegExpExecArray | null => {
  const sticky = new RegExp(pattern);
  sticky.lastIndex = at;
  return sticky.exec(text);
};

const wordsOf = (text: string, variables: EnvironmentLookup): readonly string[] | null => {
  const words: string[] = [];
  let word: string | null = null;
  let quote = '';
  for (let at = 0; at < text.length; at++) {
    const letter = text.charAt(at);
    const escape = letter === '\\' && quote !== "'" ? matchAt(ESCAPE, text, at) : null;
    const variable = letter === '$' && quote === '"' ? matchAt(VARIABLE, text, at) : null;
    let part = letter;
    if (escape !== null) {
      const [whole, hex, plain] = escape;
      part = decodeEscape(hex, plain);
      at += whole.length - 1;
    } else if (variable !== null) {
      const [whole, braced, otherwise = '', bare = ''] = variable;
      const value = variables(braced ?? bare);
      part = value === undefined ? otherwise : utf8(value);
      at += whole.length - 1;
    } else if (quote === '"' && text.startsWith('\\$', at)) part = text.charAt(++at);
    else if (letter === quote || (quote === '' && `"'`.includes(letter))) {
      quote = quote === '' ? letter : '';
      part = '';
    } else if (quote === '' && letter === '#') break;
    else if (quote === '' && ' \t\r'.includes(letter)) {
      if (word !== null) words.push(word);
      word = null;
      continue;
    }
    word = (word ?? '') + part;
  }
  return quote !== '' ? null : word === null ? words : [...words, word];
};
