/** Compares the table of slot ranges with an array that has an element for each slot. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SlotTable } from '../../engine/cluster/slotTable.ts';
import { SLOTS, rangesIn } from '../../engine/cluster/slots.ts';
import { SEED } from '../support/seed.ts';

const slot = fc.oneof(fc.nat(12), fc.integer({ min: SLOTS - 4, max: SLOTS - 1 }));
const range = fc.tuple(slot, slot).map(([one, other]) => [Math.min(one, other), Math.max(one, other)] as const);

test('a slot table has the values of an array, in the fewest runs', async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(range, fc.nat(2), fc.boolean())), range, (changes, [from, to]) => {
      const [table, array] = [new SlotTable(0), new Uint8Array(SLOTS)];
      for (const [[first, last], value, isSet] of changes) {
        if (isSet) table.set(first, last, value);
        else table.update([[first, last]], (run) => (run.value + value) % 3);
        for (let at = first; at <= last; at++) array[at] = isSet ? value : ((array[at] ?? 0) + value) % 3;
      }
      const runs = [{ first: from, last: from, value: array[from] }];
      for (let at = from + 1; at <= to; at++)
        if (array[at] === array[at - 1]) Object.assign(runs.at(-1) ?? {}, { last: at });
        else runs.push({ first: at, last: at, value: array[at] });
      expect(table.runs(from, to)).toEqual(runs);
      expect([table.at(from), table.at(to)]).toEqual([array[from], array[to]]);
      expect(table.firstWith(2) ?? -1).toBe(array.indexOf(2));
    }),
    { seed: SEED },
  );
});

test('a list of slots is grouped into ranges in its own order', () => {
  expect(rangesIn([])).toEqual([]);
  expect(rangesIn([7, 8, 9, 3, 5, 6])).toEqual([
    [7, 9],
    [3, 3],
    [5, 6],
  ]);
});
