/** Checks that each built-in cluster scenario meets its expectations and shows the behaviour that it describes. */
import { describe, expect, test } from 'vitest';
import { loaded } from '../gate/causes/search.ts';
import { readFileSync } from 'node:fs';
import type { Note } from '../../engine/index.ts';
import { clusterClients } from '../../scenarios/catalog/cluster/deployment.ts';
import { scenarioFor } from '../../scenarios/index.ts';
import { at, kill } from '../../scenarios/authoring/plan.ts';
import { clusterTopology } from '../../scenarios/authoring/topologies.ts';
import { type ResolvedScenario, type RunReport, runScenario } from '../../sim/index.ts';
import { importDeployment, noOtherFiles } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { cachedRuns, testEveryScenario } from './everyScenario.ts';
import { resolvedScenario, safetyProblems } from './resolvedScenario.ts';
import { expectTrueStory } from './expectTrueStory.ts';
import { fewerInCi } from '../support/tiers.ts';

const SEEDS = fewerInCi([1, 2, 3]);

const verdictOf = (report: RunReport, name: string): string =>
  report.verdicts.find((one) => one.name === name)?.verdict ?? 'no such check';

const run = cachedRuns();
/** Scenarios that move slots are tested in `reshardingScenarios.test.ts` instead. */
testEveryScenario(/^cluster\/(?!chaos|hundred-nodes|resharding|adding-|removing-)/, SEEDS, run);

test('writes that CLUSTER RESET erases from a replica are not called stranded', () => {
  const report = run('cluster/random', 2);
  const last = report.ledger.lostWrites.flatMap(({ chain }) => chain.filter(({ node }) => node === 'n2').slice(-1));
  expect(last.map(({ ruleId }) => ruleId)).toContain('rule.reset');
  expectTrueStory(resolvedScenario('cluster/random'), report);
});

test('a cluster of a hundred nodes replaces a dead primary', { tags: 'nightly' }, () => {
  const name = 'cluster/hundred-nodes';
  const report = run(name, 1);
  expect([...report.failures, ...safetyProblems(report)], report.replay).toEqual([]);
  expect(report.nodes).toHaveLength(100);
  expectTrueStory(resolvedScenario(name), report);
});

/** Runs the scenario and returns the instrumentation events of its nodes. */
const notesOf = (
  scenario: ResolvedScenario,
  seed: number,
): readonly { readonly node: string; readonly note: Note }[] => {
  const notes: { node: string; note: Note }[] = [];
  runScenario(scenario, seed, {
    sink: {
      record: ({ node, detail }) => {
        const note = detail?.['note'];
        if (note !== undefined) notes.push({ node, note: note as Note });
      },
    },
  });
  return notes;
};

describe('the behaviour that the cluster scenarios describe', () => {
  test('when two nodes claim the same config epoch, exactly one of them moves to the next epoch', () => {
    const claims = notesOf(resolvedScenario('cluster/epoch-collision'), 2).flatMap(({ node, note }) =>
      note.kind === 'epoch' && note.config > 6 ? [`${node} ${note.config}`] : [],
    );
    expect(claims).toEqual(expect.arrayContaining(['n4 7', 'n5 7']));
    expect(claims.filter((claim) => claim.endsWith(' 8'))).toHaveLength(1);
  });

  test('in a one-way partition two primaries mark each other PFAIL, but no node is marked FAIL', () => {
    const decided = notesOf(resolvedScenario('cluster/one-way-partition'), 2).flatMap(({ node, note }) =>
      note.kind === 'cluster' && (note.event === 'pfail' || note.event === 'fail') ? [`${node} ${note.event}`] : [],
    );
    expect(new Set(decided)).toEqual(new Set(['n1 pfail', 'n2 pfail']));
  });

  test('without replica migration, the slots of a dead primary with no replica stay unavailable', () => {
    const scenario = resolvedScenario('cluster/replica-migration');
    const processes = scenario.topology.processes.map((process) => ({
      ...process,
      directives: [...process.directives, ['cluster-allow-replica-migration', 'no']],
    }));
    const report = runScenario(
      { ...scenario, topology: { ...scenario.topology, processes }, expects: { verdicts: {} } },
      1,
    );
    expect(verdictOf(report, 'service-restored')).toBe('violated');
  });

  test("with partial coverage, only the dead primary's slot range has a long outage", () => {
    for (const seed of SEEDS)
      expect(run('cluster/partial-coverage', seed).zones.map(({ writeMs }) => writeMs > 25_000)).toEqual([
        true,
        false,
        false,
      ]);
  });
});

test('the example Compose cluster survives the power loss of a primary', () => {
  const text = readFileSync(new URL('../../scenarios/seeds/cluster.compose.yaml', import.meta.url), 'utf8');
  const report = runScenario(scenarioFor(importDeployment([{ file: 'cluster.compose.yaml', text }], noOtherFiles)), 1);
  expect(report.failures).toEqual([]);
});

test('with cluster-require-full-coverage no, the other slots stay available after a primary dies', () => {
  const topology = clusterTopology({
    primaries: 3,
    replicasEach: 0,
    nodeTimeoutMs: 2000,
    directives: [['cluster-require-full-coverage', 'no']],
  });
  const scenario: ResolvedScenario = {
    name: 'part',
    teaches: 'part',
    topology,
    workload: clusterClients(topology),
    plan: [kill(at(10_000), 'n1')],
    durationMs: 25_000,
    settlingMs: 10_000,
    expects: { verdicts: {} },
  };
  const report = runScenario(scenario, 1);
  expect(safetyProblems(report)).toEqual([]);
  expect(verdictOf(report, 'service-restored')).toBe('violated');
  // The outcome of writes to the dead primary's slots is unknown. No other write is lost.
  expect(report.ledger.unknown).toBeGreaterThan(0);
  expect(report.ledger.survived + report.ledger.superseded).toBeGreaterThan(2 * report.ledger.unknown);
  expect(report.ledger.lost).toBe(0);
});

test('the injected bug staleSlotMap leaves slots without an owner and violates slot-maps-agree', () => {
  const report = runScenario(resolvedScenario('cluster/minority-partition'), 1, { bugs: ['staleSlotMap'] });
  // The old and the new owner each yield the slots to the other, so no node owns them in the end.
  expect(verdictOf(report, 'slot-maps-agree')).toBe('violated');
});

test('one FLUSHALL is reported as one data loss, even if it removes writes from before and after a failover', () => {
  const send = (atMs: number, ...argv: string[]) => ({ when: { atMs }, do: 'command', target: 'n4', with: { argv } });
  const scenario = loaded({
    name: 'flushed',
    topology: { processes: [1, 2, 3, 4, 5, 6].map((n) => ({ name: `n${n}` })), cluster: { replicas: 1 } },
    workload: {
      clients: [
        { name: 'C1', kind: 'register', keys: 12, ttlMs: 8000 },
        { name: 'C2', kind: 'setAdd', keys: 9 },
      ],
    },
    plan: [send(15_000, 'CLUSTER', 'FAILOVER'), send(25_000, 'FLUSHALL')],
    durationMs: 30_000,
    settlingMs: 10_000,
  });
  expect(runScenario(scenario, 1).outcome?.data).toMatchObject({ value: { losses: 1, node: 'n4' } });
});
