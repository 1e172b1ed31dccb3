import { expect, test, vi } from 'vitest';
import { TextMemo } from '../../../../engine/core/textMemo.ts';

test('a memo computes each result once, and keeps a bounded length of texts', () => {
  const [memo, compute] = [new TextMemo<number>(), vi.fn(() => 0)];
  const callsFor = (...texts: readonly string[]): number => {
    compute.mockClear();
    for (const text of texts) expect(memo.get(text, compute)).toBe(0);
    return compute.mock.calls.length;
  };
  const huge = 'x'.repeat(3_000_000);
  expect(callsFor('a', 'b', 'a')).toBe(2);
  expect(callsFor(huge, huge, 'a')).toBe(2);
  expect(callsFor(...Array.from({ length: 5000 }, (_, index) => String(index)), 'a')).toBe(5001);
});
