/**
 * Formats the chain of events that explains why a failover attempt promoted a replica, or why it failed. The web UI
 * shows the same chain.
 */
import type { RunExplanation } from '../../../sim/model/results/explanation.ts';
import { stepPhrases } from '../../../sim/analysis/story/stepWords.ts';
import { whyOf } from '../../../sim/analysis/story/why.ts';
import type { ClusterFailoverReport, FailoverReport, RunReport } from '../../../sim/model/report.ts';
import { localize } from '../../node/io/language.ts';
import { type Style, indent, seconds, wrap } from '../../node/io/tables.ts';

const chainLines = (style: Style, { steps }: RunExplanation, chain: readonly number[]): readonly string[] =>
  chain
    .flatMap((index) => steps[index] ?? [])
    .map((step) => {
      const { title, reason } = stepPhrases(step);
      return indent(
        wrap({ ...style, width: style.width - 2 }, `${seconds(step.atMs)}  ${localize(title)} ${localize(reason)}`, 2),
      );
    });

export const failoverCauseLines = (
  style: Style,
  { explanation, failovers = [] }: RunReport,
  failover: FailoverReport | ClusterFailoverReport,
): readonly string[] => {
  if (explanation === undefined) return [];
  const { steps } = explanation;
  const leaderOf = (one: typeof failover): string => ('sentinel' in one ? one.sentinel : one.replica);
  const next = failovers.find((other) => other.event > failover.event && leaderOf(other) === leaderOf(failover));
  const own = steps.findLastIndex(
    ({ code, about, atMs }) =>
      RESULTS.test(code) && about[0] === leaderOf(failover) && atMs >= failover.atMs && atMs < (next?.atMs ?? Infinity),
  );
  const promotion = steps.findIndex(({ code, causes }) => code.startsWith('promoted') && causes.includes(own));
  return own < 0 ? [] : chainLines(style, explanation, whyOf(steps, promotion < 0 ? own : promotion)).map(indent);
};

const RESULTS = /^(?:elected|forced|notElected|noGoodReplica|timedOut|leaderLost)/;
