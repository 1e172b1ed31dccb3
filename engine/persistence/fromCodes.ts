/** Converts arrays of byte values to byte strings. */
import type { Bytes } from '../core/bytes.ts';

/** The batch size for `String.fromCharCode`, which accepts only a limited number of arguments. */
const CODES_AT_ONCE = 4096;

/** Converts an array of byte values to a byte string. */
export const fromCodes = (codes: number[] | Uint8Array): Bytes => {
  if (codes.length <= CODES_AT_ONCE) return piece(codes);
  let text = '';
  for (let at = 0; at < codes.length; at += CODES_AT_ONCE) {
    text += piece(codes.slice(at, Math.min(codes.length, at + CODES_AT_ONCE)));
  }
  return text as Bytes;
};

/** Converts one batch. `apply` also accepts typed arrays, and is much faster than spread syntax. */
const piece = (codes: number[] | Uint8Array): Bytes => String.fromCharCode.apply(null, codes as number[]) as Bytes;
