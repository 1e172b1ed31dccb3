/** Tests that a restarted server has exactly the files that Kubernetes would keep. */
import { describe, expect, test } from 'vitest';
import { baselineScenario } from '../../../scenarios/check/caseScenario.ts';
import { type PlanEntry, type RunReport, type Topology, runScenario } from '../../../sim/index.ts';
import { SAFETY_ONLY } from '../../../sim/run/judge.ts';
import { validateTopology } from '../../../sim/model/topology/validateTopology.ts';
import { falseSteps } from '../../support/stepFacts.ts';
import { fewerInCi } from '../../support/tiers.ts';
import { load, step } from '../../support/sim/operatorRuns.ts';
import { FAULTS, type Fault, STORAGE_KINDS, manifestsOf, survives } from './manifests.ts';

const run = (imported: Topology, plan: readonly PlanEntry[]): RunReport => {
  const whole = baselineScenario(validateTopology(JSON.parse(JSON.stringify(imported)), 'topology'));
  const clients = whole.workload.clients.slice(0, 1).map((client) => ({ ...client, operationsPerSecond: 5 }));
  const workload = { clients, probes: whole.workload.probes.slice(0, 1) };
  const expects = { ...SAFETY_ONLY, failovers: { min: 0 } };
  const scenario = { ...whole, workload, plan, durationMs: 40_000, settlingMs: 0, expects };
  const report = runScenario(scenario, 1);
  expect([...report.failures, ...falseSteps(scenario, report)]).toEqual([]);
  return report;
};

const inject = (fault: Fault, seconds = 10): PlanEntry =>
  step(seconds, fault, 'store-0', fault === 'power' || fault === 'terminate' ? { forMs: 2000 } : {});

const rulesOf = ({ ledger }: RunReport): readonly unknown[] => [
  ...new Set(ledger.lostWrites.flatMap(({ chain }) => chain.map(({ ruleId }) => ruleId))),
];

describe('a single server with appendfsync always', () => {
  const cases = (['arguments', 'script', 'bitnami'] as const).flatMap((start) =>
    STORAGE_KINDS.flatMap((place) => FAULTS.map((fault) => ({ start, place, fault }))),
  );

  test.each(fewerInCi(cases, { every: 3 }))(
    'data in $place survives $fault exactly when it does in Kubernetes (start: $start)',
    ({ start, place, fault }) => {
      const topology = load(manifestsOf({ start, places: { [start === 'bitnami' ? '/bitnami' : '/data']: place } }));
      const report = run(topology, [inject(fault)]);
      expect(rulesOf(report)).toEqual(survives(place, fault) ? [] : ['rule.containerReplaced']);
      expect(report.outcome?.data).toMatchObject({ value: { extent: survives(place, fault) ? 'none' : 'dataset' } });
      expect(topology.omissions ?? []).toEqual([]);
    },
  );

  test('a pod keeps its data through a crash once a new revision has given it a volume', () => {
    const topology = load(manifestsOf({}));
    const processes = topology.processes.map((one) => ({
      ...one,
      next: { directives: one.directives, persistentData: true, startsEmpty: true },
    }));
    const { lostWrites } = run({ ...topology, processes }, [inject('deletePod', 5), inject('kill', 20)]).ledger;
    expect(lostWrites.length).toBeGreaterThan(0);
    expect(lostWrites.filter(({ acknowledgedMs }) => acknowledgedMs > 6000)).toEqual([]);
  });
});

describe('a node of a cluster', () => {
  const cases = (['arguments', 'script'] as const).flatMap((start) =>
    STORAGE_KINDS.flatMap((data) =>
      STORAGE_KINDS.flatMap((nodes) => FAULTS.map((fault) => ({ start, data, nodes, fault }))),
    ),
  );

  test.each(fewerInCi(cases, { every: 7 }))(
    '$fault affects data in $data and nodes.conf in $nodes as in Kubernetes (start: $start)',
    ({ start, data, nodes, fault }) => {
      const options = '--cluster-enabled yes --cluster-config-file /run/state.conf';
      const topology = load(manifestsOf({ start, replicas: 3, options, places: { '/data': data, '/run': nodes } }));
      const report = run(topology, [inject(fault)]);
      expect(JSON.stringify(report.explanation).includes('story.newId')).toBe(!survives(nodes, fault));
      expect(rulesOf(report)).toEqual(survives(data, fault) ? [] : ['rule.containerReplaced']);
      expect(topology.omissions ?? []).toEqual([]);
    },
  );

  const replicated = cases
    .filter(({ start, data, nodes }) => start === 'arguments' && data !== nodes)
    .flatMap((one) => ['store-0', 'store-5'].map((target) => ({ ...one, target })));

  test.each(fewerInCi(replicated, { every: 11 }))(
    '$fault of $target violates no invariant with replicas, data in $data and nodes.conf in $nodes',
    ({ data, nodes, fault, target }) => {
      const options = '--cluster-enabled yes --cluster-node-timeout 5000 --cluster-config-file ../run/nodes.conf';
      const topology = load(manifestsOf({ replicas: 6, options, places: { '/data': data, '/run': nodes } }));
      const report = run(topology, [{ ...inject(fault), target }]);
      expect(JSON.stringify(report.explanation).includes('story.newId')).toBe(!survives(nodes, fault));
      expect(report.ledger.bugs).toBe(0);
    },
  );
});
