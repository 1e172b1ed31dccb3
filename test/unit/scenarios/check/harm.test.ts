/** The levels of harms that were not measured. */
import { expect, test } from 'vitest';
import { levelOf } from '../../../../scenarios/check/findings/harm.ts';
import { HARM } from '../../../../scenarios/check/summary/harms.ts';
import type { CheckRow } from '../../../../scenarios/check/table.ts';

test.each([
  [{ recovery: 'recovered', totalMs: 100 }, HARM.outage],
  [{ recovery: 'never' }, HARM.none],
])('a loss of unknown size is never called small, with the downtime %j', (value, level) => {
  const row = { verdict: 'loses data', outcome: { data: { measured: false }, downtime: { measured: true, value } } };
  expect(levelOf(row as unknown as CheckRow, 'loss')).toBe(level);
});
