/**
 * The client for custom workloads. It finds its server as the built-in clients do, and completes every request exactly
 * once, whatever happens to the connection.
 *
 *   request: waiting --connected--> sent --reply--> over: ok, or failed
 *            sent --timeout, connection lost--> over: unknown
 *            waiting --timeout--> over: failed, since it was never sent
 *
 * Invariant: a request is never sent twice; `failed` means that Redis guarantees that it was not executed.
 */
import {
  type Bytes,
  ErrorReply,
  type Host,
  type Reply,
  Status,
  type Timer,
  micros,
  ms,
  utf8,
} from '../../../engine/index.ts';
import type { WriteKind } from '../../model/scenario.ts';
import type { Locator } from '../../model/topology/serviceLocator.ts';
import { locatedClient } from './locate.ts';
import type { ServerClient } from './serverClient.ts';
import { type Recorder, resultOfReply } from './work/operationSource.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { assertNotPromise } from './synchronous.ts';

export interface OwnClientOptions {
  /**
   * How the client finds its server, in the format used for scenario clients: `{ sentinel: … }`, `{ cluster: … }` or
   * `{ server: 'host:port' }`. Default: derived from the deployment, such as through its sentinels if it has any.
   */
  readonly to?: Locator;
  /** Request timeout in simulated ms. Default: 1000. */
  readonly timeoutMs?: number;
}

/**
 * A server reply as plain values. Strings hold one character per byte, so non-ASCII text is undecoded UTF-8. Errors
 * appear only inside arrays.
 */
export type OwnReply = string | number | bigint | null | ErrorReply | readonly OwnReply[];

export interface OwnAnswer {
  /**
   * `failed` means that the command was not executed. `unknown` means that there was no reply, so it may or may not
   * have been executed.
   */
  readonly outcome: 'ok' | 'failed' | 'unknown';
  /** The reply if the outcome is `ok`, otherwise `null`. */
  readonly reply: OwnReply;
  /** The server's error, or the reason why there is no reply. `null` if the outcome is `ok`. */
  readonly error: string | null;
}

export type Answered = (answer: OwnAnswer) => void;

export interface OwnClient {
  /**
   * Sends one command as soon as a connection is available. In a cluster, the first argument is treated as the key and
   * redirections are followed. Otherwise all commands are sent in order on one connection, so MULTI works.
   */
  send(words: readonly (string | number)[], answered?: Answered): void;
  /**
   * Adds a member with SADD. The member must be unique within the run. The write ledger tracks whether the write was
   * acknowledged and whether it is present at the end.
   */
  add(key: string, member: string, answered?: Answered): void;
  /** Writes a value with SET. The value must be unique within the run. The write ledger tracks the write. */
  set(key: string, value: string, answered?: Answered): void;
  /** Closes the client and abandons pending requests. The client closes automatically when the workload phase ends. */
  close(): void;
}

/** The custom workload that a client belongs to, and the recorder for its writes. */
export interface CustomClientOwner {
  readonly name: string;
  readonly recorder: Recorder;
  /** Called with the key of each write that the write ledger tracks. */
  wrote(key: Bytes, kind: WriteKind): void;
}

const TIMEOUT_MS_DEFAULT = 1000;
/** Pause between two attempts to connect, while requests wait. */
const RETRY_MS = 100;

interface Request {
  readonly argv: readonly Bytes[];
  readonly answered: Answered;
  readonly timer: Timer;
  isOver: boolean;
}

export const customClient = (
  host: Host,
  owner: CustomClientOwner,
  to: Locator,
  timeoutMs: number = TIMEOUT_MS_DEFAULT,
): OwnClient => new RequestClient(host, owner, to, timeoutMs);

class RequestClient implements OwnClient {
  private readonly host: Host;
  private readonly owner: CustomClientOwner;
  private readonly timeoutMs: number;
  private readonly client: ServerClient;
  private waiting: Request[] = [];
  private retry: Timer | null = null;
  private isClosed = false;

  constructor(host: Host, owner: CustomClientOwner, to: Locator, timeoutMs: number) {
    this.host = host;
    this.owner = owner;
    this.timeoutMs = timeoutMs;
    this.client = locatedClient(host, to, timeoutMs, { opened: () => this.opened(), lost: () => this.lost() });
    const { recorder } = owner;
    const leftMs = Math.max(0, Math.ceil((recorder.stopAtMicros - recorder.now()) / MICROS_PER_MS));
    host.setTimer(ms(leftMs + timeoutMs), () => this.close());
  }

  send(words: readonly (string | number)[], answered: Answered = ignore): void {
    const request: Request = {
      argv: words.map((word) => utf8(String(word))),
      answered,
      isOver: false,
      timer: this.host.setTimer(ms(this.timeoutMs), () => this.giveUp(request)),
    };
    if (this.isClosed) this.end(request, CLOSED);
    else if (this.client.isOpen) this.transmit(request);
    else {
      this.waiting.push(request);
      this.client.open();
    }
  }

  add(key: string, member: string, answered: Answered = ignore): void {
    this.write('setAdd', key, member, answered);
  }

  set(key: string, value: string, answered: Answered = ignore): void {
    this.write('register', key, value, answered);
  }

  close(): void {
    this.isClosed = true;
    if (this.retry !== null) this.host.clearTimer(this.retry);
    this.client.end('closed');
    for (const request of this.waiting.splice(0)) this.end(request, CLOSED);
  }

  private write(kind: WriteKind, key: string, token: string, answered: Answered): void {
    const {
      host,
      owner: { name, recorder, wrote },
    } = this;
    const operation = recorder.history.invoke(name, kind, utf8(key), utf8(token), micros(recorder.now()), host.cause());
    wrote(operation.key, kind);
    this.send([kind === 'setAdd' ? 'SADD' : 'SET', key, token], (answer) => {
      recorder.history.complete(operation, answer.outcome, micros(recorder.now()), host.cause());
      return answered(answer);
    });
  }

  private opened(): void {
    for (const request of this.waiting.splice(0)) this.transmit(request);
  }

  /**
   * Schedules a reconnection while requests are waiting, because some kinds of client do not reconnect automatically.
   */
  private lost(): void {
    if (this.isClosed || this.waiting.length === 0 || this.retry !== null) return;
    this.retry = this.host.setTimer(ms(RETRY_MS), () => {
      this.retry = null;
      if (this.waiting.length > 0) this.client.open();
    });
  }

  private transmit(request: Request): void {
    this.client.send(request.argv, (reply) => {
      const end = resultOfReply(reply);
      if (end === 'ok') this.end(request, { outcome: 'ok', reply: plain(reply as Reply), error: null });
      else
        this.end(request, {
          outcome: end === 'refused' ? 'failed' : end,
          reply: null,
          error: reply instanceof ErrorReply ? reply.text : 'no answer',
        });
      // A server that refuses the request is not a usable primary, so disconnect and look for another.
      if (end === 'refused') this.client.close('refused', request.argv[1]);
    });
  }

  private giveUp(request: Request): void {
    const index = this.waiting.indexOf(request);
    if (index >= 0) {
      this.waiting.splice(index, 1);
      this.end(request, NEVER_SENT);
      return;
    }
    // The request was sent but timed out. Its reply is lost when the connection closes.
    this.client.close('no answer in time', request.argv[1]);
    this.end(request, { outcome: 'unknown', reply: null, error: 'no answer in time' });
  }

  private end(request: Request, answer: OwnAnswer): void {
    if (request.isOver) return;
    request.isOver = true;
    this.host.clearTimer(request.timer);
    assertNotPromise('client', request.answered(answer));
  }
}

const ignore = (): void => {};

const NEVER_SENT: OwnAnswer = { outcome: 'failed', reply: null, error: 'no connection in time' };
const CLOSED: OwnAnswer = { outcome: 'failed', reply: null, error: 'the client is closed' };

const plain = (reply: Reply): OwnReply => {
  if (reply instanceof Status) return reply.text;
  if (Array.isArray(reply)) return (reply as readonly Reply[]).map(plain);
  if (
    typeof reply === 'string' ||
    typeof reply === 'number' ||
    typeof reply === 'bigint' ||
    reply instanceof ErrorReply
  )
    return reply;
  return null;
};

/** Calls `tick` immediately and then every `periodMs` of simulated time, until the workload phase ends. */
export const every = (host: Host, recorder: Recorder, periodMs: number, tick: () => void): void => {
  if (recorder.now() >= recorder.stopAtMicros) return;
  host.setTimer(ms(periodMs), () => every(host, recorder, periodMs, tick));
  assertNotPromise('every', tick());
};
