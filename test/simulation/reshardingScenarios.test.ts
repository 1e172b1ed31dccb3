/** Tests the built-in resharding scenarios: slot moves under load, added and removed nodes, and crashes midway. */
import { describe, expect, test } from 'vitest';
import { clusterTopology } from '../../scenarios/authoring/topologies.ts';
import { slotClients } from '../../scenarios/catalog/cluster/deployment.ts';
import { afterStep, at, fixSlots, kill, moveSlots } from '../../scenarios/authoring/plan.ts';
import { type ResolvedScenario, type RunReport, runScenario } from '../../sim/index.ts';
import { cachedRuns, testEveryScenario } from './everyScenario.ts';
import { resolvedScenario, safetyProblems, withPlan } from './resolvedScenario.ts';
import { fewerInCi } from '../support/tiers.ts';

const detailOf = (report: RunReport, name: string): string =>
  report.verdicts.find((one) => one.name === name)?.detail ?? 'no such check';
const outcomesOf = (report: RunReport): readonly string[] => report.strikes.map(({ outcome }) => outcome);

const SEEDS = fewerInCi([1, 2, 3]);
const [FIRST = 1] = SEEDS;
const run = cachedRuns();
testEveryScenario(/^cluster\/(?:resharding$|adding-|removing-)/, SEEDS, run);
for (const victim of fewerInCi(['source', 'target', 'mover']))
  testEveryScenario(new RegExp(`^cluster/resharding-crash-${victim}`), SEEDS, run);

test.each(['cluster/resharding', 'cluster/adding-a-node', 'cluster/removing-a-node'])(
  '%s moves keys, and none is lost',
  (name) => {
    for (const seed of SEEDS)
      expect(detailOf(run(name, seed), 'no-key-lost-or-doubled')).toMatch(/^(?:17|34) keys moved; 43 keys/);
  },
);

describe('the behaviour that the resharding scenarios describe', () => {
  test("if a migration's source dies, keys already moved to the importing node are reported as lost", () => {
    const report = run('cluster/resharding-crash-source-keys', FIRST);
    expect(outcomesOf(report).at(-1)).toMatch(/the keys exist on both nodes/);
    expect(new Set(report.ledger.lostWrites.map(({ cause }) => cause))).toContain(
      'migrated, then held by a node that is importing the slot but does not own it',
    );
    expect(report.ledger.lostWrites.every(({ chain }) => chain.length > 0)).toBe(true);
    expect(report.ledger.bugs).toBe(0);
  });

  test('without cluster fix, service is never restored after the source of an importing slot dies', () => {
    const scenario = resolvedScenario('cluster/resharding-crash-source-importing');
    const plan = scenario.plan as readonly ReturnType<typeof kill>[];
    const report = runScenario({ ...scenario, plan: plan.slice(0, 2), expects: { verdicts: {} } }, 1);
    expect(report.verdicts.find(({ name }) => name === 'service-restored')?.verdict).toBe('violated');
  });

  test('a removed node is forgotten by all six other nodes', () => {
    const report = run('cluster/removing-a-node', FIRST);
    expect(outcomesOf(report).at(-1)).toMatch(/was forgotten by 6 nodes$/);
  });
});

/** A cluster of three primaries without replicas, so that each key has only one copy. */
const alone = clusterTopology({
  primaries: 3,
  replicasEach: 0,
  nodeTimeoutMs: 2000,
  directives: [['cluster-require-full-coverage', 'no']],
});

test('keys are reported as lost if they migrate to a node that has no replica and is then killed', () => {
  const scenario: ResolvedScenario = {
    name: 'gone',
    teaches: 'gone',
    topology: alone,
    workload: slotClients(alone),
    plan: [
      moveSlots(at(8000), 'n1', 'n2', '1584', { pauseMs: 200, perMigrate: 100 }),
      kill(afterStep('empty'), 'n2'),
      { when: at(12_000), do: 'start', target: 'n2' },
      fixSlots(at(14_000), 'n3'),
    ],
    durationMs: 17_000,
    settlingMs: 8000,
    expects: { verdicts: {} },
  };
  const report = runScenario(scenario, 1);
  const moved = report.ledger.lostWrites.filter(({ cause }) =>
    cause.startsWith('migrated, then not yet replicated when its primary went down'),
  );
  expect(moved.length).toBeGreaterThan(50);
  expect(safetyProblems(report)).toEqual([]);
});

test('expiring keys are not reported as lost by a slot migration', () => {
  const base = withPlan('cluster/primary-killed', [moveSlots(at(10_000), 'n1', 'n2', 5)], 15_000, 15_000);
  const clients = base.workload.clients
    .slice(0, 1)
    .map((one) => ({ ...one, kind: 'register' as const, keys: 50, ttlMs: 8000 }));
  const { verdicts } = runScenario({ ...base, workload: { ...base.workload, clients } }, 1);
  expect(verdicts.find(({ name }) => name === 'no-key-lost-or-doubled')?.verdict).toBe('not exercised');
});
