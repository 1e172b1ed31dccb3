/** Formats Redis commands and their arguments for display, so that redis-cli would read them back. */
import { CHARACTER_BYTES_MAX, bytesText } from '../../base/text/bytesText.ts';

/** Matches the text of an argument that needs no quotes. */
const PLAIN = /^[^\s"'\\]+$/;

/** Formats a byte string in double quotes. */
export const quotedText = (word: string, lengthMax: number = Infinity): string => {
  const parts = word.slice(0, CHARACTER_BYTES_MAX * lengthMax + 1).replaceAll(/["\\]/g, '\\$&');
  // The cut may fall between a backslash and the character that it escapes.
  return `"${bytesText(parts, lengthMax).replace(/(?<!\\)((?:\\\\)*)\\…$/, '$1…')}"`;
};

/** Formats an argument, in quotes if it needs them. */
export const wordText = (word: string, lengthMax: number = Infinity): string => {
  const text = bytesText(word, lengthMax);
  return PLAIN.test(text) ? text : quotedText(word, lengthMax);
};

/** Formats a command as a user would type it. `lengthMax` shortens each word. */
export const commandText = (argv: readonly string[], lengthMax: number = Infinity): string =>
  argv.map((word) => wordText(word, lengthMax)).join(' ');
