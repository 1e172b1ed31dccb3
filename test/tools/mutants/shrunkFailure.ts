/** The failure that an injected bug causes, shrunk as `faultline shrink` would. */
import { type SavedRun, saveRun } from '../../../scenarios/index.ts';
import { failureClasses } from '../../../sim/search/explore/failureClass.ts';
import { shrink } from '../../../sim/search/explore/shrink.ts';
import { type ResolvedScenario, type RunReport, runScenario } from '../../../sim/index.ts';
import type { Mutant } from './table.ts';

const SEEDS_MAX = 40;

/** Finds a failure that the bug causes, and shrinks it in at most `runsMax` runs. Throws if no seed shows the bug. */
export const shrunkFailure = (mutant: Mutant, runsMax: number): SavedRun => {
  const { bug, scenario, own, caughtBy } = mutant;
  const run = (tried: ResolvedScenario, seed: number): RunReport => runScenario(tried, seed, { ...own, bugs: [bug] });
  for (let { seed } = mutant; seed < mutant.seed + SEEDS_MAX; seed++) {
    const failure = failureClasses(run(scenario, seed)).find(({ check }) => check === caughtBy);
    if (failure === undefined) continue;
    const shrunk = shrink(scenario, seed, failure, run, { runsMax });
    return saveRun(shrunk.scenario, seed, run(shrunk.scenario, seed).traceHash, { failure, planted: [bug] });
  }
  throw new Error(`${bug}: none of ${SEEDS_MAX} seeds violates ${caughtBy}`);
};
