/**
 * The `multiKey` workload: writes one value to all keys of a group, with MSET or MULTI, and reads them with MGET. The
 * consistency checkers treat a group as a single value (a register). If MGET returns differing values, it has seen a
 * partial write. That result counts as a value that no client wrote.
 */
import { type Bytes, type Reply, bytes } from '../../../../engine/index.ts';
import { type ServerClient, pinnedTo } from '../serverClient.ts';
import { transact } from './compareAndSet.ts';
import { groupKeys } from './keys.ts';
import {
  CallOperation,
  type OperationResult,
  type OperationSource,
  SingleRequestOperation,
  type WorkloadClientContext,
  type WorkloadOperation,
  choose,
} from './operationSource.ts';

const CHOICES = 4;

export class MultiKeyWork implements OperationSource {
  private readonly worker: WorkloadClientContext;
  private sent = 0;

  constructor(worker: WorkloadClientContext) {
    this.worker = worker;
  }

  next(process: number): WorkloadOperation {
    const { worker } = this;
    const ordinal = this.sent++;
    const key = worker.keys[ordinal % worker.keys.length] as Bytes;
    const value = bytes(`${worker.name}:${ordinal}`);
    const keys = groupKeys(key);
    switch (choose(worker, ordinal, CHOICES)) {
      case 0:
        return new SingleRequestOperation(worker, process, { key, model: 'register', what: 'write', argument: value }, [
          bytes('MSET'),
          ...keys.flatMap((each) => [each, value]),
        ]);
      case 1:
        return new Transaction(worker, process, key, value);
      default:
        return new SingleRequestOperation(
          worker,
          process,
          { key, model: 'register', what: 'read', argument: null },
          [bytes('MGET'), ...keys],
          valuesOf,
        );
    }
  }
}

class Transaction extends CallOperation {
  private readonly value: Bytes;

  constructor(worker: WorkloadClientContext, process: number, key: Bytes, value: Bytes) {
    super(worker, process, { key, model: 'register', what: 'write', argument: value });
    this.value = value;
  }

  send(client: ServerClient, over: (end: OperationResult) => void): void {
    const keys = groupKeys(this.key);
    const connection = pinnedTo(client, keys[0] as Bytes);
    if (connection === null) over('failed');
    else
      transact(
        connection,
        keys.map((key) => [bytes('SET'), key, this.value]),
        (end) => over(end),
      );
  }
}

const valuesOf = (reply: Reply): Bytes | null =>
  oneValue(
    Array.isArray(reply) ? (reply as readonly Reply[]).map((item) => (typeof item === 'string' ? item : null)) : [],
  );

/**
 * Returns the value that all keys of a group share. If their values differ, returns them joined with ` + `, which
 * matches no value that a client wrote.
 */
export const oneValue = (values: readonly (Bytes | null)[]): Bytes | null => {
  const [first = null] = values;
  return values.every((value) => value === first)
    ? first
    : bytes(values.map((value) => value ?? 'nothing').join(' + '));
};
