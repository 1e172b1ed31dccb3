/** Tells whether a text file is in UTF-8, as most editors and shells write, or UTF-16, as PowerShell writes. */

/** Returns the encoding that a file's byte-order mark names, for `TextDecoder`. Without a mark, it is UTF-8. */
export const encodingOf = ([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' => {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
};
