/** Formats Redis commands and their arguments for display. */
import { decodeUtf8Lossy } from '../../base/text/decodeUtf8Lossy.ts';

/** Matches arguments that need no quoting: printable ASCII without spaces, quotes or backslashes. */
const PLAIN = /^[!#-&(-[\]-~]+$/;

const quoted = (word: string): string => (/^[^\s"'\\\p{C}]+$/u.test(word) ? word : JSON.stringify(word));

/** Formats a command as a user would type it. */
export const commandText = (argv: readonly string[]): string =>
  argv.map((word) => (PLAIN.test(word) ? word : quoted(decodeUtf8Lossy(word)))).join(' ');
