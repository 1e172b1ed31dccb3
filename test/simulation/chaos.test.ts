/**
 * Runs chaos plans with a few seeds on each deployment. No invariant may be violated, every outage must be expected,
 * and every explanation must be true. Also checks that an injected liveness bug is caught.
 */
import { describe, expect, test } from 'vitest';
import { runScenario } from '../../sim/index.ts';
import { resolvedScenario, safetyProblems } from './resolvedScenario.ts';
import { expectTrueStory } from './expectTrueStory.ts';
import { fewerInCi } from '../support/tiers.ts';

const SEEDS = fewerInCi([1, 2, 3]);
const PLANS = fewerInCi(
  Array.from({ length: 50 }, (_, index) => index + 1),
  3,
);

/** Regression seeds, each of which exposed a bug in an invariant or in the explanation of lost writes. */
const FOUND: readonly (readonly [string, number, string])[] = [
  ['replication/chaos', 1037, 'appendonly that was switched on in memory alone is not read at the next start'],
  ['replication/chaos', 5088, 'a diskless snapshot waits for a clock that went back'],
  ['sentinel/chaos', 7052, 'a disk that lied about syncs may hold a new manifest and old files'],
  ['cluster/chaos', 303, 'a primary that starts again has its node timeout from then on'],
  ['cluster/chaos', 373, 'gossip carries the times of a clock that is wrong'],
];

describe.each(['replication/chaos', 'persistence/chaos', 'sentinel/chaos', 'cluster/chaos'])(
  'the scenario %s',
  (name) => {
    test.each(PLANS)('chaos with seed %i violates no invariant and is explained correctly', (seed) => {
      const report = runScenario(resolvedScenario(name), seed);
      expect([...report.failures, ...safetyProblems(report)], report.replay).toEqual([]);
      expectTrueStory(resolvedScenario(name), report);
    });
  },
);

test.each(
  fewerInCi(
    ['replication/chaos', 'sentinel/chaos', 'cluster/chaos', 'persistence/chaos'].flatMap(
      (name) =>
        [
          [name, 'redis-8.2'],
          [name, 'valkey-9'],
        ] as const,
    ),
  ),
)('%s violates no invariant on %s', (name, version) => {
  for (const seed of SEEDS) {
    const scenario = resolvedScenario(name);
    const processes = scenario.topology.processes.map((process) => ({ ...process, version }));
    const report = runScenario({ ...scenario, topology: { ...scenario.topology, processes } }, seed);
    expect({ seed, failures: report.failures, problems: safetyProblems(report) }).toEqual({
      seed,
      failures: [],
      problems: [],
    });
  }
});

test.each(FOUND)('%s passes with regression seed %i: %s', (name, seed) => {
  const report = runScenario(resolvedScenario(name), seed);
  expect({ replay: report.replay, failures: report.failures }).toEqual({ replay: report.replay, failures: [] });
});

describe('a sentinel that never begins a failover', () => {
  test('chaos detects a sentinel that never fails over as an unexpected outage', () => {
    const stops = { ...resolvedScenario('sentinel/chaos'), plan: { generate: 'chaos', kinds: ['stop'] } } as const;
    const seeds = Array.from({ length: 12 }, (_, seed) => seed);
    const caught = seeds.filter((seed) =>
      runScenario(stops, seed, { bugs: ['neverFailsOver'] }).failures.some((failure) =>
        failure.startsWith('stall-is-excusable'),
      ),
    );
    expect(caught.length).toBeGreaterThan(0);
    for (const seed of caught.slice(0, 2)) expect(runScenario(stops, seed).failures).toEqual([]);
  });
});
