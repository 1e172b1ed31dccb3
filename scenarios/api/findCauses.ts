/** `findCauses` finds the causes of a run's data loss or downtime by experiment. */
import { availableParallelism } from 'node:os';
import { scenarioForSeed } from '../../sim/fault/expandPlan.ts';
import { redactSecrets } from '../../sim/index.ts';
import { type FieldDescriptions, orNull } from '../../sim/base/schema/field.ts';
import { searchCauses } from '../../sim/search/why/causes.ts';
import type { Causes } from '../../sim/model/results/experiments.ts';
import { harmsIn, observe } from '../../sim/search/why/observation.ts';
import { FUNCTION, checkArgument, checkOptions, integer } from '../authoring/checkOptions.ts';
import { withFittedPlan } from '../node/runner/fittedPlan.ts';
import { runTrials } from '../node/runner/trials.ts';
import { CUSTOM_CODE, type CustomCode, isFunction, loadCode } from './customCode.ts';
import { SAVE_DIRECTORY_DEFAULT, commandFor } from './librarySave.ts';
import { type FilePath, PATH, pathOf } from '../node/io/paths.ts';
import { type ScenarioSource, builtInName, scenarioWith } from './scenarioOf.ts';
import { runAsync } from '../node/runner/runAsync.ts';
import { Tapes } from '../../sim/applications/tapes.ts';
import type { AsyncRun } from '../../sim/search/explore/shrink.ts';

/** Options for `findCauses`. */
export interface FindCausesOptions extends CustomCode {
  /** Number of worker threads. Default: the number of cores. */
  readonly workers?: number;
  /** Maximum number of runs after the first. Default: 39, or 119 if there are many settings. */
  readonly runsMax?: number;
  /**
   * The directory in which the run is saved, so that the reported commands can replay it. Built-in scenarios need no
   * file. With `null`, nothing is saved. Default: `faultline-failures`.
   */
  readonly saveTo?: FilePath | null;
  /** Called after each run, with the number of runs so far. */
  readonly onProgress?: (runs: number) => void;
}

const OPTIONS: FieldDescriptions<FindCausesOptions> = {
  ...CUSTOM_CODE,
  workers: integer(1),
  runsMax: integer(0),
  saveTo: orNull(PATH),
  onProgress: FUNCTION,
};

/**
 * Runs a scenario, and finds the steps and settings that its data loss, downtime, lost redundancy and violated
 * invariants depend on, like `faultline run --why`. The seed is 1 by default. Unless the scenario is built in, the run
 * is saved to a file (see `saveTo`). Rejects with `ScenarioError` if the arguments are invalid.
 */
export const findCauses = async (
  source: ScenarioSource,
  seed: number = 1,
  options: FindCausesOptions = {},
): Promise<Causes> => {
  checkArgument('findCauses', 'seed', seed, integer(0));
  checkOptions('findCauses', options, OPTIONS);
  const { workers = availableParallelism(), runsMax, saveTo = SAVE_DIRECTORY_DEFAULT, onProgress, ...given } = options;
  const { checks = [], workloads = [], bugs = [] } = given;
  const chosen = redactSecrets(scenarioWith('findCauses', source, workloads));
  const code = await loadCode(given);
  const scenario = scenarioForSeed(withFittedPlan(chosen, code.modules), seed);
  const run: AsyncRun = (one, at) => runAsync(one, at, { ...code.parts, bugs });
  const tapes = new Tapes();
  const report = await runAsync(scenario, seed, { ...code.parts, bugs, tapes });
  const setup = { scenario, builtIn: builtInName(source), code, saveTo: saveTo === null ? null : pathOf(saveTo) };
  const replay = harmsIn(observe(report)).length === 0 ? null : commandFor(setup, seed, { report, tapes });
  // Run in this thread if an invariant or workload is a function, since functions cannot be sent to a worker.
  const isHere = workers === 1 || [...checks, ...workloads].some(isFunction);
  return runTrials(
    searchCauses({ ...scenario, plan: report.plan }, report, { replay, ...(runsMax === undefined ? {} : { runsMax }) }),
    isHere ? { run } : { planted: bugs, own: code.modules, workers },
    onProgress,
  );
};
