/** Tests the output of the `random` generator, and that its released versions keep generating the same runs. */
import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { expandScenario } from '../../sim/fault/expandPlan.ts';
import { GENERATOR_VERSION } from '../../sim/fault/random/generatorVersion.ts';
import { statePairOf, statePairsOf } from '../../sim/fault/random/stateRows.ts';
import { runScenario } from '../../sim/run/run.ts';
import type { ExpandedScenario } from '../../sim/model/scenario.ts';
import { readSource } from '../../viz/model/files/source.ts';
import { resolvedScenario } from './resolvedScenario.ts';
import { withRules } from '../../sim/fault/runRules.ts';
import { readSavedRun, saveRun } from '../../scenarios/authoring/savedRun.ts';

const FAMILIES = ['replication', 'persistence', 'sentinel', 'cluster'];

const scenarioOf = (family: string, version: number) =>
  withRules(resolvedScenario(`${family}/random`), { timers: 'spread', overlaps: 'independent', generator: version });

const drawn = (family: string, version = GENERATOR_VERSION, count = 200) => {
  const scenario = scenarioOf(family, version);
  return Array.from({ length: count }, (_, index) => expandScenario(scenario, index + 1));
};

const textOf = ({ topology, workload, plan, durationMs }: ExpandedScenario) =>
  JSON.stringify([topology, workload, plan, durationMs]);

describe('versions of the random generator', () => {
  // The hashes of version 1 are those of release 0.10.0. To generate different runs, add a new version.
  test.for([
    ['replication', 1, '363645b36721ad82'],
    ['persistence', 1, '78d70a2a9f9fb092'],
    ['sentinel', 1, '8403607ca2a38eb5'],
    ['cluster', 1, '0fcdcc62f0001f43'],
    ['replication', 2, '38ff795e93a6c339'],
    ['persistence', 2, '3a4321607916fa52'],
    ['sentinel', 2, '6836b53d6341bda0'],
    ['cluster', 2, '6a0967129212f129'],
  ] as const)('%s/random generates unchanged runs with generator version %i', ([family, version, hash]) =>
    expect(createHash('sha256').update(drawn(family, version).map(textOf).join()).digest('hex').slice(0, 16)).toBe(
      hash,
    ),
  );

  test('a scenario without a generator version uses the newest, and a saved run without one the first', () => {
    const bare = { ...scenarioOf('sentinel', 1), plan: { generate: 'random' } } as const;
    const expected = (version: number) => expandScenario(scenarioOf('sentinel', version), 5);
    const reopened = (saved: object) =>
      expandScenario(readSavedRun(JSON.parse(JSON.stringify(saved)), 'saved').scenario, 5);
    expect(expandScenario(bare, 5)).toEqual(expected(GENERATOR_VERSION));
    expect(reopened(saveRun(bare, 5, '')).plan).toEqual(expected(GENERATOR_VERSION).plan);
    expect(reopened({ ...saveRun(bare, 5, ''), scenario: bare }).plan).toEqual(expected(1).plan);
  });

  test.for([1, 2])(
    'a saved report or trace restores the random deployment that generator version %i created',
    (version) => {
      const scenario = scenarioOf('persistence', version);
      let trace = '';
      const report = runScenario(scenario, 3, { writeTrace: (text) => void (trace += `${text}\n`) });
      const { topology, workload } = expandScenario(scenario, 3);
      for (const text of [JSON.stringify(report), trace])
        expect(readSource(text, 'file', 1, () => '').scenario).toMatchObject({ topology, workload });
    },
  );
});

test('no two seeds or random scenarios generate the same run', () => {
  const all = FAMILIES.flatMap((family) => drawn(family).map(textOf));
  expect(new Set(all).size).toBe(all.length);
});

test.for(['replication', 'sentinel', 'cluster'] as const)(
  '%s/random generates every combination of node state and fault that its coverage report lists',
  (family) => {
    const pairs = drawn(family, GENERATOR_VERSION, 1500).flatMap(({ plan }) =>
      plan.flatMap((step) => statePairOf(step) ?? []),
    );
    expect(new Set(pairs)).toEqual(new Set(statePairsOf(family)));
  },
);

test('version 2 of the generator more often reconfigures and then stops a node during a partition', () => {
  const isEpisode = ({ plan }: ExpandedScenario) =>
    plan.some(({ do: kind, when, forMs = 0 }, index) => {
      if (kind !== 'partition' || !('atMs' in when)) return false;
      const during = plan.slice(index).filter((step) => 'atMs' in step.when && step.when.atMs < when.atMs + forMs);
      return plan.length <= 6 && /(?:BUMPEPOCH|moveSlots|newAddress).*"stop"/.test(JSON.stringify(during));
    });
  const [before = 0, now] = [1, 2].map((version) => drawn('cluster', version, 1000).filter(isEpisode).length);
  expect(now).toBeGreaterThan(3 * (before + 1));
});

describe('boundary values in generated runs', () => {
  const runs = drawn('cluster', GENERATOR_VERSION, 1000);
  const distances = (setting: string, valuesOf: (run: ExpandedScenario) => number[]) =>
    runs.flatMap((run) => {
      const [, limit] = run.topology.processes[0]?.directives.find(([name]) => name === setting) ?? [];
      return limit === undefined ? [] : valuesOf(run).map((value) => value - Number(limit));
    });

  test("generated faults last just under and just over the run's cluster-node-timeout", () => {
    const all = distances('cluster-node-timeout', ({ plan }) => plan.flatMap(({ forMs }) => forMs ?? []));
    expect(all).toEqual(expect.arrayContaining([-100, 100]));
  });

  test.for([
    ['hash-max-ziplist-value', 0],
    ['repl-backlog-size', -200],
  ] as const)('generated value sizes fall on both sides of %s', ([setting, below]) => {
    const all = distances(setting, ({ workload }) =>
      [...JSON.stringify(workload).matchAll(/<bytes:(\d+)>/g)].map(([, size]) => Number(size)),
    );
    expect(all).toEqual(expect.arrayContaining([below, 1]));
  });
});
