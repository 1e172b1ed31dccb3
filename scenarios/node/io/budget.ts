/**
 * The wall time of a search. It decides when a search ends, never what it runs.
 *
 *     |---- search ----------------------------------|-- shrink --|
 *     0                                      SEARCH_SHARE       budget
 *
 * A search without failures has all of it. Once something has failed, the last part belongs to shrinking.
 */
const SEARCH_SHARE = 0.7;
/** Runs that are under way when the time is over may take so long to end; then they are given up. */
const GRACE_MS = 1500;

export class Budget {
  private readonly beganAt: number;
  private readonly endsAt: number | null;

  /** `ms`: null: there is no limit. */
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

  /** By `performance.now()`: when everything is given up that still runs. */
  get givenUpAt(): number | null {
    return this.endsAt === null ? null : this.endsAt + GRACE_MS;
  }

  /** The same end by the wall clock, for other threads, whose `performance.now()` begins elsewhere. */
  get endsAtWall(): number | null {
    return this.endsAt === null ? null : performance.timeOrigin + this.endsAt;
  }
}
