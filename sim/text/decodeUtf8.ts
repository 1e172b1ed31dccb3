import { type Bytes, toHex } from '../../engine/core/bytes.ts';

/** Decodes UTF-8, or returns null if the bytes are not valid UTF-8. `TextDecoder` is not part of ECMAScript. */
export const decodeUtf8 = (data: Bytes): string | null => {
  try {
    return decodeURIComponent(toHex(data).replace(/../g, '%$&'));
  } catch {
    return null;
  }
};
