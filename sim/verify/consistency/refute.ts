/**
 * Shrinks a non-linearizable history to a readable counterexample: first to its shortest illegal prefix, then by
 * removing ever smaller groups of calls.
 *
 * Invariant: the shrunk history is not linearizable, which proves that the original history is not either.
 */
import { type Micros, micros } from '../../../engine/index.ts';
import type { Call } from '../../world/client/call.ts';
import { type Model, byInvocation, isOk } from './model.ts';
import { search } from './search.ts';

/** The total budget of search steps for shrinking. `PART_BUDGET` limits a single attempt. */
const STEPS_MAX = 3_000_000;
const PART_BUDGET = { steps: 300_000, states: 60_000 } as const;

/** Shrinks non-linearizable `calls` to a small counterexample, sorted by invocation time. */
export const refute = (model: Model, calls: readonly Call[]): readonly Call[] => new Refutation(model, calls).run();

class Refutation {
  private model: Model;
  private part: readonly Call[];
  private steps = 0;

  constructor(model: Model, calls: readonly Call[]) {
    this.model = model;
    this.part = [...model.essential(calls)].sort(byInvocation);
  }

  run(): readonly Call[] {
    this.shorten();
    const weaker = this.model.weaker(this.part);
    if (weaker !== null && this.isIllegal(this.part, weaker)) this.model = weaker;
    let size = Math.ceil(this.part.length / 2);
    while (size >= 1) {
      const isSmaller = this.thin(size);
      if (!isSmaller || size > 1) size = size === 1 ? 0 : Math.ceil(size / 2);
      if (this.steps > STEPS_MAX) break;
    }
    return this.part;
  }

  /** Cuts the history to its shortest non-linearizable prefix, by binary search. */
  private shorten(): void {
    const ends = [...new Set(this.part.filter(isOk).map(({ completedAt }) => completedAt as Micros))].sort(
      (left, right) => left - right,
    );
    let low = 0;
    let high = ends.length - 1;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (this.isIllegal(prefixUntil(this.part, ends[middle] as Micros), this.model)) high = middle;
      else low = middle + 1;
    }
    const cut = ends[low];
    if (cut === undefined) return;
    const begun = this.model.essential(prefixUntil(this.part, cut));
    if (this.isIllegal(begun, this.model)) this.part = begun;
  }

  /** Tries to remove `size` calls at a time. Returns whether any were removed. */
  private thin(size: number): boolean {
    const before = this.part;
    for (let from = 0; from < this.part.length && this.steps <= STEPS_MAX;) {
      const smaller = this.model.without(this.part, new Set(this.part.slice(from, from + size)));
      if (smaller.length < this.part.length && this.isIllegal(smaller, this.model)) this.part = smaller;
      else from += size;
    }
    return this.part !== before;
  }

  private isIllegal(calls: readonly Call[], model: Model): boolean {
    const { verdict, steps } = search(model, calls, PART_BUDGET);
    this.steps += steps;
    return verdict === 'illegal';
  }
}

/** Returns the prefix of the history up to time `at`. Calls that completed later become unanswered. */
const prefixUntil = (calls: readonly Call[], at: number): readonly Call[] =>
  calls.flatMap((call): readonly Call[] => {
    if (call.invokedAt > at) return [];
    if (!isOk(call) || (call.completedAt ?? Infinity) <= at) return [call];
    return [
      {
        ...call,
        outcome: 'unknown',
        completedAt: micros(call.completedAt ?? 0),
        result: call.what === 'cas' ? call.result : null,
      },
    ];
  });
