/**
 * Runs a scenario with one seed for the library API, on any thread, with the user's custom invariants and workloads.
 *
 * Invariant: an error in a run becomes that run's failure and does not end the search. Only an `ApplicationError` ends
 * it.
 */
import { rethrowApplicationError } from '../../../sim/applications/applicationError.ts';
import type { OwnParts, RunReport } from '../../../sim/index.ts';
import { runScenario } from '../../../sim/run/run.ts';
import { messageOf } from '../../../sim/search/explore/failureClass.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { userFrames } from '../runtime/userFrames.ts';

/** The result of one seed: its report, or the error that prevented a report. */
export type SeedResult =
  | { readonly seed: number; readonly report: RunReport }
  /** The run threw an error. `frames` holds the stack frames that are in the user's code. */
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
    rethrowApplicationError(failure);
    return { seed, error: messageOf(failure), frames: userFrames(failure) };
  }
};
