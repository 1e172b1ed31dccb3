/** Decodes UTF-8 without `TextDecoder`, which is not part of ECMAScript. */
import { type Bytes, toHex } from '../../engine/core/bytes.ts';

/** Returns the text, or null if the bytes are not valid UTF-8. */
export const decodeUtf8 = (data: Bytes): string | null => {
  try {
    return decodeURIComponent(toHex(data).replace(/../g, '%$&'));
  } catch {
    return null;
  }
};
