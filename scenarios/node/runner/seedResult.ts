/**
 * One run of the library, on whichever thread: the scenario from a seed, with the checks and workloads of the user's
 * modules.
 *
 * What always holds: a run that ends in an error is a failed run with that error as its failure; it does not end the
 * search. Only an `ApplicationError` does.
 */
import { passApplicationError } from '../../../sim/app/applicationError.ts';
import type { OwnParts, RunReport } from '../../../sim/index.ts';
import { runScenario } from '../../../sim/run/run.ts';
import { messageOf } from '../../../sim/explore/failureClass.ts';
import type { ResolvedScenario } from '../../../sim/scenario.ts';
import { ownFrames } from '../app/js/ownErrors.ts';

/** What comes back from a seed: the report, or why there is none. */
export type SeedResult =
  | { readonly seed: number; readonly report: RunReport }
  /** `frames`: where it was thrown, if that was in code of the user's own. */
  | { readonly seed: number; readonly error: string; readonly frames: readonly string[] };

export const runSeed = (
  scenario: ResolvedScenario,
  seed: number,
  own: OwnParts,
  bugs: readonly string[],
): SeedResult => {
  try {
    return { seed, report: runScenario(scenario, seed, { ...own, bugs }) };
  } catch (failure) {
    passApplicationError(failure);
    return { seed, error: messageOf(failure), frames: ownFrames(failure) };
  }
};
