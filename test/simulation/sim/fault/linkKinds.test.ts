/** Tests network faults in a plan: which traffic stops or slows down, and which is unaffected. */
import { describe, expect, test } from 'vitest';
import { END_MS, FAULT_MS, completed, runFault } from '../../../support/sim/faultWorld.ts';

const FOR_MS = 3000;
const DURING = [FAULT_MS, FAULT_MS + FOR_MS] as const;
const BEFORE = [FAULT_MS - FOR_MS, FAULT_MS] as const;

describe('partition', () => {
  test('the partition group "the others" contains every unnamed machine, including clients', () => {
    const run = runFault({ do: 'partition', forMs: FOR_MS, with: { groups: [['redis-main', 'C1'], ['the others']] } });
    expect(run.strike.resolved).toBe('redis-main C1 | redis-replica-1 redis-replica-2 C2 C3 P1 operator');
    expect(completed(run, 'C1', ...DURING)).toBeGreaterThan(20);
    expect(completed(run, 'C2', ...DURING)).toBe(0);
    expect(completed(run, 'C2', END_MS - 2000, END_MS)).toBeGreaterThan(10);
  });

  test('a machine that matches two partition groups belongs to the first', () => {
    const run = runFault({
      do: 'partition',
      forMs: FOR_MS,
      with: { groups: [['the primary'], ['redis-main', 'redis-replica-1']] },
    });
    expect(run.strike.resolved).toBe('redis-main | redis-replica-1');
  });

  test('in a one-way partition, requests are executed but their replies do not arrive', () => {
    const run = runFault({
      do: 'partition',
      forMs: FOR_MS,
      with: { groups: [['redis-main'], ['C1', 'C2', 'C3', 'P1']], oneWay: true },
    });
    expect(completed(run, 'C1', ...DURING)).toBe(0);
    expect(run.report.ledger.unacknowledgedEffective).toBeGreaterThan(0);
    expect(run.report.ledger.lost).toBe(0);
  });

  test('a three-way partition separates its groups, and does not affect unnamed machines', () => {
    const run = runFault({
      do: 'partition',
      forMs: FOR_MS,
      with: { groups: [['redis-main'], ['redis-replica-1'], ['redis-replica-2', 'C1']] },
    });
    expect(completed(run, 'C1', ...DURING)).toBe(0);
    expect(completed(run, 'C2', ...DURING)).toBeGreaterThan(20);
  });
});

test("the clog fault adds latency in both directions, and only to the target machine's connections", () => {
  const run = runFault({ do: 'clog', target: 'C1', forMs: FOR_MS, with: { delayMs: 200 } });
  const latencies = run
    .between(...DURING, 'complete')
    .filter(({ node }) => node === 'C1')
    .map(({ at, detail }) => (at - Number(detail?.['invokedAt'])) / 1000);
  expect(Math.min(...latencies.slice(1))).toBeGreaterThanOrEqual(400);
  expect(completed(run, 'C2', ...DURING)).toBeGreaterThan(20);
});

test('jitter varies the latency, by at most upToMs in each direction', () => {
  const run = runFault({ do: 'jitter', target: 'C1', forMs: FOR_MS, with: { upToMs: 200 } });
  const latencies = run
    .between(...DURING, 'complete')
    .filter(({ node }) => node === 'C1')
    .slice(1)
    .map(({ at, detail }) => (at - Number(detail?.['invokedAt'])) / 1000);
  expect(new Set(latencies.map((ms) => Math.round(ms / 10))).size).toBeGreaterThan(5);
  expect(Math.max(...latencies)).toBeLessThan(2 * 200 + 10);
});

test("lossy drops segments only on the target's links", () => {
  const run = runFault({ do: 'lossy', target: 'C1', forMs: FOR_MS, with: { percent: 50 } });
  const lost = run.between(...DURING, 'drop').filter(({ detail }) => detail?.['reason'] === 'lost');
  expect(lost.length).toBeGreaterThan(5);
  for (const { node, detail } of lost)
    expect([node, String(detail?.['to'])].some((name) => name.startsWith('C1'))).toBe(true);
  expect(run.between(...BEFORE, 'drop')).toEqual([]);
});

test('a reply is delayed while a bandwidth-limited link is busy', () => {
  const latency = (bytesPerSecond: number): number => {
    const run = runFault({ do: 'bandwidth', target: 'C1', forMs: FOR_MS, with: { bytesPerSecond } });
    const times = run
      .between(...DURING, 'complete')
      .filter(({ node }) => node === 'C1')
      .slice(1, 4)
      .map(({ at, detail }) => (at - Number(detail?.['invokedAt'])) / 1000);
    return Math.min(...times);
  };
  // A request of about 40 bytes and a 4-byte reply take over 30 ms at 1000 bytes per second.
  expect(latency(1000)).toBeGreaterThan(30);
  expect(latency(1_000_000)).toBeLessThan(5);
});

describe('reset', () => {
  test("reset closes the target's connection, and the client reconnects", () => {
    const run = runFault({ do: 'reset', target: 'C1' });
    expect(run.strike.outcome).toBe('1 connection reset');
    expect(
      run.between(FAULT_MS, FAULT_MS + 2000, 'syn').filter(({ detail }) => String(detail?.['from']).startsWith('C1')),
    ).toHaveLength(1);
    expect(completed(run, 'C1', FAULT_MS + 2000, END_MS)).toBeGreaterThan(40);
  });

  test('reset with from and to closes only the connections between those two nodes', () => {
    const run = runFault({ do: 'reset', with: { from: 'the primary', to: 'redis-replica-1' } });
    expect(run.strike.outcome).toBe('1 connection reset');
    expect(run.report.syncs.partialOk).toBe(1);
  });
});
