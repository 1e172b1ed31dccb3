/** Tests the model of spotahome's redis-operator by the state of the servers after its reconcile passes. */
import { describe, expect, test } from 'vitest';
import { failover, operatorActions, roles, run, step } from '../../../../support/sim/operatorRuns.ts';

const SHOP = failover('redis: { replicas: 2 }');

describe('the operator of a RedisFailover', () => {
  test('the operator leaves a healthy deployment alone, and the summary names the modelled version', () => {
    const report = run(SHOP, [], 80);
    expect(report.operator?.actions).toEqual([]);
    expect(report.outcome?.summary.map(({ text }) => text)).toContainEqual(
      expect.stringMatching(/^Operator: spotahome.*632aa3da.*read but not run$/),
    );
  });

  test('the operator updates one pod at a time, waits for its sync, and updates the primary last', () => {
    const report = run(SHOP, [step(20, 'rollingUpdate', 'rfr-a-0')], 220);
    expect(operatorActions(report, 'delete', 'attach')).toEqual([
      'deleted rfr-a-1 to update it',
      'made rfr-a-1 a replica of rfr-a-0',
      'deleted rfr-a-0, the primary, to update it',
      'made rfr-a-0 a replica of rfr-a-1',
    ]);
    const deletedMs = report.operator?.actions.findLast(({ kind }) => kind === 'delete')?.atMs ?? 0;
    const states = report.nodeHistories?.[1]?.states ?? [];
    expect(states.findLast(({ fromMs }) => fromMs <= deletedMs + 100)?.state).toBe('replica');
    expect(report.strikes[0]?.outcome).toMatch(/^2 pods replaced/);
    expect(roles(report)).toEqual({ 'rfr-a-0': 'rfr-a-1', 'rfr-a-1': 'primary' });
    expect(report.ledger.lostWrites.filter(({ acknowledgedMs }) => acknowledgedMs < deletedMs)).toEqual([]);
  });

  test("in an operator's rolling update, each replaced pod takes the configured startMs to start", () => {
    const report = run(SHOP, [step(20, 'rollingUpdate', 'rfr-a-0', { with: { startMs: 100_000 } })], 400);
    expect(Number(/^2 pods replaced after ([\d.]+) s/.exec(report.strikes[0]?.outcome ?? '')?.[1])).toBeGreaterThan(
      200,
    );
  });

  test('the operator configures replaced sentinels, so that a later failover still works', () => {
    const report = run(SHOP, [step(20, 'rollingUpdate', 'rfs-a-0'), step(230, 'power', 'rfr-a-0')], 260);
    expect(operatorActions(report, 'monitor')).toEqual(
      [2, 1, 0].map((index) => `pointed rfs-a-${index}-new at rfr-a-0`),
    );
    expect(roles(report)['rfr-a-1']).toBe('primary');
    expect(report.unavailableMs).toBeLessThan(10_000);
  });

  test('a new pod becomes a replica only after the killed operator has restarted and acquired its lease', () => {
    const plan = [step(20, 'kill', 'redis-operator', { forMs: 60_000 }), step(21, 'deletePod', 'rfr-a-1')];
    expect(roles(run(SHOP, plan, 79))['rfr-a-1']).toBe('127.0.0.1:6379');
    const report = run(SHOP, plan, 110);
    expect(roles(report)['rfr-a-1']).toBe('rfr-a-0');
    expect(Math.floor((report.operator?.actions[0]?.atMs ?? 0) / 1000)).toBe(95);
  });

  test('after all pods restart, the operator promotes the oldest pod and is blamed for the data loss', () => {
    const plan = [step(20, 'deletePod', 'rfr-a-1'), step(22, 'kill', 'rfr-a-0')];
    const report = run(SHOP, [step(16, 'pause', 'redis-operator', { forMs: 14_000 }), ...plan], 70);
    expect(operatorActions(report, 'promote')).toEqual([
      'promoted rfr-a-0, the oldest reachable pod, because all servers had restarted',
    ]);
    expect(report.ledger.bugs).toBe(0);
    expect(report.ledger.lostWrites[0]?.cause).toContain('redis-operator promoted rfr-a-0');
  });

  test('the operator does nothing while an evicted pod is terminating on a lost node', () => {
    const text = failover(
      'redis: { replicas: 2 }, sentinel: { tolerations: [{ operator: Exists, tolerationSeconds: 0 }] }',
    );
    const report = run(text, [step(20, 'power', 'rfs-a-2'), step(100, 'deletePod', 'rfr-a-1')], 170);
    expect(operatorActions(report, 'wait').at(-1)).toBe('waits: rfs-a-2 is terminating');
    expect(operatorActions(report, 'attach')).toEqual([]);
  });

  test('the operator reapplies customConfig to a restarted server only at its next reconcile pass', () => {
    const text = failover('redis: { replicas: 2, customConfig: ["maxmemory 1gb"] }');
    const get = { with: { argv: ['CONFIG', 'GET', 'maxmemory'] } };
    const plan = [5, 11, 60].map((seconds) => step(seconds, 'command', 'rfr-a-1', get));
    const { strikes } = run(text, [...plan, step(10, 'kill', 'rfr-a-1')], 70);
    expect(strikes.slice(0, 3).map(({ outcome }) => outcome.split(' ')[1])).toEqual(['1073741824', '0', '1073741824']);
  });
});
