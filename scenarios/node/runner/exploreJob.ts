/** The jobs of `faultline explore`: run a candidate (a seed and a plan) and return its summary, or shrink a failure. */
import { said } from '../../../engine/core/said.ts';
import { rethrowApplicationError } from '../../../sim/applications/applicationError.ts';
import { type BaseComparison, comparisonOf } from '../../../sim/search/explore/baseComparison.ts';
import { type Candidate, expandedOf, scenarioOf } from '../../../sim/search/explore/candidate.ts';
import { type Consequence, consequencesOf } from './consequences.ts';
import { type FailureClass, dependsOnDeployment } from '../../../sim/search/explore/failureClass.ts';
import { type RunSummary, summaryOf, summaryOfError } from '../../../sim/search/explore/campaignRecord.ts';
import { type Shrunk, shrink } from '../../../sim/search/explore/shrink.ts';
import { isExpanded } from '../../../sim/fault/expandPlan.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { messageWithLocation } from '../runtime/userFrames.ts';
import { comparedSummary, shrinkRunAgainstBase } from './againstBase.ts';
import type { Runner } from './runner.ts';

/** A job for a worker of `explore`. `scenario` is an index into the setup's list of scenarios. */
export type ExploreJob =
  | { readonly kind: 'run'; readonly scenario: number; readonly candidate: Candidate }
  | {
      readonly kind: 'shrink';
      readonly scenario: number;
      readonly candidate: Candidate;
      readonly failure: FailureClass;
      /** How the failure compared with the baseline binary of `--against`. Shrinking must preserve this result. */
      readonly comparison?: BaseComparison | undefined;
      /** The wall-clock time at which shrinking stops with its best result so far, or null for no limit. */
      readonly endsAtWall: number | null;
    };

export interface ShrunkFailure extends Shrunk {
  readonly consequences: readonly Consequence[];
}

type ShrinkJob = Extract<ExploreJob, { kind: 'shrink' }>;

export type ExploreResult =
  | { readonly kind: 'run'; readonly summary: RunSummary }
  /** The result of shrinking. `shrunk` is null if the failure did not reproduce. */
  | { readonly kind: 'shrink'; readonly shrunk: ShrunkFailure | null };

/**
 * Saves time by stopping a search's run as soon as the deployment has recovered, and returns its summary. Returns null
 * if the full run is needed. That is so for hand-written plans and for expected bounds on metrics, which may depend on
 * the end of the run. It is also so for a run that fails: `replay` needs the hash of the full trace, and `--against`
 * compares full runs.
 */
const earlySummary = (
  { runEarly, base }: Runner,
  scenario: ResolvedScenario,
  candidate: Candidate,
): RunSummary | null => {
  if (runEarly === null || isExpanded(scenario) || Object.keys(scenario.expects).some((name) => name !== 'verdicts'))
    return null;
  const summary = summaryOf(scenario, candidate, runEarly(scenarioOf(scenario, candidate), candidate.seed));
  if (base !== null && summary.failures.length > 0) return null;
  const { durationMs, settlingMs } = expandedOf(scenario, candidate);
  if (summary.virtualMs >= durationMs + settlingMs) return summary;
  return summary.failures.length > 0 ? null : { ...summary, traceHash: '' };
};

const summarise = async (runner: Runner, scenario: ResolvedScenario, candidate: Candidate): Promise<RunSummary> => {
  const { base } = runner;
  try {
    return (
      earlySummary(runner, scenario, candidate) ??
      (base === null
        ? summaryOf(scenario, candidate, await runner.run(scenarioOf(scenario, candidate), candidate.seed))
        : await comparedSummary(runner, base, scenario, candidate))
    );
  } catch (error) {
    rethrowApplicationError(error);
    return {
      ...summaryOfError(error),
      detail: messageWithLocation(error),
      ...(base && { comparison: comparisonOf('not compared', said`the run ended in an error before it was checked`) }),
    };
  }
};

const shrinkFailure = async (
  runner: Runner,
  scenario: ResolvedScenario,
  { candidate, failure, comparison, endsAtWall }: ShrinkJob,
): Promise<ShrunkFailure | null> => {
  const isOver = (): boolean => endsAtWall !== null && Date.now() >= endsAtWall;
  const { base, trace } = runner;
  const run =
    base === null || comparison === undefined
      ? runner.run
      : shrinkRunAgainstBase(runner, base, failure, comparison.result, isOver);
  try {
    const shrunk = await shrink(expandedOf(scenario, candidate), candidate.seed, failure, run, {
      isOver,
      keeps: dependsOnDeployment(failure) ? ['deployment'] : [],
    });
    return {
      ...shrunk,
      consequences: await consequencesOf(shrunk.scenario, (one, sink) => trace(one, shrunk.seed, sink), isOver),
    };
  } catch (error) {
    rethrowApplicationError(error);
    // Rerunning the generated steps as a fixed plan did not reproduce the failure, so it is reported unshrunk.
    return null;
  }
};

export const runExploreJob = async (
  runner: Runner,
  scenario: ResolvedScenario,
  job: ExploreJob,
): Promise<ExploreResult> =>
  job.kind === 'run'
    ? { kind: 'run', summary: await summarise(runner, scenario, job.candidate) }
    : { kind: 'shrink', shrunk: await shrinkFailure(runner, scenario, job) };
