/**
 * Finds operations that an application ran regularly until an outage, but not after it. The traffic does not show
 * whether such an operation broke or was simply finished, so the downtime is only marked as not measured.
 */
import { GAP_MS } from '../../applications/workRecord.ts';
import type { Span } from '../../model/results/outcome.ts';
import { LATE_MS, endOf, lengthWithin, without } from './spans.ts';

/** An application's operation counts as regular if it succeeded at least `count` times over at least `ms`. */
const REGULAR = { count: 5, ms: 1000 } as const;
/** An infrequent operation counts as regular if its last two intervals differ by less than this fraction. */
const STEADY = 1 / 4;

/** A period in which an application's regular work was not done. */
interface Pause {
  readonly fromMs: number;
  /** When the work resumed, or null if it never did. */
  readonly toMs: number | null;
  /** The delay after which the work was overdue: twice its usual interval, and at least `LATE_MS`. */
  readonly dueMs: number;
}

const pausesOf = (successes: readonly number[], isAfterOutage: (atMs: number) => boolean): readonly Pause[] => {
  const pauses: Pause[] = [];
  const slow: number[] = [];
  let first = 0;
  let lastDueMs: number | undefined;
  for (const [index, fromMs] of successes.entries()) {
    const toMs = successes[index + 1] ?? null;
    if (toMs !== null && toMs - fromMs <= GAP_MS) continue;
    const [count, spanMs] = [index - first + 1, fromMs - (successes[first] ?? 0)];
    const [before = 0, last = 0] = slow.slice(-2);
    const isFast = count >= REGULAR.count && spanMs >= REGULAR.ms;
    const intervalMs = isFast ? spanMs / (count - 1) : Math.abs(before - last) < last * STEADY ? last : null;
    // A final success right after an outage may be just a queued call that was sent late. Expect the operation to recur
    // within the last deadline that is known.
    const earlierMs = toMs === null && isAfterOutage(fromMs) ? lastDueMs : undefined;
    const dueMs = intervalMs === null ? earlierMs : Math.max(2 * intervalMs, LATE_MS);
    if (dueMs !== undefined && (toMs ?? Infinity) - fromMs > dueMs) pauses.push({ fromMs, toMs, dueMs });
    if (toMs !== null) slow.push(toMs - fromMs);
    first = index + 1;
    lastDueMs = dueMs ?? lastDueMs;
  }
  return pauses;
};

export interface Overdue {
  /** The start of the outage at which the work stopped. */
  readonly outageMs: number;
  /** When the work resumed, or null if it never did. */
  readonly resumedMs: number | null;
}

/**
 * Finds the first outage after which regular work resumed late or never. `idle` lists the periods in which the work was
 * impossible, and `untilMs` is the end of the application's activity.
 */
export const overdueOf = (
  successes: readonly number[],
  outages: readonly Span[],
  idle: readonly Span[],
  untilMs: number,
): Overdue | undefined => {
  const outageAt = (atMs: number, dueMs: number): Span | undefined =>
    outages.find((span) => span.fromMs <= atMs + dueMs && atMs < endOf(span) + LATE_MS);
  const pauses = pausesOf(successes, (atMs) => outageAt(atMs, 0) !== undefined);
  // Work that also pauses without an outage, such as work under a contended lock, does not count as late.
  const isSteady = pauses.every(({ fromMs, toMs, dueMs }) => toMs === null || outageAt(fromMs, dueMs) !== undefined);
  for (const { fromMs, toMs, dueMs } of pauses) {
    const outage = outageAt(fromMs, dueMs);
    if (outage === undefined || (toMs !== null && !isSteady)) continue;
    const missed = without([{ fromMs: Math.max(fromMs, outage.fromMs), toMs }], idle);
    if (lengthWithin(missed, 0, untilMs) > Math.max(dueMs, toMs === null ? GAP_MS : 0))
      return { outageMs: outage.fromMs, resumedMs: toMs };
  }
  return undefined;
};
