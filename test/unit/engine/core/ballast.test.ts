/**
 * Tests ballast, in which short placeholders ("grains") represent large data. Sizes must add up however a text is
 * split.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ballastBytes, grainOf, sizeOf, upToOneGrain } from '../../../../engine/core/ballast.ts';
import { bytes } from '../../../../engine/core/bytes.ts';
import { ChunkList } from '../../../../engine/core/chunkList.ts';

const sizes = fc.integer({ min: 512, max: 2 ** 40 });
const kinds = fc.constantFrom('stored' as const, 'written' as const);
const parts = fc.array(
  fc.oneof(
    fc.string(),
    fc.tuple(kinds, sizes).map((grain) => grainOf(...grain)),
  ),
);

test("a short placeholder for large simulated data records the data's kind, and its size within 0.2 %", async () => {
  await fc.assert(
    fc.property(kinds, sizes, (kind, size) => {
      const grain = grainOf(kind, size);
      expect(ballastBytes(grain, kind) / size).toSatisfy((ratio: number) => ratio > 0.998 && ratio <= 1);
      expect(ballastBytes(grain, kind === 'stored' ? 'written' : 'stored')).toBe(0);
    }),
  );
});

test('ChunkList offsets count a placeholder for large data at the size that it represents', async () => {
  await fc.assert(
    fc.property(parts, (all) => {
      const list = new ChunkList();
      list.appendBallast(bytes(all.join('')));
      let position = 0;
      for (const part of all) expect(list.read(position, (position += sizeOf(bytes(part), true)))).toBe(part);
      expect(list.end).toBe(position);
    }),
  );
});

test('upToOneGrain truncates a string before its second placeholder for large simulated data', () => {
  const grain = grainOf('stored', 1024);
  expect([`a${grain}b${grain}c`, `a${grain}`, 'a'].map((text) => upToOneGrain(bytes(text)))).toEqual([
    `a${grain}b`,
    `a${grain}`,
    'a',
  ]);
});
