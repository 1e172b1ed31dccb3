/** SHA-1, for DEBUG DIGEST and the names of scripts, and SHA-256, for ACL password hashes. */
import { sha1 as sha1Of } from '@noble/hashes/legacy.js';
import { sha256 as sha256Of } from '@noble/hashes/sha2.js';
import { type Bytes, bytes, toHex } from './bytes.ts';
import { TextMemo } from './textMemo.ts';

const digest = (hash: (data: Uint8Array) => Uint8Array, text: Bytes): Bytes => {
  const data = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index++) data[index] = text.charCodeAt(index);
  return bytes(String.fromCharCode.apply(null, hash(data) as unknown as number[]));
};

/** The 20 bytes of the digest. */
export const sha1 = (text: Bytes): Bytes => digest(sha1Of, text);

/** The 32 bytes of the digest. */
export const sha256 = (text: Bytes): Bytes => digest(sha256Of, text);

const SCRIPT_HASHES = new TextMemo<Bytes>();

/** Returns the name of a script, as `EVALSHA` takes it. */
export const scriptHashOf = (source: Bytes): Bytes => SCRIPT_HASHES.get(source, () => toHex(sha1(source)));
