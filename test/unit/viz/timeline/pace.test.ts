/**
 * Tests the playback pace of a story: each key moment gets time to be read, idle time passes quickly, and the mapping
 * is invertible.
 */
import { expect, test } from 'vitest';
import { paceOf } from '../../../../viz/timeline/pace.ts';

const END = 600_000_000;
const MOMENTS = [{ at: 10_000_000 }, { at: 12_000_000 }, { at: 500_000_000 }];
const pace = paceOf(MOMENTS, END);

test('a ten-minute run plays from start to end in under 30 seconds', () => {
  expect(pace.length).toBeLessThan(30);
  expect(pace.at(0)).toBe(0);
  expect(pace.at(pace.length + 1)).toBe(END);
});

test('eight idle minutes play in under three seconds, and each key moment gets over two', () => {
  expect(pace.seconds(500_000_000) - pace.seconds(13_000_000)).toBeLessThan(3);
  for (const { at } of MOMENTS) expect(pace.seconds(at + 700_000) - pace.seconds(at)).toBeGreaterThan(2);
});

test('converting simulated time to playback time and back gives the same time', () => {
  for (const at of [5_000_000, 11_000_000, 300_000_000, 599_000_000])
    expect(pace.at(pace.seconds(at))).toBeCloseTo(at, 0);
});
