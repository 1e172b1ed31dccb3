/**
 * Connections of the bus that come while the node loads its data: it takes none of them up before it has them, since
 * what the others say may change the data. To its peers it is silent, and after the node timeout they replace it.
 *
 * Always holds: nothing is read of a connection that waits, so it costs no more than the kernel's buffer; what came and
 * how it ended is heard in that order once the node accepts.
 * Source: clusterAcceptHandler in cluster.c of Redis 7.0, for behaviour.
 */
import type { Connection, ConnectionHandlers, NetError } from '../host.ts';
import type { Bytes } from '../core/bytes.ts';

export class BusBacklog {
  private readonly take: (connection: Connection) => ConnectionHandlers;
  /** Null: connections are taken up at once. */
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

  /** The data are there: takes up whoever waits, and from now on everybody. */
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
    this.tell((handlers) => handlers.onData(chunk));
  }

  onWritable(): void {
    this.tell((handlers) => handlers.onWritable());
  }

  onClose(error: NetError | null): void {
    this.tell((handlers) => handlers.onClose(error));
  }

  private tell(what: (handlers: ConnectionHandlers) => void): void {
    if (this.handlers === null) this.missed.push(what);
    else what(this.handlers);
  }
}
