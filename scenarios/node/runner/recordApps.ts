/**
 * Adds recordings of applications to a scenario before it is saved, so that the run can be replayed without the
 * applications.
 */
import { rethrowApplicationError } from '../../../sim/applications/applicationError.ts';
import { Tapes } from '../../../sim/applications/tapes.ts';
import type { OwnParts } from '../../../sim/index.ts';
import type { ExpandedScenario, ResolvedScenario } from '../../../sim/model/scenario.ts';
import { loadCustomModules } from './loadCustomModules.ts';
import type { RunnerSetup } from './runner.ts';
import { runAsync } from './runAsync.ts';

export const withRecordings = <Kind extends ResolvedScenario>(scenario: Kind, { all }: Tapes): Kind =>
  all.length === 0 ? scenario : { ...scenario, workload: { ...scenario.workload, apps: all } };

/** Removes the application recordings, for rerunning a saved run with the application itself. */
export const withoutRecordings = <Kind extends ResolvedScenario>(scenario: Kind): Kind => {
  const { apps, ...workload } = scenario.workload;
  return apps === undefined ? scenario : { ...scenario, workload };
};

/** Repeats a run to record its applications, if it has any, and returns the scenario with the recordings. */
export const recordApps = async (
  scenario: ExpandedScenario,
  seed: number,
  { planted, own }: RunnerSetup,
): Promise<ExpandedScenario> =>
  (own.apps ?? []).length === 0
    ? scenario
    : recordLoadedApps(scenario, seed, (await loadCustomModules(own)).parts, planted);

/** Like `recordApps`, but with custom code that is already loaded. */
export const recordLoadedApps = async (
  scenario: ExpandedScenario,
  seed: number,
  parts: OwnParts,
  bugs: readonly string[],
): Promise<ExpandedScenario> => {
  const tapes = new Tapes();
  try {
    await runAsync(scenario, seed, { ...parts, bugs, tapes });
  } catch (error) {
    rethrowApplicationError(error);
    // Ignore any other error: it may be the very failure that is being saved, and the recordings made so far hold the
    // events that led to it.
  }
  return withRecordings(scenario, tapes);
};
