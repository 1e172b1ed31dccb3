/**
 * Models the size classes of Redis's allocator, which rounds up to one of four sizes per power of two. Buffer limits
 * count the allocated size, not the requested size.
 */
const SIZES_PER_DOUBLING = 4;
/** Blocks above this size use the same rounding step as this size, which keeps the arithmetic within 32 bits. */
const ROUNDED_BYTES_MAX = 0x7fff_ffff;

/** Returns the usable size of an allocation of `wanted` bytes plus a header. */
export const usableBytes = (wanted: number, headerBytes: number): number => {
  const total = wanted + headerBytes;
  const step = (1 << (31 - Math.clz32(Math.min(total, ROUNDED_BYTES_MAX) - 1))) / SIZES_PER_DOUBLING;
  return Math.ceil(total / step) * step - headerBytes;
};
