/**
 * A faster run, for callers that need only the outcome. It ends early (`steadyState.ts`) and its clients skip requests
 * (`thinning.ts`). If skipping may have hidden a problem, the run is repeated with all requests.
 */
import { NO_ENGINE_BUGS } from '../world/machine/serverProgram.ts';
import type { RunReport } from '../model/report.ts';
import type { ResolvedScenario } from '../model/scenario.ts';
import { type RunOptions, finishInSteps } from './run.ts';
import { type UnusedSettings, unusedIn } from './unusedSettings.ts';
import { World } from './world.ts';

export interface ShortRun {
  readonly report: RunReport;
  /**
   * Returns how many writes the clients skipped before a time. Had they been sent, all would have been acknowledged and
   * none lost.
   */
  readonly leftOut?: ((beforeMs: number) => number) | undefined;
  readonly unused?: UnusedSettings | undefined;
}

export const runShort = (
  scenario: ResolvedScenario,
  seed: number,
  options: Pick<RunOptions, 'onEnd'>,
  isThinned: boolean = true,
): ShortRun => {
  const world = new World(scenario, seed, NO_ENGINE_BUGS, null, { isThinned });
  const { thinning } = world;
  world.start();
  const steps = finishInSteps(world, { ...options, endsEarly: true });
  let step = steps.next();
  while (step.done !== true && thinning?.isSpoiled() !== true) step = steps.next();
  if (step.done !== true || thinning?.counts(step.value) === false) return runShort(scenario, seed, options, false);
  return { report: step.value, leftOut: thinning?.leftOut.bind(thinning), unused: unusedIn(world) };
};
