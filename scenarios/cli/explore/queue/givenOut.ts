/**
 * Tracks a batch of queued jobs and the results received for them.
 *
 * Invariant: a batch ends as if its jobs had started in order. On an early stop, it waits for the jobs before the last
 * one that has a result, and abandons those after it.
 */
import type { Stop } from '../../../node/io/workerPool.ts';
import type { ExploreResult } from '../../../node/runner/exploreJob.ts';

export class GivenOut {
  /** Resolves with the results when the batch ends. Jobs without a result are `undefined`. */
  readonly results: Promise<readonly (ExploreResult | undefined)[]>;
  /** The indexes of the pending jobs, by job ID. Jobs with identical plans share an ID. */
  readonly open: Map<string, readonly number[]> = new Map();
  private readonly known: (ExploreResult | undefined)[];
  private readonly stop: Stop<ExploreResult>;
  private last = -1;
  private resolve: (results: readonly (ExploreResult | undefined)[]) => void = () => undefined;
  private reject: (error: unknown) => void = () => undefined;

  constructor(ids: readonly string[], stop: Stop<ExploreResult>) {
    this.stop = stop;
    this.known = ids.map(() => undefined);
    for (const [place, id] of ids.entries()) this.open.set(id, [...(this.open.get(id) ?? []), place]);
    this.results = new Promise((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
    this.look();
  }

  /** Whether no result has arrived yet. */
  get isEmpty(): boolean {
    return this.last < 0;
  }

  get isOver(): boolean {
    const { isOver = () => false, endsAt = null, needsOne = false } = this.stop;
    if (this.open.size === 0) return true;
    if (this.isEmpty && needsOne) return false;
    if (endsAt !== null && performance.now() >= endsAt) return true;
    return isOver() && [...this.open.values()].every(([place = 0]) => place > this.last);
  }

  take(id: string, result: ExploreResult): void {
    const places = this.open.get(id) ?? [];
    this.open.delete(id);
    for (const place of places) {
      this.known[place] = result;
      this.last = Math.max(this.last, place);
      this.stop.onResult?.(result, place);
    }
    this.look();
  }

  fail(error: unknown): void {
    this.reject(error);
  }

  /** Resolves `results` if the batch is over. Called after each result, and periodically. */
  look(): void {
    if (this.isOver) this.resolve(this.known);
  }
}
