/** The parts of the JSON document of `check` that concern baselines. */
import type { Statement } from '../../../sim/model/results/outcome.ts';
import type { TOLERANCE } from '../../check/rowChanges.ts';
import { type RowChange } from '../../check/rowChanges.ts';

/** What a check tested. A later check needs this to use the report as its baseline. */
export interface CheckInputs {
  /** A hash of the simulated deployment that ignores its file names, or `null` if applications ran. */
  readonly fingerprint: string | null;
  readonly firstSeed: number;
  /** The IDs of the configuration problems that the check finished testing for, whether or not it found them. */
  readonly rules: readonly string[];
  /** The names of all findings and invariants that this Faultline release can detect, even those not evaluated. */
  readonly known: readonly string[];
}

/**
 * A regression or an improvement. Its text completes the sentence "This change …", as in "adds the finding no-volume".
 */
export interface BaselineChange extends Statement {
  readonly kind: RowChange['kind'] | 'finding' | 'requirement' | 'unserved';
  /** The name of the fault, the id of the finding, or the requirement. */
  readonly subject: string;
}

/** A note on faults or findings that could not be compared directly with their own result in the baseline. */
export interface ComparisonGap extends Statement {
  readonly kind:
    | 'added'
    | 'removed'
    | 'notInBaseline'
    | 'notSelected'
    | 'notRun'
    | 'unknown'
    | 'findings'
    | 'invariants'
    | 'sampling'
    | 'size'
    | 'rollout';
  readonly names: readonly string[];
}

/** The result of a comparison with a baseline. */
export interface BaselineComparison {
  readonly file: string;
  readonly tolerance: typeof TOLERANCE;
  /** The number of faults that were compared. */
  readonly compared: number;
  readonly regressions: readonly BaselineChange[];
  readonly improvements: readonly BaselineChange[];
  readonly gaps: readonly ComparisonGap[];
}
