/**
 * The running total of the keys' estimated memory usage (see `memoryEstimate.ts`). It is updated at every change while
 * `maxmemory` is set or a dataset size is simulated.
 *
 * Invariant: `total` is the sum of the estimates that the keys had when they last changed.
 */
import type { Entry } from './entry.ts';
import { entryBytes } from './memoryEstimate.ts';

export class MemoryLedger {
  total = 0;
  private readonly weights: Map<Readonly<Entry>, number> = new Map();

  changed(entry: Readonly<Entry>): void {
    const weight = entryBytes(entry);
    this.total += weight - (this.weights.get(entry) ?? 0);
    this.weights.set(entry, weight);
  }

  removed(entry: Readonly<Entry>): void {
    this.total -= this.weights.get(entry) ?? 0;
    this.weights.delete(entry);
  }

  /** Recomputes the total from these entries. */
  recount(entries: Iterable<Readonly<Entry>>): void {
    this.weights.clear();
    this.total = 0;
    for (const entry of entries) this.changed(entry);
  }
}
