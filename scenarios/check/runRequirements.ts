/**
 * Evaluates requirements on individual runs, as in `run` and `up`, where the user chooses the faults.
 *
 * Invariant: a requirement is met only by evidence. What was not measured, not run or not modelled does not meet it.
 */
import { ConfigError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { type AppHarms, HARM_NAMES, harmsOf, worstHarms } from '../../sim/analysis/outcome/appMetrics.ts';
import {
  type Downtime,
  type Measurement,
  type RunOutcome,
  notMeasured,
  statement,
} from '../../sim/model/results/outcome.ts';
import { worstDowntimeOf } from '../../sim/analysis/outcome/severity.ts';
import type { AppReport, RunReport } from '../../sim/model/report.ts';
import { type Phrase, phrase, renderMessage } from '../../sim/base/text/phrase.ts';
import type { OmissionName } from '../../sim/model/topology/topology.ts';
import {
  type Judgement,
  type Requirements,
  harmBreach,
  lossBreach,
  parseRequirements,
  rtoBreach,
  unaccepted,
} from './requirements.ts';
import { downtimeMsOf } from '../../sim/analysis/outcome/metrics.ts';
import type { Judged } from '../authoring/savedRun.ts';
import { LATE_MS } from '../../sim/analysis/outcome/spans.ts';

/** The results of a run that are needed to evaluate requirements. */
export interface RunEvidence {
  /** The run's position among the runs that had a client, starting at 1. */
  readonly number: number;
  readonly outcome: RunOutcome;
  readonly downtime: Measurement<Downtime>;
  readonly harms: AppHarms;
  readonly hasCommands: boolean;
  readonly acknowledged: number;
  readonly lost: number;
  readonly steps: number;
  /** The number of steps in the scenario's plan that were not executed. */
  readonly stepsLeft: number;
}

/** Parses `--require` for individual runs. Throws a `ConfigError` that names any invalid part. */
export const parseRunRequirements = (text: string): Requirements => {
  const requirements = parseRequirements(text);
  if ((requirements.outageMsMax ?? LATE_MS) < LATE_MS)
    throw new ConfigError(
      said`--require: rto must be at least 1s, because a reply that takes up to a second is not counted as downtime`,
    );
  if (requirements.survives === null) return requirements;
  throw new ConfigError(
    said`--require: 'survives' applies only to check, which runs every fault; use rpo, lost or rto`,
  );
};

/**
 * Returns the downtime to compare with an `rto` limit. It includes the downtime of the user's own clients outside the
 * simulation, even while they are partitioned. If the run was meant for such clients but none connected, and there was
 * an outage, the result is "not measured".
 */
export const testedDowntime = (
  { availability, scope }: RunOutcome,
  apps: readonly AppReport[] = [],
): Measurement<Downtime> => {
  const { downtime, groups } = availability;
  if (scope.isOutsideOnly === true && apps.length === 0 && groups.some(({ outages }) => outages.length > 0))
    return notMeasured(phrase('unmeasured.noOutside'));
  const outside = groups.filter(({ name }) => apps.some((app) => app.name === name && app.isOutside === true));
  return worstDowntimeOf([downtime, ...outside.map((group) => group.downtime)]) ?? downtime;
};

export const evidenceOf = (number: number, { outcome, apps = [], ledger, strikes }: RunReport): RunEvidence => ({
  number,
  outcome: outcome as RunOutcome,
  downtime: testedDowntime(outcome as RunOutcome, apps),
  harms: harmsOf(apps),
  hasCommands: apps.some(({ commands, messages, progress }) => commands > 0 || (messages ?? progress) !== undefined),
  acknowledged: ledger.acknowledged,
  lost: ledger.lost,
  steps: strikes.filter(({ resolved }) => resolved !== null).length,
  stepsLeft: strikes.filter(({ entry, atMs }) => atMs === null && entry.mayMiss !== true).length,
});

/** Returns the ways in which a run breaks the requirements. `mayReadOnly` accepts a run without writes. */
const breachesOf = (
  requirements: Requirements,
  { outcome, downtime, acknowledged, lost, stepsLeft }: RunEvidence,
  mayReadOnly: boolean,
): readonly (Phrase | null)[] => {
  const { data } = outcome;
  const isReadOnly = mayReadOnly && !data.measured && data.reason.phrase.code === 'unmeasured.noWrites';
  return [
    isReadOnly ? null : lossBreach(requirements, data, lost / Math.max(1, acknowledged)),
    requirements.outageMsMax === null ? null : rtoBreach(requirements.outageMsMax, downtime),
    stepsLeft === 0 ? null : said`the run ended before ${stepsLeft} {0|step|steps} of the scenario's plan`,
  ];
};

/** Whether this run fails the requirements, whatever the results of other runs are. */
export const failsAlone = (requirements: Requirements, run: RunEvidence): boolean =>
  breachesOf(requirements, run, true).some((reason) => reason !== null) ||
  HARM_NAMES.some((name) => run.harms[name] !== undefined && harmBreach(requirements, name, run.harms) !== null);

export const judgeRuns = (
  requirements: Requirements,
  runs: readonly RunEvidence[],
  accepted: readonly OmissionName[] = [],
): Judgement => {
  const hasWrites = runs.some(({ acknowledged }) => acknowledged > 0);
  const harms = worstHarms(runs.map((run) => run.harms));
  const omissions = runs[0]?.outcome.scope.omissions ?? [];
  const reasons = !runs.some(({ hasCommands }) => hasCommands)
    ? [phrase('unmeasured.noOutside')]
    : [
        ...runs.flatMap((run) =>
          breachesOf(requirements, run, hasWrites).map((reason) =>
            reason === null || runs.length === 1 ? reason : said`run ${run.number}: ${reason}`,
          ),
        ),
        ...HARM_NAMES.map((name) => harmBreach(requirements, name, harms)),
        ...unaccepted(requirements, omissions, accepted).map((name) => phrase('require.omitted', { name })),
      ].filter((reason) => reason !== null);
  const steps = runs.reduce((sum, run) => sum + run.steps, 0);
  const evidence = steps === 0 ? said`no fault was injected` : said`with ${steps} injected {0|step|steps}`;
  const ok = reasons.length === 0;
  const verdict = phrase(ok ? 'require.met' : 'require.notMet', { text: requirements.text, evidence });
  return {
    ok,
    line: renderMessage(verdict),
    phrase: verdict,
    runs: runs.length,
    broken: [],
    reasons: reasons.map(statement),
  };
};

/** `--require` and `--accept` of `run`. */
export interface RunGate {
  readonly requirements: Requirements;
  readonly accepted: readonly OmissionName[];
}

/** Adds the verdict on the requirements to a report. Each reason why they are not met becomes a failure of the run. */
export const applyGate = (report: RunReport, gate: RunGate | null): RunReport => {
  if (gate === null) return report;
  const { requirements, accepted } = gate;
  const {
    ok,
    line,
    phrase: verdict,
    reasons,
  } = judgeRuns(requirements, [{ ...evidenceOf(1, report), hasCommands: true }], accepted);
  const unmet = reasons.map((reason) => said`${requirements.text} is not met: ${reason.phrase}`);
  return {
    ...report,
    ok: report.ok && ok,
    failures: [...report.failures, ...unmet.map((reason) => renderMessage(reason))],
    failurePhrases: [...(report.failurePhrases ?? report.failures), ...unmet],
    requirement: { ok, line, phrase: verdict, reasons },
  };
};

/** Returns why a run has failed, for a page that cannot find that out by running it. An `rto` becomes a bound. */
export const judgementOf = (report: RunReport, gate: RunGate | null): Judged => {
  const { failures, failurePhrases = failures, bounds = [], outcome, apps } = report;
  const max = gate?.requirements.outageMsMax ?? null;
  const downtime = outcome && testedDowntime(outcome, apps);
  if (max === null || downtime?.measured !== true) return { failures: failurePhrases, bounds };
  const value = 'totalMs' in downtime.value ? downtime.value.totalMs : (downtimeMsOf(report) ?? 0);
  if ('totalMs' in downtime.value && value <= max) return { failures: failurePhrases, bounds };
  return { failures: failurePhrases, bounds: [{ name: 'downtimeMs', what: 'rto', value, min: null, max }, ...bounds] };
};
