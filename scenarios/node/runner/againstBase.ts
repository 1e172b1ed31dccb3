/** The runs of `explore --against`. The worker that finds a failing run immediately compares it with the base. */
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { rethrowApplicationError } from '../../../sim/app/applicationError.ts';
import {
  BASE_SEEDS,
  type BaseComparison,
  type ComparedFailures,
  comparisonOf,
  failuresNotInBase,
  whyBaseCouldNotRun,
} from '../../../sim/explore/baseComparison.ts';
import { type Candidate, expandedOf, scenarioOf } from '../../../sim/explore/candidate.ts';
import {
  type FailureClass,
  PLAN_CHECK,
  failureClasses,
  messageOf,
  sameFailure,
} from '../../../sim/explore/failureClass.ts';
import { type RunSummary, describeFailures, listFailures, summaryOf } from '../../../sim/explore/runSummary.ts';
import type { AsyncRun } from '../../../sim/explore/shrink.ts';
import type { ResolvedScenario } from '../../../sim/scenario.ts';
import type { RunReport } from '../../../sim/report.ts';
import type { Wording } from '../../../sim/text/phrase.ts';
import type { Runner } from './runner.ts';

/**
 * Returns the `failures` of `run` (at least one) that the base does not reproduce. `runBase` reruns the expanded
 * scenario on the base.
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

/** Runs a candidate and returns its summary, whose `failures` exclude those that the base also has. */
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
 * Returns the run function for shrinking. A smaller run counts as passed unless comparing `failure` with the base still
 * gives `result`, so a new failure never shrinks into a known one. It also counts as passed if time runs out before the
 * comparison ends.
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
    // The search has already compared the first run with the base.
    if (runs++ === 0 || !failures.some(isTarget)) return report;
    const left = await compareWithBase(report, failures, (other) =>
      isOver() ? Promise.reject(new Error('the budget is spent')) : base.run(scenario, other),
    );
    return !isOver() && left.comparison?.result === result && left.failures.some(isTarget)
      ? report
      : { ...report, ok: true, failures: [], failurePhrases: [] };
  };
};
