/**
 * A value for each hash slot, stored as ranges. A cluster's slots change in a few long ranges, so the work on this table
 * does not grow with their length.
 *
 * Invariant: the ranges cover all slots, and neighbouring ranges have different values.
 */
import { SLOTS, type SlotRange } from './slots.ts';

/** Consecutive slots with the same value. */
export interface SlotRun<Value> {
  readonly first: number;
  readonly last: number;
  readonly value: Value;
}

/** A value for each of the 16,384 slots, stored as ranges of equal values. */
export class SlotTable<Value> {
  /** The first slot of each range. */
  private readonly starts: number[] = [0];
  private readonly values: Value[];

  constructor(initial: Value) {
    this.values = [initial];
  }

  at(slot: number): Value {
    return this.values[this.indexAt(slot)] as Value;
  }

  /** The lowest slot with this value, or null if there is none. */
  firstWith(value: Value): number | null {
    return this.starts[this.values.indexOf(value)] ?? null;
  }

  /** The values of the slots from `first` to `last`, in order. */
  runs(first: number = 0, last: number = SLOTS - 1): readonly SlotRun<Value>[] {
    const { starts, values } = this;
    const runs: SlotRun<Value>[] = [];
    for (let index = this.indexAt(first); (starts[index] ?? SLOTS) <= last; index++)
      runs.push({
        first: Math.max(first, starts[index] as number),
        last: Math.min(last, (starts[index + 1] ?? SLOTS) - 1),
        value: values[index] as Value,
      });
    return runs;
  }

  set(first: number, last: number, value: Value): void {
    const { starts, values } = this;
    const next = last + 1 < SLOTS ? this.indexAt(last + 1) : -1;
    // The ranges that begin from `first` to the slot after `last` are replaced by at most two.
    const from = first === 0 ? 0 : this.indexAt(first - 1) + 1;
    const count = (next < 0 ? starts.length : next + 1) - from;
    const [newStarts, newValues]: [number[], Value[]] =
      from > 0 && values[from - 1] === value ? [[], []] : [[first], [value]];
    if (next >= 0 && values[next] !== value) {
      newStarts.push(last + 1);
      newValues.push(values[next] as Value);
    }
    starts.splice(from, count, ...newStarts);
    values.splice(from, count, ...newValues);
  }

  /** Gives each run within `ranges` the value that `change` returns for it. */
  update(ranges: readonly SlotRange[], change: (run: SlotRun<Value>) => Value): void {
    for (const [first, last] of ranges)
      for (const run of this.runs(first, last)) {
        const value = change(run);
        if (value !== run.value) this.set(run.first, run.last, value);
      }
  }

  private indexAt(slot: number): number {
    const { starts } = this;
    let low = 0;
    for (let high = starts.length - 1; low < high;) {
      const middle = (low + high + 1) >> 1;
      if ((starts[middle] as number) <= slot) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}

/** The first slot of a run for which `isMet` is true, or null. */
export const findSlot = (
  { first, last }: Pick<SlotRun<unknown>, 'first' | 'last'>,
  isMet: (slot: number) => boolean,
): number | null => {
  for (let slot = first; slot <= last; slot++) if (isMet(slot)) return slot;
  return null;
};
