/**
 * Turns a key, a value or any other byte string into text for people. Every output uses `bytesText` for that.
 *
 * Invariant: the text has no control or direction character, and no half of a character.
 * Source: RFC 3629 for UTF-8. The escapes are those that redis-cli reads.
 */
import { type Bytes, toHex } from '../../../engine/core/bytes.ts';

/** The most bytes of one character. */
export const CHARACTER_BYTES_MAX = 4;

const PRINTABLE = /^[ -~]*$/;
/** Matches the bytes of one well-formed character, or else a single byte. */
const CHARACTER =
  /[\xc2-\xdf][\x80-\xbf]|(?:\xe0[\xa0-\xbf]|\xed[\x80-\x9f]|[\xe1-\xec\xee\xef][\x80-\xbf])[\x80-\xbf]|(?:\xf0[\x90-\xbf]|[\xf1-\xf3][\x80-\xbf]|\xf4[\x80-\x8f])[\x80-\xbf]{2}|./gsu;
const CONTROL = /[\p{Cc}\p{Cs}\p{Bidi_Control}\u2028\u2029]/u;
const NAMED_ESCAPES: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

const inHex = (bytes: string, prefix: string): string => toHex(bytes as Bytes).replaceAll(/../g, `${prefix}$&`);

const escaped = (bytes: string): string => NAMED_ESCAPES[bytes] ?? inHex(bytes, '\\x');

/** Returns null for a stray byte. `TextDecoder` is not used, because Jest's jsdom environment has none. */
const decoded = (bytes: string): string | null => {
  if (bytes < '\x80' || bytes >= '\u0100') return bytes;
  return bytes.length === 1 ? null : decodeURIComponent(inHex(bytes, '%'));
};

/**
 * Decodes UTF-8. `escape` gets the bytes of each control or direction character, and each byte that is not UTF-8. After
 * `lengthMax` characters, an ellipsis stands for the rest.
 */
export const bytesText = (
  bytes: string,
  lengthMax: number = Infinity,
  escape: (bytes: string) => string = escaped,
): string => {
  if (bytes.length <= lengthMax && PRINTABLE.test(bytes)) return bytes;
  let [text, length] = ['', 0];
  for (const [part] of bytes.matchAll(CHARACTER)) {
    if (length >= lengthMax) return `${text}…`;
    const character = decoded(part);
    const shown = character === null || CONTROL.test(character) ? escape(part) : character;
    text += shown;
    length += shown === character ? 1 : shown.length;
  }
  return text;
};

/** Shortens text that is already decoded, without leaving half of a surrogate pair. */
export const startOf = (text: string, lengthMax: number): string =>
  text.length <= lengthMax ? text : text.slice(0, lengthMax).replace(/\p{Cs}$/u, '');
