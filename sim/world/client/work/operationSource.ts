/**
 * The interface between each kind of workload and the common client loop (`workload.ts`): a workload supplies its next
 * operation and interprets the replies. Each kind is a class in this folder.
 *
 * Invariant: an operation completes exactly once, and is `failed` only if Redis guarantees that nothing was executed.
 */
import { type Bytes, ErrorReply, type Host, type Reply } from '../../../../engine/index.ts';
import { mix32 } from '../../../../engine/core/hash.ts';
import { micros } from '../../../../engine/core/units.ts';
import type { Call, CallRequest, CallResult } from '../call.ts';
import type { History } from '../history.ts';
import type { ServerClient } from '../serverClient.ts';

/** Records the requests and replies of clients. All clients share the clock `now`. */
export interface Recorder {
  readonly history: History;
  now(): number;
  /** The time from which no more requests are sent. */
  readonly stopAtMicros: number;
  /** The seed for the clients' random choices, combined with each client's name. Default: 0. */
  readonly seed?: number;
}

/**
 * The outcome of an operation. `refused` means that it was not executed, and that the server would also reject the next
 * operation, as after READONLY.
 */
export type OperationResult = 'ok' | 'failed' | 'refused' | 'unknown';

/** One operation of a workload, ready to be sent. Its invocation has already been recorded. */
export interface WorkloadOperation {
  readonly key: Bytes;
  /** Sends the operation's requests over an open connection, and calls `over` once with the outcome. */
  send(client: ServerClient, over: (end: OperationResult) => void): void;
  /** Records the outcome. Also called if nothing was sent. */
  complete(end: OperationResult): void;
}

export interface OperationSource {
  /** Returns the next operation, or null if there is nothing to do now. `process` is the client's connection number. */
  next(process: number): WorkloadOperation | null;
  /** Skips the workload's next operation. Later operations get the same keys and values as if it had been sent. */
  skip?(): void;
}

/**
 * Error codes after which the client should look for another server: nothing was executed, and this server is not the
 * right one or cannot serve requests now.
 */
const REFUSALS: ReadonlySet<string> = new Set([
  'READONLY',
  'LOADING',
  'CLUSTERDOWN',
  'NOREPLICAS',
  'MISCONF',
  'MOVED',
  'ASK',
  'TRYAGAIN',
  'UNBLOCKED',
  'NOAUTH',
  'OOM',
]);
/** Error codes that mean that nothing was executed, but give no reason to look for another server. */
const FAILURES: ReadonlySet<string> = new Set(['ERR', 'EXECABORT', 'WRONGTYPE', 'BUSY', 'NOPERM', 'CROSSSLOT']);

/** Returns the outcome that a reply implies, for workloads without a rule of their own. */
export const resultOfReply = (reply: Reply | undefined): OperationResult => {
  if (reply === undefined) return 'unknown';
  if (!(reply instanceof ErrorReply)) return 'ok';
  if (REFUSALS.has(reply.code)) return 'refused';
  return FAILURES.has(reply.code) ? 'failed' : 'unknown';
};

/** The context of a workload: the client's name, Host, recorder and keys. */
export interface WorkloadClientContext {
  readonly name: string;
  readonly host: Host;
  readonly recorder: Recorder;
  readonly keys: readonly Bytes[];
}

/** A workload operation that is recorded as one call in the history. */
export abstract class CallOperation implements WorkloadOperation {
  readonly key: Bytes;
  protected readonly worker: WorkloadClientContext;
  protected readonly call: Call;
  protected result: CallResult = null;

  constructor(worker: WorkloadClientContext, process: number, request: CallRequest) {
    const { name, host, recorder } = worker;
    this.worker = worker;
    this.key = request.key;
    this.call = recorder.history.invokeCall(name, process, request, micros(recorder.now()), host.cause());
  }

  abstract send(client: ServerClient, over: (end: OperationResult) => void): void;

  complete(end: OperationResult): void {
    const { recorder, host } = this.worker;
    recorder.history.completeCall(
      this.call,
      end === 'refused' ? 'failed' : end,
      this.result,
      micros(recorder.now()),
      host.cause(),
    );
  }
}

/** An operation that consists of a single request. `read` extracts its result from a non-error reply. */
export class SingleRequestOperation extends CallOperation {
  private readonly argv: readonly Bytes[];
  private readonly read: (reply: Reply) => CallResult;

  constructor(
    worker: WorkloadClientContext,
    process: number,
    request: CallRequest,
    argv: readonly Bytes[],
    read: (reply: Reply) => CallResult = nothing,
  ) {
    super(worker, process, request);
    this.argv = argv;
    this.read = read;
  }

  send(client: ServerClient, over: (end: OperationResult) => void): void {
    client.send(this.argv, (reply) => {
      const end = resultOfReply(reply);
      if (end === 'ok') this.result = this.read(reply as Reply);
      over(end);
    });
  }
}

const nothing = (): null => null;

/** Returns the text of a bulk string reply, or null for any other reply. */
export const bulkOf = (reply: Reply | undefined): Bytes | null => (typeof reply === 'string' ? reply : null);

/**
 * Returns a pseudo-random integer below `count`. It depends only on the seed, the client's name and `ordinal`, so other
 * clients and operations do not affect it.
 */
export const choose = ({ name, recorder }: WorkloadClientContext, ordinal: number, count: number): number => {
  let hash = recorder.seed ?? 0;
  for (let index = 0; index < name.length; index++) hash = mix32(hash ^ name.charCodeAt(index));
  return (mix32(hash + Math.imul(ordinal, 0x9e3779b1)) >>> 0) % count;
};
