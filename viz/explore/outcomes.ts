/** Runs the scenarios whose cards are in sight, one at a time on a worker of their own, to show what comes of them. */
import type { RunReport } from '../../sim/report.ts';
import { RunStoreClient } from '../worker/runStoreClient.ts';

/** Someone who is typing a name needs no outcomes. */
const REST_MS = 500;

export class Outcomes {
  private readonly known: Map<string, RunReport | Error> = new Map();
  private readonly changed: () => void;
  private client: RunStoreClient | null = null;
  private wanted: readonly string[] = [];
  private seed = 1;
  private rest = 0;
  private isRunning = false;

  /** `changed` is called after each run. */
  constructor(changed: () => void) {
    this.changed = changed;
  }

  /** `undefined`: it has not been run yet. */
  of(scenario: string, seed: number): RunReport | Error | undefined {
    return this.known.get(`${seed} ${scenario}`);
  }

  want(scenarios: readonly string[], seed: number): void {
    this.wanted = scenarios;
    this.seed = seed;
    clearTimeout(this.rest);
    this.rest = window.setTimeout(() => void this.work(), REST_MS);
  }

  /** Abandons the current run, to leave the processor to the run that was chosen. */
  stop(): void {
    clearTimeout(this.rest);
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
