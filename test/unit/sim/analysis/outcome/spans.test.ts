import { expect, test } from 'vitest';
import {
  discardedOutages,
  discardedSpans,
  lengthWithin,
  outagesOf,
  unionOf,
} from '../../../../../sim/analysis/outcome/spans.ts';

test('an outage lasts from the first failed write until the reply to the next successful write', () => {
  const attempts = [
    { sentMs: 0, servedMs: 1 },
    { sentMs: 100, servedMs: null },
    { sentMs: 200, servedMs: null },
    { sentMs: 300, servedMs: 305 },
    { sentMs: 400, servedMs: null },
  ];
  expect(outagesOf(attempts)).toEqual([
    { fromMs: 100, toMs: 305 },
    { fromMs: 400, toMs: null },
  ]);
});

test('waiting more than a second for a reply counts as downtime', () => {
  expect(
    outagesOf([
      { sentMs: 0, servedMs: 1000 },
      { sentMs: 2000, servedMs: 9000 },
    ]),
  ).toEqual([{ fromMs: 2000, toMs: 9000 }]);
});

test('a period in which acknowledged writes are discarded ends with the last such write', () => {
  const attempts = [
    { sentMs: 0, servedMs: null, discardedMs: 1 },
    { sentMs: 100, servedMs: null, discardedMs: 101 },
    { sentMs: 200, servedMs: null },
  ];
  expect(discardedSpans(attempts)).toEqual([{ fromMs: 0, toMs: 101 }]);
});

test('regularly spaced lost writes count as one outage, but a long idle gap splits the outage in two', () => {
  const discarded = (...times: number[]) =>
    times.map((sentMs) => ({ sentMs, servedMs: null, discardedMs: sentMs + 1 }));
  const served = (sentMs: number) => ({ sentMs, servedMs: sentMs + 1 });
  expect(discardedOutages([served(0), ...discarded(3000, 6000, 9000), served(12_000)])).toEqual([
    { fromMs: 3000, toMs: 12_001 },
  ]);
  expect(discardedOutages([...discarded(0, 10, 20, 30, 60_000), served(120_000)])).toEqual([
    { fromMs: 0, toMs: 31 },
    { fromMs: 60_000, toMs: 60_001 },
  ]);
});

test('overlapping outages count once, and an open outage counts up to the given end time', () => {
  const spans = unionOf([
    { fromMs: 50, toMs: null },
    { fromMs: 0, toMs: 20 },
    { fromMs: 10, toMs: 30 },
    { fromMs: 60, toMs: 70 },
  ]);
  expect(spans).toEqual([
    { fromMs: 0, toMs: 30 },
    { fromMs: 50, toMs: null },
  ]);
  expect(lengthWithin(spans, 0, 100)).toBe(80);
});
