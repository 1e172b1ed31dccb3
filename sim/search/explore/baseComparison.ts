/**
 * Implements the comparison of `explore --against`, which names a second server binary, the base. A failed run is
 * repeated on the base with the same deployment, commands and plan, to see whether the base fails in the same way.
 *
 * Invariant: a failed run is accepted only if its own reruns on the base show every one of its failures. Failures that
 * other runs found on the base do not count. So the result depends on neither the order of the runs nor the number of
 * workers and shards.
 */
import { said } from '../../../engine/core/said.ts';
import type { RunReport, VerdictReport } from '../../model/report.ts';
import { failuresOf } from '../../run/failures.ts';
import { EXCUSE_CHECK, SERVED_CHECK } from '../../run/judge.ts';
import { type Wording, renderMessage } from '../../base/text/phrase.ts';
import { type FailureClass, PLAN_CHECK, REPORT_EACH_KIND, failureClasses, sameFailure } from './failureClass.ts';

/**
 * The number of seeds with which a failed run is repeated on the baseline server of `--against`, starting with its own
 * seed. That server's timing differs, so a single seed may miss a race.
 */
export const BASE_SEEDS = 6;

/** Why a failure is not treated as already present in the base, the server binary that `--against` names. */
export interface BaseComparison {
  readonly result: 'new' | 'not compared';
  readonly reason: string;
  /** `reason` in localisable form. */
  readonly reasonPhrase: Wording;
}

export interface ComparedFailures {
  /** The failures that make the search fail, in their original order. */
  readonly failures: readonly FailureClass[];
  /**
   * Why `failures` are not treated as already present in the baseline server of `--against`. Absent if there are none.
   */
  readonly comparison?: BaseComparison;
}

const UNSUPPORTED = /ERR (?:unknown (?:\w+ )?(?:(?:sub)?command|option)|unsupported|syntax error|wrong number of arg)/i;

export const comparisonOf = (result: BaseComparison['result'], reason: Wording): BaseComparison => ({
  result,
  reason: renderMessage(reason),
  reasonPhrase: reason,
});

export const NOT_IN_BASE: BaseComparison = comparisonOf(
  'new',
  said`the base does not fail in this way with any of ${BASE_SEEDS} seeds`,
);

const violationOf = ({ verdicts }: RunReport, check: string): VerdictReport | undefined =>
  verdicts.find(({ name, verdict, excuse }) => name === check && verdict === 'violated' && excuse === undefined);

/**
 * Returns why the baseline server of `--against` could not execute a run, or null if it could. `base` is the rerun on
 * that server, and `own` is the failed run on the server under test.
 */
export const whyBaseCouldNotRun = (base: RunReport, own: RunReport): Wording | null => {
  const unserved = violationOf(base, SERVED_CHECK);
  if (unserved?.phrase?.code === 'service.unknownCommand')
    return said`it does not know the command ${String(unserved.phrase.values['command'])}; a module is loaded with --against-module`;
  // If the baseline server also served no clients with this seed, the run tested nothing and cannot be compared.
  if (unserved !== undefined && base.seed === own.seed && failedChecks(base).includes(SERVED_CHECK))
    return unserved.phrase ?? unserved.detail;
  const rejected = base.strikes.find(({ outcome }, index) => {
    const step = own.strikes[index];
    return UNSUPPORTED.test(outcome) && step !== undefined && step.resolved !== null && !UNSUPPORTED.test(step.outcome);
  });
  return rejected === undefined ? null : (rejected.phrase ?? rejected.outcome);
};

const failedChecks = (report: RunReport): readonly string[] =>
  failuresOf(report).flatMap(({ kind, about }) => (kind === 'check' ? [about] : []));

/** Returns the failures of `run` that do not occur in `reruns`, its repeats on the baseline server of `--against`. */
export const failuresNotInBase = (
  run: RunReport,
  failures: readonly FailureClass[],
  reruns: readonly RunReport[],
): ComparedFailures => {
  const inBase = reruns.flatMap((report) => failureClasses(report));
  const missing = failures.filter((failure) => !inBase.some((candidate) => sameFailure(candidate, failure)));
  if (missing.length > 0) return { failures: missing, comparison: NOT_IN_BASE };
  const untested = failures.filter(({ check }) => check === PLAN_CHECK);
  if (untested.length > 0)
    return {
      failures: untested,
      comparison: comparisonOf('not compared', said`the step was tested on neither binary`),
    };
  const failed = failedChecks(run);
  // An unexplained outage can violate several invariants but is reported as one failure, so compare every invariant.
  for (const check of failed.includes(EXCUSE_CHECK) ? run.verdicts.map(({ name }) => name) : failed) {
    const comparison = hiddenViolation(check, run, reruns);
    const own = failures.filter((failure) => failure.check === check);
    if (comparison !== null) return { failures: own.length > 0 ? own : failures, comparison };
  }
  return { failures: [] };
};

const countOf = (violation: VerdictReport | undefined): number =>
  violation === undefined
    ? 0
    : 1 + Number(violation.phrase?.code === 'found.more' ? violation.phrase.values['count'] : 0);

/**
 * Returns why a violation of the invariant `check` may be new: `run` violated it more often than every rerun on the
 * baseline server did. Otherwise returns null. Only the counts can be compared, because a report describes just the
 * first violation.
 */
const hiddenViolation = (check: string, run: RunReport, reruns: readonly RunReport[]): BaseComparison | null => {
  const violation = violationOf(run, check);
  if (violation === undefined || REPORT_EACH_KIND.includes(check)) return null;
  const count = countOf(violation);
  const countInBase = Math.max(...reruns.map((report) => countOf(violationOf(report, check))));
  const other = violation.phrase ?? violation.detail;
  if (countInBase === 0)
    return comparisonOf('new', said`the base has this failure too, but not another one of the same run: ${other}`);
  return count > countInBase
    ? comparisonOf(
        'not compared',
        said`the base has the first violation too, but fewer violations in all, so a later one may be new`,
      )
    : null;
};
