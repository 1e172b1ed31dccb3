/** Tests which unavailability at the end of a run counts as expected ("excused"), and the reason reported for it. */
import { describe, expect, test } from 'vitest';
import { bytes, epoch } from '../../../../../engine/index.ts';
import { replicationChaos } from '../../../../../scenarios/catalog/replication/chaos.ts';
import { sentinelChaos } from '../../../../../scenarios/catalog/sentinel/chaos.ts';
import { clusterChaos } from '../../../../../scenarios/catalog/cluster/chaos.ts';
import type { PlanEntry, RunReport, Scenario, Topology, VerdictReport } from '../../../../../sim/index.ts';
import type { FinalState } from '../../../../../sim/verify/check.ts';
import { DefectTracker } from '../../../../../sim/verify/excuses/defects.ts';
import { sentinelExcuse } from '../../../../../sim/verify/excuses/sentinelExcuse.ts';
import { SentinelView } from '../../../../../sim/verify/views/sentinelView.ts';
import type { StalledWorld } from '../../../../../sim/verify/excuses/stalledWorld.ts';
import type { SimProcess } from '../../../../../sim/world/machine/simProcess.ts';
import { renderMessage } from '../../../../../sim/base/text/phrase.ts';
import { runScenario } from '../../../../../sim/run/run.ts';

const run = (
  scenario: Scenario,
  plan: readonly PlanEntry[],
  bugs: readonly string[] = [],
  change: (topology: Topology) => Topology = (same) => same,
): RunReport =>
  runScenario(
    { ...scenario, topology: change(scenario.topology as Topology), plan, durationMs: 14_000, settlingMs: 40_000 },
    1,
    { bugs },
  );

const verdictOf = (report: RunReport, name: string): VerdictReport | undefined =>
  report.verdicts.find((verdict) => verdict.name === name);
const stall = (report: RunReport): VerdictReport | undefined => verdictOf(report, 'stall-is-excusable');
const stop = (target: string, atMs = 8000): PlanEntry => ({ when: { atMs }, do: 'stop', target });

describe('expected unavailability without sentinels', () => {
  test('the check for unexplained outages (stall-is-excusable) passes in a run without faults', () =>
    expect(stall(run(replicationChaos, []))).toMatchObject({
      verdict: 'holds',
      detail: 'no unavailability at the end',
    }));

  test('liveness checks are not exercised if a stopped primary needs manual recovery', () => {
    const report = run(replicationChaos, [stop('redis-main')]);
    expect(stall(report)).toMatchObject({ verdict: 'holds' });
    expect(stall(report)?.detail).toContain('redis-main was stopped manually and never restarted');
    for (const name of ['service-restored', 'convergence'])
      expect(verdictOf(report, name)?.verdict).toBe('not exercised');
  });

  test('unavailability is attributed to the operator who promoted a replica', () => {
    const report = run(replicationChaos, [{ when: { atMs: 8000 }, do: 'promote', target: 'redis-replica-1' }]);
    expect(stall(report)?.detail).toContain(
      "redis-replica-1 is a primary, as set by an operator; roles were last set by 'promote' at 8 s",
    );
  });

  test('min-replicas-to-write explains rejected writes after an operator detaches the replicas', () => {
    const away = ['redis-replica-1', 'redis-replica-2'].map((target): PlanEntry => ({
      when: { atMs: 8000 },
      do: 'command',
      target,
      with: { argv: ['REPLICAOF', 'NO', 'ONE'] },
    }));
    const careful = (topology: Topology): Topology => ({
      ...topology,
      processes: topology.processes.map((process) => ({
        ...process,
        directives: [...process.directives, ['min-replicas-to-write', '1']],
      })),
    });
    expect(stall(run(replicationChaos, away, [], careful))?.detail).toContain(
      'redis-main rejects writes with fewer than 1 replica: redis-replica-1 is a primary, as set by an operator',
    );
  });

  test('an outage violates service-restored unless the scenario allows outages that have a known cause', () => {
    const { verdicts, failures } = run({ ...replicationChaos, expects: { verdicts: { 'service-restored': 'any' } } }, [
      stop('redis-main'),
    ]);
    expect(verdicts.find(({ name }) => name === 'service-restored')?.verdict).toBe('violated');
    expect(failures).toEqual([]);
  });
});

describe('expected unavailability with sentinels', () => {
  test('unavailability is expected when too few sentinels are left to vote', () => {
    const report = run(sentinelChaos, [stop('s1'), stop('s2'), stop('n1', 9000)]);
    expect(stall(report)).toMatchObject({ verdict: 'holds' });
    expect(stall(report)?.detail).toContain('1 of 3 sentinels can vote, but 2 are required: s1 was stopped manually');
  });

  test('unavailability is expected when no replica can be promoted', () => {
    const barred = (topology: Topology): Topology => ({
      ...topology,
      processes: topology.processes.map((process) =>
        process.name === 'n2'
          ? { ...process, directives: [...process.directives, ['replica-priority', '0']] }
          : process,
      ),
    });
    const report = run(sentinelChaos, [stop('n3'), stop('n1', 9000)], [], barred);
    expect(stall(report)?.detail).toContain(
      'no replica can be promoted: n2 has replica-priority 0, n3 was stopped manually',
    );
  });

  const adding =
    (kind: string, ...lines: readonly (readonly string[])[]) =>
    (topology: Topology): Topology => ({
      ...topology,
      processes: topology.processes.map((process) =>
        process.kind === kind ? { ...process, directives: [...process.directives, ...lines] } : process,
      ),
    });

  test.each([
    ['2', '3', ['s1'], '2 of 3 sentinels can vote, but 3 are required'],
    ['3', '2', ['s1', 's2'], '1 of 3 sentinels can vote, but 2 are required'],
  ])('the quorum of the lost primary counts, not that of another one (%s, then %s)', (other, own, stopped, reason) => {
    const withOther = (topology: Topology): Topology => ({
      ...topology,
      machines: [...topology.machines, { name: 'other', zone: 'zone-a', address: '10.0.9.9' }],
      processes: [
        ...topology.processes
          .slice(0, 1)
          .map((one) => ({ ...one, name: 'other', machine: 'other', aliases: [], directives: [] })),
        ...topology.processes.map((process) => ({
          ...process,
          directives: process.directives.flatMap((words) =>
            words[1] === 'monitor'
              ? [['sentinel', 'monitor', 'another', '10.0.9.9', '6379', other], words.with(5, own)]
              : [words],
          ),
        })),
      ],
    });
    const report = run(sentinelChaos, [...stopped.map((name) => stop(name)), stop('n1', 9000)], [], withOther);
    expect(stall(report)).toMatchObject({ verdict: 'holds', detail: expect.stringContaining(reason) });
  });

  test("a replica may replicate from the wrong node until the sentinels' failover-timeout has passed", () => {
    const chained: PlanEntry = {
      when: { atMs: 8000 },
      do: 'command',
      target: 'n3',
      with: { argv: ['REPLICAOF', '10.0.0.2', '6379'] },
    };
    const report = run(
      sentinelChaos,
      [chained],
      [],
      adding('sentinel', ['sentinel', 'failover-timeout', 'mymain', '180000']),
    );
    expect(stall(report)).toMatchObject({ verdict: 'holds' });
    expect(stall(report)?.detail).toContain(
      'n3 replicates from 10.0.0.2:6379, and the sentinels wait for failover-timeout (180 s) before reconfiguring it',
    );
    expect(
      stall(run(sentinelChaos, [chained], [], adding('sentinel', ['sentinel', 'failover-timeout', 'mymain', '5000'])))
        ?.detail,
    ).toBe('no unavailability at the end');
  });

  test('unavailability is expected when stopped replicas leave min-replicas-to-write unmet', () => {
    const report = run(
      sentinelChaos,
      [stop('n3'), stop('n2', 9000)],
      [],
      adding('redis', ['min-replicas-to-write', '1'], ['min-replicas-max-lag', '5']),
    );
    expect(stall(report)).toMatchObject({ verdict: 'holds' });
    expect(stall(report)?.detail).toContain(
      'n1 rejects writes with fewer than 1 replica: n2 was stopped manually and never restarted, n3 was',
    );
  });

  test('unavailability is expected when the only replica is too stale to be promoted', () => {
    const quick = (topology: Topology): Topology => ({
      ...topology,
      processes: topology.processes.map((process) => ({
        ...process,
        directives: process.directives.map((line) =>
          line[1] === 'down-after-milliseconds' ? [...line.slice(0, 3), '500'] : line,
        ),
      })),
    });
    const report = run(
      sentinelChaos,
      [
        stop('n3', 2000),
        { when: { atMs: 3000 }, do: 'partition', with: { groups: [['n1'], ['n2']] } },
        { when: { atMs: 3100 }, do: 'reset', target: 'n2' },
        stop('n1', 11_000),
      ],
      [],
      quick,
    );
    expect(stall(report)).toMatchObject({ verdict: 'holds' });
    expect(stall(report)?.detail).toContain('n2 lost its replication link at 3.1');
  });

  test('unavailability is expected when all data nodes restart at new addresses', () => {
    const moves = ['n1', 'n2', 'n3'].map((target, index): PlanEntry => ({
      when: { atMs: 8000 },
      do: 'newAddress',
      target,
      forMs: 1000,
      with: { address: `10.9.0.${index + 1}` },
    }));
    const report = run(sentinelChaos, moves);
    expect(stall(report)).toMatchObject({ verdict: 'holds' });
    expect(stall(report)?.detail).toContain(
      'there is no node at 10.0.0.1:6379, which the sentinels report as the primary of mymain',
    );
    expect(stall(report)?.detail).toContain('no sentinel lists n2 (10.9.0.2) as a replica');
  });

  test('it is a violation when enough sentinels are running but none fails over', () => {
    const report = run(sentinelChaos, [stop('n1')], ['neverFailsOver']);
    expect(stall(report)).toMatchObject({ verdict: 'violated' });
    expect(verdictOf(report, 'service-restored')?.verdict).toBe('violated');
    expect(run(sentinelChaos, [stop('n1')]).failures).toEqual([]);
  });
});

describe('sentinels that disagree', () => {
  /**
   * Returns the reason why the sentinels are expected to disagree, or null if there is none. `beliefs` has each
   * sentinel's primary and config epoch.
   */
  const divided = (
    beliefs: readonly (readonly [primary: string, epoch: number])[],
    isLastDead = false,
  ): string | null => {
    const sentinels = beliefs.map(([primary, configEpoch], index) => {
      const state = isLastDead && index === beliefs.length - 1 ? 'dead' : 'running';
      const view = new SentinelView(
        {
          name: `s${index + 1}`,
          state,
          kernel: { now: 0 },
          software: { product: 'redis', number: '7.0.15' },
        } as unknown as SimProcess,
        26379,
      );
      view.note({ kind: 'belief', name: bytes('mymain'), primary: bytes(primary) });
      view.note({ kind: 'epoch', name: bytes('mymain'), current: epoch(configEpoch), config: epoch(configEpoch) });
      return view;
    });
    const excuse = sentinelExcuse(
      'sentinels-agree',
      { defects: new DefectTracker(true) } as StalledWorld,
      { sentinels } as unknown as FinalState,
    );
    return excuse === null ? null : renderMessage(excuse);
  };

  // From seed 1126 of sentinel/chaos: while a failover waited for a replica, a newer failover restored the old primary.
  test('sentinels that see different primaries in the same config epoch are a known defect', () => {
    expect(
      divided([
        ['a:1', 2],
        ['a:1', 2],
        ['b:1', 2],
      ]),
    ).toBe(
      's1 sees a:1 as the primary of mymain and s3 sees b:1, both with config epoch 2: hello messages cannot resolve the tie; this is a known defect (no upstream report): a leader that hears of a newer failover can finish its own under that epoch',
    );
  });

  test('sentinels that disagree in epoch 0, before any failover, are not reported as a defect', () => {
    expect(
      divided([
        ['a:1', 0],
        ['b:1', 0],
      ]),
    ).toMatch(/cannot resolve the tie$/);
  });

  test('sentinels may disagree on the primary only if two running sentinels share the highest config epoch', () => {
    expect(
      divided([
        ['a:1', 3],
        ['a:1', 3],
        ['b:1', 2],
      ]),
    ).toBeNull();
    expect(
      divided([
        ['a:1', 2],
        ['c:1', 1],
        ['b:1', 1],
      ]),
    ).toBeNull();
    expect(
      divided(
        [
          ['a:1', 2],
          ['a:1', 2],
          ['b:1', 2],
        ],
        true,
      ),
    ).toBeNull();
    expect(
      divided([
        ['a:1', 2],
        ['a:1', 2],
        ['a:1', 2],
      ]),
    ).toBeNull();
  });
});

describe('expected unavailability in a cluster', () => {
  test('unavailability is expected when all nodes of a shard are stopped', () => {
    const report = run(clusterChaos, [stop('n1'), stop('n5')]);
    expect(stall(report)).toMatchObject({ verdict: 'holds' });
    expect(stall(report)?.detail).toContain('no node serves the slots of n1: n1 was stopped manually');
  });

  test("unavailability is expected when a majority of the cluster's primaries is stopped", () => {
    const report = run(clusterChaos, [stop('n1'), stop('n2')]);
    expect(stall(report)?.detail).toContain(
      '1 of 3 primaries with slots is left, but 2 must agree: n1 was stopped manually',
    );
  });

  const withLine =
    (...line: readonly string[]) =>
    (topology: Topology): Topology => ({
      ...topology,
      processes: topology.processes.map((process) => ({ ...process, directives: [...process.directives, line] })),
    });

  test("min-replicas-to-write explains rejected writes when a shard's only replica is stopped", () => {
    const report = run(clusterChaos, [stop('n5')], [], withLine('min-replicas-to-write', '1'));
    expect(stall(report)?.detail).toContain('n1 rejects writes with fewer than 1 replica: n5 was stopped manually');
  });

  test('cluster-replica-no-failover explains why a stopped primary is not replaced', () => {
    const report = run(clusterChaos, [stop('n1')], [], withLine('cluster-replica-no-failover', 'yes'));
    expect(stall(report)?.detail).toContain('n5 cannot be elected: cluster-replica-no-failover is yes');
  });
});
