/** Tells text from other content by the start of a file. */
import { type Said, said } from '../../../engine/core/said.ts';
import { encodingOf } from '../../importers/textEncoding.ts';

export const HEAD_BYTES = 512;
/** A log may have a stray control character, but not this share of them. */
const CONTROLS_MAX = 0.03;

/** Not a tab, a line break or an escape. */
const isControl = (byte: number): boolean => byte < 9 || (byte > 13 && byte < 32 && byte !== 27);

export const contentOf = (head: Uint8Array): 'text' | 'gzip' | 'binary' => {
  if (head[0] === 0x1f && head[1] === 0x8b) return 'gzip';
  const start = head.subarray(0, HEAD_BYTES);
  const share = start.filter(isControl).length / start.length;
  // In UTF-16, every other byte of English is 0.
  return share > (encodingOf(head) === 'utf-8' ? CONTROLS_MAX : 0.5 + CONTROLS_MAX) ? 'binary' : 'text';
};

export const notText = (file: string): Said => said`${file}: not a text file or a gzip of one; unpack archives first`;

/** So many are no part of a character, in any encoding. */
const ZEROS_MIN = 4;

/** A log that was truncated while its server wrote to it begins with zero bytes, as many as it had before. */
export const leadingZeros = (head: Uint8Array): number => {
  const count = head.findIndex((byte) => byte !== 0);
  return count < 0 ? head.length : count < ZEROS_MIN ? 0 : count;
};
