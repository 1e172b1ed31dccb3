/**
 * The versions of the `random` generator. Links, reports and search states store only a seed, so a released version
 * must keep generating the same runs. The rules by which a generated plan is executed, such as `overlaps`, are not part
 * of the version: those files record them separately.
 */
import type { ResolvedScenario, Scenario } from '../../model/scenario.ts';

/** The version that a scenario gets unless it names another. */
export const GENERATOR_VERSION = 2;

/** Returns the version of a plan's `random` generator, or null if it has none. */
export const generatorVersionOf = (plan: Scenario['plan']): number | null =>
  'generate' in plan && plan.generate === 'random' ? (plan.generatorVersion ?? GENERATOR_VERSION) : null;

/** Returns the field in which reports and traces record the generator version, if the scenario has a version. */
export const drawnByVersionOf = ({ drawnByVersion }: ResolvedScenario): Pick<ResolvedScenario, 'drawnByVersion'> =>
  drawnByVersion === undefined ? {} : { drawnByVersion };
