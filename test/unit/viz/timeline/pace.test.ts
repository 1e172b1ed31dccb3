/** The pace of a story: every moment gets time to be read, stillness takes little of it, and it goes both ways. */
import { expect, test } from 'vitest';
import { paceOf } from '../../../../viz/timeline/pace.ts';

const END = 600_000_000;
const MOMENTS = [{ at: 10_000_000 }, { at: 12_000_000 }, { at: 500_000_000 }];
const pace = paceOf(MOMENTS, END);

test('ten minutes are told in half a minute, from the beginning to the end', () => {
  expect(pace.length).toBeLessThan(30);
  expect(pace.at(0)).toBe(0);
  expect(pace.at(pace.length + 1)).toBe(END);
});

test('eight minutes of nothing take hardly longer than two seconds', () => {
  expect(pace.seconds(500_000_000) - pace.seconds(13_000_000)).toBeLessThan(3);
  for (const { at } of MOMENTS) expect(pace.seconds(at + 700_000) - pace.seconds(at)).toBeGreaterThan(2);
});

test('it is the same there and back', () => {
  for (const at of [5_000_000, 11_000_000, 300_000_000, 599_000_000])
    expect(pace.at(pace.seconds(at))).toBeCloseTo(at, 0);
});
