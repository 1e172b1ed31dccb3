/** Detects whether a text file is in UTF-8, as most editors and shells write, or UTF-16, as PowerShell writes. */

/** The number of leading bytes inspected to detect the encoding of a file without a byte-order mark. */
const SNIFF_BYTES = 64;

/**
 * Returns the encoding to pass to `TextDecoder`. Any file that is not UTF-16 is read as UTF-8, even if it is in
 * Latin-1, for example. Non-ASCII characters mostly appear only in comments.
 */
export const encodingOf = (bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' => {
  const [first, second] = bytes;
  // In UTF-16, the high byte of every ASCII character is 0.
  const isZero = (rest: number): boolean =>
    bytes.length > 3 && bytes.subarray(0, SNIFF_BYTES).every((byte, index) => index % 2 !== rest || byte === 0);
  if ((first === 0xff && second === 0xfe) || isZero(1)) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || isZero(0) ? 'utf-16be' : 'utf-8';
};
