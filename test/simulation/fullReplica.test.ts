/**
 * Tests replicas that refuse replicated writes because they are out of memory, as in Redis, and the reported effects.
 */
import { describe, expect, test } from 'vitest';
import type { VersionName } from '../../engine/index.ts';
import { sentinelTopology } from '../../scenarios/authoring/topologies.ts';
import { type RunReport, runScenario } from '../../sim/index.ts';
import { safetyProblems } from './resolvedScenario.ts';
import { clientsFor, zonesOf } from '../../sim/world/client/defaultClients.ts';

/** Runs a scenario in which the primary is killed, and the replicas in `full` are limited to `maxmemory` bytes. */
const run = (full: readonly string[], maxmemory: number, version?: VersionName): RunReport => {
  const lines = [
    ['maxmemory', String(maxmemory)],
    ['replica-ignore-maxmemory', 'no'],
  ];
  const made = sentinelTopology({
    replicas: 2,
    sentinels: 3,
    quorum: 2,
    placement: 'apart',
    downAfterMs: 2000,
    failoverTimeoutMs: 10_000,
    directives: [['repl-diskless-sync-delay', '0']],
    directivesOf: Object.fromEntries(full.map((name) => [name, lines])),
  });
  const topology = {
    ...made,
    processes: made.processes.map((process) => ({ ...process, ...(version === undefined ? {} : { version }) })),
  };
  return runScenario(
    {
      name: 'full-replica',
      teaches: 'What a replica without memory leaves out.',
      topology,
      workload: clientsFor(topology, zonesOf(topology)),
      durationMs: 20_000,
      settlingMs: 20_000,
      plan: [{ when: { atMs: 8000 }, do: 'kill', target: 'n1' }],
      expects: { verdicts: { 'service-restored': 'any' } },
    },
    1,
  );
};

const verdict = (report: RunReport, name: string): string | undefined =>
  report.verdicts.find((one) => one.name === name)?.verdict;

describe('a replica whose memory is full', () => {
  test('writes that an out-of-memory replica skipped are reported as lost once it is promoted', () => {
    const report = run(['n2', 'n3'], 1_100_000);
    expect(safetyProblems(report)).toEqual([]);
    expect(report.ledger.lost).toBeGreaterThan(0);
    expect(new Set(report.ledger.lostWrites.map(({ cause }) => cause))).toEqual(
      new Set(['skipped by a replica that was out of memory and now serves clients']),
    );
    expect(verdict(report, 'convergence')).toBe('holds');
  });

  test('before Redis 7.4 an out-of-memory replica cannot be promoted, and the outage counts as expected', () => {
    const report = run(['n2'], 950_000);
    expect(safetyProblems(report)).toEqual([]);
    expect(verdict(report, 'service-restored')).toBe('violated');
    expect(verdict(report, 'stall-is-excusable')).toBe('holds');
  });

  test('from Redis 7.4 an out-of-memory replica can be promoted', () => {
    const report = run(['n2', 'n3'], 950_000, 'redis-7.4');
    expect(safetyProblems(report)).toEqual([]);
    expect(report.failovers?.[0]?.outcome).toBe('switched');
  });
});
