/**
 * What a campaign keeps of a run: a few figures, how it failed, and what it exercised. Workers send this instead of the
 * report, which can be a thousand times as long.
 */
import { allOf, inWords } from '../text/phrase.ts';
import { type DowntimeLengths, downtimeLengths } from '../outcome/availability.ts';
import { type Caveat, caveatsOf } from '../outcome/caveats.ts';
import type { RunReport } from '../report.ts';
import type { ResolvedScenario } from '../scenario.ts';
import type { BaseComparison } from './baseComparison.ts';
import { type Candidate, candidateFailures } from './candidate.ts';
import { causeOf } from './cause.ts';
import { type Coverage, NO_COVERAGE, addCoverage } from './coverage.ts';
import { type Detail, type FailureClass, REPORT_EACH_KIND, detailOf, errorClass, messageOf } from './failureClass.ts';
import { type Feature, featuresOf, signatureOf } from './signature.ts';

/** A violated invariant, and why that is expected unavailability. */
export interface Excuse extends FailureClass, Detail {}

/** `detail`: the report's line about the first failure; empty if there is none. */
export interface RunSummary extends Detail, Partial<DowntimeLengths> {
  /** Empty if the run did not reach its planned end. */
  readonly traceHash: string;
  /** Empty if the run was as expected. The earliest failure comes first. */
  readonly failures: readonly FailureClass[];
  /** Entries of the expanded plan. */
  readonly entries: number;
  readonly lost: number;
  readonly bugs: number;
  readonly unavailableMs: number;
  /** Absent if there are none. */
  readonly caveats?: readonly Caveat[];
  /** For each completed failover by sentinels: the time from its begin to the switch. */
  readonly failoverMs: readonly number[];
  readonly virtualMs: number;
  readonly events: number;
  /** What this run exercised. */
  readonly coverage: Coverage;
  readonly features: readonly Feature[];
  readonly signature: string;
  /** What was forgiven in this run. */
  readonly excuses: readonly Excuse[];
  /** The crashes, rejected files and differences in data among `failures` after the first. */
  readonly laterFailures?: readonly Excuse[];
  /** With a base: the failures that it has too. They are not in `failures`. */
  readonly alreadyInBase?: readonly Excuse[];
  /** With a base: why `failures` fail the search. */
  readonly comparison?: BaseComparison;
}

/** Each with the class of its reason, so that those of many runs can be counted. */
export const excusesOf = (report: RunReport): readonly Excuse[] =>
  report.verdicts.flatMap(({ name, detail, phrase = detail, excuse, excusePhrase = excuse }): readonly Excuse[] => {
    if (excuse === undefined || excusePhrase === undefined) return [];
    const detailPhrase = detail.includes(excuse) ? phrase : allOf([phrase, excusePhrase]);
    return [{ check: name, ...causeOf(excusePhrase, report), detail: inWords(detailPhrase), detailPhrase }];
  });

/** In place of a check, for the known defects of the servers that a run has met. The cause is the upstream issue. */
export const KNOWN_DEFECT = 'known-defect';

const defectsOf = ({ defects = [] }: RunReport): readonly Excuse[] =>
  defects.map(({ issue, detail, phrase }) => ({
    check: KNOWN_DEFECT,
    cause: issue ?? phrase.code,
    detail,
    detailPhrase: phrase,
  }));

/** The report's line about a failure; empty without one. */
const describeFailure = (report: RunReport, failure: FailureClass | undefined): Detail =>
  failure === undefined ? { detail: '' } : (detailOf(report, failure) ?? { detail: report.failures[0] ?? '' });

/** One bug often shows in keys of many types, so only the first such difference is listed. */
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

/** A run that ended in an internal error. It counts as a failure without any figures. */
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
