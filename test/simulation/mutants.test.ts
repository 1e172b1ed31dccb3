/**
 * Checks that chaos finds every injectable bug, with the seed in `MUTANTS` or after a short search. Changes to the
 * engine or generator can shift these seeds; `npm run mutants` prints the current ones. Also checks that losses caused
 * by a bug are never classed as expected.
 */
import { describe, expect, test } from 'vitest';
import { appendOnly, loneNode, primaryWithReplicas } from '../../scenarios/catalog/persistence/deployment.ts';
import { at, follow, kill, point, power, promote, threeClients } from '../../scenarios/authoring/plan.ts';
import { type LostWrite, type PlanEntry, type ResolvedScenario, type Topology, runScenario } from '../../sim/index.ts';
import { NO_ENGINE_BUGS } from '../../sim/world/machine/serverProgram.ts';
import { checksWith, findDetectingSeed } from '../tools/mutants/search.ts';
import { MUTANTS } from '../tools/mutants/table.ts';

const SEEDS_MAX = 40;

describe('detection of injected bugs by chaos', () => {
  test.each(MUTANTS)('chaos detects the injected bug $bug', (mutant) => {
    const known = checksWith(mutant, mutant.seed);
    // The known seed needs no control run without the bug: it came from `findDetectingSeed`, which makes that run.
    const found = known.includes(mutant.caughtBy) ? known : (findDetectingSeed(mutant, SEEDS_MAX)?.checks ?? []);
    expect(found, `npm run mutants -- ${mutant.bug}`).toContain(mutant.caughtBy);
  });

  test('MUTANTS lists every injectable bug, and no bug is enabled by default', () => {
    expect(MUTANTS.map(({ bug }) => bug).sort()).toEqual(Object.keys(NO_ENGINE_BUGS).sort());
    expect(Object.values(NO_ENGINE_BUGS).some((planted) => planted)).toBe(false);
  });
});

const losingNothing = (topology: Topology, plan: readonly PlanEntry[]): ResolvedScenario => ({
  name: 'test/loses-nothing',
  teaches: 'a test',
  topology,
  workload: threeClients('redis-main:6379'),
  plan,
  durationMs: 15_000,
  settlingMs: 10_000,
  expects: { verdicts: {} },
});

const demoted: readonly PlanEntry[] = [
  promote(at(6000), 'redis-replica-1'),
  follow(at(6500), 'redis-main', 'redis-replica-1'),
  follow(at(6600), 'redis-replica-2', 'redis-replica-1'),
  point(at(11_000), 'redis-main', 'redis-replica-1'),
  kill(at(11_500), 'redis-replica-2'),
];

describe('writes lost to an injected bug', () => {
  test.each([
    { bug: 'syncLost', scenario: losingNothing(loneNode(appendOnly('always')), [power(at(6000), 'redis-main', 2000)]) },
    {
      bug: 'incrementNotLoaded',
      scenario: losingNothing(loneNode(appendOnly('everysec')), [kill(at(6000), 'redis-main')]),
    },
    { bug: 'acknowledgedWriteDropped', scenario: losingNothing(primaryWithReplicas(appendOnly('everysec')), []) },
  ])('writes lost to the injected bug $bug are classed as bugs, not as expected losses', ({ bug, scenario }) => {
    const clean = runScenario(scenario, 1).ledger;
    expect(clean).toMatchObject({ lost: 0, bugs: 0 });
    const { ledger, ok } = runScenario(scenario, 1, { bugs: [bug] });
    expect(ok).toBe(false);
    expect(ledger.bugs).toBeGreaterThan(0);
    expect(ledger.permitted).toBe(0);
  });

  test('with the bug replicaTakesWrites, lost writes to a demoted primary are classed as bugs', () => {
    const scenario = losingNothing(primaryWithReplicas([['save', '']]), demoted);
    const { ledger } = runScenario(scenario, 1, { bugs: ['replicaTakesWrites'] });
    const clean = runScenario(scenario, 1).ledger;
    expect(clean.bugs).toBe(0);
    expect(ledger.bugs).toBeGreaterThan(10);
    expect(ledger.permitted).toBeLessThanOrEqual(clean.permitted);
  });
});

/** Bugs that lose writes which the same chaos plan otherwise keeps. `seed` is the first seed to try. */
const LOSERS: readonly {
  readonly bug: string;
  readonly seed: number;
  readonly counts?: (write: LostWrite) => boolean;
}[] = [
  // Count only writes that WAIT confirmed on both replicas, because the others had no guarantee.
  { bug: 'waitCountsEveryReplica', seed: 1, counts: ({ acknowledgedBy }) => acknowledgedBy === 2 },
  { bug: 'minReplicasIgnored', seed: 1 },
  { bug: 'votesTwice', seed: 250 },
  { bug: 'electsWithoutMajority', seed: 40 },
  { bug: 'promotesPriorityZero', seed: 5 },
  { bug: 'forgetsEpochs', seed: 335 },
  { bug: 'validityIgnored', seed: 10 },
];

describe('writes lost to an injected bug during chaos', () => {
  test.each(LOSERS)(
    'the extra writes lost under random faults with the injected bug $bug never count as expected losses',
    ({ bug, seed: first, counts = (): boolean => true }) => {
      const mutant = MUTANTS.find((one) => one.bug === bug);
      if (mutant === undefined) throw new Error(`${bug}: no such mutant`);
      for (let seed = first; seed < first + SEEDS_MAX; seed++) {
        const planted = runScenario(mutant.scenario, seed, { ...mutant.own, bugs: [bug] });
        if (planted.ledger.bugs === 0) continue;
        const without = runScenario(mutant.scenario, seed, mutant.own).ledger;
        expect(without.bugs).toBe(0);
        const lostAnyway = new Set(without.lostWrites.map(({ client, operation }) => `${client} ${operation}`));
        const lost = planted.ledger.lostWrites.filter(
          ({ client, operation }) => !lostAnyway.has(`${client} ${operation}`),
        );
        // Ignore losses before the first violation. They come from the plan, as the two runs' random choices differ.
        const shownAt = Math.min(
          ...planted.verdicts.flatMap(({ verdict, event }) =>
            verdict === 'violated' && event !== undefined ? [event] : [],
          ),
        );
        const ofTheBug = lost.filter(
          (write) => counts(write) && write.chain.some(({ event }) => event === 0 || event >= shownAt),
        );
        if (ofTheBug.length === 0) continue;
        expect(
          ofTheBug.filter(({ permitted }) => permitted).map(({ operation, cause }) => `${operation}: ${cause}`),
          `seed ${seed}`,
        ).toEqual([]);
        return;
      }
      throw new Error(`${bug} loses nothing at ${SEEDS_MAX} seeds from ${first} on`);
    },
  );
});
