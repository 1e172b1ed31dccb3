import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { WHOLE, panned, revealing, zoomed } from '../../../../viz/timeline/viewport.ts';

test('zooming keeps the position under the pointer fixed, and zooming out shows the whole run', () => {
  const near = zoomed(WHOLE, 0.1, 0.5);
  expect(near.to - near.from).toBeCloseTo(0.1, 9);
  expect((0.5 - near.from) / (near.to - near.from)).toBeCloseTo(0.5, 9);
  const far = zoomed(near, 1000, 0.7);
  expect(far.from).toBeLessThan(0);
  expect(far.to).toBeGreaterThan(1);
});

test('no sequence of zooming and panning moves the viewport outside the run', async () => {
  await fc.assert(
    fc.property(
      fc.array(
        fc.tuple(
          fc.boolean(),
          fc.double({ min: 0.05, max: 20, noNaN: true }),
          fc.double({ min: -5, max: 5, noNaN: true }),
        ),
      ),
      (moves) => {
        let window = WHOLE;
        for (const [isZoom, factor, by] of moves)
          window = isZoom ? zoomed(window, factor, (window.from + window.to) / 2) : panned(window, by);
        expect(window.from).toBeGreaterThan(-0.03);
        expect(window.to).toBeLessThan(1.03);
        expect(window.to).toBeGreaterThan(window.from);
      },
    ),
    { numRuns: 50 },
  );
});

test('revealing a position moves the viewport only if the position is out of view', () => {
  const window = { from: 0.2, to: 0.3 };
  expect(revealing(window, 0.25)).toBe(window);
  const moved = revealing(window, 0.9);
  expect(moved.from).toBeLessThan(0.9);
  expect(moved.to).toBeGreaterThan(0.9);
  expect(moved.to - moved.from).toBeCloseTo(0.1, 9);
});
