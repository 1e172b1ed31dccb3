/**
 * Jobs that were given out together, and what has come back of them.
 *
 * Always holds: it ends as if the jobs had begun one after the other. Where it is to stop early, those in front of a
 * result that is there are still waited for, and those behind are given up.
 */
import type { Stop } from '../../../node/io/workerPool.ts';
import type { ExploreResult } from '../../../node/runner/exploreJob.ts';

export class GivenOut {
  /** Settles with all that came. */
  readonly results: Promise<readonly (ExploreResult | undefined)[]>;
  /** By id: the places of the jobs that have no result. Two plans may have become the same one. */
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

  /** Nothing has come. */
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

  /** Asks whether it is over: when something has come, and now and then. */
  look(): void {
    if (this.isOver) this.resolve(this.known);
  }
}
