/** The point at which other processes can take over some of the faults of a seed. */
import type { OutageRow } from '../../../../sim/model/results/testActions.ts';
import type { Trial } from '../../sweep/sweepPlan.ts';
import type { Attempts, NumberedTarget } from './runSweep.ts';

/** The faults of one seed, and the lists in which its sweep notes their results. */
export interface SeedLists {
  readonly seed: number;
  /** The faults that the variables select, in the order of the plan. */
  readonly own: readonly NumberedTarget[];
  readonly tried: Trial[];
  readonly excused: Set<Trial>;
  /** A row for each outage in `tried`, in the same order. */
  readonly outages: OutageRow[];
  readonly elsewhere: Trial[];
}

export type TriedFaults = AsyncGenerator<readonly [NumberedTarget, Attempts | null]>;

export type AttemptAll = (targets: readonly NumberedTarget[]) => TriedFaults;

/** Yields the runs that this process makes, and adds to the lists what it leaves to others. */
export type Share = (lists: SeedLists, attemptAll: AttemptAll) => TriedFaults;
