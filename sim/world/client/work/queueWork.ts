/**
 * The `queue` workload: a producer pushes unique elements. A consumer takes them with LPOP, BLPOP or LMOVE. With LPOP
 * and BLPOP, an element is lost if the reply is lost. LMOVE moves the element to the consumer's own processing list,
 * from which it is redelivered after a lost reply. LMOVE therefore delivers at least once, not exactly once.
 */
import { type Bytes, type Reply, bytes } from '../../../../engine/index.ts';
import type { ClientSpec, QueueSpec } from '../../../model/scenario.ts';
import type { CallRequest, CallResult } from '../call.ts';
import type { ServerClient } from '../serverClient.ts';
import { processingListKey } from './keys.ts';
import {
  type OperationResult,
  type OperationSource,
  SingleRequestOperation,
  type WorkloadClientContext,
  type WorkloadOperation,
  bulkOf,
  resultOfReply,
} from './operationSource.ts';
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';

export class QueueWork implements OperationSource {
  private readonly worker: WorkloadClientContext;
  private readonly takesBy: QueueSpec['takesBy'] | null;
  private readonly blockSeconds: Bytes;
  private sent = 0;
  /**
   * Whether a BLPOP or LMOVE consumer has an operation in progress. Such a consumer runs only one operation at a time.
   */
  private isBusy = false;
  /** The queues whose processing list may hold an element for this consumer, because a reply was lost. */
  private readonly inDoubt: Set<Bytes> = new Set();
  /** The delivered element that the consumer has not yet removed from its processing list, if any. */
  private delivered: { readonly queue: Bytes; readonly element: Bytes } | null = null;

  constructor(worker: WorkloadClientContext, { queue, timeoutMs }: Pick<ClientSpec, 'queue' | 'timeoutMs'>) {
    this.worker = worker;
    this.takesBy = queue?.side === 'consumer' ? (queue.takesBy ?? 'LPOP') : null;
    // BLPOP waits for half of the client's timeout, so that an empty queue does not look like a lost connection.
    this.blockSeconds = bytes(String(timeoutMs / 2 / MS_PER_SECOND));
  }

  next(process: number): WorkloadOperation | null {
    const { worker, takesBy } = this;
    if (this.isBusy) return null;
    const key = worker.keys[this.sent % worker.keys.length] as Bytes;
    const ordinal = this.sent++;
    if (takesBy === null) {
      const element = bytes(`${worker.name}:${ordinal}`);
      return new SingleRequestOperation(worker, process, { key, model: 'queue', what: 'push', argument: element }, [
        bytes('RPUSH'),
        key,
        element,
      ]);
    }
    const pop: CallRequest = { key, model: 'queue', what: 'pop', argument: null };
    if (takesBy === 'LPOP') return new SingleRequestOperation(worker, process, pop, [bytes('LPOP'), key], bulkOf);
    this.isBusy = true;
    if (takesBy === 'BLPOP')
      return new TakeOperation(worker, process, pop, [bytes('BLPOP'), key, this.blockSeconds], secondOf, () =>
        this.free(),
      );
    return this.reliable(process, key, pop);
  }

  private free(): void {
    this.isBusy = false;
  }

  private reliable(process: number, key: Bytes, pop: CallRequest): WorkloadOperation {
    const { worker, inDoubt, delivered } = this;
    if (delivered !== null) {
      const own = processingListKey(delivered.queue, worker.name);
      return new Removal(delivered.queue, [bytes('LREM'), own, bytes('1'), delivered.element], (end) => {
        this.free();
        if (end === 'unknown') inDoubt.add(delivered.queue);
        if (end === 'ok' || end === 'unknown') this.delivered = null;
      });
    }
    const ended = (end: OperationResult, element: CallResult): void => {
      this.free();
      if (end === 'unknown') inDoubt.add(key);
      else if (end === 'ok' && isRedelivery) inDoubt.delete(key);
      if (end === 'ok' && typeof element === 'string') this.delivered = { queue: key, element };
    };
    const isRedelivery = inDoubt.has(key);
    const own = processingListKey(key, worker.name);
    return isRedelivery
      ? new TakeOperation(
          worker,
          process,
          { ...pop, what: 'redeliver' },
          [bytes('LINDEX'), own, bytes('0')],
          bulkOf,
          ended,
        )
      : new TakeOperation(
          worker,
          process,
          pop,
          [bytes('LMOVE'), key, own, bytes('LEFT'), bytes('RIGHT')],
          bulkOf,
          ended,
        );
  }
}

/** An operation that takes an element from a queue. `ended` receives the outcome and the element. */
class TakeOperation extends SingleRequestOperation {
  private readonly ended: (end: OperationResult, element: CallResult) => void;

  constructor(
    worker: WorkloadClientContext,
    process: number,
    asked: CallRequest,
    argv: readonly Bytes[],
    read: (reply: Reply) => CallResult,
    ended: (end: OperationResult, element: CallResult) => void,
  ) {
    super(worker, process, asked, argv, read);
    this.ended = ended;
  }

  override complete(end: OperationResult): void {
    super.complete(end);
    this.ended(end, this.result);
  }
}

/** Removes a delivered element from the consumer's processing list. It is not recorded in the history. */
class Removal implements WorkloadOperation {
  readonly key: Bytes;
  private readonly argv: readonly Bytes[];
  private readonly ended: (end: OperationResult) => void;

  constructor(key: Bytes, argv: readonly Bytes[], ended: (end: OperationResult) => void) {
    this.key = key;
    this.argv = argv;
    this.ended = ended;
  }

  send(client: ServerClient, over: (end: OperationResult) => void): void {
    client.send(this.argv, (reply) => over(resultOfReply(reply)));
  }

  complete(end: OperationResult): void {
    this.ended(end);
  }
}

/** Returns the element from a BLPOP reply, which has the form `[key, element]`. */
const secondOf = (reply: Reply): Bytes | null => (Array.isArray(reply) ? bulkOf((reply as readonly Reply[])[1]) : null);
