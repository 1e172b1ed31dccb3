/**
 * Tracks a batch of queued jobs and the results received for them.
 *
 * Invariant: an early stop leaves no gaps in the results. If job 7 is the last with a result, the batch waits for the
 * jobs before it and abandons those after it.
 */
import type { StopConditions } from '../../../node/io/workerPool.ts';
import type { ExploreResult } from '../../../node/runner/exploreJob.ts';

export class JobBatch {
  /** Resolves with the results when the batch ends. Jobs without a result are `undefined`. */
  readonly results: Promise<readonly (ExploreResult | undefined)[]>;
  /** The indexes of the pending jobs, by job ID. Jobs with identical plans share an ID. */
  readonly pending: Map<string, number[]> = new Map();
  private readonly known: (ExploreResult | undefined)[];
  private readonly stop: StopConditions<ExploreResult>;
  private last = -1;
  private resolve: (results: readonly (ExploreResult | undefined)[]) => void = () => undefined;
  private reject: (error: unknown) => void = () => undefined;

  constructor(ids: readonly string[], stop: StopConditions<ExploreResult>) {
    this.stop = stop;
    this.known = ids.map(() => undefined);
    for (const [index, id] of ids.entries()) this.pending.getOrInsert(id, []).push(index);
    this.results = new Promise((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
    this.resolveIfOver();
  }

  /** Whether no result has arrived yet. */
  get isEmpty(): boolean {
    return this.last < 0;
  }

  get isOver(): boolean {
    const { isOver = () => false, endsAt = null, needsOne = false } = this.stop;
    if (this.pending.size === 0) return true;
    if (this.isEmpty && needsOne) return false;
    if (endsAt !== null && performance.now() >= endsAt) return true;
    return isOver() && [...this.pending.values()].every(([index = 0]) => index > this.last);
  }

  recordResult(id: string, result: ExploreResult): void {
    const indexes = this.pending.get(id) ?? [];
    this.pending.delete(id);
    for (const index of indexes) {
      this.known[index] = result;
      this.last = Math.max(this.last, index);
      this.stop.onResult?.(result, index);
    }
    this.resolveIfOver();
  }

  fail(error: unknown): void {
    this.reject(error);
  }

  /** Resolves `results` if the batch is over. Called after each result, and periodically. */
  resolveIfOver(): void {
    if (this.isOver) this.resolve(this.known);
  }
}
