/**
 * A client's connection to its server, however that is found. Workloads, probes and readers use it. The simplest way is
 * in this file: a fixed name, which is resolved at each attempt. `locate.ts` has all ways.
 */
import { type Bytes, type Host, bytes } from '../../engine/index.ts';
import { type Answer, type Greeting, RedisClient, type RedisClientEvents, type ServerName } from './redisClient.ts';

export interface ServerClient {
  /** Requests can be sent. */
  readonly isOpen: boolean;
  /** `address:port` of the server; null if not connected. */
  readonly remote: Bytes | null;
  /** Starts to look for the server, unless it does so already or is connected. */
  open(): void;
  /** Sends a request. The connection must be open. */
  send(argv: readonly Bytes[], answer: Answer): void;
  /** Only clients with several connections have it: see `sendBehind`. */
  sendBehind?(argv: readonly Bytes[], answer: Answer): void;
  /** Only clients with several connections have it: see `pinnedTo`. */
  pinned?(key: Bytes): Sender | null;
  /**
   * Closes the connection, or stops connecting; open requests end without an answer. `open` starts again. If the client
   * has several connections and `key` is given, only the one for that key is closed, and the client stays open.
   */
  close(reason: string, key?: Bytes): void;
  /** Closes it for good, with everything else that it keeps open. */
  end(reason: string): void;
}

/** Takes requests, and answers them in their order. */
export type Sender = Pick<ServerClient, 'send'>;

/** Events of the connection. */
export type ServerClientEvents = Pick<RedisClientEvents, 'opened' | 'lost'>;

/**
 * Sends a request directly after the previous one, over the same connection, as WAIT needs it. If the previous one is
 * refused or has no answer, this one has no answer either.
 */
export const sendBehind = (client: ServerClient, argv: readonly Bytes[], answer: Answer): void => {
  if (client.sendBehind === undefined) client.send(argv, answer);
  else client.sendBehind(argv, answer);
};

/**
 * The connection that is used for this key now, for requests that must stay together, such as WATCH to EXEC. Send
 * further ones from within an answer. Null: there is none yet, try again soon. Redirections come back as errors, and
 * update the client's map.
 */
export const pinnedTo = (client: ServerClient, key: Bytes): Sender | null =>
  client.pinned === undefined ? client : client.pinned(key);

/** `address:port` of the other end. */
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

  send(argv: readonly Bytes[], answer: Answer): void {
    this.client.send(argv, answer);
  }

  close(reason: string): void {
    this.client.close(reason);
  }

  end(reason: string): void {
    this.client.close(reason);
  }
}
