/**
 * Checks that a scenario and seed give the same run with or without observers, and that removing one client does not
 * change the other clients' random latencies.
 */
import { describe, expect, test } from 'vitest';
import { scenarios } from '../../scenarios/index.ts';
import { type RunReport, type TraceRecord, runScenario, verifyScenario } from '../../sim/index.ts';
import { runInSteps } from '../../sim/run/run.ts';
import { listedScenario, resolvedScenario } from './resolvedScenario.ts';
import { fewerInCi } from '../support/tiers.ts';

const SEED = 7;
/** A seed that differs from `SEED` only above the lowest 32 bits. */
const OTHER_SEED = 4_294_967_296 + SEED;
/**
 * Scenarios from each family that are also run with a sink, in steps and with another seed. The others are repeated
 * only with a trace, because the extra checks do not depend on the scenario.
 */
const IN_EVERY_WAY: readonly string[] = [
  'replication/primary-power-loss',
  'persistence/power-loss-everysec',
  'sentinel/primary-killed',
  'cluster/primary-killed',
  'sentinel/chaos',
];

/** The scenarios to repeat, which cover every kind of deployment and client. */
const REPEATED: readonly string[] = fewerInCi(
  [
    'replication/primary-power-loss',
    'persistence/chaos',
    'sentinel/clock-jump',
    'cluster/epoch-collision',
    ...IN_EVERY_WAY.slice(1),
    'replication/chaos',
    'replication/chained-subtree',
    'replication/not-linearizable-reads',
    'persistence/full-disk-primary',
    'sentinel/helm-three-pods',
    'sentinel/lock-held-twice',
    'cluster/chaos',
    'cluster/resharding',
    'cluster/replica-migration',
  ],
  4,
);

describe.each(REPEATED)('the scenario %s', (name) => {
  const scenario = resolvedScenario(name);

  test("the same seed gives the same report whether or not the run's events are traced", () => {
    const report = runScenario(scenario, SEED);
    expect(report.failures, report.replay).toEqual([]);
    const records: TraceRecord[] = [];
    const lines: string[] = [];
    const progress: number[] = [];
    expect(runScenario(scenario, SEED, { writeTrace: (line) => void lines.push(line) })).toEqual(report);
    expect(lines.length).toBeGreaterThan(report.events + 1);
    if (!IN_EVERY_WAY.includes(name)) return;
    expect(runScenario(scenario, SEED, { sink: { record: (record) => void records.push(record) } })).toEqual(report);
    const steps = runInSteps(scenario, SEED);
    let step = steps.next();
    for (; step.done !== true; step = steps.next()) progress.push(step.value);
    expect(step.value).toEqual(report);
    expect(records.length).toBeGreaterThan(report.events);
    expect(lines.length).toBe(records.length + 1);
    expect(progress.length).toBeGreaterThan(10);
    expect(runScenario(scenario, OTHER_SEED).traceHash).not.toBe(report.traceHash);
  });
});

test.each(
  fewerInCi(
    scenarios.map(({ name }) => name).filter((name) => /^(?:incidents|lessons|claims)\//.test(name)),
    { every: 20 },
  ),
)('verifyScenario finds %s deterministic', (name) =>
  expect(verifyScenario(resolvedScenario(name), SEED)).toMatchObject({ equal: true }),
);

describe('the trace', () => {
  const scenario = resolvedScenario('replication/primary-power-loss');

  test('two runs write identical traces, with consecutive IDs and parents before their children', () => {
    const traces = [0, 1].map(() => {
      const lines: string[] = [];
      runScenario(scenario, 7, { writeTrace: (line) => void lines.push(line) });
      return lines;
    });
    expect(traces[0]).toEqual(traces[1]);
    const records = (traces[0] as string[])
      .slice(1)
      .map((line) => JSON.parse(line) as { id: number; at: number; parent: number });
    let before = 0;
    records.forEach((record, index) => {
      expect(record.id).toBe(index + 1);
      expect(record.parent).toBeLessThan(record.id);
      expect(record.at).toBeGreaterThanOrEqual(before);
      before = record.at;
    });
  });

  test('verifyScenario reports equal runs, with the trace hash of an ordinary run', () => {
    expect(verifyScenario(scenario, 7)).toEqual({ equal: true, traceHash: runScenario(scenario, 7).traceHash });
  });
});

describe('removing a client', () => {
  const name = 'replication/link-cut';

  /** Runs the scenario, optionally without one client, and returns the times of each node's network events. */
  const delays = (without: string | null): ReadonlyMap<string, readonly string[]> => {
    const scenario = listedScenario(name);
    const clients = scenario.workload.clients.filter((client) => client.name !== without);
    const kept = ['redis-main', 'redis-replica-1', 'redis-replica-2', ...clients.map((client) => client.name), 'P1'];
    const plan = scenario.plan.map((entry) => ({
      ...entry,
      with: { groups: [['redis-replica-1'], kept.filter((one) => one !== 'redis-replica-1')] },
    }));
    const found = new Map<string, string[]>(kept.map((one) => [one, []]));
    const sink = {
      record: ({ kind, node, at, a, b }: TraceRecord): void => {
        if (kind === 'syn' || kind === 'synAnswer' || (kind === 'segment' && node.startsWith('C')))
          found.get(node)?.push(`${at} ${a} ${b}`);
      },
    };
    const report: RunReport = runScenario({ ...scenario, plan, workload: { ...scenario.workload, clients } }, 11, {
      sink,
    });
    expect(report.failures).toEqual([]);
    return found;
  };

  test('removing one client does not change the latencies of the other clients', () => {
    const all = delays(null);
    const fewer = delays('C2');
    for (const client of ['C1', 'C3']) {
      const before = all.get(client) as readonly string[];
      const after = fewer.get(client) as readonly string[];
      expect(before.length).toBeGreaterThan(500);
      expect(before.length).toBe(after.length);
      // Allow for the microseconds that the primary spent on C2. The random network delays are identical.
      const moved = before.filter(
        (line, index) => Math.abs(Number(line.split(' ')[0]) - Number(after[index]?.split(' ')[0])) > 200,
      );
      expect(moved).toEqual([]);
    }
  });
});
