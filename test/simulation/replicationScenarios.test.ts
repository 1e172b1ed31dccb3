/** Checks that each built-in replication scenario meets its expectations, and that its metrics show what it teaches. */
import { describe, expect, test } from 'vitest';
import {
  type ExpandedScenario,
  type ResolvedScenario,
  type RunReport,
  type TraceRecord,
  runScenario,
} from '../../sim/index.ts';
import { cachedRuns, testEveryScenario } from './everyScenario.ts';
import { listedScenario, resolvedScenario, safetyProblems } from './resolvedScenario.ts';
import { fewerInCi } from '../support/tiers.ts';

const SEEDS = fewerInCi([1, 2, 3]);

const run = cachedRuns();
const reports = (name: string): readonly RunReport[] => SEEDS.map((seed) => run(name, seed));
const changed = (name: string, change: (scenario: ExpandedScenario) => ResolvedScenario): readonly RunReport[] =>
  SEEDS.map((seed) => runScenario(change(listedScenario(name)), seed));

const outcomeOf = (report: RunReport, kind: string): readonly string[] =>
  report.strikes.filter((step) => step.entry.do === kind).map((step) => step.outcome);

testEveryScenario(/^replication\/(?!chaos)/, SEEDS, run);

describe('wait-and-still-lost', () => {
  test('writes confirmed by WAIT 1 can be lost, and the loss is expected and explained', () => {
    for (const report of reports('replication/wait-and-still-lost')) {
      const { ledger } = report;
      expect(ledger.waited.lost).toBeGreaterThan(100);
      expect(ledger.waited.acknowledged).toBeGreaterThan(ledger.waited.lost);
      const waited = ledger.lostWrites.filter((write) => (write.acknowledgedBy ?? 0) >= 1);
      expect(waited.length).toBe(ledger.waited.lost);
      for (const { permitted, chain } of waited) {
        expect(permitted).toBe(true);
        // The explanation covers the loss of both copies: the primary's and the replica's.
        expect(new Set(chain.map((step) => step.node)).size).toBeGreaterThanOrEqual(2);
      }
    }
  });

  test('WAIT 2 confirms almost none of the writes that are later lost', () => {
    const cautious = (scenario: ResolvedScenario): ResolvedScenario => ({
      ...scenario,
      workload: {
        ...scenario.workload,
        clients: scenario.workload.clients.map((client) => ({ ...client, wait: { replicas: 2, timeoutMs: 50 } })),
      },
    });
    for (const { ledger } of changed('replication/wait-and-still-lost', cautious)) {
      expect(ledger.lost).toBeGreaterThan(100);
      expect(ledger.waited.acknowledged).toBeGreaterThan(100);
      // One write of each client may have been on its way to the second replica when the link was cut.
      expect(ledger.waited.lost).toBeLessThanOrEqual(3);
    }
  });
});

describe('min-replicas', () => {
  test("min-replicas-to-write cuts an isolated primary's lost writes to under a third", () => {
    const bounded = reports('replication/min-replicas');
    const unbounded = reports('replication/primary-isolated');
    bounded.forEach((report, index) => {
      expect(outcomeOf(report, 'command')).toEqual(['OK']);
      expect(report.ledger.lost * 3).toBeLessThan(unbounded[index]?.ledger.lost ?? 0);
    });
  });

  test('a larger min-replicas-max-lag loses more writes', () => {
    const withLag =
      (lag: string) =>
      (scenario: ExpandedScenario): ResolvedScenario => ({
        ...scenario,
        plan: scenario.plan.map((entry) =>
          entry.do === 'command'
            ? { ...entry, with: { argv: ['CONFIG', 'SET', 'min-replicas-to-write', '1', 'min-replicas-max-lag', lag] } }
            : entry,
        ),
      });
    const [short, long] = ['1', '8'].map((lag) =>
      changed('replication/min-replicas', withLag(lag)).map(({ ledger }) => ledger.lost),
    );
    for (const lost of short ?? []) expect(lost).toBeLessThanOrEqual(30);
    for (const lost of long ?? []) {
      expect(lost).toBeGreaterThanOrEqual(70);
      expect(lost).toBeLessThanOrEqual(100);
    }
  });
});

describe('slow-replica', () => {
  test.each([
    ['dropped', 1, 0],
    ['resumes', 0, 1],
  ])(
    'in slow-replica-%s, the disconnected replica needs %i full syncs and %i partial resyncs',
    (name, full, partial) => {
      let dropped = 0;
      const sink = {
        record: ({ detail }: TraceRecord): void => {
          const note = detail?.['note'] as { kind?: string; event?: string } | undefined;
          if (note?.kind === 'replica' && note.event === 'dropped') dropped++;
        },
      };
      const report = runScenario(resolvedScenario(`replication/slow-replica-${name}`), 1, { sink });
      expect(outcomeOf(report, 'command')).toEqual(['OK', 'OK']);
      expect(report.syncs).toEqual({ full: 2 + full, partialOk: partial, partialRefused: full });
      expect(dropped).toBe(1);
    },
  );

  test('a paused replica stays connected if its output buffer limit is large enough', () => {
    const { plan, ...rest } = listedScenario('replication/slow-replica-dropped');
    const { syncs } = runScenario(
      { ...rest, plan: plan.filter((entry) => entry.do === 'pause'), expects: { verdicts: {} } },
      1,
    );
    expect(syncs).toEqual({ full: 2, partialOk: 0, partialRefused: 0 });
  });
});

describe('promotions', () => {
  test.each([
    ['replication/promotion-keeps-partial-sync', 1, 2],
    ['replication/chained-subtree', 2, 3],
    ['replication/manual-failover', 2, 2],
  ])('%s has %i partial resyncs, and only its %i initial full syncs', (name, partialOk, full) => {
    for (const report of reports(name)) {
      expect(report.syncs).toEqual({ full, partialOk, partialRefused: 0 });
    }
  });

  test('promoting the lagging replica forces the other replica into a full sync', () => {
    const wrong = (scenario: ExpandedScenario): ResolvedScenario => ({
      ...scenario,
      expects: { verdicts: {} },
      plan: scenario.plan.map((entry) =>
        entry.do === 'promote' ? { ...entry, target: 'the least advanced replica' } : entry,
      ),
    });
    const runs = changed('replication/promotion-keeps-partial-sync', wrong);
    for (const report of runs) expect(safetyProblems(report)).toEqual([]);
    // The extra full sync happens only if the promoted replica was behind at the power loss.
    for (const { ledger, syncs } of runs) expect(syncs.full).toBe(ledger.lost > 0 ? 3 : 2);
  });

  test('the new primary of a manual failover is one of the replicas', () => {
    for (const report of reports('replication/manual-failover')) {
      const primary = report.nodes.filter((node) => node.role === 'primary').map((node) => node.name);
      expect(primary.length).toBe(1);
      expect(primary[0]).toMatch(/^redis-replica-/);
      expect(report.ledger.lost).toBe(0);
    }
  });
});

describe('stale-replica-reads', () => {
  test('reads from a replica are very stale only when its link has added latency', () => {
    const quiet = changed('replication/stale-replica-reads', (scenario) => ({ ...scenario, plan: [] }));
    reports('replication/stale-replica-reads').forEach((report, index) => {
      const { staleness } = report;
      expect(staleness.reads).toBeGreaterThan(1500);
      expect(staleness.stale).toBeGreaterThan(200);
      expect(staleness.medianMs).toBeGreaterThan(1500);
      // Without the latency, the only stale reads come from replicas that have not finished their first sync.
      expect(quiet[index]?.staleness.maxMs).toBeLessThan(1500);
      expect(report.verdicts.find(({ name }) => name === 'fresh-reads')?.detail).toMatch(/^R1 read register:C1:/);
    });
  });

  test('reads from the primary are never stale', () => {
    const atPrimary = (scenario: ResolvedScenario): ResolvedScenario => ({
      ...scenario,
      expects: { verdicts: { 'fresh-reads': 'holds' } },
      workload: {
        ...scenario.workload,
        clients: scenario.workload.clients.map(({ name, zone, kind, operationsPerSecond, timeoutMs }) => ({
          name,
          zone,
          kind,
          operationsPerSecond,
          timeoutMs,
          server: 'redis-main:6379',
        })),
      },
    });
    for (const report of changed('replication/stale-replica-reads', atPrimary)) {
      expect(report.failures).toEqual([]);
      expect(report.staleness).toMatchObject({ stale: 0, maxMs: 0, medianMs: 0 });
    }
  });
});

describe("limits in a scenario's expectations", () => {
  test('the report names each metric that is outside its expected range', () => {
    const scenario = resolvedScenario('replication/wait-and-still-lost');
    const report = runScenario(
      {
        ...scenario,
        expects: {
          verdicts: { 'fresh-reads': 'holds' },
          waitedLost: { max: 1 },
          fullSyncs: { max: 1 },
          staleMs: { min: 1 },
        },
      },
      1,
    );
    expect(report.ok).toBe(false);
    expect(report.failures.map((line) => line.split(':')[0])).toEqual([
      'fresh-reads',
      'lost writes acknowledged by WAIT',
      'full syncs',
      'maximum staleness ms',
    ]);
  });
});
