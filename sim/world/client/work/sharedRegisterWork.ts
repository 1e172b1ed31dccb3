/**
 * The `sharedRegister` workload: randomly chooses reads, writes and compare-and-sets in the ratio 2:1:1. Written values
 * are unique.
 */
import { type Bytes, bytes } from '../../../../engine/index.ts';
import type { ServerClient } from '../serverClient.ts';
import { compareAndSet } from './compareAndSet.ts';
import {
  CallOperation,
  type OperationResult,
  type OperationSource,
  SingleRequestOperation,
  type WorkloadClientContext,
  type WorkloadOperation,
  bulkOf,
  choose,
} from './operationSource.ts';

const CHOICES = 4;

export class SharedRegisterWork implements OperationSource {
  private readonly worker: WorkloadClientContext;
  private sent = 0;
  /** Whether a compare-and-set is in progress. Only one can be, because EXEC clears every WATCH of its connection. */
  private isExchanging = false;

  constructor(worker: WorkloadClientContext) {
    this.worker = worker;
  }

  next(process: number): WorkloadOperation {
    const { worker } = this;
    const ordinal = this.sent++;
    const key = worker.keys[ordinal % worker.keys.length] as Bytes;
    const value = bytes(`${worker.name}:${ordinal}`);
    const choice = choose(worker, ordinal, CHOICES);
    if (choice === 0 && !this.isExchanging) {
      this.isExchanging = true;
      return new CompareAndSet(worker, process, key, value, () => {
        this.isExchanging = false;
      });
    }
    return choice <= 1
      ? new SingleRequestOperation(worker, process, { key, model: 'register', what: 'write', argument: value }, [
          bytes('SET'),
          key,
          value,
        ])
      : new SingleRequestOperation(
          worker,
          process,
          { key, model: 'register', what: 'read', argument: null },
          [bytes('GET'), key],
          bulkOf,
        );
  }
}

/** Replaces the current value, unless another client changes it first. */
class CompareAndSet extends CallOperation {
  private readonly value: Bytes;
  private readonly ended: () => void;

  constructor(worker: WorkloadClientContext, process: number, key: Bytes, value: Bytes, ended: () => void) {
    super(worker, process, { key, model: 'register', what: 'cas', argument: value });
    this.value = value;
    this.ended = ended;
  }

  override complete(end: OperationResult): void {
    super.complete(end);
    this.ended();
  }

  send(client: ServerClient, over: (end: OperationResult) => void): void {
    compareAndSet(
      client,
      this.key,
      (found) => {
        this.result = found;
        return [bytes('SET'), this.key, this.value];
      },
      over,
    );
  }
}
