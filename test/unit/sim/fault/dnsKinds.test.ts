/** Tests DNS faults, using a replica that must resolve its primary's name after losing its link. */
import { describe, expect, test } from 'vitest';
import type { PlanEntry } from '../../../../sim/index.ts';
import { END_MS, FAULT_MS, type FaultRun, runFault } from '../../../support/sim/faultWorld.ts';

const RESET_AT_MS = FAULT_MS + 100;
const RESET: PlanEntry = { when: { atMs: RESET_AT_MS }, do: 'reset', target: 'redis-replica-1' };

/** Returns the time in ms from the connection reset until the replica has reconnected, or null if it never does. */
const reconnected = ({ records }: FaultRun): number | null => {
  const note = records.find(({ at, kind, node, detail }) => {
    const said = detail?.['note'] as { readonly kind?: string; readonly state?: string } | undefined;
    return (
      kind === 'note' &&
      node === 'redis-replica-1' &&
      at > RESET_AT_MS * 1000 &&
      said?.kind === 'sync' &&
      said.state === 'connected'
    );
  });
  return note === undefined ? null : note.at / 1000 - RESET_AT_MS;
};

const during = (entry: Omit<PlanEntry, 'when'>): FaultRun => runFault([{ when: { atMs: FAULT_MS }, ...entry }, RESET]);

test('without a DNS fault, a replica reconnects within 1.5 s of a reset', () =>
  expect(reconnected(runFault([RESET]))).toBeLessThan(1500));

test('a DNS outage prevents a replica from reconnecting until it ends', () => {
  expect(reconnected(during({ do: 'silentNames', forMs: 6000 }))).toBeGreaterThan(5800);
  expect(reconnected(during({ do: 'silentNames' }))).toBeGreaterThan(END_MS - RESET_AT_MS - 1);
});

test("slowNames delays a replica's reconnection by the added DNS latency", () => {
  const waited = reconnected(during({ do: 'slowNames', forMs: 6000, with: { delayMs: 2000 } }));
  expect(waited).toBeGreaterThan(2000);
  expect(waited).toBeLessThan(4000);
});

describe('wrongName', () => {
  test("a replica cannot reconnect while a DNS fault makes its primary's name unresolvable", () => {
    const run = during({ do: 'wrongName', forMs: 4000, with: { name: 'redis-main' } });
    expect(run.strike.outcome).toBe('redis-main does not resolve');
    expect(reconnected(run)).toBeGreaterThan(3800);
    expect(run.report.failures).toEqual([]);
  });

  test('a wrong DNS record for the primary makes a replica connect to another machine', () => {
    const run = during({ do: 'wrongName', forMs: 4000, with: { name: 'redis-main', to: 'redis-replica-2' } });
    expect(run.strike.outcome).toBe('redis-main resolves to redis-replica-2 (10.0.0.12)');
    const asked = run
      .between(RESET_AT_MS, FAULT_MS + 4000, 'syn')
      .map(({ node, detail }) => `${String(detail?.['from'])} ${node}`);
    expect(asked).toContain('redis-replica-1 machine/redis-replica-2');
  });
});
