/**
 * The runs of `explore --against`. When a run fails on the server binary under test, its worker reruns it on the
 * baseline binary to see whether the failure is new.
 */
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { rethrowApplicationError } from '../../../sim/applications/applicationError.ts';
import {
  BASE_SEEDS,
  type BaseComparison,
  type ComparedFailures,
  comparisonOf,
  failuresNotInBase,
  whyBaseCouldNotRun,
} from '../../../sim/search/explore/baseComparison.ts';
import { type Candidate, expandedOf, scenarioOf } from '../../../sim/search/explore/candidate.ts';
import {
  type FailureClass,
  PLAN_CHECK,
  failureClasses,
  messageOf,
  sameFailure,
} from '../../../sim/search/explore/failureClass.ts';
import {
  type RunSummary,
  describeFailures,
  listFailures,
  summaryOf,
} from '../../../sim/search/explore/campaignRecord.ts';
import type { AsyncRun } from '../../../sim/search/explore/shrink.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import type { RunReport } from '../../../sim/model/report.ts';
import type { Wording } from '../../../sim/base/text/phrase.ts';
import type { Runner } from './runner.ts';

/**
 * Returns those `failures` of `run` that do not also occur on the baseline binary of `--against`. `failures` must not
 * be empty. `runBase` reruns the scenario on that binary.
 */
export const compareWithBase = async (
  run: RunReport,
  failures: readonly FailureClass[],
  runBase: (seed: number) => Promise<RunReport>,
): Promise<ComparedFailures> => {
  const notCompared = (why: Wording): ComparedFailures => ({
    failures,
    comparison: comparisonOf('not compared', said`the base cannot execute this run: ${why}`),
  });
  const reruns: RunReport[] = [];
  let left: ComparedFailures = { failures };
  while (left.failures.length > 0 && reruns.length < BASE_SEEDS) {
    try {
      const rerun = await runBase(run.seed + reruns.length);
      const obstacle = whyBaseCouldNotRun(rerun, run);
      if (obstacle !== null) return notCompared(obstacle);
      reruns.push(rerun);
    } catch (error) {
      rethrowApplicationError(error);
      return notCompared(
        error instanceof ConfigError || error instanceof ScenarioError ? error.said : messageOf(error),
      );
    }
    left = failuresNotInBase(run, failures, reruns);
  }
  return left;
};

/**
 * Runs one seed and plan of a search, and returns its summary. Its `failures` exclude those that also occur on the
 * baseline binary of `--against`.
 */
export const comparedSummary = async (
  runner: Runner,
  base: Runner,
  scenario: ResolvedScenario,
  candidate: Candidate,
): Promise<RunSummary> => {
  const report = await runner.run(scenarioOf(scenario, candidate), candidate.seed);
  const { detailPhrase: _phrase, laterFailures: _later, ...summary } = summaryOf(scenario, candidate, report);
  if (summary.failures.length === 0) return summary;
  const expanded = expandedOf(scenario, candidate);
  const left = await compareWithBase(report, summary.failures, (seed) => base.run(expanded, seed));
  return {
    ...summary,
    ...left,
    ...describeFailures(report, left.failures),
    alreadyInBase: listFailures(
      report,
      summary.failures.filter((failure) => !left.failures.includes(failure)),
    ),
  };
};

/**
 * Returns the function that tries smaller scenarios while `failure` is shrunk. Each is also compared with the
 * `--against` binary, so that a new failure never shrinks into one that both binaries have. A run counts as failing
 * only if that comparison finishes before `isOver` returns true, and gives the same `result` ('new' or 'not compared')
 * as it did for the original failure.
 */
export const shrinkRunAgainstBase = (
  runner: Runner,
  base: Runner,
  failure: FailureClass,
  result: BaseComparison['result'],
  isOver: () => boolean,
): AsyncRun => {
  const isTarget = (one: FailureClass): boolean => sameFailure(one, failure);
  let runs = 0;
  return async (scenario, seed) => {
    const report = await runner.run(scenario, seed);
    const failures = failureClasses(report).filter(
      (candidate) => candidate.check !== PLAN_CHECK || isTarget(candidate),
    );
    // The first run is the original failure, which the search has already compared with the `--against` binary.
    if (runs++ === 0 || !failures.some(isTarget)) return report;
    const left = await compareWithBase(report, failures, (other) =>
      isOver() ? Promise.reject(new Error('the budget is spent')) : base.run(scenario, other),
    );
    return !isOver() && left.comparison?.result === result && left.failures.some(isTarget)
      ? report
      : { ...report, ok: true, failures: [], failurePhrases: [] };
  };
};
