/**
 * Encodes an animated GIF, which every browser and presentation program can show. All frames share one palette, and
 * each stores only the changes since the previous frame.
 *
 * Source: CompuServe's GIF89a specification, including its LZW compression with variable-width codes.
 */

export interface GifFrame {
  /** The palette index of each pixel. */
  readonly pixels: Uint8Array;
  readonly delayMs: number;
}

/** The maximum number of palette colours. The last of the 256 indexes marks an unchanged pixel. */
export const COLOURS_MAX = 255;
const SAME = 255;
const CODE_BITS = 8;
const CODES_MAX = 4096;

/** Encodes frames as an animated GIF. `palette` holds the red, green and blue values of each colour. */
export const gifOf = (
  width: number,
  height: number,
  palette: readonly (readonly [number, number, number])[],
  frames: readonly GifFrame[],
): Uint8Array<ArrayBuffer> => {
  const bytes: number[] = [];
  const word = (value: number): readonly number[] => [value & 0xff, value >> 8];
  const table = Array.from({ length: 256 }, (_, index) => palette[index] ?? [0, 0, 0]).flat();
  bytes.push(
    ...Array.from('GIF89a', (letter) => letter.charCodeAt(0)),
    ...word(width),
    ...word(height),
    0xf7,
    0,
    0,
    ...table,
  );
  // Loop the animation forever.
  bytes.push(0x21, 0xff, 11, ...Array.from('NETSCAPE2.0', (letter) => letter.charCodeAt(0)), 3, 1, 0, 0, 0);
  let before: Uint8Array | null = null;
  for (const { pixels, delayMs } of frames) {
    const { left, top, wide, high, changed } = changedPart(pixels, before, width, height);
    before = pixels;
    bytes.push(
      0x21,
      0xf9,
      4,
      0x05,
      ...word(Math.round(delayMs / 10)),
      SAME,
      0,
      0x2c,
      ...word(left),
      ...word(top),
      ...word(wide),
      ...word(high),
      0,
      CODE_BITS,
    );
    const packed = compressed(changed);
    for (let from = 0; from < packed.length; from += 255) {
      const part = packed.slice(from, from + 255);
      bytes.push(part.length);
      for (const byte of part) bytes.push(byte);
    }
    bytes.push(0);
  }
  bytes.push(0x3b);
  return Uint8Array.from(bytes);
};

/** Returns the smallest rectangle that contains all changed pixels, or a single pixel if nothing changed. */
const changedPart = (
  pixels: Uint8Array,
  before: Uint8Array | null,
  width: number,
  height: number,
): {
  readonly left: number;
  readonly top: number;
  readonly wide: number;
  readonly high: number;
  readonly changed: Uint8Array;
} => {
  if (before === null) return { left: 0, top: 0, wide: width, high: height, changed: pixels };
  let [left, top, right, bottom] = [width, height, -1, -1];
  for (let y = 0; y < height; y++) {
    for (let x = 0; x < width; x++) {
      if (pixels[y * width + x] === before[y * width + x]) continue;
      left = Math.min(left, x);
      right = Math.max(right, x);
      top = Math.min(top, y);
      bottom = y;
    }
  }
  if (right < 0) return { left: 0, top: 0, wide: 1, high: 1, changed: Uint8Array.of(SAME) };
  const [wide, high] = [right - left + 1, bottom - top + 1];
  const changed = new Uint8Array(wide * high);
  for (let y = 0; y < high; y++) {
    for (let x = 0; x < wide; x++) {
      const index = (top + y) * width + left + x;
      changed[y * wide + x] = pixels[index] === before[index] ? SAME : (pixels[index] as number);
    }
  }
  return { left, top, wide, high, changed };
};

export const compressed = (pixels: Uint8Array): Uint8Array => {
  const clear = 1 << CODE_BITS;
  const out: number[] = [];
  let [held, heldBits] = [0, 0];
  let width = CODE_BITS + 1;
  const put = (code: number): void => {
    held |= code << heldBits;
    heldBits += width;
    while (heldBits >= 8) {
      out.push(held & 0xff);
      held >>>= 8;
      heldBits -= 8;
    }
  };
  /** The LZW dictionary, which maps a known sequence's code plus the next pixel to a new code. */
  let known = new Map<number, number>();
  let next = clear + 2;
  put(clear);
  let code = pixels[0] as number;
  for (let index = 1; index < pixels.length; index++) {
    const pixel = pixels[index] as number;
    const longer = known.get((code << CODE_BITS) | pixel);
    if (longer !== undefined) {
      code = longer;
      continue;
    }
    put(code);
    if (next < CODES_MAX) {
      if (next === 1 << width) width++;
      known.set((code << CODE_BITS) | pixel, next++);
    } else {
      put(clear);
      known = new Map();
      next = clear + 2;
      width = CODE_BITS + 1;
    }
    code = pixel;
  }
  put(code);
  if (next === 1 << width && width < 12) width++;
  put(clear + 1);
  if (heldBits > 0) out.push(held & 0xff);
  return Uint8Array.from(out);
};
