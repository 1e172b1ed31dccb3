/**
 * Runs chaos on deployments with random settings. No invariant may be violated, and every outage and lost write must
 * have an explanation.
 */
import { expect, test } from 'vitest';
import { runScenario } from '../../sim/index.ts';
import { withDrawnSettings } from '../support/randomSettings.ts';
import { resolvedScenario, safetyProblems } from './resolvedScenario.ts';
import { fewerInCi } from '../support/tiers.ts';

const CHAOS = ['replication/chaos', 'persistence/chaos', 'sentinel/chaos', 'cluster/chaos'] as const;

test.each(
  fewerInCi(
    [6, 1].flatMap((seed) => CHAOS.map((name) => [name, seed] as const)),
    4,
  ),
)('%s with random settings violates no invariant (seed %i)', { tags: 'nightly' }, (name, seed) => {
  const report = runScenario(withDrawnSettings(resolvedScenario(name), seed), seed);
  expect({ failures: report.failures, problems: safetyProblems(report) }).toEqual({ failures: [], problems: [] });
});
