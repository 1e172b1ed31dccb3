import { expect, test } from 'vitest';
import { messageWords } from '../../../../viz/model/events.ts';
import { cachedRun } from '../../../support/cachedRun.ts';

test('messageWords counts messages by name, the most frequent first', () => {
  const { recording } = cachedRun('sentinel/primary-killed');
  const words = messageWords(recording);
  const counts = words.map(({ count }) => count);
  expect(counts.reduce((sum, count) => sum + count, 0)).toBe(recording.messageCount);
  expect(words.map(({ word }) => word)).toContain('PING');
  expect(counts).toEqual(counts.toSorted((left, right) => right - left));
});
