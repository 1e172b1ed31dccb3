/** Why something happened: the chain of the run's explanation, a step on each line. The web UI shows the same chain. */
import type { RunExplanation } from '../../../sim/story/step.ts';
import { stepPhrases } from '../../../sim/story/stepWords.ts';
import { whyOf } from '../../../sim/story/why.ts';
import type { ClusterFailoverReport, FailoverReport, RunReport } from '../../../sim/report.ts';
import { say, worded } from '../../node/io/language.ts';
import { type Style, indent, seconds, wrap } from './tables.ts';

const chainLines = (style: Style, { steps }: RunExplanation, chain: readonly number[]): readonly string[] =>
  chain
    .flatMap((index) => steps[index] ?? [])
    .map((step) => {
      const { title, reason } = stepPhrases(step);
      return indent(
        wrap({ ...style, width: style.width - 2 }, `${seconds(step.atMs)}  ${worded(title)} ${worded(reason)}`, 2),
      );
    });

/** What led to the outcome. Empty if nothing went wrong. */
export const whyText = (style: Style, { explanation }: RunReport): string =>
  explanation === undefined || explanation.why.length === 0
    ? ''
    : [style.colours.bold(say`Why`), ...chainLines(style, explanation, explanation.why)].join('\n');

/** The same chain for the short report: one paragraph, without times and reasons. */
export const whyParagraph = (style: Style, { explanation }: RunReport): readonly string[] => {
  const titles = (explanation?.why ?? [])
    .flatMap((index) => explanation?.steps[index] ?? [])
    .map((step) => worded(stepPhrases(step).title).replace(/\.$/, ''));
  return titles.length === 0 ? [] : [wrap(style, `${say`Why`}: ${titles.join(' → ')}`, 2)];
};

/** What led to the result of one failover attempt: its promotion, or what stopped it. */
export const becauseLines = (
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
