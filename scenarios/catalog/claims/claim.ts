/**
 * A claim is a common statement about running Redis, with the runs that test it and the functions that evaluate them.
 * This file has only data and pure functions; the caller supplies file access.
 *
 * Invariant: `judge` derives a verdict only from the runs. `expected` is the recorded verdict, which is never printed
 * as the result; `faultline claims` fails if the two differ.
 */
import type { Sentence } from '../../../engine/core/said.ts';
import type { Phrase } from '../../../sim/base/text/phrase.ts';
import type { Scenario } from '../../../sim/model/scenario.ts';
import type { ClusterCell } from '../quorum/clusterCells.ts';
import type { ClusterRow } from '../quorum/clusterTable.ts';
import type { QuorumCell } from '../quorum/cells.ts';
import type { QuorumRow } from '../quorum/table.ts';
import type { ObservedRun } from './observedRun.ts';

/** The seed of the first run of each scenario that tests a claim about Redis. */
export const CLAIM_SEED = 1;

/** Whether the named scenario exists only for `faultline claims`, which tests statements about Redis. */
export const isClaimScenario = (name: string): boolean => name.startsWith('claims/');

export const CLAIM_GROUPS = ['standalone', 'replication', 'sentinel', 'cluster', 'persistence', 'kubernetes'] as const;

export type ClaimGroup = (typeof CLAIM_GROUPS)[number];

/**
 * The result of testing a statement about Redis. `holds`: true in every test case. `holds if`: false only where its
 * stated condition is not met. `refuted`: false in some other case.
 */
export type ClaimVerdict = 'holds' | 'holds if' | 'refuted';

/** The result of one test case of a claim: whether the statement was true, and the evidence. */
export interface ClaimObservation {
  readonly holds: boolean;
  readonly evidence: Sentence;
}

interface CaseCommon {
  /** Whether this case meets the claim's condition. Absent if the case tests the statement unconditionally. */
  readonly condition?: 'met' | 'not met';
}

/** A test case of a claim that runs one scenario with one or more seeds. */
export interface ScenarioCase extends CaseCommon {
  readonly scenario: Scenario;
  readonly sentinelCells?: never;
  readonly clusterCells?: never;
  /** The number of seeds to run, starting at 1. Default: 1. */
  readonly seeds?: number;
  /** Another scenario that is run for comparison, with seed 1. */
  readonly against?: Scenario;
  /**
   * Evaluates the runs. `first` is the run with seed 1. `other` is the run of `against`, or `first` if that is absent.
   */
  observe(first: ObservedRun, runs: readonly ObservedRun[], other: ObservedRun): ClaimObservation;
}

/** A test of a statement about Sentinel that runs combinations of sentinel count, quorum and failed sentinels. */
export interface SentinelCellsCase extends CaseCommon {
  readonly sentinelCells: readonly QuorumCell[];
  readonly scenario?: never;
  readonly clusterCells?: never;
  observe(rows: readonly QuorumRow[]): ClaimObservation;
}

/** A test of a statement about Cluster that runs combinations of cluster size and failed primaries. */
export interface ClusterCellsCase extends CaseCommon {
  readonly clusterCells: readonly ClusterCell[];
  readonly scenario?: never;
  readonly sentinelCells?: never;
  observe(rows: readonly ClusterRow[]): ClaimObservation;
}

export type ClaimCase = ScenarioCase | SentinelCellsCase | ClusterCellsCase;

export interface Claim {
  /** The claim's number, starting at 1. Links and `claims --only` use it, so it never changes. */
  readonly n: number;
  readonly group: ClaimGroup;
  readonly statement: Sentence;
  /** The condition under which the statement holds. Present only if the cases differ in whether they meet it. */
  readonly condition?: Sentence;
  readonly cases: readonly ClaimCase[];
  readonly expected: ClaimVerdict;
}

/** The result of one case of a claim, in English. */
export interface CaseResult extends ClaimObservation {
  readonly evidence: string;
  readonly condition?: 'met' | 'not met';
  /** The command that reruns the case. */
  readonly replay: string;
}

export interface ClaimResult {
  /** The number of the claim. */
  readonly n: number;
  readonly group: ClaimGroup;
  readonly statement: string;
  readonly verdict: ClaimVerdict;
  /** The condition of a `holds if` verdict. */
  readonly condition?: string;
  readonly evidence: string;
  /** The command that reruns the test case that determined the verdict. */
  readonly replay: string;
  /** The verdict that the claim's definition expects. `faultline claims` fails if `verdict` differs. */
  readonly expected: ClaimVerdict;
  readonly cases: readonly CaseResult[];
  /** Translatable forms of the result's sentences, keyed by their English text. Omitted from JSON output. */
  readonly phrases: Readonly<Record<string, Phrase>>;
}

/** Derives a claim's verdict from the results of its test cases, and returns the case that determined it. */
export const judge = (
  cases: readonly CaseResult[],
): { readonly verdict: ClaimVerdict; readonly decisive: CaseResult | undefined } => {
  const against = cases.find(({ condition, holds }) => condition !== 'not met' && !holds);
  if (against !== undefined) return { verdict: 'refuted', decisive: against };
  const unmet = cases.find(({ condition, holds }) => condition === 'not met' && !holds);
  return unmet === undefined ? { verdict: 'holds', decisive: cases[0] } : { verdict: 'holds if', decisive: unmet };
};
