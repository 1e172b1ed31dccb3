/** Checks that a run's default report is short enough, and has none of the internal terms reserved for `--verbose`. */
import stringWidth from 'string-width';
import { runReportText } from '../../scenarios/cli/output/runReport.ts';
import { styleFor } from '../../scenarios/node/io/tables.ts';
import type { ResolvedScenario, RunReport } from '../../sim/index.ts';

const INTERNAL =
  /\b(?:lossy|clog|clockJump|\w+Names|wrongName|(?:slow|stuck|full)Disk|ioError|lyingFsync|tornWrites|undoneRename|bitRot|newAddress|deletePod|rollingUpdate|\w+Slots|\w+Node|moveReplica|no-step-\d|trace hash|Invariants:|Injected:|Scope:|Redundancy:|P\d+\b)|\{\w+[,:|}]|undefined|NaN|story\.|account\./;

/**
 * Returns the ways in which the report is too long, too wide or uses internal terms. Command lines may be any width.
 */
export const readingProblems = (scenario: ResolvedScenario, report: RunReport): readonly string[] => {
  const why = report.causes !== undefined;
  const lines = runReportText(styleFor({}), scenario, report, { why }).split('\n');
  const prose = lines.filter((line) => !line.includes('npx --no -- faultline'));
  return [
    ...(lines.length > (why ? 40 : 30) ? [`${lines.length} lines:\n${lines.join('\n')}`] : []),
    ...prose.filter((line) => stringWidth(line) > 100 || (report.ok && INTERNAL.test(line))),
  ];
};
