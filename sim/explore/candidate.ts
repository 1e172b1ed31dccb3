/**
 * What a campaign tries: a seed with the scenario's plan, or with a plan that the search has made.
 *
 * Failures are judged differently then: a scenario's expectations are for its own plan. If that is a list and the
 * search has changed it, only safety is judged. The expectations of a generated plan hold for any plan.
 */
import { expandScenario, isExpanded, drawnScenario } from '../fault/expandPlan.ts';
import { SAFETY_ONLY, SERVED_CHECK } from '../run/judge.ts';
import type { RunReport } from '../report.ts';
import type { ExpandedScenario, PlanEntry, ResolvedScenario } from '../scenario.ts';
import { type FailureClass, PLAN_CHECK, failureClasses, followsFromAnother } from './failureClass.ts';

export interface Candidate {
  readonly seed: number;
  /** If missing: the scenario's own plan. */
  readonly plan?: readonly PlanEntry[];
}

/** The scenario that the candidate runs. */
export const scenarioOf = (scenario: ResolvedScenario, { seed, plan }: Candidate): ResolvedScenario => {
  if (plan === undefined) return scenario;
  if (isExpanded(scenario)) return { ...scenario, plan, expects: SAFETY_ONLY };
  // A changed plan may strike before clients were served; that is not the deployment's failure.
  const verdicts = { ...scenario.expects.verdicts, [SERVED_CHECK]: 'any' } as const;
  return { ...drawnScenario(scenario, seed), plan, expects: { ...scenario.expects, verdicts } };
};

/** The same with its plan as a list, to be saved and shrunk. */
export const expandedOf = (scenario: ResolvedScenario, candidate: Candidate): ExpandedScenario =>
  expandScenario(scenarioOf(scenario, candidate), candidate.seed);

/**
 * How the candidate failed. If nobody wrote the plan by hand, entries without a target and checks without comparisons
 * are no failures.
 */
export const candidateFailures = (
  scenario: ResolvedScenario,
  candidate: Candidate,
  report: RunReport,
): readonly FailureClass[] => {
  const failures = failureClasses(report).filter((failure) => !followsFromAnother(report, failure));
  if (candidate.plan === undefined && isExpanded(scenario)) return failures;
  const unjudged = report.verdicts.filter(({ verdict }) => verdict !== 'violated').map(({ name }) => name);
  return failures.filter(
    ({ check }) => check !== PLAN_CHECK && (candidate.plan === undefined || !unjudged.includes(check)),
  );
};
