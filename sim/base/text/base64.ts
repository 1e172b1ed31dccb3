/**
 * Base64, as used in Kubernetes Secrets. `atob` is unavailable here because it is not part of ECMAScript. Source: RFC
 * 4648, section 4; RFC 3629 for UTF-8.
 */
import type { Bytes } from '../../../engine/core/bytes.ts';

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** Decodes Base64. Returns null if the input is invalid or the decoded bytes are not UTF-8. */
export const fromBase64 = (text: string): string | null => {
  const digits = text.replace(/\s+/g, '').replace(/={0,2}$/, '');
  if (/[^A-Za-z0-9+/]/.test(digits) || digits.length % 4 === 1) return null;
  let bits = 0;
  let count = 0;
  let escaped = '';
  for (const digit of digits) {
    bits = ((bits << 6) | DIGITS.indexOf(digit)) & 0xffff;
    count += 6;
    if (count < 8) continue;
    count -= 8;
    escaped += `%${((bits >> count) & 0xff).toString(16).padStart(2, '0')}`;
  }
  try {
    return decodeURIComponent(escaped);
  } catch {
    return null;
  }
};

/** Encodes bytes as Base64, with padding. */
export const toBase64 = (raw: Bytes): string =>
  raw.replace(/.{1,3}/gs, (group) => {
    const bits = (group.charCodeAt(0) << 16) | (group.charCodeAt(1) << 8) | group.charCodeAt(2);
    return [18, 12, 6, 0]
      .map((shift, index) => (index > group.length ? '=' : DIGITS.charAt((bits >> shift) & 63)))
      .join('');
  });
