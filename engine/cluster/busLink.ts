/**
 * One cluster bus connection, which sends and receives whole messages. Each pair of nodes has two, one opened by each
 * side. A node sends on its outbound link and replies on the inbound link.
 *
 * Invariant: messages sent before the connection opens are queued; nothing is delivered after `close`; input that is
 * not a bus message closes the connection.
 * Source: clusterLink and clusterReadHandler in cluster.c of Redis 7.0.
 */
import type { Connection, ConnectionHandlers } from '../host.ts';
import { type Bytes, EMPTY, slice } from '../core/bytes.ts';
import { messageLength } from './busMessage.ts';
import type { ClusterNode } from './clusterNode.ts';

export interface BusLinkListener {
  /** Called for each complete message. */
  received(link: BusLink, message: Bytes): void;
  /** Called when the connection is lost or its input is not the bus protocol. The link cannot be used again. */
  lost(link: BusLink, reason: string): void;
}

export class BusLink {
  /** The peer node. For an inbound link, null until the sender is known. */
  node: ClusterNode | null;
  readonly isInbound: boolean;
  readonly createdMs: number;
  private readonly listener: BusLinkListener;
  private connection: Connection | null = null;
  private waiting: Bytes[] = [];
  private waitingBytes = 0;
  /** Whether the connection's send buffer is full. Cleared by `onWritable`. */
  private isFull = false;
  /**
   * The chunks of an incomplete message, or null if there is none. An idle empty array would move to V8's old
   * generation, and would then retain its chunks until a full garbage collection.
   */
  private input: Bytes[] | null = null;
  private inputBytes = 0;
  /** The number of bytes that must be buffered before parsing is tried again. */
  private neededBytes = 0;
  private isClosed = false;

  constructor(user: BusLinkListener, node: ClusterNode | null, isInbound: boolean, nowMs: number) {
    this.listener = user;
    this.node = node;
    this.isInbound = isInbound;
    this.createdMs = nowMs;
  }

  get handlers(): ConnectionHandlers {
    return {
      onData: (chunk) => this.receive(chunk),
      onWritable: () => {
        this.isFull = false;
        this.flush();
      },
      onClose: (error) => this.fail(error ?? 'closed by the peer'),
    };
  }

  /** The local address, or empty until the connection is open. */
  get localAddress(): Bytes {
    return this.connection?.localAddress ?? EMPTY;
  }

  get remoteAddress(): Bytes {
    return this.connection?.remoteAddress ?? EMPTY;
  }

  get isOpen(): boolean {
    return this.connection !== null;
  }

  /** Bytes that wait to be sent. */
  get queuedBytes(): number {
    return this.waitingBytes;
  }

  opened(connection: Connection): void {
    if (this.isClosed) {
      connection.close();
      return;
    }
    this.connection = connection;
    this.flush();
  }

  send(message: Bytes): void {
    if (this.isClosed) return;
    if (this.connection !== null && !this.isFull) this.isFull = !this.connection.write(message);
    else {
      this.waiting.push(message);
      this.waitingBytes += message.length;
    }
  }

  private flush(): void {
    const { connection } = this;
    if (connection === null || this.isClosed || this.waiting.length === 0) return;
    let sent = 0;
    while (!this.isFull && sent < this.waiting.length) {
      const message = this.waiting[sent++] as Bytes;
      this.waitingBytes -= message.length;
      this.isFull = !connection.write(message);
    }
    this.waiting = sent === this.waiting.length ? [] : this.waiting.slice(sent);
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.connection?.close();
  }

  /** Resets the connection, discarding the output queued in this event loop turn. */
  abandon(): void {
    this.isClosed = true;
    this.connection?.reset();
  }

  fail(reason: string): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.connection?.close();
    this.listener.lost(this, reason);
  }

  private receive(chunk: Bytes): void {
    this.inputBytes += chunk.length;
    if (this.input === null) this.deliverMessages(chunk);
    else {
      this.input ??= [];
      this.input.push(chunk);
      if (this.inputBytes >= this.neededBytes) this.deliverMessages(this.input.join('') as Bytes);
    }
  }

  /** Delivers the complete messages in `input`, and buffers the remainder. */
  private deliverMessages(input: Bytes): void {
    let rest = input;
    while (!this.isClosed && rest.length > 0) {
      const length = messageLength(rest);
      if (typeof length === 'string') {
        this.fail(length);
        return;
      }
      this.neededBytes = length ?? 0;
      if (length === null || rest.length < length) break;
      const message = length === rest.length ? rest : slice(rest, 0, length);
      rest = length === rest.length ? EMPTY : slice(rest, length);
      this.listener.received(this, message);
    }
    this.inputBytes = rest.length;
    this.input = rest.length === 0 ? null : [rest];
  }
}
