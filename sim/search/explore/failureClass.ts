/**
 * Classifies how a run failed: by what failed (such as an invariant), and by the kind of cause. Two runs fail in the
 * same way if they agree on both.
 *
 * Invariant: rewording a message affects neither the comparison of failures nor file names derived from `check`.
 */
import { type ClassifiedFailure, failuresOf, plainFailure } from '../../run/failures.ts';
import { METRICS } from '../../analysis/outcome/metrics.ts';
import { type MetricName, RELEASED_METRIC_NAMES } from '../../model/results/metricName.ts';
import { PROPERTY_CHECK } from '../../run/property.ts';
import { type Wording, renderMessage } from '../../base/text/phrase.ts';
import { CONSISTENCY_CHECKS } from '../../verify/consistency/consistencyChecks.ts';
import { LEDGER_CHECK, followsFromViolation } from '../../verify/evidence/failedVerdicts.ts';
import { findingsIn } from '../../verify/evidence/findings.ts';
import type { LostWrite, RunReport, VerdictReport } from '../../model/report.ts';
import {
  CAUSE_LENGTH_MAX,
  type Cause,
  causeOf,
  causeWith,
  findingCauseOf,
  lossCauseOf,
  lossKeyOf,
  sameCause,
} from './cause.ts';

/** A way in which a run fails, without the details that differ between runs. */
export interface FailureClass extends Cause {
  /**
   * What failed: an invariant, a metric (such as `lost writes`), `property` for a custom property, or `plan` for a step
   * that had no effect.
   */
  readonly check: string;
}

/**
 * Returns whether two failures are the same, by comparing their codes. If either has no code, as in an older file or a
 * `{ check, cause }` literal, compares `cause` instead.
 */
export const sameFailure = (left: FailureClass, right: FailureClass): boolean =>
  left.check === right.check &&
  (sameCause(left, right) || coversDifference(left, right) || coversDifference(right, left));

/**
 * Returns whether both failures are data mismatches on a replica, and `old` was saved by Faultline 0.10.0. That version
 * did not record the key's type, so `old` matches a mismatch of any type.
 */
const coversDifference = (old: FailureClass, current: FailureClass): boolean =>
  old.code?.startsWith('copy.') === true && current.code?.includes('dataset.ofReplica') === true;

/** Returns only the `FailureClass` fields of an object. */
export const pickFailureClass = ({ check, cause, code = '', label = cause }: FailureClass): FailureClass => ({
  check,
  ...causeWith(cause, code, label),
});

/** Returns a failure class's check and cause in the current wording, for display. */
export const labelsOf = ({ check, cause, label = cause }: FailureClass): Pick<FailureClass, 'check' | 'cause'> => ({
  check: METRICS.find(({ name }) => checkOf(name) === check)?.what ?? check,
  cause: label,
});

const checkOf = (figure: MetricName): string => RELEASED_METRIC_NAMES[figure] ?? figure;

/**
 * Returns whether a failure concerns a guarantee that Redis gives only in some deployments: a consistency check, or a
 * bound on a metric. A deployment with fewer nodes or settings can break it for another reason.
 */
export const dependsOnDeployment = ({ check }: FailureClass): boolean =>
  CONSISTENCY_CHECKS.includes(check) || METRICS.some(({ name }) => checkOf(name) === check);

/** The `check` value for a run that ended with an internal error. */
export const INTERNAL_CHECK = 'internal-error';

/** Returns the failure class of an exception that ended a run. */
export const errorClass = (error: unknown): FailureClass => ({
  check: INTERNAL_CHECK,
  cause: messageOf(error).replace(/\d+/g, '*').slice(0, CAUSE_LENGTH_MAX),
});

/** An error's class and message, in one line. */
export const messageOf = (error: unknown): string =>
  (error instanceof Error ? `${error.name}: ${error.message}` : String(error)).replace(/\s*\n\s*/g, ' ');

/** The `check` value for plan steps that had no effect. */
export const PLAN_CHECK = 'plan';
/**
 * The invariants that report each kind of violation as a separate failure. Others describe only their first violation.
 */
export const REPORT_EACH_KIND: readonly string[] = [
  'no-crash',
  'loads-own-files',
  'replica-data-matches',
  'aof-data-matches',
];
const LOSS_METRICS: readonly MetricName[] = ['lost', 'waitedLost'];

/**
 * Returns each distinct way in which the run failed. Violations come first, sorted by event time, because the earliest
 * usually causes the others. The rest follow in report order, with plan steps last.
 */
export const failureClasses = (report: RunReport): readonly FailureClass[] => {
  const found = failuresOf(report).flatMap((failure, order) => {
    const verdict = verdictOf(report, failure);
    const rank =
      verdict?.verdict === 'violated' && verdict.event !== undefined ? verdict.event : Number.MAX_SAFE_INTEGER;
    return classesOf(report, failure).map((one) => ({
      failure: one,
      order,
      rank,
      isPlan: one.check === PLAN_CHECK,
      follows: followsFromAnother(report, one),
    }));
  });
  found.sort(
    (left, right) =>
      Number(left.isPlan) - Number(right.isPlan) ||
      Number(left.follows) - Number(right.follows) ||
      left.rank - right.rank ||
      left.order - right.order,
  );
  const distinct: FailureClass[] = [];
  for (const { failure } of found) if (!distinct.some((known) => sameFailure(known, failure))) distinct.push(failure);
  return distinct;
};

/**
 * Returns whether a failure is a loss of writes caused by another violation in the same run. A search does not count
 * such a loss separately. `failureClasses` still lists it, because a saved failure may name it as the failure to
 * reproduce.
 */
export const followsFromAnother = (report: RunReport, failure: FailureClass): boolean =>
  failure.check === LEDGER_CHECK &&
  unexplainedLosses(report).some(
    (write) => followsFromViolation(report, write) && sameFailure(classOfLoss(write), failure),
  );

/** A human-readable description of a failure, taken from the report. */
export interface Detail {
  readonly detail: string;
  /** `detail` in localisable form. */
  readonly detailPhrase?: Wording;
}

/**
 * Describes how the run failed in the way given by `wanted`. If it has no such failure, describes another failure with
 * the same `check`, such as the same invariant. Returns null if there is neither.
 */
export const detailOf = (report: RunReport, wanted: FailureClass): Detail | null => {
  const all = failuresOf(report).flatMap((failure, index) => {
    const lines = plainFailure(report.failurePhrases?.[index] ?? failure.text);
    return classesOf(report, failure).map((one, position) => ({
      one,
      line: lines[position] ?? lines[0] ?? failure.text,
    }));
  });
  const found = all.find(({ one }) => sameFailure(one, wanted)) ?? all.find(({ one }) => one.check === wanted.check);
  if (found === undefined) return null;
  return {
    detail: renderMessage(found.line),
    ...(report.failurePhrases === undefined ? {} : { detailPhrase: found.line }),
  };
};

const verdictOf = ({ verdicts }: RunReport, { kind, about }: ClassifiedFailure): VerdictReport | undefined =>
  kind === 'check' ? verdicts.find(({ name }) => name === about) : undefined;

const classesOf = (report: RunReport, failure: ClassifiedFailure): readonly FailureClass[] => {
  const { kind, about, message = about } = failure;
  switch (kind) {
    case 'check':
      return classesOfVerdict(report, verdictOf(report, failure));
    case 'figure':
      return [classOfMetric(report, failure)];
    case 'entry':
      return [{ check: PLAN_CHECK, cause: `${about} was not exercised`, code: `entry(${about})` }];
    case 'property':
      return [{ check: PROPERTY_CHECK, ...causeOf(about, report) }];
    case 'other':
      return [{ check: 'scenario', ...causeOf(message, report) }];
  }
};

const classesOfVerdict = (report: RunReport, found: VerdictReport | undefined): readonly FailureClass[] => {
  if (found === undefined) return [];
  const { name: check, verdict, detail, phrase: message = detail } = found;
  if (check === LEDGER_CHECK && report.ledger.bugs > 0) return unexplainedLosses(report).map(classOfLoss);
  if (verdict === 'violated')
    return findingsIn(message).map((wording) => ({ check, ...findingCauseOf(wording, report) }));
  return [{ check, ...wrapCause(causeOf(message, report), (words) => `${verdict}: ${words}`, verdict) }];
};

/** Returns the first lost write for each cause of loss that is not expected under the configuration. */
const unexplainedLosses = ({ ledger }: RunReport): readonly LostWrite[] =>
  byFrequency(ledger.lostWrites.filter(({ permitted }) => !permitted))
    .sort(byKey)
    .map(({ write }) => write);

const classOfLoss = (write: LostWrite): FailureClass => ({
  check: LEDGER_CHECK,
  ...wrapCause(lossCauseOf(write), (words) => `bug: ${words}`, 'bug'),
});

const classOfMetric = ({ ledger }: RunReport, { about, figure, isBelow }: ClassifiedFailure): FailureClass => {
  const check = figure === undefined ? about : checkOf(figure);
  const [side, code] = isBelow === true ? ['fewer than expected', 'below'] : ['more than expected', 'above'];
  const [most] = figure !== undefined && LOSS_METRICS.includes(figure) ? byFrequency(ledger.lostWrites) : [];
  if (most === undefined) return { check, cause: side, code };
  const { write } = most;
  return {
    check,
    ...wrapCause(
      lossCauseOf(write),
      (words) => `${side}: mostly ${words}, ${permission(write)}`,
      `${code}.${write.permitted ? 'permitted' : 'bug'}`,
    ),
  };
};

/** Wraps a cause in additional text and an outer code. The result has no code if the inner cause has none. */
const wrapCause = ({ cause, code, label = cause }: Cause, text: (words: string) => string, outer: string): Cause =>
  causeWith(text(cause), code === undefined ? '' : `${outer}(${code})`, text(label));

/** Lost writes of one cause: the first of them, and how many there are. */
interface Losses {
  readonly key: string;
  readonly write: LostWrite;
  count: number;
}

const permission = ({ permitted }: LostWrite): string => (permitted ? 'permitted' : 'a bug');

const byKey = (left: Losses, right: Losses): number => (left.key < right.key ? -1 : 1);

/** Groups lost writes by cause, with the most frequent cause first. */
const byFrequency = (writes: readonly LostWrite[]): Losses[] => {
  const groups = new Map<string, Losses>();
  for (const write of writes) {
    const key = `${lossKeyOf(write)}, ${permission(write)}`;
    const group = groups.get(key) ?? { key, write, count: 0 };
    group.count++;
    groups.set(key, group);
  }
  return [...groups.values()].sort((left, right) => right.count - left.count || byKey(left, right));
};
