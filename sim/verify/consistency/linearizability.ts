/**
 * Can all calls to a key be put into one order in which every answer is right, each call at an instant between its
 * invocation and its answer? `ok`; `illegal`, with a few calls that prove it; or `unknown` if the budget was used up.
 *
 *     judge(registerModel, calls)    // { verdict: 'illegal', refutation: [write a, write b, read a], … }
 *
 * Always holds: the verdict depends neither on the order in which calls are given nor on the machine's speed.
 * `fastPaths.ts` decides without a search, `search.ts` searches, `refute.ts` finds the calls to show, `models.ts` has
 * the kinds of keys.
 */
import type { Call } from '../../client/call.ts';
import { decideFast } from './fastPaths.ts';
import type { Model } from './model.ts';
import { refute } from './refute.ts';
import { type SearchBudget, type SearchVerdict, search } from './search.ts';

export interface Judgement {
  readonly verdict: SearchVerdict;
  /** If it is illegal: calls that have no legal order, by time of invocation. Results are cut down to what matters. */
  readonly refutation: readonly Call[];
  /** Steps of the search; 0: none was needed. */
  readonly steps: number;
  readonly states: number;
}

/** `calls` are of one key, which began in the model's initial state. */
export const judge = (model: Model, calls: readonly Call[], budget?: SearchBudget): Judgement => {
  const fast = decideFast(model.essential(calls));
  if (fast !== null) {
    return {
      verdict: fast.length === 0 ? 'ok' : 'illegal',
      refutation: fast.length === 0 ? [] : refute(model, fast),
      steps: 0,
      states: 0,
    };
  }
  const { verdict, steps, states } = search(model, calls, budget);
  return { verdict, refutation: verdict === 'illegal' ? refute(model, calls) : [], steps, states };
};
