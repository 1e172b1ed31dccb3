/**
 * What clients asked and were answered: the record that the ledger and the checkers use.
 *
 * An operation is `ok` if its answer said so, `failed` if the answer was an error or it was never sent, and `unknown`
 * if the connection was lost before the answer. Each writes a unique value (its token), by which it is found in
 * replication streams. Reads are kept apart, since they change nothing and the ledger does not need them. So are the
 * calls of workloads that the ledger does not follow; other checkers judge those.
 */
import type { Bytes } from '../../engine/core/bytes.ts';
import { assert } from '../../engine/core/errors.ts';
import type { CauseId, Micros } from '../../engine/core/units.ts';
import type { WriteKind } from '../scenario.ts';
import type { Asked, Call, CallResult } from './call.ts';
import { ClientRecord } from './clientRecord.ts';

export type Outcome = 'pending' | 'ok' | 'failed' | 'unknown';

export interface Operation {
  /** Its index in the history, from 0. */
  readonly index: number;
  readonly client: string;
  /** `command`: a request of an application, followed by its place in the stream alone. */
  readonly kind: WriteKind | 'command';
  readonly key: Bytes;
  /** The unique value that it writes, with padding if the client has some. Of a `command`: what it is, in words. */
  readonly token: Bytes;
  /** Replicas that its WAIT asks for; 0: none is sent. */
  readonly waitReplicas: number;
  readonly invokedAt: Micros;
  completedAt: Micros | null;
  outcome: Outcome;
  /** The event that brought the answer. */
  completedBy: CauseId;
  /** The answer of WAIT; null if there is none. */
  acknowledgedBy: number | null;
}

/** One GET of a register. */
export interface Read {
  /** Its index among the reads, from 0. */
  readonly index: number;
  readonly client: string;
  readonly key: Bytes;
  readonly invokedAt: Micros;
  completedAt: Micros | null;
  outcome: Outcome;
  /** The value, once it is `ok`; null: the key does not exist. */
  value: Bytes | null;
  completedBy: CauseId;
}

export type OperationListener = (operation: Operation) => void;
export type ReadListener = (read: Read) => void;
export type CallListener = (call: Call) => void;

/** WAIT reported at least as many replicas as were asked for. */
export const isWaited = ({ waitReplicas, acknowledgedBy }: Operation): boolean =>
  waitReplicas > 0 && acknowledgedBy !== null && acknowledgedBy >= waitReplicas;

/** Longer than any token without padding. */
const TOKEN_SHOWN_MAX = 80;

/** A token without its padding, for people. */
export const shownToken = (token: Bytes): string => token.slice(0, TOKEN_SHOWN_MAX).replace(/\.+$/, '');

export const describeOperation = ({ kind, key, token }: Operation): string =>
  kind === 'command' ? shownToken(token) : `${kind} ${key} ${shownToken(token)}`;

/** The requests of one application: finds the one that a node has executed. */
export interface Requests {
  /** By the application's port and the number of the request on that connection. Null: it is not followed. */
  executed(port: number, request: number, argv: readonly Bytes[], cause: CauseId): Operation | null;
}

/** The record of a client, which begins with its first operation. */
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
  /** Of applications, by the addresses of their machines. */
  readonly requests: Map<Bytes, Requests> = new Map();
  /** By the client's name; missing until it begins. */
  readonly clients: Map<string, ClientRecord> = new Map();
  private readonly byToken: Map<Bytes, Operation> = new Map();
  private readonly completed: OperationListener[] = [];
  private readonly waitedFor: OperationListener[] = [];
  private readonly readCompleted: ReadListener[] = [];
  private readonly callCompleted: CallListener[] = [];

  /** Calls `listener` when an operation ends, after it was updated. */
  onCompleted(listener: OperationListener): void {
    this.completed.push(listener);
  }

  /** Calls `listener` when WAIT is answered, after the operation was updated. */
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

  /** A request of an application that a node has executed. `what` tells it from the others of that application. */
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

  complete(operation: Operation, outcome: Exclude<Outcome, 'pending'>, at: Micros, cause: CauseId): void {
    assert(operation.outcome === 'pending', 'an operation completes once');
    operation.outcome = outcome;
    operation.completedAt = at;
    operation.completedBy = cause;
    for (const listener of this.completed) listener(operation);
  }

  /** The WAIT after an operation was answered. */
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
    outcome: Exclude<Outcome, 'pending'>,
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

  /** `process`: the number of the client's connection. */
  invokeCall(client: string, process: number, asked: Asked, at: Micros, cause: CauseId): Call {
    const { key, model, what, argument, leaseMs = 0 } = asked;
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

  /** Adds a read that no client made: the final read. Listeners are not called. */
  found(client: string, asked: Asked, result: CallResult, askedAt: Micros, at: Micros, cause: CauseId): void {
    const call = this.invokeCall(client, 0, asked, askedAt, cause);
    call.outcome = 'ok';
    call.result = result;
    call.completedAt = at;
  }

  completeCall(call: Call, outcome: Exclude<Outcome, 'pending'>, result: CallResult, at: Micros, cause: CauseId): void {
    assert(call.outcome === 'pending', 'a call completes once');
    call.outcome = outcome;
    call.result = result;
    call.completedAt = at;
    call.completedBy = cause;
    for (const listener of this.callCompleted) listener(call);
  }
}
