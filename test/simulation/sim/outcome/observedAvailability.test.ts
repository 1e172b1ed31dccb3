/** What can be seen of real servers gives the downtime that the simulation knows exactly. */
import { expect, test } from 'vitest';
import { measureVirtual } from '../../../../scenarios/cli/compare/measureVirtual.ts';
import { FIDELITY_SCENARIOS } from '../../../tools/fidelity/fidelityList.ts';
import { runScenario } from '../../../../sim/index.ts';
import { downtimeLengths } from '../../../../sim/outcome/availability.ts';
import { resolvedScenario } from '../../resolved.ts';
import { fewerInCi } from '../../../support/tiers.ts';

/** Discarded writes, a crash that is no downtime before it, and one shard of several. */
const FIRST = ['sentinel/minority-primary', 'replication/wait-and-still-lost', 'cluster/partial-coverage'];
/** Clients write ten times a second. */
const TOLERANCE_MS = 200;

test.each(fewerInCi([...new Set([...FIRST, ...FIDELITY_SCENARIOS])], FIRST.length))('%s', (name) => {
  const scenario = resolvedScenario(name);
  const known = downtimeLengths(runScenario(scenario, 1).outcome?.availability ?? expect.fail('no outcome'));
  const { figures } = measureVirtual(scenario, 1);
  expect(Math.abs((figures.downtimeMs ?? Infinity) - (known.downtimeMs ?? 0))).toBeLessThan(TOLERANCE_MS);
  expect(Math.abs((figures.cutOffMs ?? 0) - (known.cutOffMs ?? 0))).toBeLessThan(TOLERANCE_MS);
});
