import { expect, test } from 'vitest';
import { firstDifference } from '../../../../viz/model/difference.ts';
import { play } from '../../../../viz/model/play.ts';
import { cachedRun } from '../../../support/cachedRun.ts';
import { finished } from '../../../support/finished.ts';

test('a forked run first differs from the original run at the time of the added fault', () => {
  const { recording, scenario } = cachedRun('sentinel/primary-killed');
  expect(firstDifference(recording, recording)).toBeNull();
  const atMicros = 15_000_001;
  const fork = finished(
    play({ ...scenario, plan: [...scenario.plan, { when: { atMicros }, do: 'kill', target: 'redis-sentinel-1' }] }, 1),
  );
  const difference = firstDifference(recording, fork.recording);
  expect(difference?.at).toBe(atMicros);
  expect(fork.recording.kindName(difference?.row as number)).toBe('plan');
});
