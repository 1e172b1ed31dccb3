/**
 * The `counter` workload: randomly reads a counter or increments it by 1 to 3, with two increments per read on average.
 */
import { type Bytes, type Reply, bytes } from '../../../../engine/index.ts';
import {
  type OperationSource,
  SingleRequestOperation,
  type WorkloadClientContext,
  type WorkloadOperation,
  bulkOf,
  choose,
} from './operationSource.ts';

const CHOICES = 3;

export class CounterWork implements OperationSource {
  private readonly worker: WorkloadClientContext;
  private sent = 0;

  constructor(worker: WorkloadClientContext) {
    this.worker = worker;
  }

  next(process: number): WorkloadOperation {
    const { worker } = this;
    const ordinal = this.sent++;
    const key = worker.keys[ordinal % worker.keys.length] as Bytes;
    if (choose(worker, ordinal, CHOICES) === 0) {
      return new SingleRequestOperation(
        worker,
        process,
        { key, model: 'counter', what: 'read', argument: null },
        [bytes('GET'), key],
        bulkOf,
      );
    }
    const by = bytes(String(1 + (ordinal % CHOICES)));
    return new SingleRequestOperation(
      worker,
      process,
      { key, model: 'counter', what: 'increment', argument: by },
      [bytes('INCRBY'), key, by],
      numberText,
    );
  }
}

const numberText = (reply: Reply): Bytes | null => (typeof reply === 'number' ? bytes(String(reply)) : null);
