/** Tests the playback segments (legs) that lead from one step of a lesson to the next. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { playbackSegments } from '../../../../viz/lessons/playbackSegments.ts';

const flight = (sentAt: number, takes: number) =>
  ({ sentAt, at: sentAt + takes, from: 'a', to: 'b', kind: 'ask', text: '' }) as const;

test('playback moves quickly to a request, then plays the request and its reply slowly', () => {
  expect(playbackSegments([flight(2e6, 10), flight(2e6 + 10, 10)], 0, 2e6 + 20)).toEqual([
    { at: 2e6, seconds: 0.8 },
    { at: 2e6 + 20, seconds: 1.6 },
  ]);
});

test('playback segments have increasing times, and the last one ends at the lesson step', async () => {
  const time = fc.nat(5000);
  await fc.assert(
    fc.property(fc.array(fc.tuple(time, fc.nat(1500))), time, time, (flights, from, to) => {
      const times = playbackSegments(
        flights.map(([sentAt, takes]) => flight(sentAt, takes)),
        from,
        to,
      ).map(({ at }) => at);
      expect(times).toEqual([...new Set(times)].sort((one, other) => one - other));
      expect(times.at(-1)).toBe(to);
    }),
  );
});
