/**
 * Turns a check report and its findings from an earlier release into today's. Missing fields are derived from the
 * others, and values that cannot be derived are marked as not measured.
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
import type { FailureFault } from './failures.ts';
import { checkOutcomeOf } from './summary/checkOutcome.ts';
import type { Finding } from './findings/finding.ts';
import type { CheckReport, CheckRow, RowFailure } from './table.ts';
import { said } from '../../engine/core/said.ts';

/** `afterMends` marks a problem that appeared only once the other fixes had been applied. */
export interface StoredFinding extends Finding {
  readonly afterMends?: boolean;
}

export interface UpgradedCheck {
  readonly report: CheckReport;
  readonly findings: readonly Finding[];
}

export const upgradeCheck = (
  topology: Topology,
  report: CheckReport,
  stored: readonly StoredFinding[] = [],
): UpgradedCheck => {
  const all = stored.map(({ afterMends, ...finding }) => ({
    isLater: afterMends === true,
    finding: withDiff(finding),
  }));
  const own = withFirst(all.flatMap(({ isLater, finding }) => (isLater ? [] : [finding])));
  const later = all.flatMap(({ isLater, finding }) => (isLater ? [asAdvisory(finding)] : []));
  return {
    report: withOutcomes({ ...report, faults: report.faults.map(withFailures) }, topology, own),
    findings: [...own, ...later],
  };
};

/** Gives a fix that has no diff a list of its new lines. */
const withDiff = (finding: Finding): Finding => {
  const { mend } = finding;
  if (!Array.isArray(mend?.edits) || mend.diff !== undefined || mend.decision !== undefined) return finding;
  const lines = mend.edits.map(({ file, line, text, indent = 0 }) => `${file}:${line}: ${' '.repeat(indent)}${text}`);
  return { ...finding, mend: { ...mend, diff: lines.join('\n') } };
};

/** Marks the most severe finding as the first to fix, in a report whose fixes have no decisions. */
const withFirst = (findings: readonly Finding[]): readonly Finding[] => {
  if (findings.every(({ mend }) => !mend || mend.decision !== undefined)) return findings;
  const first = findings.find(({ isAdvisory }) => isAdvisory !== true);
  return findings.map((one) =>
    one === first ? { ...one, first: one.mend?.verified === true ? { helps: one.proof?.failure } : {} } : one,
  );
};

/** Describes a problem of the fixed files so that it is not taken for one of the files that were checked. */
const asAdvisory = ({ covers: _covers, ...finding }: Finding): Finding => {
  const says = said`Not in your files, but after the fixes above: ${finding.phrases?.[finding.says] ?? finding.says}`;
  return {
    ...finding,
    id: `after-fixes/${finding.id}`,
    isAdvisory: true,
    says: String(says),
    phrases: { ...finding.phrases, [String(says)]: { code: says.code, values: says.values } },
  };
};

/** Releases up to 1.0 recorded the faults of a row only in names, such as `a - b/partition + c/kill`. */
const withFailures = (row: CheckRow): CheckRow => {
  if ('failures' in (row as object)) return row;
  const [names, faults] = [row.cell.split(' + '), row.fault.split(' + ')];
  const failures = row.kinds.map((kind, index): RowFailure => {
    const component = (names[index] ?? '').replace(/\/[^/]*$/, '');
    const [one = '', other = ''] = component.split(' - ');
    return {
      component,
      kind,
      fault: (faults[index] ?? '') as FailureFault,
      ...(kind === 'links' && { ends: [one, other] }),
    };
  });
  return { ...row, failures };
};

const withOutcomes = (report: CheckReport, topology: Topology, findings: readonly Finding[]): CheckReport => {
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
      findings,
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
