/**
 * Checks the downtime of the built-in partition scenarios, on the main side and for partitioned clients. These limits
 * are not in `expects`, where they would also apply to an application that a user adds to the scenario.
 */
import { expect, test } from 'vitest';
import { runScenario } from '../../sim/index.ts';
import { downtimeLengths } from '../../sim/analysis/outcome/availability.ts';
import { resolvedScenario } from './resolvedScenario.ts';
import { fewerInCi } from '../support/tiers.ts';

type Seconds = readonly [min: number, max: number];

/** The expected downtime ranges. docs/reference/fidelity-real-time.md has real measurements for most of them. */
const BOUNDS: readonly (readonly [name: string, downtime: Seconds, cutOff: Seconds])[] = [
  ['replication/link-cut', [0, 0], [0, 0]],
  ['replication/primary-isolated', [5, 8], [14, 20]],
  ['replication/min-replicas', [5, 8], [14, 20]],
  ['replication/wait-and-still-lost', [10, 13], [0, 0]],
  ['sentinel/primary-isolated', [3, 9], [34, 40]],
  ['sentinel/minority-primary', [3, 30], [69, 75]],
  ['sentinel/minority-primary-min-replicas', [3, 30], [60, 75]],
  ['cluster/minority-partition', [5.5, 12], [30, 33]],
  ['cluster/one-way-partition', [0, 1], [0, 1]],
];

test.each(BOUNDS)(
  'the downtime on each side of the partition in %s is within its expected range',
  (name, downtime, cutOff) => {
    for (const seed of fewerInCi([1, 2, 3, 4, 5])) {
      const { outcome } = runScenario(resolvedScenario(name), seed);
      const { downtimeMs, cutOffMs = 0 } = downtimeLengths(outcome?.availability ?? expect.fail('no outcome'));
      for (const [lengthMs, [min, max]] of [
        [downtimeMs, downtime],
        [cutOffMs, cutOff],
      ] as const) {
        expect(lengthMs, `seed ${seed}`).toBeGreaterThanOrEqual(min * 1000);
        expect(lengthMs, `seed ${seed}`).toBeLessThanOrEqual(max * 1000);
      }
    }
  },
);
