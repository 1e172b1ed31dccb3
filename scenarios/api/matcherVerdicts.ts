/**
 * Decides whether a run report, a multi-seed exploration or a deployment check satisfies a test matcher such as
 * `toHold`. It uses only the measurements that the result already contains.
 */
import { said } from '../../engine/core/said.ts';
import type { DataLoss, Downtime, Measurement, RunOutcome, Statement } from '../../sim/model/results/outcome.ts';
import { type Severity, worstOf } from '../../sim/analysis/outcome/severity.ts';
import type { RunReport } from '../../sim/model/report.ts';
import { hasField } from '../../sim/base/schema/field.ts';
import type { RunAccount } from '../../sim/model/results/explanation.ts';
import { checkArgument, predicateField } from '../authoring/checkOptions.ts';
import type { DeploymentCheck } from '../check/checkDeployment.ts';
import { testedDowntime } from '../check/runRequirements.ts';
import { quotedAccount } from '../node/io/accountText.ts';
import { originOf } from '../node/replay/resultOrigin.ts';
import type { Exploration } from './explore.ts';
import { failureText } from './libraryFailure.ts';

export type MatchableResult = RunReport | Exploration | DeploymentCheck;

export interface Verdict {
  /** Whether the matcher's assertion is met, or null if the value that it needs was not measured. */
  readonly isMet: boolean | null;
  /** Returns the lines of the explanation. This may save a run, so it is called only for a failed assertion. */
  lines(): readonly string[];
}

interface Quantities {
  readonly data: Measurement<DataLoss>;
  readonly downtime: Measurement<Downtime>;
}

/** A matcher's limit on the data loss or the downtime of a run. */
export interface Bound<Value> {
  readonly quantity: 'data loss' | 'downtime';
  of(quantities: Quantities): Measurement<Value>;
  allows(value: Value): boolean;
  /** Returns why a value is not known to be within the bound, although it seems to be. */
  readonly doubt?: (value: Value) => Statement | undefined;
  severity(measurement: Measurement<Value>): Severity;
  describe(value: Value): string;
}

/** One item that a matcher evaluates: a single run, or one fault of a deployment check with its worst results. */
interface Case {
  readonly name: string;
  readonly seed: number;
  /** The data loss and downtime, or null if the run ended with an error. */
  readonly quantities: Quantities | null;
}

const RESULT = predicateField(said`the result of runScenario, explore or checkDeployment`, (value) =>
  [
    ['traceHash', 'failures'],
    ['failed', 'never'],
    ['report', 'findings'],
  ].some((names) => names.every((name) => hasField(value, name))),
);

/** Checks that a matcher received a run report, an exploration or a deployment check. Throws `ScenarioError` if not. */
export const resultOf = (matcher: string, received: unknown): MatchableResult => {
  checkArgument(matcher, 'received', received, RESULT);
  return received as MatchableResult;
};

const unknown = (why: string): Verdict => ({ isMet: null, lines: () => [`not measured: ${why}`] });

const quantitiesOf = (outcome: RunOutcome | null | undefined, apps?: RunReport['apps']): Quantities | null =>
  outcome === null || outcome === undefined ? null : { data: outcome.data, downtime: testedDowntime(outcome, apps) };

const casesOf = (result: MatchableResult, quantity: Bound<unknown>['quantity']): readonly Case[] => {
  if ('traceHash' in result)
    return [{ name: result.scenario, seed: result.seed, quantities: quantitiesOf(result.outcome, result.apps) }];
  if ('failed' in result)
    return (result.outcomes ?? []).map(({ seed, outcome }) => ({
      name: result.scenario,
      seed,
      quantities: quantitiesOf(outcome),
    }));
  // Skip faults whose results are copied from an equivalent fault. Like `--require`, also ignore the downtime from
  // losing the Docker host that all containers share, since no failover could help.
  return result.report.faults
    .filter(({ sameAs, isSharedHost }) => sameAs === undefined && (quantity !== 'downtime' || isSharedHost !== true))
    .map(({ cell, seed, outcome }) => ({ name: cell, seed, quantities: outcome }));
};

/** Returns why a deployment check does not cover all its faults, or null if it does. */
const gapIn = ({ report: { unserved, outcome } }: DeploymentCheck): string | null => {
  if (unserved !== undefined) return `the deployment serves no clients even without faults: ${unserved}`;
  const missing = [...outcome.coverage.notRun, ...outcome.coverage.partlyRun];
  return missing.length === 0 ? null : `these faults were not run with all their seeds: ${missing.join(', ')}`;
};

/**
 * Returns a message if the deployment has parts that are not modelled and that the `accept` option does not list. As
 * with `--require`, unmodelled storage counts only if `quantity` is data loss.
 */
const omittedIn = (check: DeploymentCheck, quantity: Bound<unknown>['quantity']): string | null => {
  const accepted = originOf(check)?.accepted ?? [];
  const names = [...new Set(check.report.outcome.scope.omissions.map(({ name }) => name))].filter(
    (name) => !accepted.includes(name) && (name !== 'storage' || quantity === 'data loss'),
  );
  return names.length === 0
    ? null
    : `the deployment has parts that are not modelled; to judge it without them, pass accept: ${JSON.stringify(names)}`;
};

/**
 * Returns the short explanation of the run with this seed, if the result has one. `explore` keeps it only for failed
 * runs, and `checkDeployment` never does.
 */
const accountIn = (result: MatchableResult, seed: number): RunAccount | undefined => {
  if ('traceHash' in result) return result.explanation?.account;
  return 'failed' in result ? result.failed.find((run) => run.seed === seed)?.account : undefined;
};

/** Returns the lines that describe one run: its seed, what happened, and the replay command. */
const caseLines = (
  result: MatchableResult,
  { name, seed: shown }: Case,
  what: string,
  measurement?: Measurement<unknown>,
): readonly string[] => {
  const origin = originOf(result);
  const seed = (measurement === undefined ? undefined : origin?.seedOf?.(measurement)) ?? shown;
  const copied = 'traceHash' in result ? [`reproduce: ${result.replay}`] : [];
  const account = quotedAccount(accountIn(result, seed));
  return [
    `${name}, seed ${seed}: ${what}`,
    ...(account === '' ? [] : ['', account, '']),
    ...(origin?.reproduce(seed, measurement) ?? copied),
  ];
};

/** Judges whether every run is within the bound. The explanation describes the worst run. */
export const isWithin = <Value>(result: MatchableResult, bound: Bound<Value>): Verdict => {
  const gap = 'findings' in result ? (gapIn(result) ?? omittedIn(result, bound.quantity)) : null;
  if (gap !== null) return unknown(gap);
  const known: { readonly one: Case; readonly measurement: Measurement<Value>; readonly value: Value }[] = [];
  for (const one of casesOf(result, bound.quantity)) {
    const measurement = one.quantities === null ? undefined : bound.of(one.quantities);
    const unmeasured = (why: string): Verdict => ({
      isMet: null,
      lines: () => caseLines(result, one, `${bound.quantity} was not measured: ${why}`, measurement),
    });
    if (measurement?.measured !== true) return unmeasured(measurement?.reason.text ?? errorIn(result, one.seed));
    const doubt = bound.doubt?.(measurement.value);
    if (doubt !== undefined) return unmeasured(doubt.text);
    known.push({ one, measurement, value: measurement.value });
  }
  const beyond = known.filter(({ value }) => !bound.allows(value));
  const worst = worstOf(beyond.length > 0 ? beyond : known, ({ measurement }) => bound.severity(measurement));
  if (worst === undefined) return unknown('there were no runs');
  const counted = `${beyond.length} of ${known.length} ${'findings' in result ? 'faults' : 'runs'} exceeded the limit. The worst:`;
  return {
    isMet: beyond.length === 0,
    lines: () => [
      ...(known.length > 1 ? [counted] : []),
      ...caseLines(result, worst.one, bound.describe(worst.value), worst.measurement),
    ],
  };
};

const errorIn = (result: MatchableResult, seed: number): string =>
  ('failed' in result ? result.failed.find((run) => run.seed === seed)?.failures[0] : undefined) ??
  'the run has no outcome';

/** Evaluates `toHold`: whether the run, every run of the exploration, or the deployment check passed. */
export const holds = (result: MatchableResult): Verdict => {
  if ('findings' in result) return checkHolds(result);
  if ('traceHash' in result) {
    const one = { name: result.scenario, seed: result.seed, quantities: null };
    return {
      isMet: result.ok,
      lines: () => caseLines(result, one, result.ok ? 'the run passed' : result.failures.join('\n')),
    };
  }
  if (result.runs === 0) return unknown('there were no runs');
  const isMet = result.failed.length + (result.never.sometimes ?? []).length === 0;
  return { isMet, lines: () => [isMet ? `${result.scenario}: no run of ${result.runs} failed` : failureText(result)] };
};

const checkHolds = (check: DeploymentCheck): Verdict => {
  const { ok, required, report } = check;
  const gap = gapIn(check) ?? (report.faults.length === 0 ? 'there were no runs' : null);
  if (gap !== null) return unknown(gap);
  const row = report.faults.find(
    ({ cell, sameAs, problems }) =>
      sameAs === undefined && (problems.length > 0 || required?.broken.includes(cell) === true),
  );
  const rowLines = (): readonly string[] => {
    if (row === undefined) return [];
    // Use the seed in the problem's message, if it has one. `row.seed` is the run with the worst loss or downtime,
    // which may not have had that problem.
    const seed = Number(
      row.problemPhrases?.flatMap((phrase) => (typeof phrase === 'string' ? [] : [phrase.values['seed']]))[0] ??
        row.seed,
    );
    return [
      `${row.cell}, seed ${seed}`,
      ...row.problems,
      ...(originOf(check)?.reproduce(seed, row.outcome.downtime) ?? []),
    ];
  };
  return {
    isMet: ok,
    lines: () => [
      ...(required === null ? [] : [required.line, ...required.reasons.map(({ text }) => text)]),
      ...(ok ? ['the check passed'] : rowLines()),
    ],
  };
};
