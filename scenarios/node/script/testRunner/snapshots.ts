/** Follows the snapshots that a run's own code takes with Vitest or Jest. Concurrent tests keep theirs. */
import { withLongStacks } from '../../runtime/longStacks.ts';
import { type InterceptedCall, intercept } from '../../loop/replace.ts';

interface SnapshotState {
  /** The number of snapshots of each test, from which the next one gets its name. */
  readonly _counters?: Map<string, number>;
  /** The inline snapshots that will be written. */
  _inlineSnapshots?: readonly unknown[];
}

/** The methods that count, compare and write a snapshot. */
const MATCHERS = ['match', 'fail', 'probeExpectedSnapshot', 'processDomainSnapshot'];
const UNCHECKED = { pass: true, actual: '', expected: '', markAsChecked: () => {} };

const watched = new WeakSet<object>();
/** Runs take turns, so any script that takes a snapshot belongs to the latest. */
let latest: Snapshots | undefined;

export class Snapshots {
  /** If set, snapshots are neither compared nor written. */
  isSheltered = false;
  /** Whether a snapshot was left out for that reason. */
  hasSkipped = false;
  hasFailed = false;
  readonly #undos: (() => void)[] = [];

  /** Takes the run's snapshots out of the counts, so that the next run compares with the same ones. */
  undo(): void {
    for (const undo of this.#undos.splice(0)) undo();
  }

  /** Handles a script's call of one of the `MATCHERS`. */
  take(state: SnapshotState, { args, real }: InterceptedCall): unknown {
    this.hasSkipped ||= this.isSheltered;
    if (this.isSheltered) return UNCHECKED;
    const [counts, inline] = [new Map(state._counters), new Set(state._inlineSnapshots)];
    // Vitest finds an inline snapshot on the stack, which the interception has made deeper.
    const result = withLongStacks(Error, () => real(...args)) as { readonly pass?: boolean };
    const { _counters: counters = counts, _inlineSnapshots: all = [] } = state;
    const written = all.filter((snapshot) => !inline.has(snapshot));
    for (const [name, count] of counters) {
      const added = count - (counts.get(name) ?? 0);
      if (added !== 0) this.#undos.push(() => counters.set(name, (counters.get(name) ?? added) - added));
    }
    this.#undos.push(() => (state._inlineSnapshots &&= state._inlineSnapshots.filter((one) => !written.includes(one))));
    this.hasFailed ||= result.pass === false;
    return result;
  }
}

/** Call it at the start of a run, with the runner's snapshots of the test file, if it has any. */
export const watchSnapshots = (state: object = {}): Snapshots => {
  if (!watched.has(state)) for (const name of MATCHERS) intercept(state, name, (_, call) => latest?.take(state, call));
  watched.add(state);
  return (latest = new Snapshots());
};
