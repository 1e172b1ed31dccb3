/** Checks the stories of scenarios that `testEveryScenario`, `chaos.test.ts` and `incidents.test.ts` do not run. */
import { test } from 'vitest';
import { scenarios } from '../../scenarios/index.ts';
import { runScenario } from '../../sim/index.ts';
import { resolvedScenario } from './resolvedScenario.ts';
import { expectTrueStory } from './expectTrueStory.ts';
import { fewerInCi } from '../support/tiers.ts';

const SEEDS = fewerInCi([1, 2, 3]);

const check = (name: string): void => {
  const scenario = resolvedScenario(name);
  for (const seed of SEEDS) expectTrueStory(scenario, runScenario(scenario, seed));
};

test.each(scenarios.map(({ name }) => name).filter((name) => /^(?:lessons|claims|managed)\//.test(name)))(
  'the story of %s matches what happened in the run',
  check,
);
