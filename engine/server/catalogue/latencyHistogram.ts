/**
 * Counts the durations of a command in classes with two significant digits, so that percentiles are accurate to one
 * part in 128.
 *
 * Always holds: the key of a class is the smallest duration in it, and only classes that occurred are stored, because a
 * command's durations are usually similar. Source: HdrHistogram as latency.c of Redis 7.0 uses it, for behaviour.
 */
import { NANOS_PER_MICRO } from '../../core/units.ts';

/** Longer durations are counted as this one. */
const NANOS_MAX = 1_000_000_000;
/** Shorter durations have a class for each nanosecond. Above that, each power of two has half as many classes. */
const CLASSES = 256;
/** First step in the output of LATENCY HISTOGRAM. Each further one is twice as long. */
const FIRST_STEP_NANOS = 1024;

/** Width of the class that contains `nanos`. */
const widthOf = (nanos: number): number => {
  let width = 1;
  while (nanos >= CLASSES * width) width *= 2;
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
