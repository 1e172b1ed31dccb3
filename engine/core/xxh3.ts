/**
 * The unseeded 64-bit XXH3 hash (Yann Collet, BSD), reading bytes in little-endian order. DIGEST returns it, so that a
 * client can compare a stored value with its own copy. Short inputs use special formulas; long inputs are processed in
 * eight lanes, 64 bytes at a time.
 */
import type { Bytes } from './bytes.ts';

const MASK = 0xffffffffffffffffn;
const LOW = 0xffffffffn;
const PRIME_32_1 = 0x9e3779b1n;
const PRIME_32_2 = 0x85ebca77n;
const PRIME_32_3 = 0xc2b2ae3dn;
const PRIME_64_1 = 0x9e3779b185ebca87n;
const PRIME_64_2 = 0xc2b2ae3d27d4eb4fn;
const PRIME_64_3 = 0x165667b19e3779f9n;
const PRIME_64_4 = 0x85ebca77c2b2ae63n;
const PRIME_64_5 = 0x27d4eb2f165667c5n;
const MIX_1 = 0x165667919e3779f9n;
const MIX_2 = 0x9fb21c651e98df25n;

/** XXH3's default secret, which is mixed with each part of the input. */
const SECRET: readonly number[] =
  (
    'b8fe6c3923a44bbe7c01812cf721ad1cded46de9839097db7240a4a4b7b3671fcb79e64eccc0e578825ad07dccff7221b8084674f743248ee03590e6813a264c' +
    '3c2852bb91c300cb88d0658b1b532ea371644897a20df94e3819ef46a9deacd8a8fa763fe39c343ff9dcbbc7c70b4f1d8a51e04bcdb45931c89f7ec9d9787364eac5ac8334d3ebc3c581a0fffa1363eb' +
    '170ddd51b7f0da49d316552629d4689e2b16be587d47a1fc8ff8b8d17ad031ce45cb3a8f95160428afd7fbcabb4b407e'
  )
    .match(/../g)
    ?.map((byte) => Number.parseInt(byte, 16)) ?? [];

const fromSecret = (at: number, size = 8): bigint => {
  let value = 0n;
  for (let index = at + size - 1; index >= at; index--) value = (value << 8n) | BigInt(SECRET[index] as number);
  return value;
};

const read = (text: Bytes, at: number, size = 8): bigint => {
  let low = 0;
  let high = 0;
  for (let index = Math.min(size, 4) - 1; index >= 0; index--) low = low * 256 + text.charCodeAt(at + index);
  for (let index = size - 1; index >= 4; index--) high = high * 256 + text.charCodeAt(at + index);
  return (BigInt(high) << 32n) | BigInt(low);
};

const rotate = (value: bigint, by: bigint): bigint => ((value << by) | (value >> (64n - by))) & MASK;

const swap = (value: bigint): bigint => {
  let out = 0n;
  for (let rest = value, byte = 0; byte < 8; byte++, rest >>= 8n) out = (out << 8n) | (rest & 0xffn);
  return out;
};

/** Multiplies two 64-bit values, and returns the XOR of the two halves of the 128-bit product. */
const fold = (left: bigint, right: bigint): bigint => {
  const product = left * right;
  return (product & MASK) ^ (product >> 64n);
};

const finish = (value: bigint): bigint => {
  const mixed = ((value ^ (value >> 37n)) * MIX_1) & MASK;
  return mixed ^ (mixed >> 32n);
};

const finishShort = (value: bigint): bigint => {
  const first = ((value ^ (value >> 33n)) * PRIME_64_2) & MASK;
  const second = ((first ^ (first >> 29n)) * PRIME_64_3) & MASK;
  return second ^ (second >> 32n);
};

const mix16 = (text: Bytes, at: number, secretAt: number): bigint =>
  fold(read(text, at) ^ fromSecret(secretAt), read(text, at + 8) ^ fromSecret(secretAt + 8));

const upTo16 = (text: Bytes): bigint => {
  const { length } = text;
  if (length === 0) return finishShort(fromSecret(56) ^ fromSecret(64));
  if (length <= 3) {
    const combined =
      (BigInt(text.charCodeAt(0)) << 16n) |
      (BigInt(text.charCodeAt(length >> 1)) << 24n) |
      BigInt(text.charCodeAt(length - 1)) |
      (BigInt(length) << 8n);
    return finishShort(combined ^ fromSecret(0, 4) ^ fromSecret(4, 4));
  }
  if (length <= 8) {
    const keyed = (read(text, length - 4, 4) + (read(text, 0, 4) << 32n)) ^ fromSecret(8) ^ fromSecret(16);
    const turned = ((keyed ^ rotate(keyed, 49n) ^ rotate(keyed, 24n)) * MIX_2) & MASK;
    const mixed = ((turned ^ ((turned >> 35n) + BigInt(length))) * MIX_2) & MASK;
    return mixed ^ (mixed >> 28n);
  }
  const low = read(text, 0) ^ fromSecret(24) ^ fromSecret(32);
  const high = read(text, length - 8) ^ fromSecret(40) ^ fromSecret(48);
  return finish((BigInt(length) + swap(low) + high + fold(low, high)) & MASK);
};

const upTo240 = (text: Bytes): bigint => {
  const { length } = text;
  let sum = BigInt(length) * PRIME_64_1;
  if (length <= 128) {
    // Mix pairs of 16-byte blocks, taken from both ends of the input.
    for (let pair = Math.floor((length - 1) / 32); pair >= 0; pair--)
      sum += mix16(text, pair * 16, pair * 32) + mix16(text, length - (pair + 1) * 16, pair * 32 + 16);
    return finish(sum & MASK);
  }
  for (let part = 0; part < 8; part++) sum += mix16(text, part * 16, part * 16);
  sum = finish(sum & MASK) + mix16(text, length - 16, 119);
  for (let part = 8; part < Math.floor(length / 16); part++) sum += mix16(text, part * 16, (part - 8) * 16 + 3);
  return finish(sum & MASK);
};

const LANES = 8;
const STRIPE = 64;
const STRIPES_PER_BLOCK = 16;

const addStripe = (lanes: bigint[], text: Bytes, at: number, secretAt: number): void => {
  for (let lane = 0; lane < LANES; lane++) {
    const value = read(text, at + lane * 8);
    const keyed = value ^ fromSecret(secretAt + lane * 8);
    lanes[lane ^ 1] = ((lanes[lane ^ 1] as bigint) + value) & MASK;
    lanes[lane] = ((lanes[lane] as bigint) + (keyed & LOW) * (keyed >> 32n)) & MASK;
  }
};

const long = (text: Bytes): bigint => {
  const { length } = text;
  const lanes = [PRIME_32_3, PRIME_64_1, PRIME_64_2, PRIME_64_3, PRIME_64_4, PRIME_32_2, PRIME_64_5, PRIME_32_1];
  // The last stripe is aligned with the end of the text, and may overlap the previous stripe.
  const stripes = Math.floor((length - 1) / STRIPE);
  for (let stripe = 0; stripe < stripes; stripe++) {
    const place = stripe % STRIPES_PER_BLOCK;
    addStripe(lanes, text, stripe * STRIPE, place * 8);
    if (place < STRIPES_PER_BLOCK - 1) continue;
    for (const [lane, value] of lanes.entries())
      lanes[lane] = ((value ^ (value >> 47n) ^ fromSecret(128 + lane * 8)) * PRIME_32_1) & MASK;
  }
  addStripe(lanes, text, length - STRIPE, 121);
  let sum = BigInt(length) * PRIME_64_1;
  for (let lane = 0; lane < LANES; lane += 2)
    sum += fold(
      (lanes[lane] as bigint) ^ fromSecret(11 + lane * 8),
      (lanes[lane + 1] as bigint) ^ fromSecret(19 + lane * 8),
    );
  return finish(sum & MASK);
};

/** Returns the hash as an unsigned 64-bit integer. */
export const xxh3 = (text: Bytes): bigint =>
  text.length <= 16 ? upTo16(text) : text.length <= 240 ? upTo240(text) : long(text);
