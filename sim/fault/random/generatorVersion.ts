/**
 * The versions of the `random` generator. Links, reports and search states store only a seed, so a released version
 * must keep generating the same runs. A missing version means version 1. The rules by which a generated plan is
 * executed, such as `overlaps`, are not part of the version: those files record them separately.
 */
import type { ResolvedScenario } from '../../model/scenario.ts';

/** The version that the built-in scenarios use. */
export const GENERATOR_VERSION = 2;

/** Returns the scenario with the generator version that a link, report or trace recorded. */
export const withRecordedGenerator = (scenario: ResolvedScenario, recorded: unknown): ResolvedScenario =>
  'generatorVersion' in scenario.plan
    ? { ...scenario, plan: { ...scenario.plan, generatorVersion: typeof recorded === 'number' ? recorded : 1 } }
    : scenario;

/** Returns the field in which reports and traces record the generator version, if the scenario has a version. */
export const drawnByVersionOf = ({ drawnByVersion }: ResolvedScenario): Pick<ResolvedScenario, 'drawnByVersion'> =>
  drawnByVersion === undefined ? {} : { drawnByVersion };
