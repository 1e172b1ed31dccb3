/**
 * Byte strings: the engine's only representation of keys, values, network data and file contents.
 *
 * A `Bytes` is a JavaScript string in which every code unit is one byte, from 0 to 255. V8 stores such strings with one
 * byte per character, hashes them once and compares them quickly, and they behave the same in all browsers. They are
 * converted to and from real buffers (`latin1`) only in the Node.js host.
 */
declare const bytesBrand: unique symbol;
export type Bytes = string & { readonly [bytesBrand]: true };

/** Casts a string that is known to contain only bytes, such as a literal or a decimal number. */
export const bytes = (text: string): Bytes => text as Bytes;

/** The empty byte string. */
export const EMPTY: Bytes = bytes('');

/** Returns whether every code unit of `text` fits in a byte. */
export const isBytes = (text: string): text is Bytes => {
  for (let index = 0; index < text.length; index++) if (text.charCodeAt(index) > 0xff) return false;
  return true;
};

/**
 * Encodes text as UTF-8. Lone surrogates become U+FFFD, as in web browsers. `TextEncoder` is not used, because Jest's
 * jsdom environment has none.
 */
export const utf8 = (text: string): Bytes =>
  bytes(isAscii(text) ? text : unescape(encodeURIComponent(text.toWellFormed())));

const isAscii = (text: string): boolean => {
  for (let index = 0; index < text.length; index++) if (text.charCodeAt(index) > 0x7f) return false;
  return true;
};

/** Below this length V8 copies a slice; at or above it a slice keeps its whole parent alive. */
const SLICED_LENGTH_MIN = 13;

/**
 * Returns an equal string that does not retain a larger parent string. Use it for anything that outlives the chunk it
 * was sliced from, such as keys and values. It flattens the string by joining an array, which measured faster and
 * smaller than slicing a concatenation.
 */
export const detach = (slice: Bytes): Bytes =>
  slice.length < SLICED_LENGTH_MIN ? slice : ([slice.slice(0, 1), slice.slice(1)].join('') as Bytes);

/**
 * Returns the bytes from `start` (inclusive) to `end` (exclusive). The result may retain the whole string: see
 * `detach`.
 */
export const slice = (text: Bytes, start: number, end?: number): Bytes => text.slice(start, end) as Bytes;

/** Concatenates byte strings. */
export const concat = (...parts: readonly Bytes[]): Bytes => parts.join('') as Bytes;

/** Joins byte strings with a separator. */
export const join = (parts: readonly Bytes[], separator = ''): Bytes => parts.join(separator) as Bytes;

/** Converts to ASCII lower case. As in the C locale, bytes above 127 are unchanged. */
export const lower = (text: Bytes): Bytes => {
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    // The built-in method is several times faster, and does the same for ASCII.
    if (code >= 65 && code <= 90) return isAscii(text) ? (text.toLowerCase() as Bytes) : lowerSlow(text);
  }
  return text;
};

const lowerSlow = (text: Bytes): Bytes =>
  text.replace(/[A-Z]/g, (letter) => String.fromCharCode(letter.charCodeAt(0) + 32)) as Bytes;

/** Converts to ASCII upper case. */
export const upper = (text: Bytes): Bytes =>
  text.replace(/[a-z]/g, (letter) => String.fromCharCode(letter.charCodeAt(0) - 32)) as Bytes;

/** Compares like memcmp, then by length. Returns a negative number, zero, or a positive number. */
export const compare = (left: Bytes, right: Bytes): number => (left < right ? -1 : left > right ? 1 : 0);

const HEX = '0123456789abcdef';

/** Returns two hexadecimal digits for each byte. */
export const toHex = (text: Bytes): Bytes => {
  let out = '';
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    out += HEX.charAt(code >> 4) + HEX.charAt(code & 15);
  }
  return bytes(out);
};

/**
 * Formats bytes for logs and reports as redis-cli does: quoted, with `\r \n \t` escapes, and `\xNN` for non-ASCII
 * bytes.
 */
export const quote = (text: Bytes): string => {
  let out = '"';
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code === 34 || code === 92) out += '\\' + String.fromCharCode(code);
    else if (code === 10) out += '\\n';
    else if (code === 13) out += '\\r';
    else if (code === 9) out += '\\t';
    else if (code === 7) out += '\\a';
    else if (code === 8) out += '\\b';
    else if (code < 32 || code > 126) out += '\\x' + HEX.charAt(code >> 4) + HEX.charAt(code & 15);
    else out += String.fromCharCode(code);
  }
  return out + '"';
};
