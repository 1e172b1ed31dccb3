/**
 * A candidate is one run that a campaign tries: a seed with the scenario's plan, or with a mutated plan.
 *
 * A scenario's expected results were written for its own plan. So if the search mutates a plan that is an explicit list
 * of steps, only the safety invariants are checked. If the plan is generated, the expected results are meant for any
 * plan, and still apply.
 */
import { expandScenario, isExpanded, scenarioForSeed } from '../../fault/expandPlan.ts';
import { SAFETY_ONLY, SERVED_CHECK } from '../../run/judge.ts';
import type { RunReport } from '../../model/report.ts';
import type { ExpandedScenario, PlanEntry, ResolvedScenario } from '../../model/scenario.ts';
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
 * Returns the failures of one run of a search. A step that found no target counts as a failure only in an explicit,
 * unmutated plan. An invariant that had nothing to check counts only if the plan was not mutated.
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
