/**
 * A client that imitates a client library's default behaviour in a failover (`docs/reference/clients.md`). It never
 * abandons a request: requests wait while there is no connection, and those without a reply are resent on the next
 * connection, so they may be executed twice.
 *
 * `ioredis` stays connected to the old primary until the connection breaks. `node-redis` subscribes to a sentinel, and
 * sends nothing between the primary's `+sdown` and the following `+switch-master`.
 */
import { type Bytes, type Host, type Timer, ms } from '../../../engine/index.ts';
import type { ClientLibrary } from '../../model/scenario.ts';
import type { Locator } from '../../model/topology/serviceLocator.ts';
import { freshLocator, locatedClient } from './locate.ts';
import type { ReplyCallback } from './redisClient.ts';
import type { ServerClient, ServerClientEvents } from './serverClient.ts';
import { SwitchListener } from './switchListener.ts';

interface LibraryDefaults {
  readonly connectTimeoutMs: number;
  readonly listens: boolean;
  /** Pause before the next attempt to connect. */
  readonly retryMs: number;
}

/** The default connection behaviour of each library. Source: ioredis 5 and node-redis 6. */
const LIBRARY_DEFAULTS: Readonly<Record<ClientLibrary, LibraryDefaults>> = {
  ioredis: { connectTimeoutMs: 10_000, listens: false, retryMs: 100 },
  'node-redis': { connectTimeoutMs: 5000, listens: true, retryMs: 1000 },
};

/** How long the client waits for `+switch-master` after `+sdown` before it queries the sentinels itself. */
const SWITCH_WAIT_MS_MAX = 10_000;

interface Request {
  readonly argv: readonly Bytes[];
  readonly answer: ReplyCallback;
}

export class LibraryClient implements ServerClient {
  private readonly host: Host;
  private readonly defaults: LibraryDefaults;
  private readonly client: ServerClient;
  private readonly listener: SwitchListener | null;
  /** The requests that have no reply yet, in sending order. */
  private readonly requests: Request[] = [];
  private timer: Timer | null = null;
  private isEnded = false;

  constructor(host: Host, like: ClientLibrary, locator: Locator, events: ServerClientEvents) {
    this.host = host;
    this.defaults = LIBRARY_DEFAULTS[like];
    this.client = locatedClient(host, freshLocator(locator), this.defaults.connectTimeoutMs, {
      opened: () => {
        for (const request of this.requests) this.transmit(request);
        events.opened?.();
      },
      lost: () => {
        if (this.timer === null) this.openAfter(this.defaults.retryMs);
      },
    });
    this.listener =
      locator.sentinel === undefined || !this.defaults.listens
        ? null
        : new SwitchListener(
            host,
            locator.sentinel,
            () => this.leave(this.defaults.retryMs),
            () => this.leave(SWITCH_WAIT_MS_MAX),
          );
  }

  /** True until the client is ended, because it queues requests while it is disconnected. */
  get isOpen(): boolean {
    return !this.isEnded;
  }

  get remote(): Bytes | null {
    return this.client.remote;
  }

  open(): void {
    this.listener?.start();
    this.client.open();
  }

  send(argv: readonly Bytes[], answer: ReplyCallback): void {
    const request = { argv, answer };
    this.requests.push(request);
    if (this.client.isOpen) this.transmit(request);
  }

  close(): void {
    // Do nothing: client libraries keep their connection after a missing reply or an error.
  }

  end(reason: string): void {
    this.isEnded = true;
    this.listener?.stop(reason);
    if (this.timer !== null) this.host.clearTimer(this.timer);
    this.client.end(reason);
    for (const { answer } of this.requests.splice(0)) answer(undefined);
  }

  private transmit({ argv }: Request): void {
    this.client.send(argv, (reply) => {
      // Replies arrive in request order. A request without a reply stays queued, and is resent on the next connection.
      if (reply !== undefined) this.requests.shift()?.answer(reply);
    });
  }

  private leave(forMs: number): void {
    this.openAfter(forMs);
    this.client.close('the primary is another one');
  }

  private openAfter(delayMs: number): void {
    if (this.isEnded) return;
    if (this.timer !== null) this.host.clearTimer(this.timer);
    this.timer = this.host.setTimer(ms(delayMs), () => {
      this.timer = null;
      this.client.open();
    });
  }
}
