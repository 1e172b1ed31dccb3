/**
 * Chaos over deployments that are configured in many ways: whatever the settings, nothing is violated, and every stall
 * and loss has its reason.
 */
import { expect, test } from 'vitest';
import { runScenario } from '../../sim/index.ts';
import { withDrawnSettings } from '../support/drawnSettings.ts';
import { resolvedScenario, safetyProblems } from './resolved.ts';
import { fewerInCi } from '../support/tiers.ts';

const CHAOS = ['replication/chaos', 'persistence/chaos', 'sentinel/chaos', 'cluster/chaos'] as const;

test.each(
  fewerInCi(
    [6, 1].flatMap((seed) => CHAOS.map((name) => [name, seed] as const)),
    4,
  ),
)('%s, seed %i', { tags: 'nightly' }, (name, seed) => {
  const report = runScenario(withDrawnSettings(resolvedScenario(name), seed), seed);
  expect({ failures: report.failures, problems: safetyProblems(report) }).toEqual({ failures: [], problems: [] });
});
