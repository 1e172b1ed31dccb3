/** Tests which output lines of an application are kept, and the removal of their escape sequences. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { AppOutput } from '../../../../sim/applications/appOutput.ts';
import { withoutAnsi } from '../../../../sim/base/text/withoutAnsi.ts';

/** Adds `count` lines, one per ms, and returns the lines that are kept. `changes` holds the times of plan steps. */
const kept = (count: number, changes: readonly number[]): ReturnType<AppOutput['report']> => {
  const output = new AppOutput();
  const times = new Set(changes);
  let changedAt = 0;
  for (let atMs = 0; atMs < count; atMs++) {
    if (times.has(atMs)) changedAt = atMs;
    output.add({ atMs, text: '' }, changedAt);
  }
  return output.report();
};

test('AppOutput keeps the first and last lines and those around each plan step, and counts the rest', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 6000 }), fc.array(fc.nat(6000), { maxLength: 8 }), (count, changes) => {
      const { output, linesLeftOut } = kept(count, changes);
      const times = new Set(output.map(({ atMs }) => atMs));
      const wanted = [
        0,
        999,
        count - 1,
        count - 20,
        ...changes.filter((at) => at < count).flatMap((at) => [at - 20, at, at + 49]),
      ];
      expect(wanted.filter((at) => at >= 0 && at < count && !times.has(at))).toEqual([]);
      expect(output.length + linesLeftOut).toBe(count);
      expect(
        output.every(({ atMs, skipped = 0 }, index) => atMs === (output[index - 1]?.atMs ?? -1) + 1 + skipped),
      ).toBe(true);
    }),
  );
});

test('AppOutput keeps a bounded number of lines, however many plan steps there are', () => {
  const changes = Array.from({ length: 1000 }, (_, index) => index * 100);
  expect(kept(100_000, changes).output.length).toBeLessThanOrEqual(8200);
});

test('withoutAnsi removes colours, cursor movements and links, and nothing else', () => {
  expect(withoutAnsi('\x1b[1;38;5;2mINFO\x1b[0m \x1b[2K\x1b]8;;file:///a\x07[a]\x1b]8;;\x1b\\ 1m\x1b(B')).toBe(
    'INFO [a] 1m',
  );
});
