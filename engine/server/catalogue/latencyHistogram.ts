/**
 * Counts the durations of a command in buckets with two significant digits, so that percentiles are accurate to one
 * part in 128.
 *
 * Invariant: a bucket's key is its lower bound. Only non-empty buckets are stored, because a command's durations are
 * usually similar. Source: HdrHistogram as latency.c of Redis 7.0 uses it, for behaviour.
 */
import { NANOS_PER_MICRO } from '../../core/units.ts';

/** The longest duration recorded. Longer durations are clamped to it. */
const NANOS_MAX = 1_000_000_000;
/** The number of buckets that are one nanosecond wide. Above them, each power of two has half as many buckets. */
const UNIT_BUCKETS = 256;
/** The first bucket boundary in the output of LATENCY HISTOGRAM. Each further boundary doubles. */
const FIRST_STEP_NANOS = 1024;

/** Returns the width of the bucket that contains `nanos`. */
const widthOf = (nanos: number): number => {
  let width = 1;
  while (nanos >= UNIT_BUCKETS * width) width *= 2;
  return width;
};

const lastOf = (first: number): number => first + widthOf(first) - 1;

export class LatencyHistogram {
  calls = 0;
  /** The count for each bucket, keyed by the bucket's lower bound. */
  private readonly counts: Map<number, number> = new Map();

  record(micros: number): void {
    const nanos = Math.max(1, Math.min(micros * NANOS_PER_MICRO, NANOS_MAX));
    const width = widthOf(nanos);
    const first = Math.floor(nanos / width) * width;
    this.counts.set(first, (this.counts.get(first) ?? 0) + 1);
    this.calls++;
  }

  /**
   * Returns pairs of a duration in microseconds and the number of calls that took at most that long. Buckets that add
   * no calls are omitted.
   */
  steps(): (readonly [micros: number, calls: number])[] {
    const steps: (readonly [number, number])[] = [];
    const sorted = this.sorted();
    let counted = 0;
    let index = 0;
    for (let step = FIRST_STEP_NANOS; counted < this.calls; step *= 2) {
      const last = lastOf(step);
      const before = counted;
      for (; index < sorted.length && (sorted[index] as readonly [number, number])[0] <= last; index++) {
        counted += (sorted[index] as readonly [number, number])[1];
      }
      if (counted > before) steps.push([Math.floor(last / NANOS_PER_MICRO), counted]);
    }
    return steps;
  }

  /** Returns the duration at the given percentile, in nanoseconds. */
  percentile(percent: number): number {
    const wanted = Math.max(1, Math.floor((percent / 100) * this.calls + 0.5));
    let counted = 0;
    for (const [first, count] of this.sorted()) {
      counted += count;
      if (counted >= wanted) return lastOf(first);
    }
    return 0;
  }

  private sorted(): (readonly [number, number])[] {
    return [...this.counts].sort(([left], [right]) => left - right);
  }
}
