/** Tests delta debugging of lists: the reduced list still fails, and each of its items is needed. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { minimise as search } from '../../../../../sim/search/explore/minimise.ts';
import type { Attempts } from '../../../../../sim/search/explore/shrink.ts';

/** Minimises `items` synchronously. The predicate needs no runs, so the generator finishes on its first step. */
const minimise = (items: readonly number[], fails: (left: readonly number[]) => boolean): readonly number[] =>
  search(items, function* (left): Attempts<boolean> {
    yield* [];
    return fails(left);
  }).next().value as readonly number[];

test('minimise finds exactly the items that together cause the failure', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 40 }), fc.array(fc.nat(39), { maxLength: 4 }), (length, wanted) => {
      const items = Array.from({ length }, (_, index) => index);
      const needed = [...new Set(wanted.map((each) => each % length))].sort((left, right) => left - right);
      let calls = 0;
      const found = minimise(items, (left) => {
        calls++;
        return needed.every((each) => left.includes(each));
      });
      expect(found).toEqual(needed);
      expect(calls).toBeLessThanOrEqual(length * (needed.length + 2) * 2 + 4);
    }),
  );
});

test('minimise returns either a shorter list that still fails or the original list', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(), { maxLength: 20 }), fc.func(fc.boolean()), (items, fails) => {
      const found = minimise(items, (left) => fails([...left]));
      expect(found.length).toBeLessThanOrEqual(items.length);
      if (found.length < items.length) expect(fails([...found])).toBe(true);
      else expect(found).toEqual(items);
    }),
  );
});
