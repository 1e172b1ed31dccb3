/**
 * Extracts the results of a run that experiments compare, lists what went wrong in it, and decides whether one run is
 * clearly better than another.
 *
 * Invariant: a rerun does not count as an improvement if, unlike the original run, it has a fault that missed its
 * target, writes that could not be read back, or clients that were not served.
 */
import { downtimeLengths, probesLostMs, worstGroup } from '../../analysis/outcome/availability.ts';
import { LATE_MS, lengthWithin } from '../../analysis/outcome/spans.ts';
import type { RunReport } from '../../model/report.ts';
import { independentViolations } from '../../analysis/outcome/violations.ts';
import { SERVED_CHECK } from '../../run/judge.ts';
import { isOneOf } from '../../analysis/story/runHistory.ts';
import type { Harm, RunObservation } from '../../model/results/experiments.ts';

/** The largest fraction of the data loss or downtime that may remain for a change to count as an improvement. */
const REMAINING_FRACTION_MAX = 2 / 3;
/**
 * How many fewer writes a change must lose to count as an improvement, unless it loses none. Smaller differences can be
 * due to timing alone.
 */
const WRITES_MIN = 10;

/** The message codes of plan steps that count as unfinished. A server that is still shutting down may yet lose data. */
const UNFINISHED: readonly string[] = ['strike.terminating'];

export const observe = (report: RunReport): RunObservation => {
  const { traceHash, ledger, outcome, verdicts, strikes, apps = [] } = report;
  const { data, availability, redundancy } = outcome ?? {};
  const isEndless = availability?.downtime.measured === true && availability.downtime.value.recovery === 'never';
  const { outages = [], discarded = [] } = worstGroup(availability?.groups ?? []) ?? {};
  const replicas = redundancy?.measured === true ? redundancy.value : null;
  const missingReplicas = replicas?.state === 'degraded' ? replicas.replicas - replicas.inSync : 0;
  return {
    traceHash,
    acknowledged: ledger.acknowledged,
    lost: ledger.lost,
    isTotalLoss:
      data?.measured === true && (['shard', 'dataset'].includes(data.value.extent) || data.value.isUnsaved === true),
    probesLostMs: availability === undefined ? 0 : probesLostMs(availability),
    unverified: ledger.unknown,
    lossSpanMs: data?.measured === true ? data.value.spanMs : 0,
    downtimeMs: availability === undefined ? null : downtimeLengths(availability).downtimeMs,
    isEndless,
    isOneOutage: outages.length === 1 && lengthWithin(discarded, 0, Infinity) < LATE_MS,
    hasFailover: report.explanation?.steps.some((step) => isOneOf(step, ['promoted'])) === true,
    missingReplicas,
    violated: independentViolations(report).map(({ name }) => name),
    wasServed: !verdicts.some(({ name, verdict }) => name === SERVED_CHECK && verdict === 'violated'),
    misses:
      strikes.filter(
        ({ resolved, refused, phrase }) =>
          resolved === null || refused === true || UNFINISHED.includes(phrase?.code ?? ''),
      ).length + apps.filter(({ silentFromMs }) => silentFromMs !== undefined).length,
  };
};

/**
 * Returns the size of a harm in a run: lost writes, ms of downtime, missing replicas, or 1 for a violated invariant.
 */
export const amountOf = (run: RunObservation, harm: Harm): number => {
  switch (harm.kind) {
    case 'loss':
      return run.lost;
    case 'downtime':
      return run.isEndless ? Infinity : (run.downtimeMs ?? 0);
    case 'redundancy':
      return run.missingReplicas;
    case 'invariant':
      return Number(run.violated.includes(harm.name));
  }
};

/** Returns what went wrong in a run, the most serious first. */
export const harmsIn = (run: RunObservation): readonly Harm[] => {
  const measured: readonly Harm[] = run.isEndless
    ? [{ kind: 'downtime' }, { kind: 'loss' }]
    : [{ kind: 'loss' }, { kind: 'downtime' }];
  return [
    ...measured.slice(0, 1),
    ...run.violated.map((name): Harm => ({ kind: 'invariant', name })),
    ...measured.slice(1),
    { kind: 'redundancy' } as const,
  ].filter((harm) => amountOf(run, harm) >= (harm.kind === 'downtime' ? LATE_MS : 1));
};

/** Whether `after` is smaller than `before` by more than timing differences could explain. */
export const isClearlyLess = ({ kind }: Harm, before: number, after: number): boolean => {
  if (after >= before) return false;
  if (kind === 'downtime') return after <= before * REMAINING_FRACTION_MAX && before - after >= LATE_MS;
  return kind !== 'loss' || after === 0 || (after <= before * REMAINING_FRACTION_MAX && before - after >= WRITES_MIN);
};

/** Returns the harms, such as data loss or downtime, that are clearly larger in `after` than in `before`. */
export const worsened = (before: RunObservation, after: RunObservation): readonly Harm[] =>
  harmsIn(after).filter(
    (harm) =>
      isClearlyLess(harm, amountOf(after, harm), amountOf(before, harm)) ||
      (harm.kind === 'downtime' && amountOf(after, harm) > amountOf(before, harm) + 2 * LATE_MS),
  );

/**
 * Whether `after` can be fairly compared with `before`. It must still serve clients and measure downtime if `before`
 * did, and must have no more writes that could not be read back, and no new endless outage.
 */
export const isComparable = (before: RunObservation, after: RunObservation): boolean =>
  after.unverified <= before.unverified &&
  (after.wasServed || !before.wasServed) &&
  (after.acknowledged > 0 || before.acknowledged === 0) &&
  (after.downtimeMs !== null || before.downtimeMs === null) &&
  (before.isEndless || !after.isEndless);

/**
 * Whether the side effects of a changed setting are small enough to recommend it. `before` is the run without the
 * change, and `after` the run with it. The change may add as much downtime as the period of writes that it saves:
 * saving 10 s of writes justifies 10 s of downtime. Less downtime never justifies a clearly larger loss.
 */
export const isAffordable = (before: RunObservation, after: RunObservation): boolean => {
  const savedMs = before.lost === 0 ? 0 : before.lossSpanMs * (1 - after.lost / before.lost);
  return worsened(before, after).every((harm) => {
    if (harm.kind === 'downtime') return amountOf(after, harm) - amountOf(before, harm) <= savedMs;
    // If `before` had writes that could not be read back, it may have lost more than it counted. In that case, tolerate
    // a brief loss in `after`, such as any failover causes.
    return harm.kind === 'loss' && before.unverified > 0 && after.lossSpanMs <= 2 * LATE_MS;
  });
};
