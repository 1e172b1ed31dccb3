import { expect, test } from 'vitest';
import { parseDuration } from '../../../../../sim/base/text/parseDuration.ts';

test.each<readonly [string, number | null]>([
  ['0s', 0],
  ['500ms', 500],
  ['1.1s', 1100],
  ['0.5 ms', 0.5],
  ['2M', 120_000],
  ['1h', 3_600_000],
  ['1d', 86_400_000],
  ...['', '5', 's', '-1s', '1e3s', '1h30m', '1w', `${'9'.repeat(400)}s`].map((text) => [text, null] as const),
])('the duration %j has %s ms', (text, ms) => expect(parseDuration(text)).toBe(ms));
