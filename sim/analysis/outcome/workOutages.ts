/** Finds the outages of one application operation, from its failed attempts and the gaps between its successes. */
import { type FailureStreak, GAP_MS, type WorkRecord, mergeFailureStreaks } from '../../applications/workRecord.ts';
import type { Span } from '../../model/results/outcome.ts';
import { LATE_MS, endOf, lengthWithin } from './spans.ts';

/** The events of a run that may have affected an application, regardless of the commands that it sent. */
export interface Circumstances {
  readonly firstStepMs: number;
  /** When the application's process exited permanently, or else when it could last be observed. */
  readonly endMs: number;
  /** The starts and ends of plan steps, the application's crashes and the availability probes' outages, in order. */
  readonly disturbances: readonly Span[];
  /** The periods of simulated time that were skipped, and so did not pass for the application. */
  readonly skipped: readonly Span[];
}

/** Clients are assumed to notice a fault, a crash or an outage within this time. */
const NOTICED_MS = 5000;
/** A delay shorter than this counts as jitter. */
const JITTER_MS = 100;
/**
 * The number of intervals between successes needed to estimate an operation's usual rate. With fewer before the first
 * fault, later intervals are used too.
 */
const GAPS_MIN = 3;

const elapsedMs = ({ skipped }: Circumstances, fromMs: number, toMs: number): number =>
  toMs - fromMs - lengthWithin(skipped, fromMs, toMs);

/**
 * Returns the first time in the period at which a plan step, an application crash or an outage occurred, or undefined.
 */
const disturbedAt = ({ disturbances }: Circumstances, fromMs: number, toMs: number): number | undefined => {
  const found = disturbances.find((span) => span.fromMs <= toMs && endOf(span) >= fromMs);
  return found && Math.max(found.fromMs, fromMs);
};

export interface FailurePeriods {
  /** The periods in which the work failed. The last period has no end if the work still fails. */
  readonly spans: readonly Span[];
  /** The last series of failures, if it is unknown whether that series is over. */
  readonly unsettled?: FailureStreak;
}

export const failurePeriodsOf = ({ successes, setbacks }: WorkRecord, circumstances: Circumstances): FailurePeriods => {
  const series: FailureStreak[] = [];
  for (const setback of setbacks) {
    const last = series.at(-1);
    const isNew = (span: Span): boolean => span.fromMs > (last?.toMs ?? 0) && span.fromMs <= setback.fromMs + JITTER_MS;
    const isSame = last !== undefined && (last.successes === setback.successes || setback.fromMs - last.toMs <= GAP_MS);
    if (!isSame || circumstances.disturbances.some(isNew)) series.push(setback);
    else series[series.length - 1] = mergeFailureStreaks(last, setback);
  }
  const spans = series.map(({ fromMs, toMs, successes: before }): Span => {
    const nextMs = successes[before] ?? Infinity;
    return { fromMs, toMs: nextMs - toMs <= GAP_MS ? nextMs : toMs };
  });
  const last = series.at(-1);
  if (last === undefined) return { spans };
  const endless = { spans: [...spans, { fromMs: last.fromMs, toMs: null }] };
  const sinceMs = elapsedMs(circumstances, last.toMs, circumstances.endMs);
  const isCalm = ({ toMs }: FailureStreak): boolean =>
    disturbedAt(circumstances, toMs - NOTICED_MS, toMs) === undefined;
  if (successes.length === last.successes) {
    if (last.count > 1 && sinceMs <= 2 * last.stepMs + LATE_MS) return endless;
    const hasWaited = last.toMs - last.fromMs > LATE_MS && sinceMs <= LATE_MS;
    return last.count > 1 || hasWaited || isCalm(last) ? { spans, unsettled: last } : { spans };
  }
  if (last.isMixed && last.toMs - last.fromMs > GAP_MS && sinceMs <= 2 * Math.min(last.stepMs, GAP_MS) + JITTER_MS)
    return isCalm(last) ? endless : { spans, unsettled: last };
  // If failures keep recurring without a new fault, a second, slower client may still be failing, so recovery is
  // uncertain.
  const latestMs = circumstances.disturbances.findLast(({ fromMs }) => fromMs <= last.fromMs)?.fromMs ?? 0;
  const since = series.filter(({ toMs }) => toMs >= latestMs);
  const stepMs = since.reduce((most, { fromMs }, at) => Math.max(most, fromMs - (since[at - 1]?.toMs ?? fromMs)), 0);
  const isDue = stepMs > 0 && isCalm(last) && sinceMs <= 2 * stepMs + LATE_MS;
  return isDue ? { spans, unsettled: { ...last, fromMs: since[0]?.fromMs ?? last.fromMs } } : { spans };
};

/** The times at which an operation that measures an application's progress succeeded, overall or on one shard. */
export interface SuccessSeries {
  readonly times: readonly number[];
  /** Returns when the work first met a failure between the success at `index` and `toMs`. */
  troubleAt(index: number, toMs: number): number | undefined;
  /**
   * Returns when another application instance took over the work that this one stopped at `fromMs`. Undefined if
   * another was already doing it.
   */
  takenOverAt(fromMs: number, overdueMs: number): number | undefined;
  /**
   * Whether these are the successes on a single shard. A shard is used irregularly, so a gap counts as an outage only
   * if a request to it failed.
   */
  readonly isShard: boolean;
}

export interface Gaps {
  /** The outages, each with the index of the preceding success. The last has no end if the work has not resumed. */
  readonly spans: readonly (Span & { readonly index: number })[];
  /**
   * Set if it is unclear whether an outage followed the success at `atMs`. `kind` gives the reason:
   * - `notDue`: the observation ended before the operation was due again.
   * - `stopped`: the operation stopped for no known reason.
   * - `paused`: the operation is irregular, and had a long gap that no fault explains.
   */
  readonly doubt?: { readonly kind: 'notDue' | 'stopped' | 'paused'; readonly atMs: number };
  /** A gap between two successes that is longer than this is an outage, even if no fault explains it. */
  readonly overdueMs: number;
}

/** Returns the time-weighted median of the gaps, so that bursty work gets the interval between its bursts. */
const paceOf = (gaps: readonly number[]): number => {
  let leftMs = gaps.reduce((sum, ms) => sum + ms, 0) / 2;
  return gaps.toSorted((left, right) => left - right).find((ms) => (leftMs -= ms) <= 0) ?? 0;
};

/** Returns the lengths of the gaps between successes in undisturbed operation. */
const usualGaps = (times: readonly number[], circumstances: Circumstances): readonly number[] => {
  const gaps = times.slice(1).map((toMs, index) => [times[index] as number, toMs] as const);
  const before = gaps.filter(([, toMs]) => toMs <= circumstances.firstStepMs);
  const usual =
    before.length >= GAPS_MIN ? before : gaps.filter((gap) => disturbedAt(circumstances, ...gap) === undefined);
  if (usual.length > 0) return usual.map((gap) => elapsedMs(circumstances, ...gap));
  // Every gap between successes overlaps a fault or outage, so estimate the usual interval from the gaps that are too
  // short to be outages.
  const short = gaps.map((gap) => elapsedMs(circumstances, ...gap)).filter((ms) => ms <= LATE_MS);
  return short.length >= GAPS_MIN ? short : [];
};

export const gapsOf = (
  { times, troubleAt, takenOverAt, isShard }: SuccessSeries,
  circumstances: Circumstances,
): Gaps => {
  const usual = usualGaps(times, circumstances);
  const longestMs = usual.reduce((most, ms) => Math.max(most, ms), 0);
  // A rare operation may succeed only once before the first fault. The time from that success to the fault is then the
  // only hint of how often the operation runs.
  const beforeMs =
    circumstances.firstStepMs === Infinity ? undefined : times.findLast((atMs) => atMs <= circumstances.firstStepMs);
  const idleMs = beforeMs === undefined ? 0 : elapsedMs(circumstances, beforeMs, circumstances.firstStepMs);
  const paceMs = paceOf([...usual, idleMs]);
  const [lateMs, overdueMs] = [
    paceMs + Math.min(Math.max(paceMs / 2, JITTER_MS), LATE_MS),
    2 * Math.max(longestMs, idleMs) + LATE_MS,
  ];
  const isSteady = usual.every((ms) => longestMs - ms <= Math.max(paceMs / 2, JITTER_MS));
  const spans: Gaps['spans'][number][] = [];
  let paused: Pick<Gaps, 'doubt'> = {};
  for (const [index, lastMs] of times.entries()) {
    const ownMs = times[index + 1];
    if (ownMs !== undefined && (ownMs <= circumstances.firstStepMs || ownMs - lastMs <= lateMs)) continue;
    const nextMs = Math.min(ownMs ?? Infinity, takenOverAt(lastMs, overdueMs) ?? Infinity);
    const toMs = Math.min(nextMs, circumstances.endMs);
    const lengthMs = elapsedMs(circumstances, lastMs, toMs);
    // If the operation never resumed, look for a cause only up to the time at which its next success was due. A fault
    // after that time cannot be the reason why it stopped.
    const dueMs = nextMs === Infinity ? Math.min(toMs, lastMs + longestMs + LATE_MS) : toMs;
    const [troubleMs, disturbedMs] = [
      troubleAt(index, dueMs),
      isShard ? undefined : disturbedAt(circumstances, lastMs, dueMs),
    ];
    const causeMs = Math.min(troubleMs ?? Infinity, disturbedMs ?? Infinity);
    const fromMs = causeMs <= lastMs + paceMs ? causeMs : lastMs;
    if (nextMs !== Infinity) {
      const isLong = causeMs === Infinity ? !isShard && lengthMs > overdueMs : lengthMs > lateMs;
      if (isLong && causeMs === Infinity && !isSteady) paused = { doubt: { kind: 'paused', atMs: lastMs } };
      else if (isLong) spans.push({ fromMs, toMs, index });
      continue;
    }
    const isAfterOutage = lastMs - (spans.at(-1)?.toMs ?? -Infinity) <= longestMs + LATE_MS;
    const isStuck =
      lengthMs > overdueMs ? causeMs !== Infinity || isAfterOutage : troubleMs !== undefined && lengthMs > lateMs;
    if (isStuck) return { spans: [...spans, { fromMs, toMs: null, index }], overdueMs };
    if (lengthMs > overdueMs && !isShard) return { spans, doubt: { kind: 'stopped', atMs: lastMs }, overdueMs };
    if (
      troubleMs !== undefined ||
      (!isShard && lastMs <= circumstances.firstStepMs && circumstances.firstStepMs !== Infinity)
    )
      return { spans, doubt: { kind: 'notDue', atMs: lastMs }, overdueMs };
  }
  return { spans, overdueMs, ...paused };
};
