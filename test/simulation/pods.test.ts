/**
 * Tests the pods of Helm charts under routine operations and Kubernetes probes. Each expected outcome is that of the
 * real chart.
 */
import { describe, expect, test } from 'vitest';
import { runFaultCase } from '../../scenarios/check/caseRun.ts';
import { suspectsOf } from '../../scenarios/check/findings/findingRules.ts';
import { scenarioFor } from '../../scenarios/check/importedScenario.ts';
import { type PlanEntry, type TraceRecord, importDeployment, noOtherFiles, runScenario } from '../../sim/index.ts';
import type { RunReport } from '../../sim/model/report.ts';

const SENTINELS = 'architecture: replication\nauth: { enabled: false }\nsentinel: { enabled: true }\n';
const FAULT_MS = 30_000;

interface PodRun {
  readonly report: RunReport;
  /** Returns the times of the node's trace events of this kind, in seconds after the fault. */
  readonly seconds: (kind: string, node: string) => readonly number[];
}

/** Runs the chart with the fault `entry`. The steps in `before` run five seconds earlier. */
const runPods = (
  values: string,
  entry: Omit<PlanEntry, 'when'>,
  seconds: number,
  before: readonly Omit<PlanEntry, 'when'>[] = [],
  seed = 1,
): PodRun => {
  const topology = importDeployment([{ file: 'values.yaml', text: values }], noOtherFiles);
  const records: TraceRecord[] = [];
  const report = runScenario(
    {
      ...scenarioFor(topology),
      plan: [
        { when: { atMs: FAULT_MS }, ...entry },
        ...before.map((one) => ({ when: { atMs: FAULT_MS - 5000 }, ...one })),
      ],
      durationMs: FAULT_MS + seconds * 1000,
      settlingMs: 20_000,
      expects: { verdicts: {} },
    },
    seed,
    { sink: { record: (record) => void records.push(record) } },
  );
  return {
    report,
    seconds: (kind, node) =>
      records
        .filter((record) => record.kind === kind && record.node === node && record.at > FAULT_MS * 1000)
        .map(({ at }) => Math.round(at / 1_000_000 - FAULT_MS / 1000)),
  };
};

describe('the chart with sentinels', () => {
  test("deleting the primary's pod fails over through its preStop hook in under 3 s, with no loss", () => {
    const {
      report: { strikes, unavailableMs, ledger, nodes, failures },
      seconds,
    } = runPods(SENTINELS, { do: 'deletePod', target: 'redis-node-0' }, 40);
    expect(strikes[0]?.outcome).toBe('1 pod replaced after 22.0 s');
    expect({ lost: ledger.lost, failures, roles: nodes.map(({ role }) => role).sort() }).toEqual({
      lost: 0,
      failures: [],
      roles: ['primary', 'replica', 'replica'],
    });
    expect(unavailableMs).toBeLessThan(3000);
    expect(seconds('start', 'redis-node-0')).toEqual([22]);
  });

  test('without the preStop hook, draining the primary causes about a minute of downtime', () => {
    const hook = 'lifecycleHooks: { preStop: { exec: { command: ["true"] } } }';
    const { report } = runPods(
      `${SENTINELS}replica: { ${hook} }\n`.replace('enabled: true }', `enabled: true, ${hook} }`),
      { do: 'drain', target: 'redis-node-0', with: { startMs: 90_000 } },
      100,
    );
    expect(report.unavailableMs).toBeGreaterThan(55_000);
  });

  test('a rolling update goes from the last pod to the first, and waits for each', () => {
    const { report, seconds } = runPods(SENTINELS, { do: 'rollingUpdate', target: 'a replica' }, 120);
    expect(report.strikes[0]).toMatchObject({
      resolved: 'redis-node-0 redis-node-1 redis-node-2',
      outcome: '3 pods replaced after 98.0 s',
    });
    const [last = 0, middle = 0, first = 0] = [2, 1, 0].map((pod) => seconds('up', `machine/redis-node-${pod}`)[0]);
    // A readiness probe succeeds 20 s after the start at the earliest.
    expect([last, middle - last > 20, first - middle > 20]).toEqual([2, true, true]);
    expect({ failures: report.failures, lost: report.ledger.lost }).toEqual({ failures: [], lost: 0 });
    expect(report.unavailableMs).toBeLessThan(3000);
  });

  test('a starting pod may query a dead pod, and then waits about 90 s before it listens', () => {
    const dead = { do: 'power', target: 'redis-node-2' };
    const starts = [1, 3].map(
      (seed) =>
        runPods(SENTINELS, { do: 'deletePod', target: 'redis-node-1' }, 120, [dead], seed).seconds(
          'listening',
          'redis-node-1',
        )[0],
    );
    expect(starts).toEqual([97, 2]);
  });

  test('a hung primary is killed and restarted after its liveness probe and grace period, at 59 s', () => {
    const { seconds } = runPods(SENTINELS, { do: 'pause', target: 'redis-node-0' }, 80);
    expect(seconds('kill', 'redis-node-0')).toEqual([59]);
    expect(seconds('start', 'redis-node-0')).toEqual([59]);
  });
});

test('after scaling up and down, no leader is elected because removed sentinels still count as voters', () => {
  const suspects = (pods: number): readonly string[] =>
    suspectsOf(
      importDeployment(
        [{ file: 'values.yaml', text: `${SENTINELS}replica: { replicaCount: ${pods} }\n` }],
        noOtherFiles,
      ),
    ).map(({ id }) => id);
  expect([3, 4, 5].filter((pods) => suspects(pods).includes('forgotten-sentinels'))).toEqual([3, 4]);
  const { suspicion, proof } =
    suspectsOf(importDeployment([{ file: 'values.yaml', text: SENTINELS }], noOtherFiles)).find(
      ({ id }) => id === 'forgotten-sentinels',
    ) ?? expect.fail('not suspected');
  const outcome = runFaultCase(proof.scenario, 1);
  expect(outcome.strikes).toEqual(['scaled to 5', 'scaled to 3', 'power lost']);
  expect({
    isBad: suspicion.isBad(outcome),
    shows: String(suspicion.shows(outcome)),
    problems: outcome.problems,
  }).toEqual({ isBad: true, shows: expect.stringMatching(/^writes fail until the fault is cleared/), problems: [] });
});

test('without sentinels, a killed primary restarts immediately but is unreachable until it is ready', () => {
  const { report, seconds } = runPods(
    'architecture: replication\nauth: { enabled: false }\n',
    { do: 'kill', target: 'redis-master-0' },
    50,
  );
  expect(seconds('start', 'redis-master-0')[0] ?? 0).toBeLessThan(1);
  expect(report.unavailableMs).toBeGreaterThan(20_000);
  expect(report.unavailableMs).toBeLessThan(30_000);
});

test('without sentinels, replica pods are terminated about 30 s after their primary goes down', () => {
  const { seconds } = runPods(
    'architecture: replication\nauth: { enabled: false }\n',
    { do: 'power', target: 'redis-master-0' },
    50,
  );
  const [first = 0] = seconds('exit', 'redis-replicas-0');
  expect(first).toBeGreaterThanOrEqual(25);
  expect(first).toBeLessThanOrEqual(36);
});
