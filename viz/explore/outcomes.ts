/** Runs the scenarios whose cards are visible, one at a time on a dedicated worker, to show their outcomes. */
import type { RunReport } from '../../sim/model/report.ts';
import { RunStoreClient } from '../worker/runStoreClient.ts';

/** The delay before scenarios are run, so that none starts while the user is typing. */
const DEBOUNCE_MS = 500;

export class Outcomes {
  private readonly known: Map<string, RunReport | Error> = new Map();
  private readonly changed: () => void;
  private client: RunStoreClient | null = null;
  private wanted: readonly string[] = [];
  private seed = 1;
  private debounceTimer = 0;
  private isRunning = false;

  /** `changed` is called after each run. */
  constructor(changed: () => void) {
    this.changed = changed;
  }

  /** Returns the outcome of a scenario and seed, or undefined if it has not been run yet. */
  of(scenario: string, seed: number): RunReport | Error | undefined {
    return this.known.get(`${seed} ${scenario}`);
  }

  want(scenarios: readonly string[], seed: number): void {
    this.wanted = scenarios;
    this.seed = seed;
    clearTimeout(this.debounceTimer);
    this.debounceTimer = window.setTimeout(() => void this.work(), DEBOUNCE_MS);
  }

  /** Abandons the current run, to free the CPU for the scenario that the user chose. */
  stop(): void {
    clearTimeout(this.debounceTimer);
    this.client?.end();
    this.client = null;
    this.wanted = [];
    this.isRunning = false;
  }

  private async work(): Promise<void> {
    const { seed } = this;
    const scenario = this.wanted.find((name) => this.of(name, seed) === undefined);
    if (scenario === undefined || this.isRunning) return;
    this.isRunning = true;
    this.client ??= new RunStoreClient();
    const outcome = await this.client
      .ask('report', { scenario, seed })
      .catch((error: unknown) => (error instanceof Error ? error : new Error(String(error))));
    this.known.set(`${seed} ${scenario}`, outcome);
    this.isRunning = false;
    this.changed();
    await this.work();
  }
}
