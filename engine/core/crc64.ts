/**
 * CRC-64/Jones, the checksum of RDB files: reflected polynomial 0xad93d23594c935a9, no initial value, no final xor. The
 * state is two 32-bit lanes. Four bytes are processed at a time, with a 256-entry table per byte and lane.
 */
import type { Bytes } from './bytes.ts';

const POLYNOMIAL_LO = 0x94c935a9 | 0;
const POLYNOMIAL_HI = 0xad93d235 | 0;

interface Tables {
  readonly lo: Readonly<Int32Array>;
  readonly hi: Readonly<Int32Array>;
}

const reverse32 = (value: number): number => {
  let out = 0;
  for (let bit = 0; bit < 32; bit++) if ((value & (1 << bit)) !== 0) out |= 1 << (31 - bit);
  return out;
};

const ENTRIES = 256;
const BYTES_AT_ONCE = 4;

const makeTables = (): Tables => {
  // Reflecting 64 bits swaps the lanes as well.
  const polynomialLo = reverse32(POLYNOMIAL_HI);
  const polynomialHi = reverse32(POLYNOMIAL_LO);
  const lanesLo = new Int32Array(ENTRIES * BYTES_AT_ONCE);
  const lanesHi = new Int32Array(ENTRIES * BYTES_AT_ONCE);
  for (let byte = 0; byte < ENTRIES; byte++) {
    let lo = byte;
    let hi = 0;
    for (let bit = 0; bit < 8; bit++) {
      const carry = lo & 1;
      lo = (lo >>> 1) | (hi << 31);
      hi >>>= 1;
      if (carry === 1) {
        lo ^= polynomialLo;
        hi ^= polynomialHi;
      }
    }
    lanesLo[byte] = lo;
    lanesHi[byte] = hi;
  }
  // Table n gives the effect of a byte that is followed by n more bytes (slicing-by-4).
  for (let at = ENTRIES; at < lanesLo.length; at++) {
    const lo = lanesLo[at - ENTRIES] as number;
    const hi = lanesHi[at - ENTRIES] as number;
    lanesLo[at] = ((lo >>> 8) | (hi << 24)) ^ (lanesLo[lo & 0xff] as number);
    lanesHi[at] = (hi >>> 8) ^ (lanesHi[lo & 0xff] as number);
  }
  return { lo: lanesLo, hi: lanesHi };
};

const TABLES: Tables = makeTables();

export class Crc64 {
  private lo = 0;
  private hi = 0;

  update(text: Bytes): void {
    const tableLo = TABLES.lo;
    const tableHi = TABLES.hi;
    let lo = this.lo;
    let hi = this.hi;
    let index = 0;
    for (const end = text.length - BYTES_AT_ONCE; index <= end; index += BYTES_AT_ONCE) {
      const first = ((lo ^ text.charCodeAt(index)) & 0xff) + 3 * ENTRIES;
      const second = (((lo >>> 8) ^ text.charCodeAt(index + 1)) & 0xff) + 2 * ENTRIES;
      const third = (((lo >>> 16) ^ text.charCodeAt(index + 2)) & 0xff) + ENTRIES;
      const fourth = ((lo >>> 24) ^ text.charCodeAt(index + 3)) & 0xff;
      lo =
        hi ^
        (tableLo[first] as number) ^
        (tableLo[second] as number) ^
        (tableLo[third] as number) ^
        (tableLo[fourth] as number);
      hi =
        (tableHi[first] as number) ^
        (tableHi[second] as number) ^
        (tableHi[third] as number) ^
        (tableHi[fourth] as number);
    }
    for (; index < text.length; index++) {
      const entry = (lo ^ text.charCodeAt(index)) & 0xff;
      lo = ((lo >>> 8) | (hi << 24)) ^ (tableLo[entry] as number);
      hi = (hi >>> 8) ^ (tableHi[entry] as number);
    }
    this.lo = lo;
    this.hi = hi;
  }

  /** A copy that can continue independently. */
  copy(): Crc64 {
    const copy = new Crc64();
    copy.lo = this.lo;
    copy.hi = this.hi;
    return copy;
  }

  /** The checksum as eight bytes, little endian, as at the end of an RDB file. */
  digest(): Bytes {
    return (lane(this.lo) + lane(this.hi)) as Bytes;
  }
}

const lane = (value: number): string =>
  String.fromCharCode(value & 0xff, (value >>> 8) & 0xff, (value >>> 16) & 0xff, value >>> 24);
