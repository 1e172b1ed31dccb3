/**
 * Tests the built-in persistence scenarios, and random kills, power losses and disk faults under each fsync policy.
 * Every loss must be explained, and every node must restart at a point of its own replication history.
 */
import { describe, expect, test } from 'vitest';
import { at, threeClients } from '../../scenarios/authoring/plan.ts';
import { appendOnly, loneNode, primaryWithReplicas } from '../../scenarios/catalog/persistence/deployment.ts';
import { runScenario } from '../../sim/run/run.ts';
import { RandomStreams } from '../../sim/base/random/streams.ts';
import type { PlanEntry, ResolvedScenario } from '../../sim/model/scenario.ts';
import { cachedRuns, testEveryScenario } from './everyScenario.ts';
import { safetyProblems } from './resolvedScenario.ts';
import { fewerInCi } from '../support/tiers.ts';

testEveryScenario(/^persistence\/(?!chaos)/, fewerInCi([1, 2, 3, 4]), cachedRuns());

const PLANS: readonly number[] = Array.from({ length: 20 }, (_, index) => index + 1);
const PLANS_FIRST = 2;

const FAULTS: readonly ((draw: (below: number) => number) => Pick<PlanEntry, 'do' | 'forMs' | 'with'>)[] = [
  () => ({ do: 'kill' }),
  (draw) => ({ do: 'power', forMs: 1 + draw(3000) }),
  (draw) => ({ do: 'slowDisk', forMs: 1 + draw(8000), with: { byMs: draw(4000) } }),
  (draw) => ({ do: 'stuckDisk', forMs: 1 + draw(6000) }),
  (draw) => ({ do: 'fullDisk', forMs: 1 + draw(6000), with: { roomBytes: draw(3000) } }),
  (draw) => ({ do: 'lyingFsync', forMs: 1 + draw(6000) }),
  (draw) => ({ do: 'ioError', forMs: 1 + draw(3000), with: { on: draw(2) === 0 ? 'sync' : 'write' } }),
  (draw) => ({ do: 'pause', forMs: 1 + draw(3000) }),
];

/** Returns a scenario with `appendfsync` set to `policy`, and random faults generated from the seed `plan`. */
const randomScenario = (policy: 'always' | 'everysec' | 'no', plan: number, lone: boolean): ResolvedScenario => {
  const stream = new RandomStreams(plan).named('plan');
  const draw = (below: number): number => stream.below(below);
  const names = ['redis-main', 'redis-replica-1', 'redis-replica-2'];
  const entries = Array.from({ length: 3 + draw(4) }, (): PlanEntry => {
    const fault = FAULTS[draw(FAULTS.length)] as (typeof FAULTS)[number];
    return { when: at(3000 + draw(17_000)), target: lone ? 'redis-main' : (names[draw(3)] as string), ...fault(draw) };
  });
  const directives = [...appendOnly(policy), ['auto-aof-rewrite-min-size', '8kb']];
  return {
    name: `random plan ${plan} under ${policy}`,
    teaches: 'nothing in particular',
    topology: lone ? loneNode(directives) : primaryWithReplicas(directives),
    workload: threeClients('redis-main:6379'),
    plan: entries,
    durationMs: 22_000,
    settlingMs: 15_000,
    expects: { verdicts: {} },
  };
};

describe('random kills, power losses and disk faults', () => {
  for (const policy of ['always', 'everysec', 'no'] as const) {
    test.each(fewerInCi(PLANS, PLANS_FIRST))(
      `random plan %i violates no safety invariant with appendfsync ${policy}`,
      (plan) => {
        for (const lone of [true, false]) {
          const scenario = randomScenario(policy, plan, lone);
          const report = runScenario(scenario, plan);
          expect(safetyProblems(report), JSON.stringify(scenario.plan)).toEqual([]);
        }
      },
    );
  }
});
