/** Tests the severity level of data loss whose size was not measured. */
import { expect, test } from 'vitest';
import { levelOf } from '../../../../scenarios/check/findings/harm.ts';
import { HARM } from '../../../../scenarios/check/summary/harms.ts';
import type { CheckRow } from '../../../../scenarios/check/table.ts';

test.each([
  [{ recovery: 'recovered', totalMs: 100 }, HARM.outage],
  [{ recovery: 'never' }, HARM.none],
])('data loss of unknown size is never ranked as small when the downtime is %j', (value, level) => {
  const row = { verdict: 'loses data', outcome: { data: { measured: false }, downtime: { measured: true, value } } };
  expect(levelOf(row as unknown as CheckRow, 'loss')).toBe(level);
});
