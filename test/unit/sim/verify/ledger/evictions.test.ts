/**
 * Tests evictions in the tree of replication histories. A node whose history includes an eviction lacks the key's
 * earlier value.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { bytes, causeId, micros, replOffset } from '../../../../../engine/index.ts';
import { Evictions } from '../../../../../sim/verify/ledger/evictions.ts';
import { HistoryTree } from '../../../../../sim/verify/views/historyTree.ts';
import { A, B, history, view } from '../fixtures.ts';

const KEY = bytes('k');

/** Returns evictions of `KEY` at the given positions. History B forks from history A at offset 100. */
const evictedAt = (...places: readonly (readonly [typeof A, number])[]): Evictions => {
  const tree = new HistoryTree();
  tree.add(history('start', A, 0));
  tree.add(history('promotion', B, 100, A));
  const evictions = new Evictions(tree);
  for (const [id, offset] of places) {
    evictions.note(
      view('n1'),
      { kind: 'evicted', id, offset: replOffset(offset), database: 0, key: KEY, role: 'primary' },
      causeId(offset),
      micros(offset),
    );
  }
  return evictions;
};

describe('the first eviction after a write', () => {
  test("an eviction counts only if it is in the node's replication history, including inherited parts", () => {
    const evictions = evictedAt([A, 40], [A, 90], [A, 130], [B, 120]);
    const first = (since: number, id: typeof A, offset: number): number | undefined =>
      evictions.first(KEY, { id: A, offset: since }, { id, offset })?.offset;
    expect(first(10, A, 50)).toBe(40);
    expect(first(10, A, 39)).toBeUndefined();
    expect(first(40, A, 200)).toBe(90);
    expect(first(95, A, 200)).toBe(130);
    // History B forked at 100, so it does not include the eviction at offset 130 of A.
    expect(first(95, B, 200)).toBe(120);
    expect(first(50, B, 200)).toBe(90);
    expect(evictions.first(bytes('other'), { id: A, offset: 1 }, { id: A, offset: 200 })).toBeNull();
  });

  test('Evictions.first finds the same eviction as a linear search', async () => {
    await fc.assert(
      fc.property(
        fc.uniqueArray(fc.integer({ min: 1, max: 100 })),
        fc.integer({ min: 0, max: 100 }),
        fc.integer({ min: 0, max: 100 }),
        (offsets, since, at) => {
          const sorted = offsets.toSorted((left, right) => left - right);
          const evictions = evictedAt(...sorted.map((offset) => [A, offset] as const));
          expect(evictions.first(KEY, { id: A, offset: since }, { id: A, offset: at })?.offset).toBe(
            sorted.find((offset) => offset > since && offset <= at),
          );
        },
      ),
    );
  });

  test('evictions caused by reading the keys back at the end of a run are tracked separately', () => {
    const evictions = evictedAt();
    evictions.lastReadBegins();
    evictions.note(
      view('n1'),
      { kind: 'evicted', id: A, offset: replOffset(50), database: 0, key: KEY, role: 'primary' },
      causeId(1),
      micros(1),
    );
    expect(evictions.first(KEY, { id: A, offset: 10 }, { id: A, offset: 60 })).toBeNull();
    expect([...evictions.byLastRead]).toEqual([KEY]);
  });
});
