/** Runs a claim as `faultline claims` does. The module is loaded on first use. */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import type { ClaimResult } from '../../scenarios/catalog/claims/claim.ts';
import { findClaim } from '../../scenarios/catalog/claims/index.ts';
import { runClaim } from '../../scenarios/catalog/claims/runClaim.ts';
import { readSeedFile } from './seedFiles.ts';

export const measureClaim = (n: number, onProgress: (fraction: number) => void): ClaimResult => {
  const claim = findClaim(n);
  if (claim === undefined) throw new ScenarioError(said`unknown claim ${n}`);
  return runClaim(claim, readSeedFile, onProgress);
};
