/** Tests the GIF encoder by decoding its output according to the format's specification. */
import { expect, test } from 'vitest';
import { compressed, gifOf } from '../../../../viz/export/gif.ts';

/** Decompresses LZW data as the GIF89a specification describes. */
const expanded = (packed: Uint8Array): number[] => {
  const [clear, end] = [256, 257];
  let [held, bits, width, place] = [0, 0, 9, 0];
  const next = (): number => {
    while (bits < width) {
      held |= (packed[place++] ?? 0) << bits;
      bits += 8;
    }
    const code = held & ((1 << width) - 1);
    held >>>= width;
    bits -= width;
    return code;
  };
  const out: number[] = [];
  let table: number[][] = [];
  let before: number[] | null = null;
  for (let code = next(); code !== end; code = next()) {
    if (code === clear) {
      table = [...Array.from({ length: 256 }, (_, colour) => [colour]), [], []];
      width = 9;
      before = null;
      continue;
    }
    const known: number[] = table[code] ?? [...(before ?? []), before?.[0] ?? 0];
    out.push(...known);
    if (before !== null && table.length < 4096) table.push([...before, known[0] as number]);
    if (table.length === 1 << width && width < 12) width++;
    before = known;
  }
  return out;
};

const noise = (length: number, colours: number): Uint8Array => {
  let state = 1;
  return Uint8Array.from({ length }, () => {
    state = (state * 16_807) % 2_147_483_647;
    return state % colours;
  });
};

test.each([
  ['one pixel', Uint8Array.of(7)],
  ['one colour', new Uint8Array(50_000).fill(3)],
  ['few colours', noise(30_000, 4)],
  ['all colours, which fill the code table repeatedly', noise(60_000, 255)],
  ['an input length at which the code width grows', noise(256, 255)],
])('pixels survive an LZW round trip: %s', (_name, pixels) => {
  expect(expanded(compressed(pixels))).toEqual([...pixels]);
});

test('a GIF frame contains only the changed region, and an unchanged frame is a single pixel', () => {
  const first = new Uint8Array(100 * 80).fill(1);
  const second = first.slice();
  second[50 * 100 + 20] = 2;
  const film = gifOf(
    100,
    80,
    [
      [0, 0, 0],
      [255, 255, 255],
      [255, 0, 0],
    ],
    [first, second, second].map((pixels) => ({ pixels, delayMs: 100 })),
  );
  expect(Buffer.from(film.subarray(0, 6)).toString('latin1')).toBe('GIF89a');
  expect(film.at(-1)).toBe(0x3b);
  const places: number[][] = [];
  for (let at = 13 + 768; at < film.length; at++) {
    // The image descriptor follows the graphic control extension, and holds the frame's position and size.
    if (film[at] === 0x21 && film[at + 1] === 0xf9 && film[at + 8] === 0x2c)
      places.push([...film.subarray(at + 9, at + 17)].filter((_, place) => place % 2 === 0));
  }
  expect(places).toEqual([
    [0, 0, 100, 80],
    [20, 50, 1, 1],
    [0, 0, 1, 1],
  ]);
});
