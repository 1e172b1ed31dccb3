/** Describes a run that has failed by a requirement, a bound or another expectation, rather than by an invariant. */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { worstGroup } from '../../../sim/analysis/outcome/availability.ts';
import { LATE_MS, endOf } from '../../../sim/analysis/outcome/spans.ts';
import type { BoundReport, RunReport } from '../../../sim/model/report.ts';
import type { Span } from '../../../sim/model/results/outcome.ts';
import { isWithin } from '../../../sim/run/judge.ts';
import { duration } from '../../../sim/base/text/formatValues.ts';
import { type Phrase, joinMessages } from '../../../sim/base/text/phrase.ts';
import type { Evidence } from './evidence.ts';

const EVENTS_MAX = 8;

type Judgeable = Pick<RunReport, 'bounds' | 'outcome'>;

const brokenBound = ({ bounds = [] }: Judgeable): BoundReport | undefined => bounds.find((bound) => !isWithin(bound));

/** Returns the first broken bound with its figures, as in `Downtime 4.2 s, limit 2 s`, or null if there is none. */
export const brokenLimit = (report: Judgeable): Phrase | null => {
  const bound = brokenBound(report);
  if (bound === undefined) return null;
  const { name, what, value, min, max } = bound;
  const isAbove = value > (max ?? Infinity);
  const figure = (amount: number): Phrase | number => (name.endsWith('Ms') ? duration(amount) : amount);
  const values = { what, value: figure(value), limit: figure((isAbove ? max : min) ?? 0) };
  if (name !== 'downtimeMs' || !isAbove) return { code: isAbove ? 'unmet.above' : 'unmet.below', values };
  const { downtime } = report.outcome?.availability ?? {};
  return {
    code: downtime?.measured === true && downtime.value.recovery === 'never' ? 'unmet.endless' : 'unmet.downtime',
    values,
  };
};

const longestOutage = ({ outcome }: RunReport): Span | undefined =>
  worstGroup(outcome?.availability.groups ?? [])?.outages.toSorted(
    (left, right) => endOf(right) - right.fromMs - (endOf(left) - left.fromMs),
  )[0];

/** Returns the run's most important events as evidence. For a bound on downtime, they are those of the longest outage. */
export const evidenceOfUnmet = (report: RunReport): Evidence => {
  const { explanation, failures, failurePhrases = failures, nodes } = report;
  const outage = brokenBound(report)?.name === 'downtimeMs' ? longestOutage(report) : undefined;
  const events = (explanation?.account?.events ?? [])
    .filter(({ atMs }) => outage === undefined || (atMs >= outage.fromMs - LATE_MS && atMs <= endOf(outage) + 1))
    .toSorted((left, right) => right.rank - left.rank)
    .slice(0, EVENTS_MAX)
    .sort((left, right) => left.step - right.step);
  const servers = nodes.map(({ name }) => name);
  const items = events.map(({ atMs, step, phrase: what }) => {
    const { about = [] } = explanation?.steps[step] ?? {};
    return { at: Math.round(atMs * MICROS_PER_MS), node: about[0] ?? servers[0] ?? '', what, arrow: null };
  });
  return {
    kind: 'unmet',
    key: 'unmet',
    isFailure: true,
    title: brokenLimit(report) ?? { code: 'unmet.other', values: {} },
    finding: joinMessages(failurePhrases),
    reasons: (explanation?.account?.reasons ?? []).map(({ phrase }) => phrase),
    at: items.at(-1)?.at ?? null,
    nodes: [...new Set(items.map(({ node }) => node))],
    items,
  };
};
