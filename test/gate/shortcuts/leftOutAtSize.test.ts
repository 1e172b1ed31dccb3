/** Checks that the optimisations of `check` change neither its table nor its findings at a declared dataset size. */
import { test } from 'vitest';
import { readSeed } from '../../simulation/resolvedScenario.ts';
import { IS_NIGHTLY, fewerInCi } from '../../support/tiers.ts';
import { LONG_MS, expectNothingMissed } from './nothingMissed.ts';

test.each(fewerInCi([{ data: '1GB', writeRate: '5MB/s' }, { data: '20GB', writeRate: '2MB/s' }, { data: '1GB' }]))(
  'check gives the same results with and without its speed optimisations at the size %j',
  { timeout: LONG_MS },
  async (size) => {
    const file = { file: 'compose.yaml', text: readSeed('sentinel.compose.yaml') };
    await expectNothingMissed(file, IS_NIGHTLY ? '' : 'redis-main/kill', size);
  },
);
