/**
 * Queues cluster bus connections that arrive while the node is loading its data, because messages from peers may change
 * the data. Peers get no reply meanwhile, and fail the node over after the node timeout.
 *
 * Invariant: a queued connection is not read, so it uses no memory beyond the kernel's buffer. Once it is accepted, its
 * data and its close event are delivered in order.
 * Source: clusterAcceptHandler in cluster.c of Redis 7.0, for behaviour.
 */
import type { Connection, ConnectionHandlers, NetError } from '../host.ts';
import type { Bytes } from '../core/bytes.ts';

export class BusBacklog {
  private readonly take: (connection: Connection) => ConnectionHandlers;
  /** The queued connections, or null once connections are accepted immediately. */
  private waiting: WaitingConnection[] | null = [];

  constructor(take: (connection: Connection) => ConnectionHandlers) {
    this.take = take;
  }

  accept(connection: Connection): ConnectionHandlers {
    if (this.waiting === null) return this.take(connection);
    const waiting = new WaitingConnection(connection);
    this.waiting.push(waiting);
    connection.pause();
    return waiting;
  }

  /** Accepts the queued connections and stops queueing. Called when the data has been loaded. */
  open(): void {
    const waiting = this.waiting ?? [];
    this.waiting = null;
    for (const connection of waiting) connection.begin(this.take);
  }
}

class WaitingConnection implements ConnectionHandlers {
  private readonly connection: Connection;
  private handlers: ConnectionHandlers | null = null;
  private readonly missed: ((handlers: ConnectionHandlers) => void)[] = [];

  constructor(connection: Connection) {
    this.connection = connection;
  }

  begin(take: (connection: Connection) => ConnectionHandlers): void {
    const handlers = take(this.connection);
    this.handlers = handlers;
    for (const tell of this.missed) tell(handlers);
    this.connection.resume();
  }

  onData(chunk: Bytes): void {
    this.dispatch((handlers) => handlers.onData(chunk));
  }

  onWritable(): void {
    this.dispatch((handlers) => handlers.onWritable());
  }

  onClose(error: NetError | null): void {
    this.dispatch((handlers) => handlers.onClose(error));
  }

  private dispatch(what: (handlers: ConnectionHandlers) => void): void {
    if (this.handlers === null) this.missed.push(what);
    else what(this.handlers);
  }
}
