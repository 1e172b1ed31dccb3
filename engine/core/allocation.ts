/**
 * Sizes as Redis's allocator gives them: it rounds up to one of four sizes between one power of two and the next.
 * Limits on buffers count what was given, not what was asked for.
 */
const SIZES_PER_DOUBLING = 4;

/** Usable bytes of a block for which `wanted` bytes behind a header are requested. */
export const usableBytes = (wanted: number, headerBytes: number): number => {
  const total = wanted + headerBytes;
  const step = (1 << (31 - Math.clz32(total - 1))) / SIZES_PER_DOUBLING;
  return Math.ceil(total / step) * step - headerBytes;
};
