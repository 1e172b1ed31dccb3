import { expect, test } from 'vitest';
import type { AppCalls } from '../../../../sim/applications/appCalls.ts';
import type { LogicalRequest } from '../../../../sim/applications/observedCommand.ts';
import { Retries } from '../../../../sim/applications/retries.ts';

test('two identical commands that are lost and resent count as two retries, even if lost out of order', () => {
  const announced = new Set([10, 20].map((sinceAt) => ({ name: 'blpop', sinceAt })));
  const retries = new Retries({ announces: () => true, retries: announced } as unknown as AppCalls);
  for (const sentAt of [20, 10]) retries.orphaned('blpop q 3', { intent: {} as LogicalRequest, sentAt });
  retries.repeated('blpop', 'blpop q 3');
  retries.repeated('blpop', 'blpop q 3');
  expect(retries.count).toBe(2);
});
