/** Derives periods without service from a client's writes, and provides arithmetic on time spans. */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { Span } from '../../model/results/outcome.ts';

/**
 * A client that waited longer than this for a reply had no service meanwhile. Availability probes give up after the
 * same time.
 */
export const LATE_MS = 1000;

export interface Attempt {
  readonly sentMs: number;
  /** When the write was acknowledged, or null if it was not acknowledged or was later discarded. */
  readonly servedMs: number | null;
  /** When the write was acknowledged. Set only if it was later discarded. */
  readonly discardedMs?: number;
}

/**
 * Returns the outages in `attempts`, which are in sending order. An outage lasts from the first unserved write to the
 * acknowledgement of the next served write.
 */
export const outagesOf = (attempts: readonly Attempt[], lateMs: number = LATE_MS): readonly Span[] => {
  const spans: Span[] = [];
  let since: number | null = null;
  for (const { sentMs, servedMs } of attempts) {
    if (servedMs === null || servedMs - sentMs > lateMs) since ??= sentMs;
    if (servedMs === null || since === null) continue;
    spans.push({ fromMs: since, toMs: servedMs });
    since = null;
  }
  return since === null ? spans : [...spans, { fromMs: since, toMs: null }];
};

/** The minimum number of attempts needed to estimate a client's usual interval. */
const PACE_COUNT = 5;
/** A client counts as idle during a pause of more than this many of its usual intervals. */
const IDLE_INTERVALS = 5;

/** Returns how long a client may pause between two attempts before it counts as idle. */
const pauseMsOf = (attempts: readonly Attempt[]): number => {
  if (attempts.length < PACE_COUNT) return LATE_MS;
  const intervals = attempts.slice(1).map(({ sentMs }, index) => sentMs - (attempts[index]?.sentMs ?? 0));
  return Math.max(
    LATE_MS,
    IDLE_INTERVALS * (intervals.sort((left, right) => left - right)[intervals.length >> 1] ?? 0),
  );
};

/** Returns each series of discarded writes, with the attempt that follows it unless the client became idle first. */
const discardedSeries = (attempts: readonly Attempt[]): readonly (Span & { readonly next?: Attempt })[] => {
  const series: { readonly fromMs: number; toMs: number; next?: Attempt }[] = [];
  if (attempts.every(({ discardedMs }) => discardedMs === undefined)) return series;
  const pauseMs = pauseMsOf(attempts);
  let open: (typeof series)[number] | null = null;
  for (const attempt of attempts) {
    const { sentMs, discardedMs } = attempt;
    if (open !== null && sentMs - open.toMs > pauseMs) open = null;
    if (discardedMs === undefined) {
      if (open !== null) open.next = attempt;
      open = null;
    } else if (open !== null) open.toMs = discardedMs;
    else series.push((open = { fromMs: sentMs, toMs: discardedMs }));
  }
  return series;
};

/**
 * Returns the span of each series of discarded writes. A series ends when the client becomes idle. If a write waited
 * longer than `LATE_MS` for its reply, it counts only from the reply.
 */
export const discardedSpans = (attempts: readonly Attempt[]): readonly Span[] =>
  discardedSeries(
    attempts.map((attempt) =>
      attempt.discardedMs !== undefined && attempt.discardedMs - attempt.sentMs > LATE_MS
        ? { ...attempt, sentMs: attempt.discardedMs }
        : attempt,
    ),
  ).map(({ fromMs, toMs }) => ({ fromMs, toMs }));

/** Returns the span of each series of discarded writes, extended to the next attempt unless the client became idle. */
export const discardedOutages = (attempts: readonly Attempt[]): readonly Span[] =>
  discardedSeries(attempts).map(({ fromMs, toMs, next }) => ({
    fromMs,
    toMs: Math.max(toMs ?? fromMs, next?.servedMs ?? next?.sentMs ?? 0),
  }));

export const inMs = ([fromMicros, toMicros]: readonly [number, number]): Span => ({
  fromMs: fromMicros / MICROS_PER_MS,
  toMs: toMicros / MICROS_PER_MS,
});

export const endOf = ({ toMs }: Span): number => toMs ?? Infinity;

/** Merges spans into a sorted list without overlaps. */
export const unionOf = (spans: readonly Span[]): readonly Span[] => {
  const union: Span[] = [];
  for (const span of [...spans].sort((left, right) => left.fromMs - right.fromMs)) {
    const last = union.at(-1);
    if (last === undefined || endOf(last) < span.fromMs) union.push(span);
    else if (endOf(span) > endOf(last)) union[union.length - 1] = { fromMs: last.fromMs, toMs: span.toMs };
  }
  return union;
};

/** Returns the parts of the spans that lie after `fromMs`. */
export const after = (spans: readonly Span[], fromMs: number): readonly Span[] =>
  spans.filter((span) => endOf(span) > fromMs).map((span) => ({ ...span, fromMs: Math.max(span.fromMs, fromMs) }));

/** Returns the parts of the spans that lie outside `holes`. */
export const without = (spans: readonly Span[], holes: readonly Span[]): readonly Span[] =>
  holes.reduce(
    (left, hole) =>
      left.flatMap((span) =>
        endOf(hole) <= span.fromMs || endOf(span) <= hole.fromMs
          ? [span]
          : [
              { fromMs: span.fromMs, toMs: hole.fromMs },
              { fromMs: endOf(hole), toMs: span.toMs },
            ].filter((part) => part.fromMs < endOf(part)),
      ),
    spans,
  );

/** Returns the total length of the spans between two times, in whole milliseconds. The spans must not overlap. */
export const lengthWithin = (spans: readonly Span[], fromMs: number, toMs: number): number =>
  Math.ceil(
    spans.reduce((sum, span) => sum + Math.max(0, Math.min(endOf(span), toMs) - Math.max(span.fromMs, fromMs)), 0),
  );

export const covers = (span: Span, atMs: number): boolean => span.fromMs <= atMs && atMs < endOf(span);
