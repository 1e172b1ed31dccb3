/** The JSON document of `compare`. */
import type { Tolerance } from '../../../sim/model/scenario.ts';

export interface MetricDistribution {
  readonly runs: number;
  readonly min: number;
  readonly median: number;
  readonly max: number;
}

export interface MetricRow {
  readonly name: string;
  readonly unit: 'ms' | '%';
  /** The distribution in each environment, or `null` if no run measured the metric. */
  readonly spreads: Readonly<Record<string, MetricDistribution | null>>;
  /** For each environment after the first, its median minus the median of the first environment. */
  readonly differences: Readonly<Record<string, number>>;
  /**
   * For each environment after the first, the percentage of the first environment's runs that are at or below this
   * environment's median.
   */
  readonly ranks: Readonly<Record<string, number>>;
  /** The smallest difference between medians that this number of runs can detect. */
  readonly smallestShown: Readonly<Record<string, number>>;
  readonly differs: boolean;
}

export interface VerdictRow {
  readonly name: string;
  /** The number of runs with each verdict, by environment. */
  readonly counts: Readonly<Record<string, Readonly<Record<string, number>>>>;
  readonly differs: boolean;
}

export type Margins = Required<Omit<Tolerance, 'slowMs'>>;

export interface EnvironmentComparison {
  /** The name of the scenario. */
  readonly scenario: string;
  /** The environments, such as `virtual` and `real`. The others are compared with the first. */
  readonly worlds: readonly string[];
  /** How far medians may differ. */
  readonly tolerance: Margins;
  /** One row for each invariant. */
  readonly verdicts: readonly VerdictRow[];
  /** One row for each metric. */
  readonly figures: readonly MetricRow[];
  /** Counts of slow runs, if the scenario sets `slowMs`. The durations in `figures` then exclude those runs. */
  readonly slowRuns?: SlowRuns;
  /** The order of events for each role, by environment. */
  readonly orders: readonly { readonly part: string; readonly orders: Readonly<Record<string, readonly string[]>> }[];
  /** The steps that an environment could not perform. */
  readonly notDone: readonly string[];
  /** Why there was nothing to compare, or `null`. */
  readonly untested: string | null;
  /** One line for each difference. Empty if the environments agree. */
  readonly differences: readonly string[];
  /** Whether the environments agree. */
  readonly ok: boolean;
}

export interface SlowCount {
  readonly slow: number;
  readonly runs: number;
}

export interface SlowRuns {
  readonly aboveMs: number;
  /** The slow runs in each environment. */
  readonly counts: Readonly<Record<string, SlowCount>>;
  /** Whether some environment has a significantly different percentage of slow runs than the first environment. */
  readonly differs: boolean;
}
