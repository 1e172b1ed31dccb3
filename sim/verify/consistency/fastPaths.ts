/**
 * Decides histories of unique values without a search, in the time that sorting takes. Workloads write unique values,
 * so this covers all registers and sets, and all but a few queues with unanswered pops.
 * `test/simulation/linearizability.test.ts` compares the answers with those of trying every order.
 */
import type { Call } from '../../client/call.ts';
import { decideQueue } from './fifoQueue.ts';
import { decideSet } from './growingSet.ts';
import { decideRegister } from './uniqueRegister.ts';

/**
 * `calls` are the essential ones of one key. Returns calls that refute the history, or none if it is linearizable; null
 * if only a search can tell.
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
