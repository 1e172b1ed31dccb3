/** Base64, as used in Kubernetes Secrets. */
import type { Bytes } from '../../../engine/core/bytes.ts';

// Node.js and browsers both have these functions, and they are deterministic.
declare const atob: (text: string) => string;
declare const btoa: (raw: string) => string;

/** Decodes Base64. Returns null if the input is invalid or the decoded bytes are not UTF-8. */
export const fromBase64 = (text: string): string | null => {
  try {
    return decodeURIComponent(escape(atob(text.trim().replace(/={1,2}$/, ''))));
  } catch {
    return null;
  }
};

/** Encodes bytes as Base64, with padding. */
export const toBase64 = (raw: Bytes): string => btoa(raw);
