/**
 * Tests deployments whose data exceeds `maxmemory`. Evicted writes are reported as lost to eviction, and refused writes
 * as expected unavailability.
 */
import { describe, expect, test } from 'vitest';
import { type RunReport, runScenario } from '../../sim/index.ts';
import type { ClientSpec } from '../../sim/model/scenario.ts';
import { resolvedScenario, safetyProblems } from './resolvedScenario.ts';
import { fewerInCi } from '../support/tiers.ts';

const EVICTED = 'evicted because its primary was out of memory';

/** Runs the scenario with `directives` on each data node, and an extra client whose values total 2.4 MB. */
const run = (
  name: string,
  seed: number,
  directives: readonly (readonly string[])[],
  change: object = {},
): RunReport => {
  const scenario = resolvedScenario(name);
  const processes = scenario.topology.processes.map((process) =>
    process.kind === 'sentinel' ? process : { ...process, directives: [...process.directives, ...directives] },
  );
  const [first] = scenario.workload.clients;
  const big = {
    ...first,
    name: 'big',
    kind: 'register',
    keys: 600,
    valueBytes: 4000,
    operationsPerSecond: 40,
  } as ClientSpec;
  const workload = { ...scenario.workload, clients: [...scenario.workload.clients, big] };
  return runScenario({ ...scenario, topology: { ...scenario.topology, processes }, workload, ...change }, seed);
};

const LRU = [
  ['maxmemory', '2500000'],
  ['maxmemory-policy', 'allkeys-lru'],
];

describe('evicted keys', () => {
  test.each(fewerInCi(['cluster/chaos', 'sentinel/chaos', 'replication/chaos', 'persistence/chaos'], 2))(
    'in %s, evicted writes are reported as lost to eviction',
    { tags: 'nightly' },
    (name) => {
      let evicted = 0;
      // With some seeds the faults keep the data below the limit.
      for (const seed of [1, 2, 3]) {
        const report = run(name, seed, LRU);
        expect({ seed, failures: report.failures, problems: safetyProblems(report) }).toEqual({
          seed,
          failures: [],
          problems: [],
        });
        evicted += report.ledger.lostWrites.filter(({ cause }) => cause === EVICTED).length;
      }
      expect(evicted).toBeGreaterThan(0);
    },
  );

  test('evicting an overwritten key counts as one lost write, and later reads do not count as stale', () => {
    const clients = resolvedScenario('replication/chaos').workload.clients.slice(0, 1);
    const often = {
      ...clients[0],
      name: 'often',
      kind: 'register',
      keys: 1,
      valueBytes: 4000,
      operationsPerSecond: 100,
      untilMs: 5000,
    };
    const big = {
      ...clients[0],
      name: 'big',
      kind: 'register',
      keys: 600,
      valueBytes: 4000,
      operationsPerSecond: 100,
      fromMs: 6000,
    };
    const reader = { ...clients[0], name: 'R', kind: 'reader', operationsPerSecond: 10 };
    const { ledger, staleness, failures } = run('replication/chaos', 1, LRU, {
      plan: [],
      durationMs: 20_000,
      workload: { clients: [often, big, reader], probes: [] },
    });
    expect(failures).toEqual([]);
    expect(ledger.lostWrites.filter(({ client }) => client === 'often')).toHaveLength(1);
    expect(staleness).toMatchObject({ stale: 0 });
  });

  test('keys that only a replica evicted are lost on its promotion, without a safety violation', () => {
    const report = run('sentinel/chaos', 1, [], {
      plan: [{ when: { atMs: 30_000 }, do: 'stop', target: 'n1' }],
      durationMs: 40_000,
      topology: withMemory(['n2', 'n3'], [...LRU, ['replica-ignore-maxmemory', 'no']]),
    });
    expect(safetyProblems(report)).toEqual([]);
    const steps = report.ledger.lostWrites.flatMap(({ chain }) => chain.map(({ what }) => what));
    expect(steps).toContain('it had evicted the key while it was a replica');
  });
});

const withMemory = (names: readonly string[], lines: readonly (readonly string[])[]): object => {
  const { topology } = resolvedScenario('sentinel/chaos');
  return {
    ...topology,
    processes: topology.processes.map((process) =>
      names.includes(process.name) ? { ...process, directives: [...process.directives, ...lines] } : process,
    ),
  };
};

/** Runs a scenario with `maxmemory` and no eviction, in which the primary is partitioned and a replica is promoted. */
const full = (version: string): RunReport => {
  const { topology } = resolvedScenario('sentinel/chaos');
  const processes = topology.processes.map((process) => ({
    ...process,
    version,
    directives: process.kind === 'sentinel' ? process.directives : [...process.directives, ['maxmemory', '2500000']],
  }));
  const groups = [['n1'], ['n2', 'n3', 's1', 's2', 's3']];
  return run('sentinel/chaos', 1, [], {
    plan: [{ when: { atMs: 30_000 }, do: 'partition', with: { groups }, forMs: 20_000 }],
    topology: { ...topology, processes },
  });
};

describe('a full primary with the noeviction policy', () => {
  const detail = (report: RunReport, name: string): string | undefined =>
    report.verdicts.find((verdict) => verdict.name === name)?.detail;

  test('before Redis 7.4, a primary over maxmemory rejects writes and cannot be demoted by Sentinel', () => {
    const report = full('redis-7.0');
    expect(report.failures).toEqual([]);
    expect(detail(report, 'service-restored')).toContain(
      'n2 exceeds maxmemory and cannot evict any keys, so it rejects writes',
    );
    expect(detail(report, 'one-writable-primary')).toContain(
      'n1 is out of memory: before Redis 7.4 and Valkey 8 it then refuses to become a replica',
    );
  });

  test('from Redis 7.4, Sentinel can demote a primary that exceeds maxmemory', () => {
    const report = full('redis-7.4');
    expect(report.failures).toEqual([]);
    expect(detail(report, 'one-writable-primary')).not.toContain('out of memory');
    expect(report.nodes.map(({ role }) => role)).toEqual(['replica', 'primary', 'replica']);
  });
});
