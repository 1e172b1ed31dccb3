/** Checks whether a scenario can be set up, before anything runs. */
import { NO_ENGINE_BUGS } from '../machine/serverProgram.ts';
import type { OwnParts } from '../run/own.ts';
import type { ExpandedScenario, ResolvedScenario } from '../scenario.ts';
import { World } from '../run/world.ts';

/**
 * The scenario as its first seed makes it. Throws `ScenarioError` if no run can be set up. `own`: names from the user's
 * modules that its plan may use.
 */
export const checkScenario = (scenario: ResolvedScenario, own: OwnParts = {}): ExpandedScenario =>
  new World(scenario, 1, NO_ENGINE_BUGS, null, own).scenario;
