/**
 * Tests a cluster primary that restarts. It keeps its slots if it loads its data within the node timeout, and is
 * otherwise replaced by its replica.
 */
import { expect, test } from 'vitest';
import { MOVED_TAG, clusterClients, threeAndThree } from '../../scenarios/catalog/cluster/deployment.ts';
import { at, command, kill, start } from '../../scenarios/authoring/plan.ts';
import { type PlanEntry, type RunReport, runScenario } from '../../sim/index.ts';
import { clusterFailovers } from '../../sim/model/report.ts';
import { listedScenario, resolvedScenario, safetyProblems } from './resolvedScenario.ts';

/** Runs a scenario in which n1 is down for one second, and then takes `microsEach` to load each key. */
const restarted = (microsEach: number): RunReport => {
  const base = listedScenario('cluster/primary-killed');
  const processes = base.topology.processes.map((process) => ({
    ...process,
    directives: [...process.directives, ['appendonly', 'yes'], ['key-load-delay', String(microsEach)]],
  }));
  const rewrite: PlanEntry = { when: at(9000), do: 'command', target: 'n1', with: { argv: ['BGREWRITEAOF'] } };
  const plan = [rewrite, kill(at(10_000), 'n1'), start(at(11_000), 'n1')];
  return runScenario(
    { ...base, topology: { ...base.topology, processes }, plan, durationMs: 40_000, expects: { verdicts: {} } },
    1,
  );
};

const rolesOf = (report: RunReport): readonly string[] => report.nodes.map(({ name, role }) => `${name} ${role}`);

test('a cluster primary that restarts quickly keeps its role', () => {
  const report = restarted(0);
  expect(safetyProblems(report), report.replay).toEqual([]);
  expect(clusterFailovers(report)).toEqual([]);
  expect(rolesOf(report)).toContain('n1 primary');
  // The node is down for one second, and a restarted primary refuses writes for two more.
  expect(report.zones[0]?.writeMs).toBeLessThan(4000);
});

test('a primary that loads for longer than the node timeout is replaced and becomes a replica', () => {
  const report = restarted(1_500_000);
  expect(safetyProblems(report), report.replay).toEqual([]);
  expect(clusterFailovers(report)).toMatchObject([{ name: 'n1', replica: 'n5', isByHand: false, outcome: 'serves' }]);
  expect(rolesOf(report)).toEqual(expect.arrayContaining(['n1 replica', 'n5 primary']));
  expect(report.zones[0]?.writeMs).toBeLessThan(11_000);
});

test('a replica that learns of a new primary while loading a snapshot switches to it afterwards', () => {
  const base = resolvedScenario('cluster/chaos');
  const plain = threeAndThree({
    replicasEach: 2,
    directives: [
      ['save', ''],
      ['repl-backlog-size', '16kb'],
    ],
    zones: ['zone-a'],
  });
  const slowly = [
    ['key-load-delay', '50000'],
    ['loading-process-events-interval-bytes', '1024'],
  ];
  const processes = plain.processes.map((process) =>
    process.name === 'n5' ? { ...process, directives: [...process.directives, ...slowly] } : process,
  );
  const topology = { ...plain, processes };
  // n5 and n6 replicate from n1. The data that n5 misses exceeds the backlog, and takes five seconds to load.
  const fill = "for i = 1, 100 do redis.call('SET', KEYS[1] .. i, string.rep('x', 500)) end";
  const plan = [
    kill(at(8000), 'n5'),
    command(at(9000), 'n1', 'EVAL', fill, '1', `{${MOVED_TAG}}`),
    start(at(10_000), 'n5'),
    command(at(14_000), 'n6', 'CLUSTER', 'FAILOVER', 'FORCE'),
  ];
  const scenario = {
    ...base,
    topology,
    workload: clusterClients(topology),
    plan,
    durationMs: 25_000,
    settlingMs: 5000,
    expects: { verdicts: {} },
  };
  const report = runScenario(scenario, 1);
  expect(safetyProblems(report), report.replay).toEqual([]);
  const heir = report.nodes.find(({ name }) => name === 'n6');
  expect(heir?.role).toBe('primary');
  expect(report.nodes.find(({ name }) => name === 'n5')).toMatchObject({
    state: 'running',
    role: 'replica',
    primary: '10.0.0.6:6379',
    offset: heir?.offset,
  });
});
