/**
 * What `faultline check --html` puts into its page: the table and all that is needed to run each of its fault cases again. It
 * may be opened from anywhere, so the topology is validated like any, and the rest is read as far as the page shows it.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { validateTopology } from '../../sim/topology/validateTopology.ts';
import type { Topology } from '../../sim/topology/topology.ts';
import type { Finding } from './findings/finding.ts';
import { isCheckDocument } from './isCheckDocument.ts';
import { withOutcomes } from './olderReport.ts';
import type { OpeningLine } from './summary/opening.ts';
import type { CheckReport } from './table.ts';
import { emptyTopology } from '../authoring/unstartedReport.ts';

/** Raised when an older document could no longer be read. */
const CHECK_DOCUMENT_VERSION = 1;

export interface CheckDocument {
  readonly faultlineCheck: number;
  readonly topology: Topology;
  readonly report: CheckReport;
  readonly findings: readonly Finding[];
  /** The table of the fixed files; null: nothing was fixed. */
  readonly mended: CheckReport | null;
  /** The first lines, as the command printed them. If absent, they follow from the other fields. */
  readonly opening?: readonly OpeningLine[];
}

export const checkDocument = (
  topology: Topology,
  report: CheckReport,
  findings: readonly Finding[],
  fixed: CheckReport | null,
): CheckDocument => ({ faultlineCheck: CHECK_DOCUMENT_VERSION, topology, report, findings, mended: fixed });

/** Null where a text is no such document. Throws `ScenarioError` where it says that it is one, and is not. */
export const readCheckDocument = (text: string): CheckDocument | null => {
  if (!isCheckDocument(text)) return null;
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new ScenarioError(said`the check report is truncated`);
  }
  const { faultlineCheck, topology, report, findings, mended, opening } = value as Partial<CheckDocument>;
  if (faultlineCheck !== CHECK_DOCUMENT_VERSION)
    throw new ScenarioError(
      said`check report version ${String(faultlineCheck)} is not supported; this viewer reads version ${CHECK_DOCUMENT_VERSION}`,
    );
  if (!Array.isArray(report?.faults) || !Array.isArray(findings))
    throw new ScenarioError(said`the check report has no results table`);
  const valid = report.cannotStart ? emptyTopology(report.topology) : validateTopology(topology, 'topology');
  return {
    faultlineCheck,
    topology: valid,
    report: withOutcomes(report, valid, findings),
    findings,
    mended: mended === undefined || mended === null ? null : withOutcomes(mended, valid, []),
    ...(Array.isArray(opening) ? { opening } : {}),
  };
};
