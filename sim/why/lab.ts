/**
 * Makes and remembers the runs of a search for causes, within its budget.
 *
 * Always holds: which runs are made depends only on their results, not on how many are made at the same time.
 */
import type { ExpandedScenario } from '../scenario.ts';
import type { Change } from './change.ts';
import { withChanges } from './changes.ts';
import type { Observation } from './observation.ts';

export interface Trial {
  readonly scenario: ExpandedScenario;
  readonly seed: number;
}

/**
 * Work that yields runs, which may be made in parallel, and is resumed with their results. A result is `null` if the
 * scenario could not be run.
 */
export type Trials<Result> = Generator<readonly Trial[], Result, readonly (Observation | null)[]>;

export interface Wanted {
  readonly changes: readonly Change[];
  readonly seed: number;
}

export class Lab {
  runs = 0;
  readonly runsMax: number;
  private readonly scenario: ExpandedScenario;
  private readonly order: readonly Change[];
  private readonly results: Map<string, Observation | null> = new Map();

  /** `order`: all changes, in the order in which they apply. `original`: the run to explain. */
  constructor(
    scenario: ExpandedScenario,
    order: readonly Change[],
    seed: number,
    original: Observation,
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

  /** Undefined: it has not been run. */
  result(wanted: Wanted): Observation | null | undefined {
    return this.results.get(this.keyOf(wanted));
  }

  /** Makes those runs that are new, from the first on, and leaves `reserve` runs of the budget. */
  *run(wanted: readonly Wanted[], reserve: number = 0): Trials<void> {
    const fresh = [...new Map(wanted.map((one) => [this.keyOf(one), one]))]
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

  private keyOf({ changes, seed }: Wanted): string {
    return [seed, ...this.sorted(changes).map(({ id }) => id)].join(' ');
  }
}
