/**
 * Simulates the "True or false?" claims one at a time, on a dedicated worker, because each blocks its worker until it
 * is done.
 */
import type { ClaimResult } from '../../scenarios/catalog/claims/claim.ts';
import { RunStoreClient } from '../worker/runStoreClient.ts';
import { TabStore } from './tabStore.ts';

export type Measurement =
  | { readonly state: 'waiting' }
  | { readonly state: 'running'; readonly fraction: number }
  | { readonly state: 'failed'; readonly message: string }
  | { readonly state: 'done'; readonly result: ClaimResult };

/**
 * The cached claim results. The key includes this module's URL, which contains the build hash, so a new build measures
 * again.
 */
const results = new TabStore<ClaimResult>(`faultline.claims.results ${import.meta.url}`);

export class Measurements {
  private readonly onChange: (n: number) => void;
  private readonly failures: Map<number, string> = new Map();
  private client: RunStoreClient | null = null;
  private wanted: readonly number[] = [];
  private running: { readonly n: number; readonly fraction: number } | null = null;

  constructor(onChange: (n: number) => void) {
    this.onChange = onChange;
  }

  of(n: number): Measurement {
    const [result, message] = [results.get(n), this.failures.get(n)];
    if (result !== undefined) return { state: 'done', result };
    if (message !== undefined) return { state: 'failed', message };
    return this.running?.n === n ? { state: 'running', fraction: this.running.fraction } : { state: 'waiting' };
  }

  /**
   * Simulates the claims with these numbers, in order. A simulation in progress is abandoned unless its claim is the
   * first without a result.
   */
  want(numbers: readonly number[]): void {
    this.wanted = numbers;
    const next = numbers.find((n) => results.get(n) === undefined && !this.failures.has(n));
    if (next === this.running?.n) return;
    if (this.running !== null) this.endWorker();
    if (next !== undefined) void this.measure(next);
  }

  /** Terminates the worker. Claims that failed are retried when they are next requested. */
  stop(): void {
    this.endWorker();
    this.failures.clear();
  }

  private endWorker(): void {
    this.client?.end();
    this.client = null;
    this.running = null;
  }

  private async measure(n: number): Promise<void> {
    const advance = (fraction: number): void => {
      this.running = { n, fraction };
      this.onChange(n);
    };
    advance(0);
    try {
      this.client ??= new RunStoreClient();
      results.set(n, await this.client.ask('claim', { n }, advance));
      this.running = null;
    } catch (error) {
      this.failures.set(n, error instanceof Error ? error.message : String(error));
      this.endWorker();
    }
    // Refresh all requested claims: another `Measurements` object shares the cache, and may have added their results.
    for (const each of this.wanted) this.onChange(each);
    this.want(this.wanted);
  }
}
