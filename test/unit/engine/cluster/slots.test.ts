/** Hash slots: the specification's check value, hash tags, sets and their bitmaps. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Bytes } from '../../../../engine/core/bytes.ts';
import { SLOTS, SlotSet, crc16, keySlot, rangesOf, slotsIn } from '../../../../engine/cluster/slots.ts';

describe('slots of keys', () => {
  test("CRC16 gives the specification's check value, and key slots match those of redis-server", () => {
    expect(crc16('123456789' as Bytes)).toBe(0x31c3);
    expect(keySlot('foo' as Bytes)).toBe(12_182);
    expect(keySlot('bar' as Bytes)).toBe(5061);
    expect(keySlot('' as Bytes)).toBe(0);
  });

  test("the first hash tag determines a key's slot, unless it is empty or unclosed", () => {
    expect(keySlot('{user1000}.following' as Bytes)).toBe(keySlot('user1000' as Bytes));
    expect(keySlot('foo{bar}{zap}' as Bytes)).toBe(keySlot('bar' as Bytes));
    expect(keySlot('foo{{bar}}zap' as Bytes)).toBe(keySlot('{bar' as Bytes));
    expect(keySlot('foo{}{bar}' as Bytes)).toBe(crc16('foo{}{bar}' as Bytes) % SLOTS);
    expect(keySlot('foo{bar' as Bytes)).toBe(crc16('foo{bar' as Bytes) % SLOTS);
  });
});

describe('a set of slots', () => {
  test("a SlotSet's count, bitmap and ranges are correct after any additions and removals", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.boolean(), fc.oneof(fc.nat(60), fc.nat(SLOTS - 1)), fc.nat(20)), { maxLength: 200 }),
        (changes) => {
          const set = new SlotSet();
          const model = new Set<number>();
          for (const [isAdded, first, more] of changes) {
            const [method, last] = [isAdded ? 'add' : 'delete', Math.min(first + more, SLOTS - 1)] as const;
            set[method](first, last);
            for (let slot = first; slot <= last; slot++) model[method](slot);
          }
          const expected = [...model].sort((left, right) => left - right);
          expect(set.count).toBe(model.size);
          expect(slotsIn(rangesOf(set.bitmap))).toEqual(expected);
          const ranged: number[] = [];
          for (const [first, last] of set.ranges()) for (let slot = first; slot <= last; slot++) ranged.push(slot);
          expect(ranged).toEqual(expected);
        },
      ),
    );
  });
});
