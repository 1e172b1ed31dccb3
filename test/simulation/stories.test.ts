/** The stories of the scenarios that neither `testEveryScenario` nor `chaos.test.ts` runs. */
import { test } from 'vitest';
import { scenarios } from '../../scenarios/index.ts';
import { runScenario } from '../../sim/index.ts';
import { shareOf } from '../support/shares.ts';
import { resolvedScenario } from './resolved.ts';
import { expectTrueStory } from './trueStory.ts';

const SEEDS = shareOf([1, 2, 3]);

const check = (name: string): void => {
  const scenario = resolvedScenario(name);
  for (const seed of SEEDS) expectTrueStory(scenario, runScenario(scenario, seed));
};

test.each(scenarios.map(({ name }) => name).filter((name) => /^(?:lessons|incidents|claims|managed)\//.test(name)))(
  '%s',
  check,
);
