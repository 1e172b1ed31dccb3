/**
 * States that the trace has no record of, such as a pod's readiness. They are sampled while a run is recorded, and do
 * not affect its trace hash.
 */
import type { Gauge } from '../../../sim/base/time/traceEvent.ts';
import { firstNot } from '../sorted.ts';

/** A value that applies from `at` (simulated microseconds) until the next change. */
export interface Change<Value> {
  readonly at: number;
  readonly value: Value;
}

/** The value at a time; `undefined` before the first change. */
export const valueAt = <Value>(changes: readonly Change<Value>[] | undefined, time: number): Value | undefined =>
  changes?.[firstNot(changes, ({ at }) => at <= time) - 1]?.value;

/** The resolution, in simulated microseconds. */
const SAMPLE_MICROS = 20_000;

export class Gauges {
  private readonly all: (Gauge & { readonly changes: Change<string>[] })[] = [];
  private nextAt = 0;

  add(gauge: Gauge): void {
    this.all.push({ ...gauge, changes: [] });
  }

  sample(at: number): void {
    if (at < this.nextAt) return;
    this.nextAt = at + SAMPLE_MICROS;
    for (const { read, changes } of this.all) {
      const value = read();
      if (value !== (changes.at(-1)?.value ?? '')) changes.push({ at, value });
    }
  }

  changesOf(kind: Gauge['kind'], name: string): readonly Change<string>[] {
    return this.all.find((gauge) => gauge.kind === kind && gauge.name === name)?.changes ?? [];
  }
}
