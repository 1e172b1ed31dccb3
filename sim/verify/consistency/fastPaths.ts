/**
 * Decides linearizability without a search, in the time of a sort, if all values are unique. Workloads write unique
 * values, so this covers all registers and sets, and all queues except a few with unanswered pops.
 * `test/simulation/linearizability.test.ts` compares the results with a brute-force search.
 */
import type { Call } from '../../client/call.ts';
import { decideQueue } from './fifoQueue.ts';
import { decideSet } from './growingSet.ts';
import { decideRegister } from './uniqueRegister.ts';

/**
 * Checks one key's calls, as filtered by `Model.essential`. Returns a counterexample, an empty list if the history is
 * linearizable, or null if a search is needed.
 */
export const decideFast = (calls: readonly Call[]): readonly Call[] | null => {
  switch (calls[0]?.model) {
    case 'register':
      return decideRegister(calls);
    case 'set':
      return decideSet(calls);
    case 'queue':
      return decideQueue(calls);
    default:
      return null;
  }
};
