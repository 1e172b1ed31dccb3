/**
 * Hash slots: the slot of a key, and slot sets in the bitmap format of the cluster bus.
 * Source: the Redis Cluster specification (CRC16 of the XMODEM kind, hash tags); cluster.c of Redis 7.0 (bitmaps).
 */
import { type Bytes, bytes } from '../core/bytes.ts';

/** The number of hash slots in a cluster. */
export const SLOTS = 16_384;
export const BITMAP_BYTES: number = SLOTS / 8;

const POLYNOMIAL = 0x1021;

const crcTable = (): Uint16Array => {
  const table = new Uint16Array(256);
  for (let byte = 0; byte < 256; byte++) {
    let crc = byte << 8;
    for (let bit = 0; bit < 8; bit++) crc = (crc & 0x8000) !== 0 ? (crc << 1) ^ POLYNOMIAL : crc << 1;
    table[byte] = crc;
  }
  return table;
};

const CRC_TABLE: Readonly<Uint16Array> = crcTable();

/** Returns the CRC16 of the bytes from index `from` up to, but not including, `to`. */
export const crc16 = (text: Bytes, from = 0, to: number = text.length): number => {
  let crc = 0;
  for (let at = from; at < to; at++) {
    crc = ((crc << 8) ^ (CRC_TABLE[((crc >>> 8) ^ text.charCodeAt(at)) & 0xff] as number)) & 0xffff;
  }
  return crc;
};

/**
 * Returns the hash slot of a key. If the text between the first `{` and the next `}` is not empty, only that hash tag
 * is hashed.
 */
export const keySlot = (key: Bytes): number => {
  const open = key.indexOf('{');
  if (open >= 0) {
    const close = key.indexOf('}', open + 1);
    if (close > open + 1) return crc16(key, open + 1, close) % SLOTS;
  }
  return crc16(key) % SLOTS;
};

/** The number of bytes converted per call to `String.fromCharCode`. */
const WIRE_PART_BYTES = 512;

/** Converts character codes to a string. Uses `apply`, because spread syntax would go through an iterator. */
const codesToText = (codes: ArrayLike<number>): string => String.fromCharCode.apply(null, codes as number[]);

const bitmapText = (bits: Uint8Array): Bytes => {
  const parts: string[] = [];
  for (let at = 0; at < BITMAP_BYTES; at += WIRE_PART_BYTES)
    parts.push(codesToText(bits.subarray(at, at + WIRE_PART_BYTES)));
  return bytes(parts.join(''));
};

/** The number of bits that are set in each byte. */
const BIT_COUNTS: Readonly<Uint8Array> = Uint8Array.from(
  { length: 256 },
  (_, byte) => byte.toString(2).replaceAll('0', '').length,
);

export type SlotRange = readonly [first: number, last: number];

/** A set of slots. Its wire bitmap and its ranges are cached until the set changes. */
export class SlotSet {
  private readonly bits: Uint8Array = new Uint8Array(BITMAP_BYTES);
  private wire: Bytes | null = null;
  private cachedRanges: readonly SlotRange[] | null = null;
  private size = 0;

  get count(): number {
    return this.size;
  }

  has(slot: number): boolean {
    return ((this.bits[slot >> 3] as number) & (1 << (slot & 7))) !== 0;
  }

  add(first: number, last: number = first): void {
    this.fill(first, last, true);
  }

  delete(first: number, last: number = first): void {
    if (this.size > 0) this.fill(first, last, false);
  }

  private fill(first: number, last: number, isIn: boolean): void {
    const { bits, size } = this;
    for (let index = first >> 3; index <= last >> 3; index++) {
      const [from, to] = [Math.max(first - index * 8, 0), Math.min(last - index * 8, 7)];
      const changed = (0xff << from) & (0xff >> (7 - to)) & (isIn ? ~(bits[index] as number) : (bits[index] as number));
      bits[index] = (bits[index] as number) ^ changed;
      this.size += (isIn ? 1 : -1) * (BIT_COUNTS[changed] as number);
    }
    if (this.size === size) return;
    this.wire = null;
    this.cachedRanges = null;
  }

  clear(): void {
    if (this.size === 0) return;
    this.bits.fill(0);
    this.size = 0;
    this.wire = null;
    this.cachedRanges = null;
  }

  /** The bitmap as 2048 bytes. Slot 0 is the lowest bit of the first byte. */
  get bitmap(): Bytes {
    this.wire ??= bitmapText(this.bits);
    return this.wire;
  }

  /** The bitmap without the slots of another set. */
  without(other: SlotSet): Bytes {
    if (other.size === 0) return this.bitmap;
    return bitmapText(this.bits.map((bits, index) => bits & ~(other.bits[index] as number)));
  }

  /** Returns the inclusive ranges of consecutive slots. Cached, because each save of nodes.conf reads every node's. */
  ranges(): readonly SlotRange[] {
    this.cachedRanges ??= this.size === 0 ? [] : rangesOf(this.bitmap);
    return this.cachedRanges;
  }
}

export const hasSlot = (bitmap: Bytes, slot: number): boolean =>
  (bitmap.charCodeAt(slot >> 3) & (1 << (slot & 7))) !== 0;

/** The ranges of consecutive slots in a bitmap in wire form, in order. */
export const rangesOf = (bitmap: Bytes): readonly SlotRange[] => {
  const found: SlotRange[] = [];
  let first = -1;
  for (let slot = 0; slot <= SLOTS; slot++) {
    // Eight slots that neither begin nor end a range are skipped together.
    if ((slot & 7) === 0 && slot < SLOTS && bitmap.charCodeAt(slot >> 3) === (first < 0 ? 0 : 0xff)) {
      slot += 7;
      continue;
    }
    const isIn = slot < SLOTS && hasSlot(bitmap, slot);
    if (isIn && first < 0) first = slot;
    if (!isIn && first >= 0) {
      found.push([first, slot - 1]);
      first = -1;
    }
  }
  return found;
};

/** Groups a list of slots into ranges of consecutive slots, in the order of the list. */
export const rangesIn = (slots: readonly number[]): readonly SlotRange[] => {
  const ranges: SlotRange[] = [];
  for (let from = 0, to = 1; from < slots.length; from = to++) {
    const first = slots[from] as number;
    while (to < slots.length && slots[to] === first + to - from) to++;
    ranges.push([first, first + to - from - 1]);
  }
  return ranges;
};

/** Lists the slots of ranges. */
export const slotsIn = (ranges: readonly SlotRange[]): number[] => {
  const slots = new Array<number>(ranges.reduce((count, [first, last]) => count + last - first + 1, 0));
  let index = 0;
  for (const [first, last] of ranges) for (let slot = first; slot <= last; slot++) slots[index++] = slot;
  return slots;
};
