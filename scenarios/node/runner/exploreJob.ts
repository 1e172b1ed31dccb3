/** The jobs of `faultline explore`: run a candidate and return what a campaign keeps of it, or shrink a failure. */
import { said } from '../../../engine/core/said.ts';
import { passApplicationError } from '../../../sim/app/applicationError.ts';
import { type BaseComparison, comparisonOf } from '../../../sim/explore/baseComparison.ts';
import { type Candidate, expandedOf, scenarioOf } from '../../../sim/explore/candidate.ts';
import { type Consequence, consequencesOf } from '../../../sim/explore/consequences.ts';
import type { FailureClass } from '../../../sim/explore/failureClass.ts';
import { type RunSummary, summaryOf, summaryOfError } from '../../../sim/explore/runSummary.ts';
import { type Shrunk, shrink } from '../../../sim/explore/shrink.ts';
import { isExpanded } from '../../../sim/fault/expandPlan.ts';
import type { ResolvedScenario } from '../../../sim/scenario.ts';
import { placedMessage } from '../app/js/ownErrors.ts';
import { comparedSummary, keepingResult } from './againstBase.ts';
import type { Runner } from './runWith.ts';

/** `scenario` is the place in the setup's list. */
export type ExploreJob =
  | { readonly kind: 'run'; readonly scenario: number; readonly candidate: Candidate }
  | {
      readonly kind: 'shrink';
      readonly scenario: number;
      readonly candidate: Candidate;
      readonly failure: FailureClass;
      /** With a base: the result that the shrunk failure must keep. */
      readonly comparison?: BaseComparison | undefined;
      /** When it has to end with what it has, by the wall clock; null: never. */
      readonly endsAtWall: number | null;
    };

export interface ShrunkFailure extends Shrunk {
  readonly consequences: readonly Consequence[];
}

type ShrinkJob = Extract<ExploreJob, { kind: 'shrink' }>;

export type ExploreResult =
  | { readonly kind: 'run'; readonly summary: RunSummary }
  /** Null: it did not fail again. */
  | { readonly kind: 'shrink'; readonly shrunk: ShrunkFailure | null };

/**
 * The summary of a run that may end once it has converged. Null if the full run is needed: a written plan or a bound
 * may be about its end, and a failure is saved with the hash that `replay` gets, and compared with the base.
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
    passApplicationError(error);
    return {
      ...summaryOfError(error),
      detail: placedMessage(error),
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
      : keepingResult(runner, base, failure, comparison.result, isOver);
  try {
    const shrunk = await shrink(expandedOf(scenario, candidate), candidate.seed, failure, run, { isOver });
    return {
      ...shrunk,
      consequences: consequencesOf(shrunk.scenario, (one, sink) => trace(one, shrunk.seed, sink), isOver),
    };
  } catch (error) {
    passApplicationError(error);
    // Its expanded plan does not fail in this way: the report then shows the run as it was.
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
