/**
 * Requests and caches the runs of a search for causes, within its run budget.
 *
 * Invariant: the choice of runs depends only on their results, not on how many run in parallel.
 */
import type { ExpandedScenario } from '../../model/scenario.ts';
import type { Change } from './change.ts';
import { withChanges } from './changes.ts';
import type { RunObservation } from '../../model/results/experiments.ts';

export interface ExperimentRun {
  readonly scenario: ExpandedScenario;
  readonly seed: number;
}

/**
 * A generator that yields batches of runs, which may execute in parallel, and is resumed with their results. A result
 * is `null` if the scenario could not be run.
 */
export type Trials<Result> = Generator<readonly ExperimentRun[], Result, readonly (RunObservation | null)[]>;

export interface ExperimentRequest {
  readonly changes: readonly Change[];
  readonly seed: number;
}

export class ExperimentRunner {
  runs = 0;
  readonly runsMax: number;
  private readonly scenario: ExpandedScenario;
  private readonly order: readonly Change[];
  private readonly results: Map<string, RunObservation | null> = new Map();

  /** `order` lists all changes in the order in which they apply. `original` is the result of the run to explain. */
  constructor(
    scenario: ExpandedScenario,
    order: readonly Change[],
    seed: number,
    original: RunObservation,
    runsMax: number,
  ) {
    this.scenario = scenario;
    this.order = order;
    this.runsMax = runsMax;
    this.results.set(this.keyOf({ changes: [], seed }), original);
  }

  get runsLeft(): number {
    return this.runsMax - this.runs;
  }

  /** Returns a cached result: undefined if the run has not been tried, and null if it could not be run. */
  result(requested: ExperimentRequest): RunObservation | null | undefined {
    return this.results.get(this.keyOf(requested));
  }

  /** Runs the requested experiments that are not cached, in order, leaving `reserve` runs of the budget unused. */
  *run(requested: readonly ExperimentRequest[], reserve: number = 0): Trials<void> {
    const fresh = [...new Map(requested.map((request) => [this.keyOf(request), request]))]
      .filter(([key]) => !this.results.has(key))
      .slice(0, Math.max(0, this.runsLeft - reserve));
    if (fresh.length === 0) return;
    this.runs += fresh.length;
    const results = yield fresh.map(([, { changes, seed }]) => ({
      scenario: changes.length === 0 ? this.scenario : withChanges(this.scenario, this.sorted(changes)),
      seed,
    }));
    fresh.forEach(([key], index) => this.results.set(key, results[index] ?? null));
  }

  sorted(changes: readonly Change[]): readonly Change[] {
    return this.order.filter((change) => changes.includes(change));
  }

  private keyOf({ changes, seed }: ExperimentRequest): string {
    return [seed, ...this.sorted(changes).map(({ id }) => id)].join(' ');
  }
}
