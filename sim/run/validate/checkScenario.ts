/** Checks whether a scenario can be set up, before anything runs. */
import { NO_ENGINE_BUGS } from '../../world/machine/serverProgram.ts';
import type { OwnParts } from '../customCode.ts';
import type { ExpandedScenario, ResolvedScenario } from '../../model/scenario.ts';
import { World } from '../world.ts';

/**
 * Sets up the scenario with seed 1, and returns the scenario with its plan as an explicit list of steps. Throws
 * `ScenarioError` if the setup fails. `own` holds the custom definitions from the user's modules that the plan may
 * refer to.
 */
export const checkScenario = (scenario: ResolvedScenario, own: OwnParts = {}): ExpandedScenario =>
  new World(scenario, 1, NO_ENGINE_BUGS, null, own).scenario;
