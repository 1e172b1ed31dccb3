/**
 * Requirements for the runs of a live deployment, where the user chooses the faults.
 *
 * Always holds: a requirement is met only by evidence. What was not measured, not run or not modelled does not meet it.
 */
import { ConfigError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../engine/core/units.ts';
import { HARM_NAMES, type Harms, harmsOf, worstHarms } from '../../sim/outcome/appFigures.ts';
import { type RunOutcome, statement } from '../../sim/outcome/outcome.ts';
import { downtimeSeverity, worstOf } from '../../sim/outcome/severity.ts';
import type { RunReport } from '../../sim/report.ts';
import { type Phrase, inWords, phrase } from '../../sim/text/phrase.ts';
import { downtimePhrase } from '../../sim/text/wording.ts';
import type { OmissionName } from '../../sim/topology/topology.ts';
import {
  type Judgement,
  type Requirements,
  harmBreach,
  lossBreach,
  parseRequirements,
  unaccepted,
} from './requirements.ts';
import { LATE_MS } from '../../sim/outcome/spans.ts';

/** What is kept of a run to judge it. */
export interface RunEvidence {
  /** From 1, among the runs that had a client. */
  readonly number: number;
  readonly outcome: RunOutcome;
  readonly harms: Harms;
  readonly hasCommands: boolean;
  readonly acknowledged: number;
  readonly lost: number;
  readonly steps: number;
  /** Steps of the scenario's plan that were not taken. */
  readonly stepsLeft: number;
}

/** Throws `ConfigError` that names the part. */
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

export const evidenceOf = (number: number, { outcome, apps = [], ledger, strikes }: RunReport): RunEvidence => ({
  number,
  outcome: outcome as RunOutcome,
  harms: harmsOf(apps),
  hasCommands: apps.length > 0,
  acknowledged: ledger.acknowledged,
  lost: ledger.lost,
  steps: strikes.filter(({ resolved }) => resolved !== null).length,
  stepsLeft: strikes.filter(({ entry, atMs }) => atMs === null && entry.mayMiss !== true).length,
});

/** An outside client counts even if a partition has cut it off: it is what the user tests. */
const downtimeBreach = ({ outageMsMax }: Requirements, { availability }: RunOutcome): Phrase | null => {
  const ofClients = availability.groups.filter(({ kind }) => kind === 'application').map(({ downtime }) => downtime);
  const worst = worstOf([availability.downtime, ...ofClients], downtimeSeverity);
  if (outageMsMax === null || worst === undefined) return null;
  if (!worst.measured) return phrase('require.downtimeUnknown', { why: worst.reason.phrase });
  if (!('totalMs' in worst.value)) return said`downtime: ${downtimePhrase(worst.value)}`;
  return worst.value.totalMs > outageMsMax
    ? phrase('require.rto', { seconds: worst.value.totalMs / MS_PER_SECOND })
    : null;
};

/** `mayReadOnly`: other runs may have the writes. */
const breachesOf = (
  requirements: Requirements,
  { outcome, acknowledged, lost, stepsLeft }: RunEvidence,
  mayReadOnly: boolean,
): readonly (Phrase | null)[] => {
  const { data } = outcome;
  const isReadOnly = mayReadOnly && !data.measured && data.reason.phrase.code === 'unmeasured.noWrites';
  return [
    isReadOnly ? null : lossBreach(requirements, data, lost / Math.max(1, acknowledged)),
    downtimeBreach(requirements, outcome),
    stepsLeft === 0 ? null : said`the run ended before ${stepsLeft} {0|step|steps} of the scenario's plan`,
  ];
};

/** Whether this run fails the requirements, whatever the others show. */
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
    ? [said`no outside client read or wrote any data`]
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
    line: inWords(verdict),
    phrase: verdict,
    runs: runs.length,
    broken: [],
    reasons: reasons.map(statement),
  };
};
