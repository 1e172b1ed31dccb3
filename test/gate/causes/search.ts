/** Runs the cause search of `--why` on the current thread, for scenarios given as plain objects. */
import { readScenario } from '../../../scenarios/index.ts';
import { type ExpandedScenario, expandScenario, redactSecrets, runScenario } from '../../../sim/index.ts';
import { type CauseOptions, searchCauses } from '../../../sim/search/why/causes.ts';
import { observe } from '../../../sim/search/why/observation.ts';
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';

export const loaded = (file: object, seed = 1): ExpandedScenario =>
  expandScenario(redactSecrets(readScenario(file, 'test.json', () => '')), seed);

const observed = (scenario: ExpandedScenario, seed: number) => {
  try {
    return observe(runScenario(scenario, seed));
  } catch (error) {
    if (error instanceof ScenarioError || error instanceof ConfigError) return null;
    throw error;
  }
};

export const searched = (scenario: ExpandedScenario, seed = 1, options: CauseOptions = {}) => {
  const report = runScenario(scenario, seed);
  const trials = searchCauses(scenario, report, options);
  let step = trials.next();
  while (step.done !== true) step = trials.next(step.value.map((trial) => observed(trial.scenario, trial.seed)));
  return { report, causes: step.value };
};
