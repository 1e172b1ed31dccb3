/** Periods without service: how they follow from a client's writes, and their sums. */
import type { Span } from './outcome.ts';

/**
 * A client that waited longer than this for a reply had no service meanwhile. Availability probes give up after the
 * same time.
 */
export const LATE_MS = 1000;

export interface Attempt {
  readonly sentMs: number;
  /** When it was acknowledged; null if it was not, or if it was discarded later. */
  readonly servedMs: number | null;
  /** When it was acknowledged, if it was discarded later. */
  readonly discardedMs?: number;
}

/**
 * An outage lasts from the first write that was not served to the acknowledgement of the next one that was. `attempts`
 * are in the order of sending.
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

/** From the first to the last of each series of discarded writes. A pause of more than `LATE_MS` ends a series. */
export const discardedSpans = (attempts: readonly Attempt[]): readonly Span[] => {
  const spans: { readonly fromMs: number; toMs: number }[] = [];
  let open: (typeof spans)[number] | null = null;
  for (const { sentMs, discardedMs } of attempts) {
    if (discardedMs === undefined) open = null;
    else if (open !== null && sentMs - open.toMs <= LATE_MS) open.toMs = discardedMs;
    else spans.push((open = { fromMs: sentMs, toMs: discardedMs }));
  }
  return spans;
};

export const endOf = ({ toMs }: Span): number => toMs ?? Infinity;

/** Sorted, and without overlaps. */
export const unionOf = (spans: readonly Span[]): readonly Span[] => {
  const union: Span[] = [];
  for (const span of [...spans].sort((left, right) => left.fromMs - right.fromMs)) {
    const last = union.at(-1);
    if (last === undefined || endOf(last) < span.fromMs) union.push(span);
    else if (endOf(span) > endOf(last)) union[union.length - 1] = { fromMs: last.fromMs, toMs: span.toMs };
  }
  return union;
};

/** The parts from `fromMs` on. */
export const after = (spans: readonly Span[], fromMs: number): readonly Span[] =>
  spans.filter((span) => endOf(span) > fromMs).map((span) => ({ ...span, fromMs: Math.max(span.fromMs, fromMs) }));

/** The parts outside of `holes`. */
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

/** Their length between two times, in whole ms. `spans` must not overlap. */
export const lengthWithin = (spans: readonly Span[], fromMs: number, toMs: number): number =>
  Math.ceil(
    spans.reduce((sum, span) => sum + Math.max(0, Math.min(endOf(span), toMs) - Math.max(span.fromMs, fromMs)), 0),
  );

export const covers = (span: Span, atMs: number): boolean => span.fromMs <= atMs && atMs < endOf(span);
