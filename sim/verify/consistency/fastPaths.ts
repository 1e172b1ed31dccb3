/**
 * Decides linearizability in O(n log n) time, without a search, if all written values are unique. Workloads write
 * unique values, so this covers all registers and sets. It also covers all queues, except a few in which a pop got no
 * reply. `test/simulation/linearizability.test.ts` compares the results with a brute-force search.
 */
import type { Call } from '../../world/client/call.ts';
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
