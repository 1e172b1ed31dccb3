/**
 * A small Redis client on the Host, with one connection to a named server. The name is resolved on each attempt.
 * Replies arrive in request order. If the connection is lost, pending requests complete without a reply.
 *
 *   idle --open--> opening --connected, every greeting accepted--> open --lost, close--> idle
 *                     '--failed, timeout, a greeting refused--> idle
 */
import type { Bytes, Connection, ConnectionHandlers, Host, NetError, Reply, Timer } from '../../../engine/index.ts';
import { ErrorReply, ProtocolError, ReplyDecoder, bytes, encodeCommand, ms } from '../../../engine/index.ts';
import { assertNotPromise } from './synchronous.ts';

/** Receives the reply to a request, or `undefined` if the connection was lost first. A nil reply is `null`. */
export type ReplyCallback = (reply: Reply | undefined) => void;

export interface RedisClientEvents {
  /** Called when the connection is open. */
  opened?(): void;
  /** Called when the connection is lost or cannot be opened. */
  lost?(reason: string): void;
  /** Called for each message on a channel that this connection is subscribed to. */
  message?(channel: Bytes, text: Bytes): void;
}

/** A handshake request whose reply must be accepted before the connection counts as open. */
export interface Greeting {
  readonly argv: readonly Bytes[];
  /** Returns the reason for rejecting the reply, or `null` to accept it. */
  refusal(reply: Reply): string | null;
}

export interface ServerName {
  readonly host: Bytes;
  readonly port: number;
}

/** Parses a server address in the scenario format `name:port`. */
export const parseServerName = (text: string): ServerName => {
  const colon = text.lastIndexOf(':');
  return { host: bytes(text.slice(0, colon)), port: Number(text.slice(colon + 1)) };
};

type ClientHost = Pick<Host, 'setTimer' | 'clearTimer' | 'resolve' | 'connect'>;

/** A small Redis client for custom workloads: one connection, with replies in the order of the requests. */
export class RedisClient implements ConnectionHandlers {
  private readonly host: ClientHost;
  private readonly connectTimeoutMs: number;
  private readonly events: RedisClientEvents;
  private readonly listens: boolean;
  private readonly greetings: readonly Greeting[];
  private connection: Connection | null = null;
  private attempt: { cancel(): void } | null = null;
  private attemptTimer: Timer | null = null;
  private decoder: ReplyDecoder = new ReplyDecoder();
  /**
   * Callbacks for pending replies, from index `waitingHead` to `waitingEnd`. The array never shrinks while the
   * connection is open.
   */
  private waiting: ReplyCallback[] = [];
  private waitingHead = 0;
  private waitingEnd = 0;
  private generation = 0;

  /**
   * `greetings` are handshake commands, such as AUTH. `connectTimeoutMs` limits the time from `open` until all their
   * replies are accepted. 0 waits for as long as the kernel retries.
   */
  constructor(
    host: ClientHost,
    connectTimeoutMs: number,
    events: RedisClientEvents,
    greetings: readonly Greeting[] = [],
  ) {
    this.host = host;
    this.connectTimeoutMs = connectTimeoutMs;
    this.events = events;
    this.listens = events.message !== undefined;
    this.greetings = greetings;
  }

  get isOpen(): boolean {
    return this.connection !== null && this.attempt === null;
  }

  get isOpening(): boolean {
    return this.attempt !== null;
  }

  /** The server's address, or `null` if not connected. */
  get remoteAddress(): Bytes | null {
    return this.connection === null ? null : this.connection.remoteAddress;
  }

  /** Starts connecting, unless the client is already connecting or connected. */
  open(server: ServerName): void {
    if (this.connection !== null || this.attempt !== null) return;
    const generation = ++this.generation;
    this.attempt = { cancel: (): void => {} };
    if (this.connectTimeoutMs > 0)
      this.attemptTimer = this.host.setTimer(ms(this.connectTimeoutMs), () => this.failed('connect timeout'));
    this.host.resolve(server.host, (addresses) => {
      if (generation !== this.generation) return;
      const address = addresses[0];
      if (address === undefined) {
        this.failed('name not found');
        return;
      }
      this.attempt = this.host.connect(address, server.port, { keepAliveMs: ms(0), bind: null }, this, (result) => {
        if (generation === this.generation) this.connected(result);
      });
    });
  }

  /** Sends a request. The connection must be open. */
  send(argv: readonly Bytes[], answer: ReplyCallback): void {
    this.waiting[this.waitingEnd++] = answer;
    this.connection?.write(encodeCommand(argv));
  }

  /** Closes the connection or stops connecting. Pending requests complete without a reply. */
  close(reason: string): void {
    this.generation++;
    this.attempt?.cancel();
    this.connection?.close();
    this.ended(reason);
  }

  onData(chunk: Bytes): void {
    this.decoder.push(chunk);
    try {
      for (let reply = this.decoder.next(); reply !== undefined; reply = this.decoder.next()) {
        if (this.listens && isMessage(reply)) {
          assertNotPromise('RedisClient', this.events.message?.(reply[1], reply[2]));
          if (this.connection === null) return;
          continue;
        }
        // A server refuses a connection by sending an unsolicited error.
        if (this.waitingHead === this.waitingEnd)
          throw new ProtocolError(reply instanceof ErrorReply ? reply.text : 'an answer to nothing');
        const answer = this.waiting[this.waitingHead++] as ReplyCallback;
        if (this.waitingHead === this.waitingEnd) {
          this.waitingHead = 0;
          this.waitingEnd = 0;
        }
        assertNotPromise('RedisClient.send', answer(reply));
        if (this.connection === null) return;
      }
    } catch (failure) {
      if (!(failure instanceof ProtocolError)) throw failure;
      this.close(failure.message);
    }
  }

  onWritable(): void {
    // Requests are small and few, so the connection's buffer always has room.
  }

  onClose(error: NetError | null): void {
    this.generation++;
    this.ended(error ?? 'closed by the server');
  }

  private connected(result: Connection | NetError): void {
    if (typeof result === 'string') {
      this.failed(result);
      return;
    }
    this.connection = result;
    this.decoder = new ReplyDecoder();
    if (this.greetings.length === 0) this.greeted();
    else this.greet();
  }

  private greet(): void {
    let unanswered = this.greetings.length;
    for (const { argv, refusal } of this.greetings) {
      this.send(argv, (reply) => {
        if (reply === undefined) return;
        const reason = refusal(reply);
        if (reason !== null) this.close(reason);
        else if (--unanswered === 0) this.greeted();
      });
    }
  }

  private greeted(): void {
    this.clearAttempt();
    assertNotPromise('RedisClient', this.events.opened?.());
  }

  private failed(reason: string): void {
    this.generation++;
    this.attempt?.cancel();
    this.connection?.close();
    this.ended(reason);
  }

  private ended(reason: string): void {
    this.clearAttempt();
    this.connection = null;
    const open = this.waiting.slice(this.waitingHead, this.waitingEnd);
    this.waiting = [];
    this.waitingHead = 0;
    this.waitingEnd = 0;
    for (const answer of open) answer(undefined);
    this.events.lost?.(reason);
  }

  private clearAttempt(): void {
    this.attempt = null;
    if (this.attemptTimer !== null) this.host.clearTimer(this.attemptTimer);
    this.attemptTimer = null;
  }
}

const MESSAGE = 'message';

/** Returns whether a frame is a Pub/Sub message rather than a reply. */
const isMessage = (reply: Reply): reply is readonly [Bytes, Bytes, Bytes] =>
  Array.isArray(reply) &&
  reply.length === 3 &&
  reply[0] === MESSAGE &&
  typeof reply[1] === 'string' &&
  typeof reply[2] === 'string';
