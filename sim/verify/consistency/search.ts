/**
 * Searches for an order of one key's calls in which all replies are correct. A completed call takes effect at one
 * instant between its invocation and its reply. An open (unanswered) call takes effect at any later instant, or never.
 *
 * The search is depth-first. A search state is the set of calls applied so far together with the resulting value, and
 * each state is visited once. The set is stored compactly: the first unapplied call, the few later calls that are
 * already applied, and the open calls that were used.
 *
 * Two shortcuts are safe. A valid call that does not change the value is applied immediately, and open calls with the
 * same effect are applied in invocation order.
 *
 * Invariant: the budget counts steps, never time; the order in which calls are given does not matter. Sources: Wing
 * and Gong, "Testing and Verifying Concurrent Objects" (1993); Lowe, "Testing for Linearizability" (2017).
 */
import type { Call } from '../../world/client/call.ts';
import { type Model, byInvocation, endOf, isOk, isOpen } from './model.ts';

export interface SearchBudget {
  /** The maximum number of search steps. */
  readonly steps: number;
  /** The maximum number of visited states to remember. */
  readonly states: number;
}

export const BUDGET: SearchBudget = { steps: 600_000, states: 250_000 };

export type SearchVerdict = 'ok' | 'illegal' | 'unknown';

export interface SearchResult {
  readonly verdict: SearchVerdict;
  readonly steps: number;
  readonly states: number;
}

/** Searches for a linearization of the calls to one key, which may be given in any order. */
export const search = (model: Model, calls: readonly Call[], budget: SearchBudget = BUDGET): SearchResult =>
  new Search(model, [...model.essential(calls)].sort(byInvocation), budget).run();

/** One level of the search stack, with enough information to undo its call and try the next. */
interface Frame {
  /** The index in `Search.calls` of the call that was applied at this level. */
  readonly place: number;
  readonly state: string;
  /** Whether applying this call cannot rule out a valid order, so that backtracking need not try another call here. */
  readonly isCertain: boolean;
}

class Search {
  private readonly model: Model;
  private readonly budget: SearchBudget;
  /** The completed calls sorted by invocation time, followed by the unanswered calls. */
  private readonly calls: readonly Call[];
  private readonly ends: readonly number[];
  /** The number of finished calls. */
  private readonly completedCount: number;
  private readonly isApplied: boolean[];
  /** For each unanswered call, the index of the previous call with the same effect, or -1 if there is none. */
  private readonly before: readonly number[];
  /** The index of the first completed call that the search has not applied yet. */
  private low = 0;
  private readonly seen: Set<string> = new Set();
  private readonly follows: ((later: Call, earlier: Call) => boolean) | null;
  private steps = 0;

  constructor(model: Model, sorted: readonly Call[], budget: SearchBudget) {
    this.model = model;
    this.budget = budget;
    const over = sorted.filter(isOk);
    const open = sorted.filter(isOpen);
    this.calls = [...over, ...open];
    this.ends = this.calls.map(endOf);
    this.completedCount = over.length;
    this.isApplied = this.calls.map(() => false);
    this.before = beforeOf(model, this.calls, over.length);
    this.follows = model.order(this.calls);
  }

  run(): SearchResult {
    const stack: Frame[] = [];
    let state = this.model.initial;
    let from = 0;
    for (;;) {
      if (this.low === this.completedCount) return this.result('ok');
      const found = this.next(state, from);
      if (this.steps > this.budget.steps || this.seen.size > this.budget.states) return this.result('unknown');
      if (found !== null) {
        const { place, state: after } = found;
        stack.push({ place, state, isCertain: place < this.completedCount && after === state });
        state = after;
        from = 0;
        continue;
      }
      let frame = stack.pop();
      while (frame !== undefined) {
        this.undo(frame.place);
        if (!frame.isCertain) break;
        frame = stack.pop();
      }
      if (frame === undefined) return this.result('illegal');
      state = frame.state;
      from = frame.place + 1;
    }
  }

  private result(verdict: SearchVerdict): SearchResult {
    return { verdict, steps: this.steps, states: this.seen.size };
  }

  /** Applies the next call, from index `from` on, that is valid in `state` and leads to an unvisited search state. */
  private next(state: string, from: number): { readonly place: number; readonly state: string } | null {
    const limit = this.limit();
    for (let place = from; place < this.calls.length; place++) {
      const call = this.calls[place] as Call;
      if (call.invokedAt > limit) {
        if (place >= this.completedCount) return null;
        place = this.completedCount - 1;
        continue;
      }
      if (this.isApplied[place] === true || place < this.low) continue;
      const before = this.before[place] as number;
      if (before >= 0 && this.isApplied[before] === false) continue;
      this.steps++;
      if (this.mustWait(call, place, limit)) continue;
      const after = this.model.step(state, call);
      if (after === null || (place >= this.completedCount && after === state)) continue;
      this.apply(place);
      const name = this.stateKey(after);
      if (!this.seen.has(name)) {
        this.seen.add(name);
        return { place, state: after };
      }
      this.undo(place);
    }
    return null;
  }

  /** Returns the earliest reply time of the unapplied calls. No call invoked after that time can be applied yet. */
  private limit(): number {
    let limit = Infinity;
    for (let place = this.low; place < this.completedCount; place++) {
      if ((this.calls[place] as Call).invokedAt > limit) break;
      if (this.isApplied[place] === false) limit = Math.min(limit, this.ends[place] as number);
    }
    return limit;
  }

  /** Whether another unapplied call must precede this call. */
  private mustWait(call: Call, place: number, limit: number): boolean {
    const { follows, calls } = this;
    if (follows === null || place >= this.completedCount) return false;
    for (let other = this.low; other < this.completedCount; other++) {
      const earlier = calls[other] as Call;
      if (earlier.invokedAt > limit) return false;
      if (other !== place && this.isApplied[other] === false && follows(call, earlier)) return true;
    }
    return false;
  }

  private apply(place: number): void {
    this.isApplied[place] = true;
    while (this.low < this.completedCount && this.isApplied[this.low] === true) this.low++;
  }

  private undo(place: number): void {
    this.isApplied[place] = false;
    if (place < this.low) this.low = place;
  }

  private stateKey(state: string): string {
    const { low, completedCount, calls, isApplied } = this;
    let name = `${low}`;
    const end = this.ends[low] ?? Infinity;
    for (let place = low + 1; place < completedCount && (calls[place] as Call).invokedAt <= end; place++) {
      if (isApplied[place] === true) name += `,${place - low}`;
    }
    for (let place = completedCount; place < calls.length; place++)
      if (isApplied[place] === true) name += `;${place - completedCount}`;
    return `${name}|${state}`;
  }
}

const beforeOf = (model: Model, calls: readonly Call[], over: number): readonly number[] => {
  const last = new Map<string, number>();
  return calls.map((call, place) => {
    const alike = place < over ? null : model.equivalenceKey(call);
    if (alike === null) return -1;
    const before = last.get(alike) ?? -1;
    last.set(alike, place);
    return before;
  });
};
