/**
 * What random tests draw with, as Vitest's setup file for each of them: the same on every run of one `ROTATION`, so that
 * luck has no say in whether a commit passes. FAULTLINE_INTEROP_SEED is another seed, or `new`, to find what nobody knows yet. Each
 * run prints its seed first.
 */
import fc from 'fast-check';
import { ROTATION } from './rotation.ts';

const USUAL = 20_230_115 + ROTATION;
const given = process.env['FAULTLINE_INTEROP_SEED'] ?? USUAL;

export const SEED: number = given === 'new' ? Date.now() & 0x7fffffff : Number(given);
if (!Number.isSafeInteger(SEED))
  throw new Error(`FAULTLINE_INTEROP_SEED: expected a whole number or new, got '${given}'`);

fc.configureGlobal({ seed: SEED });
