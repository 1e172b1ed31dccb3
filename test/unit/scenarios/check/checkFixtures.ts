/** Builds runs, rows and reports without simulating, for tests of what `check` concludes from them. */
import type { CaseOutcome, RowOutcome } from '../../../../scenarios/check/caseRun.ts';
import { type FaultCoverage, checkOutcomeOf } from '../../../../scenarios/check/summary/checkOutcome.ts';
import type { Component, ComponentKind } from '../../../../scenarios/check/components.ts';
import type { FaultCase } from '../../../../scenarios/check/failures.ts';
import type { Finding } from '../../../../scenarios/check/findings/finding.ts';
import { type CheckReport, type CheckRow, rowOf } from '../../../../scenarios/check/table.ts';
import { sentinelTopology } from '../../../../scenarios/authoring/topologies.ts';
import { type LossExtent, measured, notMeasured } from '../../../../sim/model/results/outcome.ts';
import { phrase } from '../../../../sim/base/text/phrase.ts';
import type { Topology } from '../../../../sim/model/topology/topology.ts';

export const faultCaseOf = (
  name: string,
  kinds: readonly ComponentKind[] = ['machine'],
  more: Partial<Component> = {},
): FaultCase => ({
  name,
  failures: kinds.map((kind) => ({
    component: { kind, name: name.split('/')[0] ?? '', machines: [], others: [], processes: [], ...more },
    fault: 'power',
  })),
});

type CaseOutcomeOverrides = Partial<Omit<CaseOutcome, 'outcome'>> & { readonly outcome?: Partial<RowOutcome> };

export const run = ({ outcome, ...given }: CaseOutcomeOverrides = {}): CaseOutcome => ({
  seed: 1,
  availability: 'serves on',
  acknowledged: 1000,
  lost: 0,
  before: { acknowledged: 600, lost: 0 },
  unknown: 0,
  writeOutageMs: 0,
  readOutageMs: 0,
  switches: 0,
  strikes: [],
  problems: [],
  unserved: null,
  primaries: [],
  leftBehind: [],
  ...given,
  outcome: {
    data: measured({ extent: 'none', writes: 0, losses: 0, spanMs: 0, rpoMs: 0, node: null, clients: [] }),
    downtime: measured({ recovery: 'uninterrupted', totalMs: 0 }),
    application: null,
    stranded: [],
    redundancy: measured({ state: 'kept' }),
    restarted: [],
    ...outcome,
  },
});

export const recovering = (totalMs: number, seed = 1) =>
  run({
    seed,
    availability: 'recovers',
    writeOutageMs: totalMs,
    outcome: { downtime: measured({ recovery: 'recovered', totalMs }) },
  });

export const down = (seed = 1) =>
  run({
    seed,
    availability: 'not even repaired',
    writeOutageMs: 30_000,
    outcome: { downtime: measured({ recovery: 'never', sinceMs: 20_000, otherMs: 0 }) },
  });

export const losing = (extent: LossExtent, rpoMs: number | null, lost = 10, seed = 1) =>
  run({
    seed,
    lost,
    outcome: {
      data: measured({ extent, writes: lost, losses: 1, spanMs: rpoMs ?? 20_000, rpoMs, node: 'n1', clients: ['C1'] }),
    },
  });

export const unverified = () =>
  run({ unknown: 600, outcome: { data: notMeasured(phrase('unmeasured.unread', { count: 600, acknowledged: 600 })) } });

export const TOPOLOGY: Topology = sentinelTopology({ replicas: 2, sentinels: 3, quorum: 2, placement: 'beside' });

export const report = (
  rows: readonly CheckRow[],
  {
    topology = TOPOLOGY,
    findings = [],
    ...given
  }: Partial<FaultCoverage> & { topology?: Topology; findings?: readonly Finding[] } = {},
): CheckReport => {
  const count = rows.length + (given.notRun?.length ?? 0);
  const coverage = {
    only: null,
    all: count,
    selected: count,
    notRun: [],
    partlyRun: [],
    unfinishedFindings: [],
    ...given,
  };
  const outcome = checkOutcomeOf({ topology, rows, findings, coverage, withinMs: 30_000, unserved: null });
  return {
    topology: topology.name,
    outcome,
    warnings: [],
    notes: [],
    withinMs: 30_000,
    seeds: { singles: 1, pairs: 0 },
    faults: rows,
  };
};

export const row = (name: string, ...runs: readonly CaseOutcome[]): CheckRow => rowOf(faultCaseOf(name), runs);
