/** Runs scenarios that may have applications. Those use Node's own promises and streams, so their runs are awaited. */
import type { RunReport } from '../../../sim/model/report.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { ScenarioRun } from '../../../sim/run/live/scenarioRun.ts';
import type { RunOptions, Runs } from '../../../sim/run/run.ts';

/** Like `runScenario`. `onStep` receives the simulated ms so far, at least once for each simulated second. */
export const runAsync = async (
  scenario: ResolvedScenario,
  seed: number,
  options: RunOptions = {},
  onStep: (ms: number) => void = () => {},
): Promise<RunReport> => {
  const run = new ScenarioRun(scenario, seed, options, onStep);
  try {
    // The runtime is imported lazily, so that runs without applications do not load it.
    if (!run.isOver) await (await import('../app/runApps.ts')).runApps(run);
    return run.finish();
  } finally {
    run.close();
  }
};

/** Like `runEach`. */
export const runEachAsync = async <Result>(runs: Runs<Result>): Promise<Result> => {
  let step = runs.next();
  while (step.done !== true) step = runs.next(await runAsync(...step.value));
  return step.value;
};
