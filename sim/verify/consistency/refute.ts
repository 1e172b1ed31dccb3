/**
 * Cuts an illegal history down to a few calls that people can read: first to its shortest illegal beginning, then by
 * leaving out calls in ever smaller groups.
 *
 * Always holds: the result is illegal, and proves that the whole history is.
 */
import { type Micros, micros } from '../../../engine/index.ts';
import type { Call } from '../../client/call.ts';
import { type Model, byInvocation, isOk } from './model.ts';
import { search } from './search.ts';

/** Steps of the search in all, and for one attempt. */
const STEPS_MAX = 3_000_000;
const PART_BUDGET = { steps: 300_000, states: 60_000 } as const;

/** `calls` must be illegal. The result is ordered by time of invocation. */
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

  /** The shortest beginning that is illegal already. */
  private shorten(): void {
    const ends = [...new Set(this.part.filter(isOk).map(({ completedAt }) => completedAt as Micros))].sort(
      (left, right) => left - right,
    );
    let low = 0;
    let high = ends.length - 1;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (this.isIllegal(beginning(this.part, ends[middle] as Micros), this.model)) high = middle;
      else low = middle + 1;
    }
    const cut = ends[low];
    if (cut === undefined) return;
    const begun = this.model.essential(beginning(this.part, cut));
    if (this.isIllegal(begun, this.model)) this.part = begun;
  }

  /** Tries to leave out `size` calls at a time. True: some are gone. */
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

/** The history as it was known at that time: without later answers. */
const beginning = (calls: readonly Call[], at: number): readonly Call[] =>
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
