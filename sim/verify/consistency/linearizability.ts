/**
 * The linearizability checker. It looks for an order of a key's calls in which every reply is correct and each call
 * takes effect between its invocation and its reply. The verdict is `ok`, `illegal` with a small counterexample, or
 * `unknown` if the search budget ran out.
 *
 *     judge(registerModel, calls)    // { verdict: 'illegal', refutation: [write a, write b, read a], … }
 *
 * Invariant: the verdict depends neither on the order in which calls are given nor on the machine's speed.
 *
 * `fastPaths.ts` decides the common cases without a search, and `search.ts` handles the rest. `refute.ts` shrinks a
 * counterexample, and `models.ts` defines the behaviour of each data type.
 */
import type { Call } from '../../world/client/call.ts';
import { decideFast } from './fastPaths.ts';
import type { Model } from './model.ts';
import { refute } from './refute.ts';
import { type SearchBudget, type SearchVerdict, search } from './search.ts';

export interface Judgement {
  readonly verdict: SearchVerdict;
  /** For an illegal history, the calls of a counterexample, by invocation time, with irrelevant results trimmed. */
  readonly refutation: readonly Call[];
  /** The number of search steps, or 0 if no search was needed. */
  readonly steps: number;
  readonly states: number;
}

/** Checks whether the calls to one key are linearizable, starting from the model's initial state. */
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
