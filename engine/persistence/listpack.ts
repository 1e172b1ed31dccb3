/**
 * Listpacks: short lists of strings and integers in one string; each entry ends with its own length, so that it can be
 * read backwards.
 * Invariant: a listpack is fully validated before its elements are returned. Source: listpack.c of Redis 7.0, for the
 * format.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import { parseInt64, parseSafeInteger } from '../core/integers.ts';
import { littleEndian, littleEndianBig, readLittleEndian, readSigned, readSigned64 } from './byteOrder.ts';

const HEADER_BYTES = 6;
const END = 0xff;
/** The header's element count when the real count does not fit. A reader must then count the entries. */
const COUNT_UNKNOWN = 65535;

/** Size of an empty listpack. */
export const LISTPACK_EMPTY_BYTES: number = HEADER_BYTES + 1;

export const packEntries = (entries: string, count: number): Bytes =>
  bytes(
    littleEndian(entries.length + LISTPACK_EMPTY_BYTES, 4) +
      littleEndian(Math.min(count, COUNT_UNKNOWN), 2) +
      entries +
      String.fromCharCode(END),
  );

/** Encodes one listpack entry. A string that is an integer in canonical form is stored as an integer. */
export const listpackEntry = (text: Bytes): string => {
  const body = integerBody(text) ?? stringBody(text);
  return body + backLength(body.length);
};

const integerBody = (text: Bytes): string | null => {
  const first = text.charCodeAt(0);
  if (text.length > 20 || !(first === 45 || (first >= 48 && first <= 57))) return null;
  const number = parseSafeInteger(text);
  if (number === null || (number | 0) !== number) {
    const wide = parseInt64(text);
    return wide === null ? null : `\xf4${littleEndianBig(wide)}`;
  }
  if (number >= 0 && number <= 127) return String.fromCharCode(number);
  if (number >= -4096 && number <= 4095) return String.fromCharCode(0xc0 | ((number >> 8) & 0x1f), number & 0xff);
  if (number >= -32768 && number <= 32767) return `\xf1${littleEndian(number, 2)}`;
  if (number >= -8388608 && number <= 8388607) return `\xf2${littleEndian(number, 3)}`;
  return `\xf3${littleEndian(number, 4)}`;
};

const stringBody = (text: Bytes): string => {
  const { length } = text;
  if (length < 64) return String.fromCharCode(0x80 | length) + text;
  if (length < 4096) return String.fromCharCode(0xe0 | (length >> 8), length & 0xff) + text;
  return `\xf0${littleEndian(length, 4)}${text}`;
};

/** Encodes an entry's trailing length in 7-bit groups, highest first. All but the first have the top bit set. */
const backLength = (length: number): string => {
  if (length <= 127) return String.fromCharCode(length);
  if (length < 16383) return String.fromCharCode(length >> 7, (length & 127) | 128);
  if (length < 2097151) {
    return String.fromCharCode(length >> 14, ((length >> 7) & 127) | 128, (length & 127) | 128);
  }
  const low = String.fromCharCode(
    ((length >> 21) & 127) | 128,
    ((length >> 14) & 127) | 128,
    ((length >> 7) & 127) | 128,
    (length & 127) | 128,
  );
  return length < 268435455
    ? String.fromCharCode(length >> 21) + low.slice(1)
    : String.fromCharCode(length >>> 28) + low;
};

/** Returns a listpack's elements, or null if it is corrupt. They are slices of `blob`: `detach` any that you keep. */
export const decodeListpack = (blob: Bytes): Bytes[] | null =>
  entryStarts(blob)?.map((at) => readEntry(blob, at)) ?? null;

/** Validates a listpack and returns the offsets of its entries, or null if it is corrupt. */
export const entryStarts = (blob: Bytes): number[] | null => {
  const end = blob.length - 1;
  if (end < HEADER_BYTES || readLittleEndian(blob, 0, 4) !== blob.length || blob.charCodeAt(end) !== END) return null;
  const count = readLittleEndian(blob, 4, 2);
  const starts: number[] = [];
  let at = HEADER_BYTES;
  while (at < end) {
    const size = bodyLength(blob, at);
    const next = size === 0 ? 0 : skipBackLength(blob, at + size, size);
    if (next === 0 || next > end) return null;
    starts.push(at);
    at = next;
  }
  return at === end && (count === COUNT_UNKNOWN || count === starts.length) ? starts : null;
};

/** Checks that the trailing length at `at` equals `size`. Returns the offset after it, or 0 on a mismatch. */
const skipBackLength = (blob: Bytes, at: number, size: number): number => {
  if (size <= 127) return blob.charCodeAt(at) === size ? at + 1 : 0;
  const back = backLength(size);
  return blob.startsWith(back, at) ? at + back.length : 0;
};

/** Returns the size of an entry without its trailing length, or 0 if its encoding is invalid. */
const bodyLength = (blob: Bytes, at: number): number => {
  const code = blob.charCodeAt(at);
  if (code < 0x80) return 1;
  if (code < 0xc0) return 1 + (code & 0x3f);
  if (code < 0xe0) return 2;
  if (code < 0xf0) return 2 + (((code & 0x0f) << 8) | blob.charCodeAt(at + 1));
  if (code === 0xf0) return 5 + readLittleEndian(blob, at + 1, 4);
  if (code === 0xf1) return 3;
  if (code === 0xf2) return 4;
  if (code === 0xf3) return 5;
  return code === 0xf4 ? 9 : 0;
};

/** Whether the entry at offset `at` is stored as an integer. */
export const isNumberEntry = (blob: Bytes, at: number): boolean => {
  const code = blob.charCodeAt(at);
  return code < 0x80 || (code >= 0xc0 && code < 0xe0) || code > 0xf0;
};

/** Whether two entries have identical bytes. Compares from the end, where numbered names usually differ. */
export const areSameEntries = (blob: Bytes, one: number, other: number): boolean => {
  const length = bodyLength(blob, one);
  if (bodyLength(blob, other) !== length) return false;
  for (let index = length - 1; index >= 0; index--)
    if (blob.charCodeAt(one + index) !== blob.charCodeAt(other + index)) return false;
  return true;
};

export const readEntry = (blob: Bytes, at: number): Bytes => {
  const code = blob.charCodeAt(at);
  if (code < 0x80) return bytes(String(code));
  if (code < 0xc0) return bytes(blob.slice(at + 1, at + bodyLength(blob, at)));
  if (code < 0xe0) return bytes(String(((((code & 0x1f) << 8) | blob.charCodeAt(at + 1)) << 19) >> 19));
  if (code < 0xf0) return bytes(blob.slice(at + 2, at + bodyLength(blob, at)));
  if (code === 0xf0) return bytes(blob.slice(at + 5, at + bodyLength(blob, at)));
  if (code === 0xf4) return bytes(readSigned64(blob, at + 1).toString());
  return bytes(String(readSigned(blob, at + 1, code - 0xef)));
};
