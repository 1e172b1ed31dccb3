/** Shrinks one run for each kind of failure that a search found, using the search's workers. */
import type { CampaignState, FailureGroup } from '../../../sim/search/explore/campaignState.ts';
import { pickFailureClass } from '../../../sim/search/explore/failureClass.ts';
import type { Budget } from '../../node/io/budget.ts';
import type { ExploreProgress } from '../output/progress.ts';
import type { JobPool } from '../../node/io/workerPool.ts';
import { type ExploreJob, type ExploreResult, type ShrunkFailure } from '../../node/runner/exploreJob.ts';

/** The maximum number of failure groups to shrink. A user with more should fix some of them first. */
const SHRUNK_GROUPS_MAX = 12;

export interface ExploredFailure {
  readonly group: FailureGroup;
  /**
   * The shrunk run. Null if shrinking was skipped or timed out, or if the failure did not recur when the generated
   * steps were rerun as a fixed plan.
   */
  readonly shrunk: ShrunkFailure | null;
}

export interface ShrinkContext {
  readonly pool: JobPool<ExploreJob, ExploreResult>;
  /** The index of the scenario in the workers' setup. */
  readonly place: number;
  readonly budget: Budget;
  readonly progress: ExploreProgress;
  /** Returns an existing shrunk run for a group, if any, so that the group is not shrunk again. */
  readonly known?: (group: FailureGroup) => ShrunkFailure | null;
}

/** Shrinks the failure groups and returns one result for each, in order. Shrinks nothing if `shrinks` is false. */
export const shrinkGroups = async (
  { groups }: CampaignState,
  shrinks: boolean,
  { pool, place, budget, progress, known = () => null }: ShrinkContext,
): Promise<readonly ExploredFailure[]> => {
  const found = groups.map((group, index) => (shrinks && index < SHRUNK_GROUPS_MAX ? known(group) : null));
  const missing = shrinks ? groups.slice(0, SHRUNK_GROUPS_MAX).filter((_, index) => found[index] === null) : [];
  const jobs = missing.map((group): ExploreJob => ({
    kind: 'shrink',
    scenario: place,
    candidate: group.smallest,
    failure: pickFailureClass(group),
    comparison: group.smallest.comparison,
    endsAtWall: budget.endsAtWall,
  }));
  progress.startShrinking(jobs.length);
  let done = 0;
  const results = await pool.runSome(jobs, {
    onResult: () => progress.update(++done, 0),
    isOver: () => budget.isOver(),
    endsAt: budget.hardDeadline,
  });
  progress.stop();
  return groups.map((group, index) => {
    const result = results[missing.indexOf(group)];
    return { group, shrunk: result?.kind === 'shrink' ? result.shrunk : (found[index] ?? null) };
  });
};
