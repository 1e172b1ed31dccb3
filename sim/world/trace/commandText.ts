/** Formats Redis commands and their arguments for display. */

const CHARACTER =
  /[\u00C2-\u00DF][\u0080-\u00BF]|[\u00E0-\u00EF][\u0080-\u00BF]{2}|[\u00F0-\u00F4][\u0080-\u00BF]{3}|[\u0080-\u00FF]/g;

/** Decodes bytes as UTF-8. Invalid sequences become U+FFFD. */
export const decodeUtf8Lossy = (word: string): string =>
  word.replaceAll(CHARACTER, (bytes) => {
    try {
      return decodeURIComponent(bytes.replaceAll(/./gs, (byte) => `%${byte.charCodeAt(0).toString(16)}`));
    } catch {
      return '\uFFFD';
    }
  });

/** Matches arguments that need no quoting: printable ASCII without spaces, quotes or backslashes. */
const PLAIN = /^[!#-&(-[\]-~]+$/;

const quoted = (word: string): string => (/^[^\s"'\\\p{C}]+$/u.test(word) ? word : JSON.stringify(word));

/** Formats a command as a user would type it. */
export const commandText = (argv: readonly string[]): string =>
  argv.map((word) => (PLAIN.test(word) ? word : quoted(decodeUtf8Lossy(word)))).join(' ');
