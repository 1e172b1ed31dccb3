import { describe, expect, test } from 'vitest';
import { type MeasuredRun, compareEnvironments } from '../../../../scenarios/cli/compare/comparison.ts';
import { fisherP } from '../../../../scenarios/cli/compare/slowRuns.ts';
import { readScenario } from '../../../../scenarios/index.ts';
import { readerIn } from '../../../../scenarios/node/io/files.ts';
import type { PlanEntry } from '../../../../sim/model/scenario.ts';
import { unexplained } from '../../../tools/fidelity/differential.ts';
import { generatedPlan } from '../../../tools/fidelity/generatedPlans.ts';

const run = (promoted: string | null, downtimeMs: number, lostPercent = 0): MeasuredRun => ({
  verdicts: {},
  notDone: [],
  figures: {
    acknowledged: 100,
    lost: lostPercent,
    lostPercent,
    unavailableMs: downtimeMs,
    downtimeMs,
    failoverMs: promoted === null ? null : downtimeMs,
    orders: promoted === null ? {} : { [promoted]: ['election-won'], n9: ['fail-heard'] },
  },
});

describe('comparison of a real run with simulated runs', () => {
  const simulated = [run('n4', 4000), run('n4', 6000), run('n5', 18_000), run(null, 0)];

  test.each([run('n4', 5000), run('n4', 7000), run('n5', 17_000), run(null, 100)])(
    'a real run that resembles a simulated run has no unexplained differences (case %#)',
    (real) => expect(unexplained(real, simulated)).toEqual([]),
  );

  test('a real run differs if its promoted node, timing or data loss matches no simulated run', () => {
    expect(unexplained(run('n6', 5000), simulated)).toEqual(['promoted: real n6; simulated n4 or n5 or nobody']);
    expect(unexplained(run('n4', 18_000), simulated)).toHaveLength(2);
    expect(unexplained(run('n4', 5000, 3), simulated)).toEqual([
      'acknowledged writes lost: real 3 %; simulated 0 to 0 %',
    ]);
  });

  test('a real run does not pass the comparison if it acknowledged no writes', () => {
    const idle = run(null, 0);
    expect(unexplained({ ...idle, figures: { ...idle.figures, acknowledged: 0 } }, simulated)).toEqual([
      'not measured: the real servers acknowledged no writes',
    ]);
  });

  test('a real run does not pass the comparison if a plan step was skipped', () =>
    expect(unexplained({ ...run('n4', 5000), notDone: ['kill'] }, simulated)).toHaveLength(1));
});

test('generated plans are valid scenario files, and vary between seeds', () => {
  const plans = Array.from({ length: 40 }, (_, seed) => {
    const file: unknown = JSON.parse(JSON.stringify(generatedPlan('valkey-9', seed)));
    const { topology, ...scenario } = readScenario(file, 'generated.json', readerIn(null));
    const plan = scenario.plan as readonly PlanEntry[];
    const names = topology.processes.map(({ name }) => name);
    for (const { target } of plan) if (target !== undefined) expect(names).toContain(target);
    return plan.map((step) => step.do).join();
  });
  expect(new Set(plans).size).toBeGreaterThan(10);
});

describe('the proportion of slow runs', () => {
  test("Fisher's test gives the textbook value for the tea tasting experiment", () =>
    expect(fisherP({ slow: 3, runs: 4 }, { slow: 1, runs: 4 })).toBeCloseTo(34 / 70, 10));

  const differences = (...slow: readonly number[]): readonly string[] =>
    compareEnvironments(
      'scenario',
      slow.map((count, index) => ({
        world: `w${index}`,
        runs: Array.from({ length: 20 }, (_, at) => run('n4', at < count ? 18_000 : 5000)),
      })),
      { slowMs: 10_000 },
    ).differences;

  test('with slowMs, runs are compared by their proportion of slow runs instead of the median', () => {
    expect(differences(9, 12)).toEqual([]);
    expect(differences(0, 9)).toEqual(['write outage above 10000 ms: w0 0 of 20 runs, w1 9 of 20 runs']);
  });
});
