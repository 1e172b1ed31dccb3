/** Replaces node addresses with node names in human-readable reports. */
import type { RunReport } from '../../../sim/model/report.ts';

const ADDRESS_PATTERN = /\b\d{1,3}(?:\.\d{1,3}){3}:\d{1,5}\b/g;

/** Returns the report with node names instead of addresses. Application output and plan steps are unchanged. */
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
      JSON.stringify(value).replace(ADDRESS_PATTERN, (address) =>
        JSON.stringify(addresses[address] ?? address).slice(1, -1),
      ),
    ) as Value;
  return {
    ...report,
    ...(named({ outcome, failovers, nodes, sentinels, verdicts, failures, failurePhrases }) as Partial<RunReport>),
    ...(explanation?.account && { explanation: { ...explanation, account: named(explanation.account) } }),
  };
};
