/** Tests which regular work counts as stopped at an outage. */
import { expect, test } from 'vitest';
import { overdueOf } from '../../../../../sim/analysis/outcome/overdueWork.ts';

const PAUSE = [{ fromMs: 10_800, toMs: 14_800 }];
const BEFORE = [400, 2800, 5300, 7800, 10_300];

test('a slow loop has stopped if its last success is a queued call at the end of an outage', () =>
  expect(overdueOf([...BEFORE, 14_801], PAUSE, PAUSE, 30_000)).toEqual({ outageMs: 10_800, resumedMs: null }));

test('a slow loop that goes on after an outage is not overdue', () =>
  expect(overdueOf([...BEFORE, 14_801, 15_300, 17_800], PAUSE, PAUSE, 20_000)).toBeUndefined());
