/**
 * The wall-time budget of a search for failing seeds. The budget decides only when the search ends, not which runs it
 * tries.
 *
 *     |---- search ----------------------------------|-- shrink --|
 *     0                                      SEARCH_SHARE       budget
 *
 * A search without failures uses the whole budget. Once a run has failed, the last part of the budget is reserved for
 * shrinking that run to a minimal set of faults.
 */
const SEARCH_SHARE = 0.7;
/** How long active runs may continue after the budget ends, before they are abandoned. */
const GRACE_MS = 1500;

export class Budget {
  private readonly beganAt: number;
  private readonly endsAt: number | null;

  /** Starts a budget of `ms` milliseconds, or an unlimited one if `ms` is null. */
  constructor(ms: number | null, beganAt: number = performance.now()) {
    this.beganAt = beganAt;
    this.endsAt = ms === null ? null : beganAt + ms;
  }

  get ms(): number | null {
    return this.endsAt === null ? null : this.endsAt - this.beganAt;
  }

  isSearchOver(hasFailed: boolean): boolean {
    if (this.endsAt === null) return false;
    return performance.now() >= this.beganAt + (this.endsAt - this.beganAt) * (hasFailed ? SEARCH_SHARE : 1);
  }

  isOver(): boolean {
    return this.endsAt !== null && performance.now() >= this.endsAt;
  }

  /** The `performance.now()` time at which unfinished runs are abandoned, or null if there is no limit. */
  get hardDeadline(): number | null {
    return this.endsAt === null ? null : this.endsAt + GRACE_MS;
  }

  /** The end of the budget as Unix time, for other threads, whose `performance.now()` has a different origin. */
  get endsAtWall(): number | null {
    return this.endsAt === null ? null : performance.timeOrigin + this.endsAt;
  }
}
