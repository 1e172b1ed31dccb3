/** The worker thread of `faultline claims`: receives a claim's number, runs the claim and replies with the result. */
import { parentPort } from 'node:worker_threads';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { type ClaimResult } from '../../catalog/claims/claim.ts';
import { findClaim } from '../../catalog/claims/index.ts';
import { runClaim } from '../../catalog/claims/runClaim.ts';
import { readerIn } from '../../node/io/files.ts';

const work = (n: number): ClaimResult => {
  const claim = findClaim(n);
  if (claim === undefined) throw new ScenarioError(said`unknown claim ${n}`);
  return runClaim(claim, readerIn(null));
};

parentPort?.on('message', (n: number) => parentPort?.postMessage(work(n)));
