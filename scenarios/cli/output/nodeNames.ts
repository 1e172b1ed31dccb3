/** Puts the names of nodes in the place of their addresses, for reports that people read. */
import type { RunReport } from '../../../sim/report.ts';

const PLACE = /\b\d{1,3}(?:\.\d{1,3}){3}:\d{1,5}\b/g;

/** What applications printed, and what the plan asked for, stay as they are. */
export const withNodeNames = (report: RunReport): RunReport => {
  const {
    addresses = {},
    outcome,
    failovers,
    nodes,
    sentinels,
    verdicts,
    failures,
    failurePhrases,
    explanation,
  } = report;
  const named = <Value>(value: Value): Value =>
    JSON.parse(
      JSON.stringify(value).replace(PLACE, (place) => JSON.stringify(addresses[place] ?? place).slice(1, -1)),
    ) as Value;
  return {
    ...report,
    ...(named({ outcome, failovers, nodes, sentinels, verdicts, failures, failurePhrases }) as Partial<RunReport>),
    ...(explanation?.account && { explanation: { ...explanation, account: named(explanation.account) } }),
  };
};
