/**
 * The summary that a campaign keeps of each run: a few metrics, its failures and its coverage. Workers send it instead
 * of the report, which can be a thousand times as large.
 */
import { joinMessages, renderMessage } from '../../base/text/phrase.ts';
import { type DowntimeLengths, downtimeLengths } from '../../analysis/outcome/availability.ts';
import { type Caveat, caveatsOf } from '../../analysis/outcome/caveats.ts';
import type { RunReport } from '../../model/report.ts';
import type { ResolvedScenario } from '../../model/scenario.ts';
import type { BaseComparison } from './baseComparison.ts';
import { type Candidate, candidateFailures } from './candidate.ts';
import { causeOf } from './cause.ts';
import { type Coverage, NO_COVERAGE, addCoverage } from './coverage.ts';
import { type Detail, type FailureClass, REPORT_EACH_KIND, detailOf, errorClass, messageOf } from './failureClass.ts';
import { type Feature, featuresOf, signatureOf } from './signature.ts';

/** A violation that is reported but does not fail the search, such as expected unavailability, with its explanation. */
export interface Excuse extends FailureClass, Detail {}

/** The summary of one run. `detail` is the report's line about the first failure, or empty if there is none. */
export interface RunSummary extends Detail, Partial<DowntimeLengths> {
  /** The hash of the run's trace. Empty if the run did not reach its planned end. */
  readonly traceHash: string;
  /** The run's failures, earliest first. Empty if the run met its expectations. */
  readonly failures: readonly FailureClass[];
  /** The number of steps in the expanded plan. */
  readonly entries: number;
  readonly lost: number;
  readonly bugs: number;
  readonly unavailableMs: number;
  /** Caveats about effects that the run's metrics do not show. Absent if there are none. */
  readonly caveats?: readonly Caveat[];
  /** The duration of each completed Sentinel failover, from its start to the switch. */
  readonly failoverMs: readonly number[];
  readonly virtualMs: number;
  readonly events: number;
  /** What this run exercised. */
  readonly coverage: Coverage;
  readonly features: readonly Feature[];
  readonly signature: string;
  /** The run's expected unavailability and known server defects, which do not count as failures. */
  readonly excuses: readonly Excuse[];
  /**
   * The run's failures after its first, limited to crashes, files that a server could not load, and data mismatches.
   */
  readonly laterFailures?: readonly Excuse[];
  /** With `--against`, the failures that the base binary has too. They are not in `failures`. */
  readonly alreadyInBase?: readonly Excuse[];
  /** With `--against`, why `failures` are not treated as already present in the baseline server. */
  readonly comparison?: BaseComparison;
}

/** Returns a run's expected violations, each classified by its reason so that they can be counted across runs. */
export const excusesOf = (report: RunReport): readonly Excuse[] =>
  report.verdicts.flatMap(({ name, detail, phrase = detail, excuse, excusePhrase = excuse }): readonly Excuse[] => {
    if (excuse === undefined || excusePhrase === undefined) return [];
    const detailPhrase = detail.includes(excuse) ? phrase : joinMessages([phrase, excusePhrase]);
    return [{ check: name, ...causeOf(excusePhrase, report), detail: renderMessage(detailPhrase), detailPhrase }];
  });

/** The `check` value for known server defects that a run encountered. Their `cause` is the upstream issue. */
export const KNOWN_DEFECT = 'known-defect';

const defectsOf = ({ defects = [] }: RunReport): readonly Excuse[] =>
  defects.map(({ issue, detail, phrase }) => ({
    check: KNOWN_DEFECT,
    cause: issue ?? phrase.code,
    detail,
    detailPhrase: phrase,
  }));

/** Returns the report's line about a failure, or empty text if there is no failure. */
const describeFailure = (report: RunReport, failure: FailureClass | undefined): Detail =>
  failure === undefined ? { detail: '' } : (detailOf(report, failure) ?? { detail: report.failures[0] ?? '' });

/**
 * Describes each failure. Only the first of several data mismatches is listed, since one bug often affects many key
 * types.
 */
export const listFailures = (report: RunReport, failures: readonly FailureClass[]): readonly Excuse[] =>
  failures
    .filter(({ check }, index) => !check.endsWith('-data-matches') || failures[index - 1]?.check !== check)
    .map((failure) => ({ ...failure, ...describeFailure(report, failure) }));

/** The fields of a summary that describe its failures. */
export const describeFailures = (
  report: RunReport,
  failures: readonly FailureClass[],
): Detail & Pick<RunSummary, 'laterFailures'> => {
  const laterFailures = listFailures(report, failures).filter(
    ({ check }, index) => index > 0 && REPORT_EACH_KIND.includes(check),
  );
  return { ...describeFailure(report, failures[0]), ...(laterFailures.length > 0 && { laterFailures }) };
};

export const summaryOf = (scenario: ResolvedScenario, candidate: Candidate, report: RunReport): RunSummary => {
  const failures = candidateFailures(scenario, candidate, report);
  const features = featuresOf(report);
  const caveats = report.outcome === undefined ? [] : caveatsOf(report.outcome);
  return {
    traceHash: report.traceHash,
    failures,
    ...describeFailures(report, failures),
    entries: report.plan.length,
    lost: report.ledger.lost,
    bugs: report.ledger.bugs,
    unavailableMs: report.unavailableMs,
    ...(report.outcome === undefined ? {} : downtimeLengths(report.outcome.availability)),
    ...(caveats.length === 0 ? {} : { caveats }),
    failoverMs: (report.failovers ?? []).flatMap(({ switchedMs, atMs }) =>
      switchedMs === null ? [] : [Math.ceil(switchedMs - atMs)],
    ),
    virtualMs: report.virtualMs,
    events: report.events,
    coverage: addCoverage(NO_COVERAGE, report),
    features,
    signature: signatureOf(features),
    excuses: [...excusesOf(report), ...defectsOf(report)],
  };
};

/** Summarises a run that ended with an internal error, as a failure with all metrics at zero. */
export const summaryOfError = (error: unknown): RunSummary => {
  const failure = errorClass(error);
  const features = [`error:${failure.cause}`];
  return {
    traceHash: '',
    failures: [failure],
    detail: messageOf(error),
    entries: 0,
    lost: 0,
    bugs: 0,
    unavailableMs: 0,
    failoverMs: [],
    virtualMs: 0,
    events: 0,
    coverage: { ...NO_COVERAGE, runs: 1 },
    features,
    signature: signatureOf(features),
    excuses: [],
  };
};
