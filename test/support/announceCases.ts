/** Vitest's global setup: prints which test cases will run, and gives all workers the same seed. */
import type { TestProject } from 'vitest/node';
import { SEED } from './seed.ts';
import { IS_NIGHTLY } from './tiers.ts';

export const setup = ({ vitest }: TestProject): void => {
  process.env['FAULTLINE_INTEROP_SEED'] = String(SEED);
  const cases = IS_NIGHTLY ? 'all' : 'those of CI';
  process.stdout.write(`Cases: ${cases}, with FAULTLINE_INTEROP_SEED=${SEED}\n`);
  if (vitest.projects.every(({ name }) => name === 'quick'))
    process.stdout.write('Skipped: real Redis, browsers, oracles and most whole runs (.ci/run --help)\n');
};
