/**
 * Adds the `outcome` fields to a check report from an earlier version, by deriving them from its rows. Values that the
 * old report lacks are marked as not measured.
 */
import {
  type DataLoss,
  type Downtime,
  type Measurement,
  measured,
  notMeasured,
} from '../../sim/model/results/outcome.ts';
import { phrase } from '../../sim/base/text/phrase.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import { FAULT_MS } from './caseScenario.ts';
import { checkOutcomeOf } from './summary/checkOutcome.ts';
import type { Finding } from './findings/finding.ts';
import type { CheckReport, CheckRow } from './table.ts';

export const withOutcomes = (report: CheckReport, topology: Topology, findings: readonly Finding[]): CheckReport => {
  if ('outcome' in (report as object)) return report;
  const faults = report.faults.map(withOutcome);
  const notRun = report.leftOut ?? [];
  const coverage = {
    only: null,
    all: faults.length + notRun.length,
    selected: faults.length + notRun.length,
    notRun,
    partlyRun: [],
    unfinishedFindings: [],
  };
  return {
    ...report,
    faults,
    outcome: checkOutcomeOf({
      topology,
      rows: faults,
      // Findings with `afterMends` describe the fixed deployment, not the one that was checked.
      findings: findings.filter(({ afterMends }) => afterMends !== true),
      coverage,
      withinMs: report.withinMs,
      unserved: report.unserved ?? null,
    }),
  };
};

const withOutcome = (row: CheckRow): CheckRow => {
  const { unknownMax, verdict, availability, outageMs, app } = row;
  const unknown = notMeasured(phrase('unmeasured.older'));
  const data: Measurement<DataLoss> =
    unknownMax > 0 || verdict === 'loses data'
      ? unknown
      : measured({ extent: 'none', writes: 0, losses: 0, spanMs: 0, rpoMs: 0, node: null, clients: [] });
  const downtime: Measurement<Downtime> =
    availability === 'when repaired'
      ? unknown
      : measured(
          availability === 'not even repaired'
            ? { recovery: 'never', sinceMs: FAULT_MS, otherMs: 0 }
            : { recovery: availability === 'serves on' ? 'uninterrupted' : 'recovered', totalMs: outageMs.max },
        );
  return {
    ...row,
    ...(app === undefined ? {} : { app: { ...app, downtime: unknown } }),
    outcome: { data, downtime, application: null, stranded: [], redundancy: unknown, restarted: [] },
  };
};
