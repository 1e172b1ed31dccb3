/**
 * The connections that MIGRATE caches to other nodes. Each exchange on a connection sends a batch of requests and reads
 * a known number of replies.
 *
 * Invariant: a connection has one exchange at a time, and a failed connection is removed from the cache.
 * Source: migrateGetSocket, migrateCloseTimedoutSockets and migrateCommand in cluster.c, and syncio.c, of Redis 7.0.
 */
import type { Connection, ConnectionHandlers, Host, NetError, Timer } from '../../host.ts';
import { type Bytes, slice } from '../../core/bytes.ts';
import { ProtocolError, assert } from '../../core/errors.ts';
import { ms, MS_PER_SECOND } from '../../core/units.ts';
import type { Reply } from '../../protocol/reply.ts';
import { ReplyDecoder } from '../../protocol/replyDecoder.ts';
import { connectToPrimary } from '../../replication/primaryConnection.ts';

const CACHED_SOCKETS_MAX = 64;
const IDLE_SECONDS_MAX = 10;
const WRITE_BYTES = 65_536;
const PORT_MAX = 65_535;

/** The result of an exchange with a MIGRATE target: the replies received, and the failure if it ended early. */
export interface ExchangeResult {
  readonly replies: readonly Reply[];
  readonly failure: { readonly stage: 'writing' | 'reading'; readonly isTimeout: boolean } | null;
}

interface MigrateExchange {
  readonly text: Bytes;
  readonly expected: number;
  readonly timeoutMs: number;
  readonly replies: Reply[];
  readonly done: (result: ExchangeResult) => void;
  /** The number of bytes of `text` already written to the connection. */
  at: number;
  stage: 'writing' | 'reading';
}

export class MigrateSocket {
  /** The database selected on the target, or -1 if unknown. */
  database = -1;
  usedSeconds = 0;
  private readonly host: Host;
  private readonly forget: () => void;
  private readonly decoder: ReplyDecoder = new ReplyDecoder();
  private connection: Connection | null = null;
  private currentExchange: MigrateExchange | null = null;
  private timer: Timer | null = null;

  constructor(host: Host, forget: () => void) {
    this.host = host;
    this.forget = forget;
  }

  readonly handlers: ConnectionHandlers = {
    onData: (chunk) => this.receive(chunk),
    onWritable: () => {
      if (this.currentExchange?.stage === 'writing') this.write(this.currentExchange);
    },
    onClose: () => this.fail(false),
  };

  opened(connection: Connection): void {
    this.connection = connection;
  }

  /** Sends `text` and waits for `expected` replies. `timeoutMs` applies to each write or read, not to the total. */
  exchange(text: Bytes, expected: number, timeoutMs: number, done: (result: ExchangeResult) => void): void {
    assert(this.currentExchange === null, 'one conversation at a time');
    this.currentExchange = { text, expected, timeoutMs, replies: [], done, at: 0, stage: 'writing' };
    this.write(this.currentExchange);
  }

  close(): void {
    this.forget();
    this.connection?.close();
    this.connection = null;
  }

  private write(exchange: MigrateExchange): void {
    this.arm(exchange.timeoutMs);
    while (exchange.at < exchange.text.length) {
      const end = Math.min(exchange.text.length, exchange.at + WRITE_BYTES);
      const hasRoom = this.connection?.write(slice(exchange.text, exchange.at, end)) ?? true;
      exchange.at = end;
      if (!hasRoom) return;
    }
    exchange.stage = 'reading';
    this.endIfComplete(exchange);
  }

  private receive(chunk: Bytes): void {
    const exchange = this.currentExchange;
    // Close on unsolicited data, which could later be mistaken for a reply.
    if (exchange === null) return this.close();
    this.decoder.push(chunk);
    try {
      for (let reply = this.decoder.next(); reply !== undefined; reply = this.decoder.next())
        exchange.replies.push(reply);
    } catch (failure) {
      if (!(failure instanceof ProtocolError)) throw failure;
      this.fail(false);
      return;
    }
    this.arm(exchange.timeoutMs);
    this.endIfComplete(exchange);
  }

  private endIfComplete(exchange: MigrateExchange): void {
    if (exchange.stage === 'reading' && exchange.replies.length >= exchange.expected) this.end(null);
  }

  private fail(isTimeout: boolean): void {
    this.close();
    if (this.currentExchange !== null) this.end({ stage: this.currentExchange.stage, isTimeout });
  }

  private end(failure: ExchangeResult['failure']): void {
    const exchange = this.currentExchange;
    assert(exchange !== null, 'only a conversation ends');
    this.currentExchange = null;
    this.disarm();
    exchange.done({ replies: exchange.replies, failure });
  }

  private arm(timeoutMs: number): void {
    this.disarm();
    this.timer = this.host.setTimer(ms(timeoutMs), () => {
      this.timer = null;
      this.fail(true);
    });
  }

  private disarm(): void {
    if (this.timer !== null) this.host.clearTimer(this.timer);
    this.timer = null;
  }
}

export class MigrateSockets {
  private readonly host: Host;
  private readonly sockets: Map<string, MigrateSocket> = new Map();

  private readonly isTls: () => boolean;

  constructor(host: Host, isTls: () => boolean) {
    this.host = host;
    this.isTls = isTls;
  }

  get size(): number {
    return this.sockets.size;
  }

  /** Calls `done` once with a cached or new connection to the node, or with an error. */
  get(name: Bytes, portText: Bytes, timeoutMs: number, done: (result: MigrateSocket | NetError) => void): void {
    const endpoint = `${name}:${portText}`;
    const known = this.sockets.get(endpoint);
    if (known !== undefined) {
      known.usedSeconds = this.seconds;
      done(known);
      return;
    }
    const port = /^[0-9]{1,5}$/.test(portText) ? Number(portText) : 0;
    if (port < 1 || port > PORT_MAX) {
      done('badAddress');
      return;
    }
    const socket = new MigrateSocket(this.host, () => {
      if (this.sockets.get(endpoint) === socket) this.sockets.delete(endpoint);
    });
    const end = (result: MigrateSocket | NetError): void => {
      this.host.clearTimer(timer);
      done(result);
    };
    const attempt = connectToPrimary(
      this.host,
      { host: name, port, isTls: this.isTls() },
      socket.handlers,
      (result) => {
        if (typeof result === 'string') {
          end(result === 'unknownName' ? 'badAddress' : result);
          return;
        }
        this.makeRoom();
        socket.opened(result);
        socket.usedSeconds = this.seconds;
        this.sockets.set(endpoint, socket);
        end(socket);
      },
    );
    const timer = this.host.setTimer(ms(timeoutMs), () => {
      attempt.cancel();
      done('timeout');
    });
    attempt.begin();
  }

  /** Closes connections that have been unused for more than `IDLE_SECONDS_MAX`. Called once a second. */
  closeIdle(): void {
    for (const socket of [...this.sockets.values()])
      if (this.seconds - socket.usedSeconds > IDLE_SECONDS_MAX) socket.close();
  }

  private makeRoom(): void {
    for (const socket of this.sockets.values()) {
      if (this.sockets.size < CACHED_SOCKETS_MAX) return;
      socket.close();
    }
  }

  private get seconds(): number {
    return Math.floor(this.host.wallMs() / MS_PER_SECOND);
  }
}
