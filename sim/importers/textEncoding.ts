/** How a text file is encoded: as editors and shells save them, and PowerShell, which writes UTF-16. */

/** Bytes that tell how a text without a byte-order mark is encoded. */
const LOOK_AT = 64;

/** For a `TextDecoder`. Other encodings than these differ from UTF-8 in comments mostly, where it does not matter. */
export const encodingOf = (bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' => {
  const [first, second] = bytes;
  // The higher byte of a letter in English is 0.
  const isZero = (rest: number): boolean =>
    bytes.length > 3 && bytes.subarray(0, LOOK_AT).every((byte, index) => index % 2 !== rest || byte === 0);
  if ((first === 0xff && second === 0xfe) || isZero(1)) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || isZero(0) ? 'utf-16be' : 'utf-8';
};
