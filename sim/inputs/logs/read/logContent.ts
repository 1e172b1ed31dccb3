/** Detects from a file's first bytes whether it is text, gzip or binary. */
import { type Said, said } from '../../../../engine/core/said.ts';
import { encodingOf } from '../../importers/textEncoding.ts';

export const HEAD_BYTES = 512;
/** The largest fraction of control characters that a text file may have. */
const CONTROLS_MAX = 0.03;

/** Returns whether a byte is a control character other than a tab, a line break or ESC. */
const isControl = (byte: number): boolean => byte < 9 || (byte > 13 && byte < 32 && byte !== 27);

export const contentOf = (head: Uint8Array): 'text' | 'gzip' | 'binary' => {
  if (head[0] === 0x1f && head[1] === 0x8b) return 'gzip';
  const start = head.subarray(0, HEAD_BYTES);
  const share = start.filter(isControl).length / start.length;
  // In English text encoded as UTF-16, every other byte is 0.
  return share > (encodingOf(head) === 'utf-8' ? CONTROLS_MAX : 0.5 + CONTROLS_MAX) ? 'binary' : 'text';
};

export const notText = (file: string): Said =>
  said`${file}: not a text file or a gzip of one; unpack archives, and convert UTF-16 without a byte-order mark`;

/** A run of this many zero bytes cannot be part of a character, in any encoding. */
const ZEROS_MIN = 4;

/**
 * Counts the zero bytes at the start of a log. If a log is truncated while its server still writes to it, zeros take
 * the place of the old data.
 */
export const leadingZeros = (head: Uint8Array): number => {
  const count = head.findIndex((byte) => byte !== 0);
  return count < 0 ? head.length : count < ZEROS_MIN ? 0 : count;
};
