/**
 * Runs a scenario with one seed for the library API, on any thread, with the user's custom invariants and workloads.
 *
 * Invariant: an error in a run becomes that run's failure and does not end the search. Only an `ApplicationError` ends
 * it.
 */
import { rethrowApplicationError } from '../../../sim/applications/applicationError.ts';
import type { OwnParts, RunReport } from '../../../sim/index.ts';
import { messageOf } from '../../../sim/search/explore/failureClass.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { userFrames } from '../runtime/userFrames.ts';
import { runAsync } from './runAsync.ts';

/** The result of one seed: its report, or the error that prevented a report. */
export type SeedResult =
  | { readonly seed: number; readonly report: RunReport }
  /** The run threw an error. `frames` holds the stack frames that are in the user's code. */
  | { readonly seed: number; readonly error: string; readonly frames: readonly string[] };

/** Returns the result of a run that has thrown. Throws an `ApplicationError` again. */
export const failedSeed = (seed: number, failure: unknown): SeedResult => {
  rethrowApplicationError(failure);
  return { seed, error: messageOf(failure), frames: userFrames(failure) };
};

export const runSeed = (
  scenario: ResolvedScenario,
  seed: number,
  own: OwnParts,
  bugs: readonly string[],
): Promise<SeedResult> =>
  runAsync(scenario, seed, { ...own, bugs }).then(
    (report) => ({ seed, report }),
    (failure: unknown) => failedSeed(seed, failure),
  );
