/** Executes the runs of a check on web workers, one per spare CPU core. */
import type { CaseOutcome } from '../../scenarios/check/caseRun.ts';
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import { RunStoreClient } from './runStoreClient.ts';

export interface PoolJob {
  readonly scenario: ResolvedScenario;
  readonly seed: number;
  readonly endsEarly?: boolean;
}

const WORKERS_MAX = 6;

export class RunPool {
  private readonly clients: readonly RunStoreClient[];
  private isClosed = false;

  constructor(workers: number = Math.max(1, Math.min(WORKERS_MAX, (navigator.hardwareConcurrency || 2) - 1))) {
    this.clients = Array.from({ length: workers }, () => new RunStoreClient());
  }

  /**
   * Runs the jobs and calls `done` with each outcome. Rejects if a run throws, and never settles once the pool is
   * closed.
   */
  async run(jobs: readonly PoolJob[], done: (index: number, outcome: CaseOutcome) => void): Promise<void> {
    if (this.isClosed) return new Promise(() => {});
    let next = 0;
    await Promise.all(
      this.clients.map(async (client) => {
        while (next < jobs.length) {
          const index = next++;
          done(index, await client.ask('outcome', jobs[index] as PoolJob));
        }
      }),
    );
  }

  close(): void {
    this.isClosed = true;
    for (const client of this.clients) client.end();
  }
}
