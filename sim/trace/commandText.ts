/** Redis's words as text for people. */

const CHARACTER =
  /[\u00C2-\u00DF][\u0080-\u00BF]|[\u00E0-\u00EF][\u0080-\u00BF]{2}|[\u00F0-\u00F4][\u0080-\u00BF]{3}|[\u0080-\u00FF]/g;

/** Bytes as UTF-8. Those that are not become U+FFFD. */
export const decoded = (word: string): string =>
  word.replaceAll(CHARACTER, (bytes) => {
    try {
      return decodeURIComponent(bytes.replaceAll(/./gs, (byte) => `%${byte.charCodeAt(0).toString(16)}`));
    } catch {
      return '\uFFFD';
    }
  });

/** Printable ASCII without spaces, quotes and backslashes, as most words are. */
const PLAIN = /^[!#-&(-[\]-~]+$/;

const quoted = (word: string): string => (/^[^\s"'\\\p{C}]+$/u.test(word) ? word : JSON.stringify(word));

/** A command as it would be typed. */
export const commandText = (argv: readonly string[]): string =>
  argv.map((word) => (PLAIN.test(word) ? word : quoted(decoded(word)))).join(' ');
