/**
 * The successes and failures of one kind of application operation, such as `SET order:*`. Times are in simulated ms.
 */

/** If two attempts are further apart than this, the application is not assumed to have needed Redis in between. */
export const GAP_MS = 2000;
/** An application's failed attempts that are at most this far apart are always merged into one `FailureStreak`. */
const CLOSE_MS = 1000;
/** Commands that fail within this time of each other count as one attempt, as in a pipeline. */
const TOGETHER_MS = 20;

/** A streak of closely spaced attempts that failed or took over a second. */
export interface FailureStreak {
  /** When the first failed attempt began. `toMs` is when the last ended. */
  readonly fromMs: number;
  readonly toMs: number;
  readonly count: number;
  /** The longest interval between two failed attempts. */
  readonly stepMs: number;
  /** How many times the operation had succeeded in the whole run by the time of the streak's last failure. */
  readonly successes: number;
  /** Whether other attempts, such as from a second client or for another shard, succeeded between the failures. */
  readonly isMixed: boolean;
}

export const mergeFailureStreaks = (earlier: FailureStreak, later: FailureStreak): FailureStreak => {
  const stepMs = later.toMs - earlier.toMs;
  const isAnother = stepMs > TOGETHER_MS;
  return {
    fromMs: Math.min(earlier.fromMs, later.fromMs),
    toMs: later.toMs,
    count: earlier.count + later.count - Number(!isAnother),
    stepMs: Math.max(earlier.stepMs, later.count > 1 ? later.stepMs : stepMs),
    successes: later.successes,
    isMixed: earlier.isMixed || later.isMixed || (isAnother && later.successes > earlier.successes),
  };
};

export class WorkRecord {
  /**
   * The name of these operations in reports: a command, a pattern such as `SET order:*`, or a name from the
   * application.
   */
  readonly title: string;
  readonly successes: number[] = [];
  readonly setbacks: FailureStreak[] = [];

  constructor(title: string) {
    this.title = title;
  }

  /** Returns a copy with one more success, at `atMs`. */
  succeeding(atMs: number): WorkRecord {
    return Object.assign(new WorkRecord(this.title), { successes: [...this.successes, atMs], setbacks: this.setbacks });
  }

  failed(fromMs: number, toMs: number): void {
    const next = { fromMs, toMs, count: 1, stepMs: 0, successes: this.successes.length, isMixed: false };
    const last = this.setbacks.at(-1);
    if (last === undefined || fromMs - last.toMs > CLOSE_MS) this.setbacks.push(next);
    else this.setbacks[this.setbacks.length - 1] = mergeFailureStreaks(last, next);
  }
}

/** Returns the `WorkRecord` stored under `key`, creating it if necessary. */
export const getOrCreateWork = (works: Map<string, WorkRecord>, title: string, key: string = title): WorkRecord => {
  const known = works.get(key);
  if (known !== undefined) return known;
  const work = new WorkRecord(title);
  works.set(key, work);
  return work;
};
