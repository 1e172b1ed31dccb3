/**
 * The history of client requests and their replies, which the write ledger and the checkers use.
 *
 * An operation is `ok` if it got a successful reply, `failed` if it got an error or was never sent, and `unknown` if
 * the connection was lost before the reply. Each operation writes a unique value (its token), which identifies it in
 * replication streams. Reads are stored separately, because they change nothing and the ledger does not need them.
 * Workloads that the ledger does not track, such as queues and locks, are stored as calls. The consistency checkers
 * verify those.
 */
import type { Bytes } from '../../../engine/core/bytes.ts';
import { assert } from '../../../engine/core/errors.ts';
import type { CauseId, Micros } from '../../../engine/core/units.ts';
import type { WriteKind } from '../../model/scenario.ts';
import { type Call, type CallRequest, type CallResult, SHOWN_MAX, formatToken } from './call.ts';
import { ClientRecord } from './clientRecord.ts';
import { bytesText } from '../../base/text/bytesText.ts';

export type OperationOutcome = 'pending' | 'ok' | 'failed' | 'unknown';

export interface Operation {
  /** The operation's zero-based index in `History.operations`. */
  readonly index: number;
  readonly client: string;
  /**
   * The kind of write. `command` is an application request, which is tracked only by its position in the replication
   * stream.
   */
  readonly kind: WriteKind | 'command';
  readonly key: Bytes;
  /** The unique value written, including any padding. For a `command`, a description of the request. */
  readonly token: Bytes;
  /** Number of replicas requested by WAIT, or 0 if no WAIT is sent. */
  readonly waitReplicas: number;
  readonly invokedAt: Micros;
  completedAt: Micros | null;
  outcome: OperationOutcome;
  /** The ID of the trace event that delivered the reply. */
  completedBy: CauseId;
  /** The reply to WAIT, or `null` if there is none. */
  acknowledgedBy: number | null;
  /** When the reply to WAIT arrived. */
  waitedAt?: Micros;
  /** Whether WAITAOF reported that the primary had fsynced the write to its own AOF. Absent without a WAITAOF reply. */
  isOnDisk?: boolean;
}

/** One GET by a reader client, on a string key that the workload overwrites with unique values. */
export interface Read {
  /** The zero-based index among the reads. */
  readonly index: number;
  readonly client: string;
  readonly key: Bytes;
  readonly invokedAt: Micros;
  completedAt: Micros | null;
  outcome: OperationOutcome;
  /** The value, once the read is `ok`. `null` if the key does not exist. */
  value: Bytes | null;
  completedBy: CauseId;
}

export type OperationListener = (operation: Operation) => void;
export type ReadListener = (read: Read) => void;
export type CallListener = (call: Call) => void;

/** Returns whether the operation's WAIT reported at least as many replicas as it requested. */
export const isWaited = ({ waitReplicas, acknowledgedBy }: Operation): boolean =>
  waitReplicas > 0 && acknowledgedBy !== null && acknowledgedBy >= waitReplicas;

export const describeOperation = ({ kind, key, token }: Operation): string =>
  kind === 'command' ? bytesText(token, SHOWN_MAX) : `${kind} ${bytesText(key)} ${formatToken(token)}`;

/** A batch of commands that a client of the `commands` workload has sent together, such as one transaction. */
export interface OpenCommands {
  /** When the commands were sent, in simulated microseconds. */
  readonly sentAt: number;
  /** The commands that still await a reply, in order. */
  readonly unanswered: (readonly Bytes[])[];
  /** Whether the run has ended early, so that the client must send no further commands. */
  isLast: boolean;
}

/** The requests of one application. Used to identify the request that a node has executed. */
export interface AppRequestIndex {
  /**
   * Looks up a request that a node has executed. `port` is the application's end of the connection, and `request` is
   * the request's number on that connection. Returns `null` if the request is not tracked.
   */
  executed(port: number, request: number, argv: readonly Bytes[], database: number, cause: CauseId): Operation | null;
  /** Called when a proxy relays the connection from `port` to a data node. `server` is null if the node is unknown. */
  relayed?(port: number, proxy: string, server: string | null): void;
}

/** Returns a client's record, creating it at the client's first operation. */
export const recordOf = ({ clients }: History, name: string, now: number, periodMs: number): ClientRecord => {
  const known = clients.get(name);
  if (known !== undefined) return known;
  const record = new ClientRecord(now, periodMs);
  clients.set(name, record);
  return record;
};

export class History {
  readonly operations: Operation[] = [];
  readonly reads: Read[] = [];
  readonly calls: Call[] = [];
  /** The members of `calls` that were made to read the data back at the end of the run. */
  readonly finalReads: Set<Call> = new Set();
  /** Application requests, keyed by machine address. */
  readonly requests: Map<Bytes, AppRequestIndex> = new Map();
  /** Client records, keyed by client name. A client is absent until it starts. */
  readonly clients: Map<string, ClientRecord> = new Map();
  /** The commands of `commands` clients that a server rejected as unknown. */
  readonly unknownCommands: Set<string> = new Set();
  /** The commands of `commands` clients that were observed to change data. */
  readonly changingCommands: Set<string> = new Set();
  /** The last batch that each `commands` client sent, keyed by client name. */
  readonly openCommands: Map<string, OpenCommands> = new Map();
  private readonly byToken: Map<Bytes, Operation> = new Map();
  private readonly completed: OperationListener[] = [];
  private readonly waitedFor: OperationListener[] = [];
  private readonly readCompleted: ReadListener[] = [];
  private readonly callCompleted: CallListener[] = [];

  /** Calls `listener` when an operation completes, after the operation has been updated. */
  onCompleted(listener: OperationListener): void {
    this.completed.push(listener);
  }

  /** Calls `listener` when WAIT returns, after the operation has been updated. */
  onWaited(listener: OperationListener): void {
    this.waitedFor.push(listener);
  }

  onReadCompleted(listener: ReadListener): void {
    this.readCompleted.push(listener);
  }

  onCallCompleted(listener: CallListener): void {
    this.callCompleted.push(listener);
  }

  find(token: Bytes): Operation | undefined {
    return this.byToken.get(token);
  }

  invoke(
    client: string,
    kind: WriteKind,
    key: Bytes,
    token: Bytes,
    at: Micros,
    cause: CauseId,
    waitReplicas: number = 0,
  ): Operation {
    const operation = this.begin(client, kind, key, token, at, cause, waitReplicas);
    const { size } = this.byToken;
    this.byToken.set(token, operation);
    assert(this.byToken.size > size, 'two operations write the same token');
    return operation;
  }

  /**
   * Records an application request that a node has executed. `what` distinguishes it from the application's other
   * requests.
   */
  invokeCommand(client: string, key: Bytes, what: string, at: Micros, cause: CauseId): Operation {
    return this.begin(client, 'command', key, what as Bytes, at, cause, 0);
  }

  private begin(
    client: string,
    kind: Operation['kind'],
    key: Bytes,
    token: Bytes,
    at: Micros,
    cause: CauseId,
    waitReplicas: number,
  ): Operation {
    const operation: Operation = {
      index: this.operations.length,
      client,
      kind,
      key,
      token,
      waitReplicas,
      invokedAt: at,
      completedAt: null,
      outcome: 'pending',
      completedBy: cause,
      acknowledgedBy: null,
    };
    this.operations.push(operation);
    return operation;
  }

  complete(operation: Operation, outcome: Exclude<OperationOutcome, 'pending'>, at: Micros, cause: CauseId): void {
    assert(operation.outcome === 'pending', 'an operation completes once');
    operation.outcome = outcome;
    operation.completedAt = at;
    operation.completedBy = cause;
    for (const listener of this.completed) listener(operation);
  }

  /**
   * Marks a write that got no reply as acknowledged. Called when its retry succeeded without changing data, as when a
   * retried SADD finds the member already there.
   */
  confirm(operation: Operation, at: Micros, cause: CauseId): void {
    assert(operation.outcome === 'unknown', 'only an operation without a reply is confirmed later');
    operation.outcome = 'pending';
    this.complete(operation, 'ok', at, cause);
  }

  /** Records the reply to the WAIT that followed an operation. */
  waited(operation: Operation, replicas: number): void {
    assert(operation.acknowledgedBy === null && operation.waitReplicas > 0, 'one answer to a WAIT that was sent');
    operation.acknowledgedBy = replicas;
    for (const listener of this.waitedFor) listener(operation);
  }

  invokeRead(client: string, key: Bytes, at: Micros, cause: CauseId): Read {
    const read: Read = {
      index: this.reads.length,
      client,
      key,
      invokedAt: at,
      completedAt: null,
      outcome: 'pending',
      value: null,
      completedBy: cause,
    };
    this.reads.push(read);
    return read;
  }

  completeRead(
    read: Read,
    outcome: Exclude<OperationOutcome, 'pending'>,
    value: Bytes | null,
    at: Micros,
    cause: CauseId,
  ): void {
    assert(read.outcome === 'pending', 'a read completes once');
    read.outcome = outcome;
    read.value = value;
    read.completedAt = at;
    read.completedBy = cause;
    for (const listener of this.readCompleted) listener(read);
  }

  /** Records the invocation of a call. `process` is the number of the client's connection. */
  invokeCall(client: string, process: number, request: CallRequest, at: Micros, cause: CauseId): Call {
    const { key, model, what, argument, leaseMs = 0 } = request;
    const call: Call = {
      index: this.calls.length,
      client,
      process,
      key,
      model,
      what,
      argument,
      leaseMs,
      invokedAt: at,
      completedAt: null,
      outcome: 'pending',
      result: null,
      completedBy: cause,
    };
    this.calls.push(call);
    return call;
  }

  /** Records the value found in a key when the data is read back at the end of the run. Listeners are not called. */
  found(client: string, request: CallRequest, result: CallResult, askedAt: Micros, at: Micros, cause: CauseId): void {
    const call = this.invokeCall(client, 0, request, askedAt, cause);
    call.outcome = 'ok';
    call.result = result;
    call.completedAt = at;
    this.finalReads.add(call);
  }

  completeCall(
    call: Call,
    outcome: Exclude<OperationOutcome, 'pending'>,
    result: CallResult,
    at: Micros,
    cause: CauseId,
  ): void {
    assert(call.outcome === 'pending', 'a call completes once');
    call.outcome = outcome;
    call.result = result;
    call.completedAt = at;
    call.completedBy = cause;
    for (const listener of this.callCompleted) listener(call);
  }
}
