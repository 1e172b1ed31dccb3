/**
 * The interface of a client's connection to its server, however the server is located. Workloads, probes and readers
 * use it. This file has the simplest implementation: a fixed name, resolved on each attempt. `locate.ts` chooses the
 * implementation for a client.
 */
import { type Bytes, type Host, bytes } from '../../../engine/index.ts';
import {
  type Greeting,
  RedisClient,
  type RedisClientEvents,
  type ReplyCallback,
  type ServerName,
} from './redisClient.ts';

export interface ServerClient {
  /** Whether requests can be sent. */
  readonly isOpen: boolean;
  /** `address:port` of the server; null if not connected. */
  readonly remote: Bytes | null;
  /** Starts locating and connecting to the server, unless that is in progress or done. */
  open(): void;
  /** Sends a request. The connection must be open. */
  send(argv: readonly Bytes[], answer: ReplyCallback): void;
  /** Sends a request on the same connection as the previous one. Only clients with several connections implement it. */
  sendBehind?(argv: readonly Bytes[], answer: ReplyCallback): void;
  /** Returns the connection for a key (see `pinnedTo`). Only clients with several connections implement it. */
  pinned?(key: Bytes): Sender | null;
  /**
   * Closes the connection or stops connecting, until the next `open`. Pending requests complete without a reply. If the
   * client has several connections and `key` is given, only that key's connection is closed, and the client stays open.
   */
  close(reason: string, key?: Bytes): void;
  /** Closes the client permanently, including auxiliary connections such as sentinel subscriptions. */
  end(reason: string): void;
}

/** A connection that accepts requests and delivers their replies in order. */
export type Sender = Pick<ServerClient, 'send'>;

/** The callbacks for when a client's connection opens or is lost. */
export type ServerClientEvents = Pick<RedisClientEvents, 'opened' | 'lost'>;

/**
 * Sends a request directly after the previous one on the same connection, as WAIT requires. If the previous request is
 * rejected or gets no reply, this one gets no reply either.
 */
export const sendBehind = (client: ServerClient, argv: readonly Bytes[], answer: ReplyCallback): void => {
  if (client.sendBehind === undefined) client.send(argv, answer);
  else client.sendBehind(argv, answer);
};

/**
 * Returns the connection that serves a key, for requests that must share one, such as WATCH to EXEC. Returns null if
 * the connection is not open yet, so retry soon. Send follow-up requests from a reply callback. MOVED and ASK are
 * returned as errors instead of being followed.
 */
export const pinnedTo = (client: ServerClient, key: Bytes): Sender | null =>
  client.pinned === undefined ? client : client.pinned(key);

/** Returns the server's `address:port`, or null if the client is not connected. */
export const remoteOf = (client: RedisClient, server: ServerName): Bytes | null =>
  client.remoteAddress === null ? null : bytes(`${client.remoteAddress}:${server.port}`);

export class NamedClient implements ServerClient {
  private readonly client: RedisClient;
  private readonly server: ServerName;

  constructor(
    host: Host,
    server: ServerName,
    connectTimeoutMs: number,
    events: ServerClientEvents,
    greetings: readonly Greeting[],
  ) {
    this.server = server;
    this.client = new RedisClient(host, connectTimeoutMs, events, greetings);
  }

  get isOpen(): boolean {
    return this.client.isOpen;
  }

  get remote(): Bytes | null {
    return remoteOf(this.client, this.server);
  }

  open(): void {
    this.client.open(this.server);
  }

  send(argv: readonly Bytes[], answer: ReplyCallback): void {
    this.client.send(argv, answer);
  }

  close(reason: string): void {
    this.client.close(reason);
  }

  end(reason: string): void {
    this.client.close(reason);
  }
}
