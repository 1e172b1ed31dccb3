/** Turns a byte string into text for people. */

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
