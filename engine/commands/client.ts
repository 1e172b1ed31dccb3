/**
 * A client connection from the server's point of view: its session (database, protocol, transaction) and its output.
 *
 * Replies are collected in `output` during a turn and sent at its end. If the connection cannot take all of it, the
 * rest waits for `onWritable`. A client that is closing gets no more replies.
 */
import { sizeOf } from '../core/ballast.ts';
import type { Connection } from '../host.ts';
import { type Bytes, EMPTY, join, slice } from '../core/bytes.ts';
import { RequestDecoder } from '../protocol/requestDecoder.ts';
import { encodeReply } from '../protocol/encode.ts';
import { NO_REPLY, type Reply } from '../protocol/reply.ts';
import type { ActingUser } from './actingUser.ts';
import type { Blocking } from './command.ts';
import { OutputMemory } from './outputMemory.ts';

/**
 * The kind of client. `primary` is this node's connection to its primary. `replica` is a node that replicates from this
 * one.
 */
export type ClientKind = 'normal' | 'replica' | 'primary';

/** The commands queued between MULTI and EXEC. `aborted` means that one of them was rejected, so EXEC will fail. */
export interface Transaction {
  readonly queue: (readonly Bytes[])[];
  aborted: boolean;
  /** Whether any queued command is a write. */
  writes: boolean;
  /** Whether any queued command may be propagated to replicas. */
  mayReachReplicas: boolean;
  /**
   * Whether all queued commands are allowed while loading. `allowedWhenStale` is the same for a disconnected replica
   * that does not serve stale data.
   */
  allowedWhileLoading: boolean;
  allowedWhenStale: boolean;
  /** Whether any queued command is disallowed during asynchronous loading. */
  refusedInAsyncLoading: boolean;
  /** Whether any queued command is rejected when the server is out of memory. */
  deniesOom: boolean;
  /** How many queued commands have been measured so far, and their size. Set by `clientMemory`. */
  measured?: { commands: number; bytes: number };
}

/** Why a client is blocked. */
export type BlockedOn =
  | { readonly kind: 'keys'; readonly blocking: Blocking; readonly argv: readonly Bytes[]; readonly deadlineMs: number }
  /** Blocked by WAIT, until `count` replicas have acknowledged `offset`. */
  | {
      readonly kind: 'replicas';
      readonly count: number;
      readonly offset: number;
      readonly deadlineMs: number;
      /** Completes the blocked command and returns its reply. Set only for commands other than WAIT. */
      readonly finish?: (isAcknowledged: boolean) => Reply;
    }
  /** Blocked by WAITAOF, until `count` replicas, and this node if `own` is set, have fsynced the writes. */
  | {
      readonly kind: 'disks';
      readonly logOffset: number;
      readonly count: number;
      readonly own: boolean;
      readonly offset: number;
      readonly deadlineMs: number;
    }
  /** CLIENT PAUSE: the request will run when the pause ends. */
  | { readonly kind: 'pause'; readonly argv: readonly Bytes[] }
  /** Blocked until the host has finished asynchronous work for the command. */
  | { readonly kind: 'host' };

/** A channel, a channel pattern or a shard channel. */
export type SubscriptionKind = 'channel' | 'pattern' | 'shard';

/** A client's subscriptions, in subscription order. */
export type Subscriptions = Readonly<Record<SubscriptionKind, Set<Bytes>>>;

export interface WatchedKey {
  readonly database: number;
  readonly key: Bytes;
  /** Whether the key has expired but not yet been deleted. Its deletion does not count as a change. */
  expired: boolean;
}

/** The client's CLIENT TRACKING settings. */
export interface TrackingState {
  /** The ID of the client that receives the invalidation messages, or 0 for this client. */
  readonly redirect: number;
  readonly isBroadcast: boolean;
  /** Whether the client skips invalidation messages for its own changes. */
  readonly isNoLoop: boolean;
  readonly opts: 'in' | 'out' | null;
  /** Whether the last command was CLIENT CACHING. */
  caching: boolean;
  /** Whether the client that should receive the messages has disconnected. */
  isBroken: boolean;
  readonly prefixes: readonly Bytes[];
}

/** The name that CLIENT LIST shows for a client that has no last command. */
export const NO_COMMAND = 'NULL';

/** The size up to which output chunks are joined into one socket write. */
const WRITE_BYTES_MAX = 65536;
/** Chunks above this size are written in parts, so that the unsent rest still counts towards the output buffer. */
const CHUNK_BYTES_MAX = 1024 * 1024;

/** The library that a client uses. */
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
  /** Set by CLIENT SETINFO. `null` if the server does not support that command. */
  library: ClientLibrary | null = null;
  authenticated = true;
  /** The client's ACL user. `null` means no restrictions. */
  user: ActingUser | null = null;
  lastCommand: string = NO_COMMAND;
  transaction: Transaction | null = null;
  watched: WatchedKey[] = [];
  /** Whether a watched key has changed, so that EXEC returns null. */
  dirty = false;
  /** The CLIENT REPLY mode: `off`, or `skip` to suppress the next reply. */
  replyMode: 'on' | 'off' | 'skip' | 'skipNext' = 'on';
  /** Whether the connection is closing. No more input is processed, and it closes once the output has been sent. */
  closing = false;
  closed = false;
  blocked: BlockedOn | null = null;
  /** The current request exactly as `decoder` returned it. `null` between requests and for delayed requests. */
  request: readonly Bytes[] | null = null;
  /** Set by `PubSub`. `null` if the client has never subscribed. */
  subscriptions: Subscriptions | null = null;
  /** Whether the client currently has subscriptions. */
  isSubscriber = false;
  /** The replication offset after the client's last write, for WAIT. */
  writeOffset = 0;
  /** The AOF offset after the client's last write, for WAITAOF. */
  writeLogOffset = 0;
  /** When the client's output exceeded the soft limit, in Unix seconds. `null` if it is within the limit. */
  overSoftLimitSinceSeconds: number | null = null;
  /** Whether the last command was ASKING, so that the next one may use a slot that is being imported. */
  isAsking = false;
  /**
   * Set if the client is the source of an atomic slot migration. Its commands are not redirected, and their replies are
   * passed to this callback instead of the connection.
   */
  imported: ((argv: readonly Bytes[], reply: Reply) => void) | null = null;
  /** Set by READONLY: the client may read from a cluster replica. */
  isReadOnly = false;
  /** Whether the client is in MONITOR mode and receives all commands. Set by `Monitors`. */
  isMonitor = false;
  /**
   * For the client that executes script commands, where writes are propagated: to the AOF (1), replicas (2) or both
   * (3). `null` for other clients.
   */
  scriptTargets: number | null = null;
  /** Set by `Tracking`. `null` if tracking is off. */
  tracking: TrackingState | null = null;
  /** Set by CLIENT NO-EVICT. */
  noEvict = false;
  /** Set by CLIENT NO-TOUCH: the client's commands do not count as key accesses. */
  noTouch = false;
  /** Whether output is held back because the replica is waiting for its snapshot. */
  held = false;
  output: Bytes[] = [];
  outputBytes = 0;
  /** Whether the output may contain ballast: short placeholders that count as large amounts of data. */
  hasBallast = false;
  /** Memory accounting for the output buffer limits. */
  readonly outputMemory: OutputMemory = new OutputMemory();
  /**
   * Whether the client exceeded its output buffer limit. It receives no more output and is disconnected at the end of
   * the turn.
   */
  isOverLimit = false;
  /** The memory last measured for this client, as included in the total of all clients. */
  countedBytes = 0;
  /** Called when pending output needs more memory. */
  outputGrown: ((client: Client) => void) | null = null;
  /** The next client in the linked list of clients with output in this turn. */
  nextPending: Client | null = null;
  /**
   * The number of chunks at the start of `output` that were sent and cleared. Removing them after each write would take
   * quadratic time for a replica that is millions of commands behind.
   */
  private sentChunks = 0;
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

  wroteUpTo({ offset, logOffset }: { readonly offset: number; readonly logOffset: number }): void {
    this.writeOffset = offset;
    this.writeLogOffset = logOffset;
  }

  get address(): Bytes {
    return `${this.connection.remoteAddress}:${this.connection.remotePort}` as Bytes;
  }

  /** The client type used by CLIENT LIST, CLIENT KILL and the output buffer limits. */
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
    this.push(encodeReply(reply, this.protocol), reply);
  }

  /** Appends encoded output. `reply` is what it encodes, if it is a reply. */
  push(chunk: Bytes, reply: Reply = null): void {
    if (this.closed || this.isOverLimit) return;
    // Most turns append once, and a one-element list takes less memory than a grown one.
    if (this.output.length === 0) this.output = [chunk];
    else this.output.push(chunk);
    const size = sizeOf(chunk, this.hasBallast);
    this.outputBytes += size;
    if (!this.isPending) {
      this.isPending = true;
      this.pending(this);
    }
    if (this.outputMemory.add(size, reply)) this.outputGrown?.(this);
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

  /** Called when the connection can accept more output. */
  onWritable(): void {
    this.writable = true;
    this.flush();
  }

  private takeOutput(): Bytes {
    const { output, sentChunks } = this;
    if (this.outputBytes <= WRITE_BYTES_MAX) {
      const all = output.length === 1 ? (output[0] as Bytes) : join(output);
      this.output = [];
      this.outputBytes = 0;
      this.sentChunks = 0;
      return all;
    }
    let end = sentChunks;
    for (let size = 0; size < WRITE_BYTES_MAX; end++) size += sizeOf(output[end] as Bytes, this.hasBallast);
    const taken = output.slice(sentChunks, end);
    const last = taken.at(-1) as Bytes;
    if (last.length > CHUNK_BYTES_MAX) {
      taken[taken.length - 1] = slice(last, 0, CHUNK_BYTES_MAX);
      output[--end] = slice(last, CHUNK_BYTES_MAX);
    }
    output.fill(EMPTY, sentChunks, end);
    this.sentChunks = end;
    if (end * 2 >= output.length) {
      this.output = output.slice(end);
      this.sentChunks = 0;
    }
    const part = join(taken);
    this.outputBytes -= sizeOf(part, this.hasBallast);
    return part;
  }
}
