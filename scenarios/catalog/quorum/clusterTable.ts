/**
 * Builds the rows of the Cluster availability table from the runs of its cells, and compares them with the prediction.
 */
import type { ClusterCellRun } from './clusterCellRun.ts';
import { type ClusterCell, type SlotsServed, expectedService } from './clusterCells.ts';

/** The result of one case in the Cluster availability table. */
export interface ClusterRow extends ClusterCell {
  /** How many slots were served at the end of every run, or `mixed` if the runs differ. */
  readonly state: SlotsServed | 'mixed';
  /** The result that the majority and coverage rules predict. */
  readonly expected: SlotsServed;
  /** The time from the last failure until all slots were served, or `null` if they never were. */
  readonly recoveredMs: { readonly median: number; readonly max: number } | null;
  readonly seeds: number;
  /** The runs that contradict the prediction or violate a safety invariant. */
  readonly differs: readonly { readonly seed: number; readonly what: string }[];
}

export const clusterRow = (cell: ClusterCell, runs: readonly ClusterCellRun[]): ClusterRow => {
  const expected = expectedService(cell);
  const states = new Set(runs.map(({ served }) => served));
  const [first] = states;
  const times = runs
    .map(({ recoveredMs }) => recoveredMs)
    .filter((time) => time !== null)
    .sort((left, right) => left - right);
  return {
    ...cell,
    expected,
    seeds: runs.length,
    state: states.size === 1 && first !== undefined ? first : 'mixed',
    recoveredMs:
      times.length === 0 ? null : { median: times[(times.length - 1) >> 1] as number, max: times.at(-1) as number },
    differs: runs.flatMap((run) => [
      ...(run.served === expected ? [] : [{ seed: run.seed, what: `served ${run.served}, expected ${expected}` }]),
      ...run.violated.map((name) => ({ seed: run.seed, what: `${name} violated` })),
    ]),
  };
};
