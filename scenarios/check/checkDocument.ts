/**
 * The data that `faultline check --html` embeds in its report: the results table and everything needed to rerun each
 * fault case. It is untrusted, so its topology is validated, and the rest is read only as far as it is displayed.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import type { Phrase } from '../../engine/core/message.ts';
import { said } from '../../engine/core/said.ts';
import { validateTopology } from '../../sim/model/topology/validateTopology.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import type { Finding } from './findings/finding.ts';
import { isCheckDocument } from './isCheckDocument.ts';
import { upgradeCheck } from './upgradeCheck.ts';
import type { OpeningLine } from './summary/opening.ts';
import type { CheckReport } from './table.ts';
import { emptyTopology } from './unstartedReport.ts';

/** The version of the document format. It is raised when older documents can no longer be read. */
const CHECK_DOCUMENT_VERSION = 1;

export interface CheckDocument {
  readonly faultlineCheck: number;
  readonly topology: Topology;
  readonly report: CheckReport;
  readonly findings: readonly Finding[];
  /** The report for the fixed files, or null if nothing was fixed. */
  readonly mended: CheckReport | null;
  /**
   * The opening lines of the report, as the command printed them. If absent, they are derived from the other fields.
   */
  readonly opening?: readonly OpeningLine[];
  /** The name of the group of servers, if the files have several. `others` has the documents of the rest. */
  readonly group?: string;
  readonly others?: readonly CheckDocument[];
  /**
   * Present in the outer document if the web UI made the check. Its messages say what a stop left undone, which files
   * were not read, and what was assumed about the others.
   */
  readonly inBrowser?: Readonly<Record<'stopped' | 'leftOut' | 'assumed', readonly Phrase[]>>;
}

/** Names what was checked: the files, and the group of servers if they have several. */
export const checkTitle = ({ topology }: CheckReport, group: string | undefined): string =>
  group === undefined ? topology : `${topology} (${group})`;

export const checkDocument = (
  topology: Topology,
  report: CheckReport,
  findings: readonly Finding[],
  fixed: CheckReport | null,
): CheckDocument => ({ faultlineCheck: CHECK_DOCUMENT_VERSION, topology, report, findings, mended: fixed });

/** Parses a check document. Returns null for other text, and throws `ScenarioError` for an invalid document. */
export const readCheckDocument = (text: string): CheckDocument | null => {
  if (!isCheckDocument(text)) return null;
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new ScenarioError(said`the check report is truncated`);
  }
  const { others, inBrowser } = value as Partial<CheckDocument>;
  return {
    ...readGroup(value),
    ...(Array.isArray(others) && { others: others.map(readGroup) }),
    ...(inBrowser && {
      inBrowser: {
        stopped: phrasesIn(inBrowser.stopped),
        leftOut: phrasesIn(inBrowser.leftOut),
        assumed: phrasesIn(inBrowser.assumed),
      },
    }),
  };
};

const phrasesIn = (list: unknown): readonly Phrase[] =>
  Array.isArray(list)
    ? (list as readonly (Phrase | null)[]).filter((one): one is Phrase => typeof one?.code === 'string' && !!one.values)
    : [];

const readGroup = (value: unknown): CheckDocument => {
  const { faultlineCheck, topology, report, findings, mended, opening, group } = Object(
    value,
  ) as Partial<CheckDocument>;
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
    ...upgradeCheck(valid, report, findings),
    mended: mended === undefined || mended === null ? null : upgradeCheck(valid, mended).report,
    ...(Array.isArray(opening) ? { opening } : {}),
    ...(typeof group === 'string' && { group }),
  };
};
