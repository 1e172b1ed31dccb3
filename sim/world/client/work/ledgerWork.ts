/**
 * The `setAdd` and `register` workloads: unique writes that the write ledger tracks, each optionally followed by WAIT.
 */
import { type Bytes, ErrorReply, type Reply, bytes, micros } from '../../../../engine/index.ts';
import type { ClientSpec, WriteKind } from '../../../model/scenario.ts';
import type { Operation } from '../history.ts';
import { type ServerClient, sendBehind } from '../serverClient.ts';
import type { OperationResult, OperationSource, WorkloadClientContext, WorkloadOperation } from './operationSource.ts';

/** The character that pads written values. Unpadded values end with a digit, so padding keeps them unique. */
const PADDING = '.';

type LedgerSpec = Pick<ClientSpec, 'name' | 'wait' | 'valueBytes' | 'ttlMs'> & { readonly kind: WriteKind };

export class LedgerWork implements OperationSource {
  private readonly worker: WorkloadClientContext;
  private readonly spec: LedgerSpec;
  private sent = 0;

  constructor(worker: WorkloadClientContext, spec: LedgerSpec) {
    this.worker = worker;
    this.spec = spec;
  }

  skip(): void {
    this.sent++;
  }

  next(): WorkloadOperation {
    const { recorder, host, keys } = this.worker;
    const { name, kind, wait, valueBytes } = this.spec;
    const key = keys[this.sent % keys.length] as Bytes;
    const token = bytes(`${name}:${this.sent++}`.padEnd(valueBytes ?? 0, PADDING));
    const operation = recorder.history.invoke(
      name,
      kind,
      key,
      token,
      micros(recorder.now()),
      host.cause(),
      wait?.replicas ?? 0,
    );
    return new LedgerOperation(this.worker, this.spec, operation);
  }
}

class LedgerOperation implements WorkloadOperation {
  readonly key: Bytes;
  private readonly worker: WorkloadClientContext;
  private readonly spec: LedgerSpec;
  private readonly operation: Operation;

  constructor(worker: WorkloadClientContext, spec: LedgerSpec, operation: Operation) {
    this.worker = worker;
    this.spec = spec;
    this.operation = operation;
    this.key = operation.key;
  }

  send(client: ServerClient, over: (end: OperationResult) => void): void {
    const { kind, wait, ttlMs } = this.spec;
    const argv = [bytes(kind === 'setAdd' ? 'SADD' : 'SET'), this.key, this.operation.token];
    if (ttlMs !== undefined) argv.push(bytes('PX'), bytes(String(ttlMs)));
    client.send(argv, (reply) => over(endOf(reply)));
    // The server reads nothing more from this connection until WAIT is over, so later writes may time out.
    if (wait !== undefined) {
      const words = [...(wait.onDisk === true ? ['WAITAOF', 1] : ['WAIT']), wait.replicas, wait.timeoutMs];
      sendBehind(
        client,
        words.map((word) => bytes(String(word))),
        (reply) => {
          const [own, replicas] = Array.isArray(reply) ? (reply as readonly Reply[]) : [null, reply];
          if (own !== null) this.operation.isOnDisk = own === 1;
          if (typeof replicas !== 'number') return;
          this.operation.waitedAt = micros(this.worker.recorder.now());
          this.worker.recorder.history.waited(this.operation, replicas);
        },
      );
    }
  }

  complete(end: OperationResult): void {
    const { recorder, host } = this.worker;
    recorder.history.complete(this.operation, end === 'refused' ? 'failed' : end, micros(recorder.now()), host.cause());
  }
}

/** Returns a write's outcome. Any error counts as `refused`, so that the client looks for another primary. */
const endOf = (reply: Reply | undefined): OperationResult => {
  if (reply === undefined) return 'unknown';
  return reply instanceof ErrorReply ? 'refused' : 'ok';
};
