/**
 * What an experiment keeps of a run, the harms in it, and whether one run is clearly better than another.
 *
 * Always holds: a run in which a fault missed, writes went unverified or clients were not served shows no gain.
 */
import { downtimeLengths, probesLostMs, worstGroup } from '../outcome/availability.ts';
import { LATE_MS, lengthWithin } from '../outcome/spans.ts';
import type { RunReport } from '../report.ts';
import { ownViolations } from '../outcome/violations.ts';
import { SERVED_CHECK } from '../run/judge.ts';
import { isOneOf } from '../story/course.ts';

/** The results of one run that experiments compare. */
export interface Observation {
  readonly traceHash: string;
  readonly acknowledged: number;
  readonly lost: number;
  /** Whether all data of a primary is lost. */
  readonly isTotalLoss: boolean;
  /** The time in which writes of the availability probes were lost, which the ledger does not count. */
  readonly probesLostMs: number;
  /** Acknowledged writes that could not be read back. */
  readonly unverified: number;
  /** The time from the first lost write to the last. */
  readonly lossSpanMs: number;
  /** The deployment's downtime, or `null` if it was not measured. An endless one counts until the end of the run. */
  readonly downtimeMs: number | null;
  /** Whether the downtime never ended. */
  readonly isEndless: boolean;
  /** Whether the downtime is a single outage in which writes failed, rather than several, or writes that were lost later. */
  readonly isOneOutage: boolean;
  /** Whether a replica was promoted. Absent in reports of earlier versions. */
  readonly hasFailover?: boolean;
  /** Replicas that are down or out of sync at the end. */
  readonly missingReplicas: number;
  /** The violated invariants, except those that only restate the downtime or the missing replicas. */
  readonly violated: readonly string[];
  /** Whether clients were served before the first fault. */
  readonly wasServed: boolean;
  /** Steps of the plan that had no target, were refused or did not finish, and recorded applications that could not continue. */
  readonly misses: number;
}

/** Something that went wrong in a run. */
export type Harm =
  | { readonly kind: 'loss' | 'downtime' | 'redundancy' }
  | { readonly kind: 'invariant'; readonly name: string };

/** A gain leaves at most this share of a harm. */
const LEFT_MAX = 2 / 3;
/** Timing alone moves a loss by a few writes, so a smaller one must vanish. */
const WRITES_MIN = 10;

/** A server that is still shutting down has not yet lost what it will. */
const UNFINISHED: readonly string[] = ['strike.terminating'];

export const observe = (report: RunReport): Observation => {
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
    violated: ownViolations(report).map(({ name }) => name),
    wasServed: !verdicts.some(({ name, verdict }) => name === SERVED_CHECK && verdict === 'violated'),
    misses:
      strikes.filter(
        ({ resolved, refused, phrase }) =>
          resolved === null || refused === true || UNFINISHED.includes(phrase?.code ?? ''),
      ).length + apps.filter(({ silentFromMs }) => silentFromMs !== undefined).length,
  };
};

/** How much of a harm a run has: writes, ms or replicas, and 1 for a violated invariant. */
export const amountOf = (run: Observation, harm: Harm): number => {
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

/** The harms of a run, the gravest first. */
export const harmsIn = (run: Observation): readonly Harm[] => {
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

/** Whether the second amount is smaller by more than a change of timing explains. */
export const isClearlyLess = ({ kind }: Harm, before: number, after: number): boolean => {
  if (after >= before) return false;
  if (kind === 'downtime') return after <= before * LEFT_MAX && before - after >= LATE_MS;
  return kind !== 'loss' || after === 0 || (after <= before * LEFT_MAX && before - after >= WRITES_MIN);
};

/** The harms that the second run clearly has more of. A loss that could not be verified before is not new. */
export const worsened = (before: Observation, after: Observation): readonly Harm[] =>
  harmsIn(after).filter(
    (harm) =>
      isClearlyLess(harm, amountOf(after, harm), amountOf(before, harm)) ||
      (harm.kind === 'downtime' && amountOf(after, harm) > amountOf(before, harm) + 2 * LATE_MS),
  );

/** Whether the second run still serves its clients, and verifies as much as the first. */
export const isComparable = (before: Observation, after: Observation): boolean =>
  after.unverified <= before.unverified &&
  (after.wasServed || !before.wasServed) &&
  (after.acknowledged > 0 || before.acknowledged === 0) &&
  (after.downtimeMs !== null || before.downtimeMs === null) &&
  (before.isEndless || !after.isEndless);

/**
 * Whether a setting may be advised at this price. Rejecting writes is better than losing them, but not for longer than
 * the saved writes took. A shorter downtime is never worth a clearly larger loss.
 */
export const isAffordable = (before: Observation, after: Observation): boolean => {
  const savedMs = before.lost === 0 ? 0 : before.lossSpanMs * (1 - after.lost / before.lost);
  return worsened(before, after).every((harm) => {
    if (harm.kind === 'downtime') return amountOf(after, harm) - amountOf(before, harm) <= savedMs;
    // Any failover can lose the last writes, which a run without one has left unverified.
    return harm.kind === 'loss' && before.unverified > 0 && after.lossSpanMs <= 2 * LATE_MS;
  });
};
