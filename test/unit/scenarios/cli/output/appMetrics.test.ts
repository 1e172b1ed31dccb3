import { expect, test } from 'vitest';
import { columnRanges, metricRows } from '../../../../../scenarios/cli/output/appMetrics.ts';

test('the metrics table omits all-zero rows, and shows times in seconds and missing values as dashes', () => {
  const columns = [
    { outageMs: 1500, sentAgain: 0, restarts: 0 },
    { outageMs: 0, sentAgain: 0, commands: 12_000 },
  ].map(
    (figures: Readonly<Record<string, number>>) =>
      ({ key }: { readonly key: string }) =>
        figures[key] ?? null,
  );
  expect(metricRows(columns)).toEqual([
    ['app downtime', '1.500 s', '0.000 s'],
    ['commands', '-', '12,000'],
  ]);
});

test('columnRanges splits columns into groups of at most five', () => {
  expect(columnRanges(5)).toEqual([[0, 5]]);
  expect(columnRanges(6)).toEqual([
    [0, 5],
    [5, 10],
  ]);
});
