/**
 * A candidate is one run that a campaign tries: a seed with the scenario's plan, or with a mutated plan.
 *
 * A scenario's expectations apply to its own plan. If the search mutates an explicit list of steps, only safety is
 * checked. The expectations of a generated plan hold for any plan.
 */
import { expandScenario, isExpanded, scenarioForSeed } from '../fault/expandPlan.ts';
import { SAFETY_ONLY, SERVED_CHECK } from '../run/judge.ts';
import type { RunReport } from '../report.ts';
import type { ExpandedScenario, PlanEntry, ResolvedScenario } from '../scenario.ts';
import { type FailureClass, PLAN_CHECK, failureClasses, followsFromAnother } from './failureClass.ts';

export interface Candidate {
  readonly seed: number;
  /** The mutated plan. If absent, the scenario's own plan is used. */
  readonly plan?: readonly PlanEntry[];
}

/** Returns the scenario for one run of a search, with the run's mutated fault plan if it has one. */
export const scenarioOf = (scenario: ResolvedScenario, { seed, plan }: Candidate): ResolvedScenario => {
  if (plan === undefined) return scenario;
  if (isExpanded(scenario)) return { ...scenario, plan, expects: SAFETY_ONLY };
  // A mutated plan may inject a fault before any client was served, which is not a failure of the deployment.
  const verdicts = { ...scenario.expects.verdicts, [SERVED_CHECK]: 'any' } as const;
  return { ...scenarioForSeed(scenario, seed), plan, expects: { ...scenario.expects, verdicts } };
};

/** Returns the candidate's scenario with its plan expanded to a list of steps, for saving and shrinking. */
export const expandedOf = (scenario: ResolvedScenario, candidate: Candidate): ExpandedScenario =>
  expandScenario(scenarioOf(scenario, candidate), candidate.seed);

/**
 * Returns how the candidate failed. In a generated or mutated plan, a step without a target is not a failure. In a
 * mutated plan, neither is an invariant that was not exercised.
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
