/** Identifies a fault by what it hits, since an edit of the code shifts the numbers of faults. */
import { createHash } from 'node:crypto';
import { isOutage } from './round.ts';
import type { Trial } from './sweepPlan.ts';

export const shortDigestOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16);

/** The hash of a script is left out, since the edit may be to that script. Commands with one pattern share a digest. */
export const faultDigest = (trial: Trial): string =>
  shortDigestOf([
    trial.fault,
    trial.forMs,
    ...(isOutage(trial) ? [trial.group, trial.shard] : [trial.machine, trial.pattern]),
  ]);
