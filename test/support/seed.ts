/**
 * A Vitest setup file that sets the seed of random tests. The seed is fixed, so that luck cannot decide whether a
 * commit passes. FAULTLINE_INTEROP_SEED overrides it with a number or `new`; the nightly run derives it from the date.
 * Each run prints its seed.
 */
import * as fc from 'fast-check';
import { IS_NIGHTLY } from './tiers.ts';

const CI_SEED = 20_230_119;
const given = process.env['FAULTLINE_INTEROP_SEED'] ?? CI_SEED;

export const SEED: number = given === 'new' ? Date.now() & 0x7fffffff : Number(given);
if (!Number.isSafeInteger(SEED))
  throw new Error(`FAULTLINE_INTEROP_SEED: expected a whole number or new, got '${given}'`);

/** Whether generated cases are those of CI, whose results are known exactly. Others get a statistical bound. */
export const HAS_FIXED_CASES: boolean = !IS_NIGHTLY && SEED === CI_SEED;

fc.configureGlobal({ seed: SEED });
