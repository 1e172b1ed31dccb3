/**
 * Sizes as Redis's allocator gives them: it rounds up to one of four sizes between one power of two and the next.
 * Limits on buffers count what was given, not what was asked for.
 */
const SIZES_PER_DOUBLING = 4;
/** Larger blocks are rounded as this size is, which keeps the arithmetic within 32 bits. */
const ROUNDED_BYTES_MAX = 0x7fff_ffff;

/** Usable bytes of a block for which `wanted` bytes behind a header are requested. */
export const usableBytes = (wanted: number, headerBytes: number): number => {
  const total = wanted + headerBytes;
  const step = (1 << (31 - Math.clz32(Math.min(total, ROUNDED_BYTES_MAX) - 1))) / SIZES_PER_DOUBLING;
  return Math.ceil(total / step) * step - headerBytes;
};
