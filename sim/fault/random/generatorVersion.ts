/**
 * The versions of the generator `random`. Links, reports and search states store only a seed, so a released version
 * must keep drawing the same runs. Whatever records no version was drawn by version 1.
 */
import type { ResolvedScenario } from '../../scenario.ts';

/** The version that the built-in scenarios use. */
export const GENERATOR_VERSION = 2;

/** A built-in scenario with the version that a link, report or trace has recorded. */
export const withRecordedGenerator = (scenario: ResolvedScenario, recorded: unknown): ResolvedScenario =>
  'generatorVersion' in scenario.plan
    ? { ...scenario, plan: { ...scenario.plan, generatorVersion: typeof recorded === 'number' ? recorded : 1 } }
    : scenario;

/** The field in which reports and traces record it. */
export const drawnByVersionOf = ({ drawnByVersion }: ResolvedScenario): Pick<ResolvedScenario, 'drawnByVersion'> =>
  drawnByVersion === undefined ? {} : { drawnByVersion };
