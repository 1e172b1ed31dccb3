/** Tests that a cluster view's incremental count of slots per owner equals a full recount. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Bytes, bytes } from '../../../../../engine/index.ts';
import { ClusterView } from '../../../../../sim/verify/views/clusterView.ts';
import { view } from '../fixtures.ts';

test('slotOwners matches a full count of the slot map after any sequence of moves', async () => {
  const owner = fc.constantFrom<Bytes | null>(bytes('a'), bytes('b'), bytes('c'), null);
  const move = fc.record({ slots: fc.array(fc.nat(20), { maxLength: 8 }), owner });
  await fc.assert(
    fc.property(fc.array(move, { maxLength: 10 }), (moves) => {
      const made = new ClusterView(view('n'));
      for (const { slots, owner: to } of moves)
        made.note({ kind: 'slots', slots, owner: to, configEpoch: 1, byCommand: false, because: [] });
      const counted = new Map<Bytes, number>();
      for (const id of Array.from({ length: 21 }, (_, slot) => made.owners.at(slot)))
        if (id !== null) counted.set(id, (counted.get(id) ?? 0) + 1);
      expect(new Map(made.slotOwners)).toEqual(counted);
      made.ended();
      expect(made.slotOwners.size).toBe(0);
    }),
  );
});
