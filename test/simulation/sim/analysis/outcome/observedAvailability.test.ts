/** Checks that downtime estimated only from data observable on real servers matches the simulation's exact value. */
import { expect, test } from 'vitest';
import { measureVirtual } from '../../../../../scenarios/cli/compare/measureVirtual.ts';
import { FIDELITY_SCENARIOS } from '../../../../tools/fidelity/fidelityList.ts';
import { runScenario } from '../../../../../sim/index.ts';
import { downtimeLengths } from '../../../../../sim/analysis/outcome/availability.ts';
import { resolvedScenario } from '../../../resolvedScenario.ts';
import { fewerInCi } from '../../../../support/tiers.ts';

/** The scenarios that CI always runs: discarded writes, writes lost in a later crash, and an outage of one shard. */
const FIRST = ['sentinel/minority-primary', 'replication/wait-and-still-lost', 'cluster/partial-coverage'];
/** The tolerance is two write intervals, as clients write ten times a second. */
const TOLERANCE_MS = 200;

test.each(fewerInCi([...new Set([...FIRST, ...FIDELITY_SCENARIOS])], FIRST.length))(
  "in %s, downtime estimated as for real servers matches the simulator's exact downtime",
  (name) => {
    const scenario = resolvedScenario(name);
    const known = downtimeLengths(runScenario(scenario, 1).outcome?.availability ?? expect.fail('no outcome'));
    const { figures } = measureVirtual(scenario, 1);
    expect(Math.abs((figures.downtimeMs ?? Infinity) - (known.downtimeMs ?? 0))).toBeLessThan(TOLERANCE_MS);
    expect(Math.abs((figures.cutOffMs ?? 0) - (known.cutOffMs ?? 0))).toBeLessThan(TOLERANCE_MS);
  },
);
