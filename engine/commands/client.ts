/**
 * A client connection from the server's point of view: its session (database, protocol, transaction) and its output.
 *
 * Replies are collected in `output` during a turn and sent at its end. If the connection cannot take all of it, the
 * rest waits for `onWritable`. A client that is closing gets no more replies.
 */
import type { Connection } from '../host.ts';
import { type Bytes, EMPTY, join } from '../core/bytes.ts';
import { RequestDecoder } from '../protocol/requestDecoder.ts';
import { encodeReply } from '../protocol/encode.ts';
import { NO_REPLY, type Reply } from '../protocol/reply.ts';
import type { ActingUser } from './actingUser.ts';
import type { Blocking } from './command.ts';
import { OutputMemory } from './outputMemory.ts';

/** `primary`: our connection to the node that we follow. `replica`: a node that follows us. */
export type ClientKind = 'normal' | 'replica' | 'primary';

/** The commands between MULTI and EXEC. `aborted`: one of them was refused, so EXEC will fail. */
export interface Transaction {
  readonly queue: (readonly Bytes[])[];
  aborted: boolean;
  /** At least one of them writes. */
  writes: boolean;
  /** Replicas may hear of one of them. */
  mayReachReplicas: boolean;
  /** All of them are allowed while data are loaded, or on a replica without a link that does not serve stale data. */
  allowedWhileLoading: boolean;
  allowedWhenStale: boolean;
  /** At least one of them is not allowed while data are loaded in the background. */
  refusedInAsyncLoading: boolean;
  /** At least one of them needs memory. */
  deniesOom: boolean;
}

/** Why a client is blocked. */
export type BlockedOn =
  | { readonly kind: 'keys'; readonly blocking: Blocking; readonly argv: readonly Bytes[]; readonly deadlineMs: number }
  /** WAIT: until this many replicas have acknowledged an offset. */
  | { readonly kind: 'replicas'; readonly count: number; readonly offset: number; readonly deadlineMs: number }
  /** WAITAOF: the same for their disks, and for our own if `own` is set. */
  | {
      readonly kind: 'disks';
      readonly count: number;
      readonly own: boolean;
      readonly offset: number;
      readonly deadlineMs: number;
    }
  /** CLIENT PAUSE: the request will run when the pause ends. */
  | { readonly kind: 'pause'; readonly argv: readonly Bytes[] }
  /** Until the host has finished work for the command. */
  | { readonly kind: 'host' };

/** A channel, a pattern of channels, or a shard channel. */
export type SubscriptionKind = 'channel' | 'pattern' | 'shard';

/** The names that a client is subscribed to, in the order of subscription. */
export type Subscriptions = Readonly<Record<SubscriptionKind, Set<Bytes>>>;

export interface WatchedKey {
  readonly database: number;
  readonly key: Bytes;
  /** It has expired but is still there. Its deletion does not count as a change. */
  expired: boolean;
}

/** The client's settings of CLIENT TRACKING. */
export interface TrackingState {
  /** ID of the client that gets the messages instead; 0: this one. */
  readonly redirect: number;
  readonly isBroadcast: boolean;
  /** The client gets no messages about its own changes. */
  readonly isNoLoop: boolean;
  readonly opts: 'in' | 'out' | null;
  /** The last command was CLIENT CACHING. */
  caching: boolean;
  /** The client that should get the messages has disconnected. */
  isBroken: boolean;
  readonly prefixes: readonly Bytes[];
}

/** The name of a command that is none, as CLIENT LIST shows it. */
export const NO_COMMAND = 'NULL';

/** Largest single write; longer output is split. */
const WRITE_BYTES_MAX = 65536;

/** What the client is written with. */
export interface ClientLibrary {
  readonly name: Bytes;
  readonly version: Bytes;
}

const UNKNOWN_LIBRARY: ClientLibrary = Object.freeze({ name: EMPTY, version: EMPTY });

export class Client {
  readonly id: number;
  readonly connection: Connection;
  readonly decoder: RequestDecoder = new RequestDecoder();
  readonly createdMs: number;
  lastInteractionMs: number;
  kind: ClientKind = 'normal';
  databaseId = 0;
  protocol: 2 | 3 = 2;
  name: Bytes = EMPTY;
  /** CLIENT SETINFO; null: the server does not ask. */
  library: ClientLibrary | null = null;
  authenticated = true;
  /** Set by the ACL. Null: the client may do everything. */
  user: ActingUser | null = null;
  lastCommand: string = NO_COMMAND;
  transaction: Transaction | null = null;
  watched: WatchedKey[] = [];
  /** A watched key has changed, so EXEC answers null. */
  dirty = false;
  /** CLIENT REPLY: `off`, or `skip` for the next reply. */
  replyMode: 'on' | 'off' | 'skip' | 'skipNext' = 'on';
  /** No more input is processed, and the connection is closed after the output was sent. */
  closing = false;
  closed = false;
  blocked: BlockedOn | null = null;
  /** The present request exactly as `decoder` returned it; null between requests, and if the request was delayed. */
  request: readonly Bytes[] | null = null;
  /** Set by `PubSub`; null: there was never a subscription. */
  subscriptions: Subscriptions | null = null;
  /** Whether there are subscriptions now. */
  isSubscriber = false;
  /** Stream position after its last write, for WAIT. */
  writeOffset = 0;
  /** Unix second since which its output has been above the soft limit; null: it is not. */
  overSoftLimitSinceSeconds: number | null = null;
  /** The last command was ASKING, so the next one may use a slot that is being imported. */
  isAsking = false;
  /** READONLY: it may read from a replica in a cluster. */
  isReadOnly = false;
  /** MONITOR: it gets all commands. Set by `Monitors`. */
  isMonitor = false;
  /**
   * For the client that runs the commands of scripts: whether writes go to replicas (2), the file (1), or both (3).
   * Null: another client.
   */
  scriptTargets: number | null = null;
  /** Set by `Tracking`; null: off. */
  tracking: TrackingState | null = null;
  /** CLIENT NO-EVICT. */
  noEvict = false;
  /** CLIENT NO-TOUCH: its commands do not count as accesses to keys. */
  noTouch = false;
  /** Output is not sent yet, because a replica waits for its snapshot. */
  held = false;
  output: Bytes[] = [];
  outputBytes = 0;
  /** For the output limits. */
  readonly outputMemory: OutputMemory = new OutputMemory();
  /** It had too much output: it gets nothing more, and is disconnected at the end of the turn. */
  isOverLimit = false;
  /** Called when waiting output needs more memory. */
  outputGrown: ((client: Client) => void) | null = null;
  /** Linked list of clients with output in this turn. */
  nextPending: Client | null = null;
  private writable = true;
  private readonly pending: (client: Client) => void;
  private isPending = false;

  constructor(
    id: number,
    connection: Connection,
    nowMs: number,
    pending: (client: Client) => void,
    hasLibrary = false,
  ) {
    if (hasLibrary) this.library = UNKNOWN_LIBRARY;
    this.id = id;
    this.connection = connection;
    this.createdMs = nowMs;
    this.lastInteractionMs = nowMs;
    this.pending = pending;
  }

  get address(): Bytes {
    return `${this.connection.remoteAddress}:${this.connection.remotePort}` as Bytes;
  }

  /** The client's type for CLIENT LIST, CLIENT KILL and output limits. */
  get type(): ClientKind | 'pubsub' {
    return this.kind === 'normal' && this.isSubscriber ? 'pubsub' : this.kind;
  }

  reply(reply: Reply): void {
    if (reply === NO_REPLY || this.kind === 'primary') return;
    if (this.replyMode !== 'on') {
      if (this.replyMode === 'skip') this.replyMode = 'on';
      else if (this.replyMode === 'skipNext') this.replyMode = 'skip';
      return;
    }
    this.push(encodeReply(reply, this.protocol));
  }

  /** Appends encoded output. */
  push(chunk: Bytes): void {
    if (this.closed || this.isOverLimit) return;
    // Most turns append once, and a one-element list takes less memory than a grown one.
    if (this.output.length === 0) this.output = [chunk];
    else this.output.push(chunk);
    this.outputBytes += chunk.length;
    if (!this.isPending) {
      this.isPending = true;
      this.pending(this);
    }
    if (this.outputMemory.add(chunk.length)) this.outputGrown?.(this);
  }

  /** Sends as much output as the connection accepts. Returns true if nothing is left. */
  flush(): boolean {
    this.isPending = false;
    if (this.held || this.closed) return this.output.length === 0;
    if (!this.writable || this.output.length === 0) return this.output.length === 0;
    while (this.writable && this.output.length > 0) this.writable = this.connection.write(this.takeOutput());
    this.outputMemory.sent(this.outputBytes);
    return this.output.length === 0;
  }

  /** The connection can take more output. */
  onWritable(): void {
    this.writable = true;
    this.flush();
  }

  private takeOutput(): Bytes {
    if (this.outputBytes <= WRITE_BYTES_MAX) {
      const all = this.output.length === 1 ? (this.output[0] as Bytes) : join(this.output);
      this.output = [];
      this.outputBytes = 0;
      return all;
    }
    let count = 0;
    let size = 0;
    while (count < this.output.length && size < WRITE_BYTES_MAX) {
      size += (this.output[count] as Bytes).length;
      count++;
    }
    const part = join(this.output.splice(0, count));
    this.outputBytes -= part.length;
    return part;
  }
}
