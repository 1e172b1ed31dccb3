/** Tests the model of OT-CONTAINER-KIT's operator, with the probes and hooks of its pods. */
import { describe, expect, test } from 'vitest';
import { operatorActions, opstree, roles, run, step } from '../../../../support/sim/operatorRuns.ts';

const replication = (spec: string): string => opstree('RedisReplication', 'a', `clusterSize: 2, ${spec}`);

describe('a RedisReplication', () => {
  test('all data is lost when the operator makes a promoted replica sync from the old, now empty primary', () => {
    const down = step(20, 'kill', 'redis-operator', { forMs: 15_000 });
    const promotion = step(21, 'promote', 'a-1');
    const report = run(replication(''), [down, promotion, step(22, 'deletePod', 'a-0')], 80);
    expect(operatorActions(report, 'attach', 'label')).toEqual([
      'made a-1 a replica of a-0',
      'added a-0 to the Service a-master',
    ]);
    expect(report.outcome?.data).toMatchObject({ value: { extent: 'dataset' } });
    expect(report.ledger.lostWrites[0]?.cause).toContain('redis-operator made a-1 a replica of a-0');
  });

  test('a new primary pod serves no clients until the operator has labelled it', () => {
    const report = run(
      replication('storage: {}'),
      [step(20, 'pause', 'redis-operator', { forMs: 50_000 }), step(21, 'deletePod', 'a-0')],
      90,
    );
    expect(report.unavailableMs).toBeGreaterThan(48_000);
    expect(report.unavailableMs).toBeLessThan(52_000);
    expect([report.ledger.lost, roles(report)]).toEqual([0, { 'a-0': 'primary', 'a-1': 'a-0' }]);
  });

  test('a hung RedisReplication server is restarted by its liveness probe', () => {
    const { nodeHistories = [] } = run(replication('storage: {}'), [step(20, 'pause', 'a-1')], 100);
    const restartedMs = nodeHistories[1]?.states.find(
      ({ fromMs, state }) => fromMs > 21_000 && state !== 'paused',
    )?.fromMs;
    // The restart follows three failed probes, 10 s apart, and the grace period.
    expect(restartedMs).toBeGreaterThan(71_000);
    expect(restartedMs).toBeLessThan(82_000);
  });

  test('a RedisReplication with embedded sentinels fails over before its primary is terminated', () => {
    const report = run(opstree('RedisReplication', 'a', 'sentinel: { size: 3 }'), [step(20, 'deletePod', 'a-0')], 100);
    expect(report.failovers?.[0]?.atMs).toBeLessThan(20_100);
    expect(roles(report)['a-0']).toMatch(/^a-[12]$/);
    expect(operatorActions(report, 'reset')).toContain('reset a-s-0: it knew 3 replicas instead of 2');
  });
});

const WATCHED = `${replication('storage: {}')}---\n${opstree('RedisSentinel', 'w', 'redisSentinelConfig: { redisReplicationName: a }')}`;

test('a RedisSentinel finds the primary after a rolling update has changed all addresses', () => {
  const report = run(WATCHED, [step(20, 'rollingUpdate', 'a-0')], 120);
  expect(report.verdicts.find(({ name }) => name === 'service-restored')?.verdict).toBe('holds');
  expect(operatorActions(report, 'monitor')).toContain('pointed w-sentinel-2 at a-0');
});

test('the operator resets all sentinels only after a sentinel pod is replaced', () => {
  const report = run(WATCHED, [step(60, 'deletePod', 'w-sentinel-2')], 100);
  expect(report.operator?.actions[0]?.atMs).toBeGreaterThan(60_000);
  expect(operatorActions(report, 'monitor')).toEqual(['pointed w-sentinel-2 at a-0']);
  expect(new Set(operatorActions(report, 'reset')).size).toBe(3);
  expect(report.sentinels?.map(({ watched }) => watched[0]?.primary)).toEqual(Array(3).fill('10.0.0.1:6379'));
});

describe('a RedisCluster', () => {
  const cluster = (keepsNodes: boolean): string =>
    opstree('RedisCluster', 'a', `storage: { nodeConfVolume: ${keepsNodes} }`);

  test('deleting a RedisCluster primary triggers a failover from its preStop hook', () => {
    const report = run(cluster(true), [step(20, 'deletePod', 'a-leader-1')], 45);
    expect(roles(report)).toMatchObject({ 'a-leader-1': 'a-follower-1', 'a-follower-1': 'primary' });
    expect(report.failovers?.[0]?.atMs).toBeLessThan(21_000);
  });

  test('the operator rejoins a RedisCluster with CLUSTER MEET after all pods have new addresses', () => {
    const report = run(
      cluster(true),
      ['leader', 'follower'].flatMap((set) => [0, 1, 2].map((index) => step(20, 'deletePod', `a-${set}-${index}`))),
      90,
    );
    expect(operatorActions(report, 'meet').length).toBeGreaterThanOrEqual(5);
    expect(report.verdicts.find(({ name }) => name === 'service-restored')?.verdict).toBe('holds');
  });

  test('the operator does not repair a RedisCluster after a pod has lost its nodes.conf', () => {
    const report = run(cluster(false), [step(20, 'deletePod', 'a-follower-1')], 100);
    expect(operatorActions(report, 'wait').at(-1)).toBe('waits: a-leader-0 lists 7 nodes instead of 6');
    // The new pod claims the slots of the keys on its volume, loses them to their primary, and becomes its replica.
    expect(roles(report)['a-follower-1']).toBe('a-leader-1');
  });
});
