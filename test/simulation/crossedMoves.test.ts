/**
 * Tests two simultaneous slot migrations in opposite directions between the same two nodes. As in Redis 7.0, they leave
 * slots that no node claims until an operator fixes them.
 */
import { expect, test } from 'vitest';
import { at, fixSlots, moveSlots } from '../../scenarios/authoring/plan.ts';
import type { PlanEntry, RunReport } from '../../sim/index.ts';
import { runScenario } from '../../sim/index.ts';
import { safetyProblems, withPlan } from './resolvedScenario.ts';
import { fewerInCi } from '../support/tiers.ts';

const run = (seed: number, ...then: readonly PlanEntry[]): RunReport =>
  runScenario(
    withPlan(
      'cluster/resharding',
      [
        moveSlots(at(15_000), 'n1', 'n2', '1500-1650', { perMigrate: 1, pauseMs: 5 }),
        moveSlots(at(15_000), 'n2', 'n1', '6000-6150', { perMigrate: 1, pauseMs: 5 }),
        ...then,
      ],
      35_000,
      15_000,
    ),
    seed,
  );

test.each(fewerInCi([1, 2, 3, 4, 5, 6]))(
  'simultaneous migrations in opposite directions leave slots unowned until cluster fix runs (seed %i)',
  { tags: 'nightly' },
  (seed) => {
    const left = run(seed);
    expect(safetyProblems(left), left.replay).toEqual([]);
    const maps = left.verdicts.find(({ name }) => name === 'slot-maps-agree');
    expect(maps?.verdict).toBe('violated');
    expect(maps?.excuse).toMatch(/^no node claims slot \d+: n\d was told to assign it to n\d/);
    const fixed = run(seed, fixSlots(at(28_000), 'n3'));
    expect(safetyProblems(fixed), fixed.replay).toEqual([]);
    expect(fixed.verdicts.find(({ name }) => name === 'slot-maps-agree')?.verdict, JSON.stringify(fixed.strikes)).toBe(
      'holds',
    );
  },
);
