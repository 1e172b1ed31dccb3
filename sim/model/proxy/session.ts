/**
 * One client connection and its connection to a server. Bytes are passed on unread.
 *
 *     connecting --connected--> relaying --a side closes, idle timeout, on-marked-down--> closed
 *         '--refused or timed out--> connecting again, `retries` times --> closed
 *
 * Invariant: a session that is relaying never changes its server. If no server is UP, the client is accepted and
 * then closed.
 *
 * Source: HAProxy 2.6 configuration manual, "retries", "option redispatch" and the "timeout" directives.
 */
import {
  type Bytes,
  type Connection,
  type ConnectionHandlers,
  type Host,
  type Timer,
  ms,
} from '../../../engine/index.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { Backend } from './backend.ts';
import type { BackendServer } from './backendServer.ts';
import type { Section } from './proxyConfig.ts';

/** The pause before a server that has refused is tried again. */
const TURN_AROUND_MS = 1000;

export interface SessionEvents {
  /** Called when the session starts relaying the client's bytes to a server over `upstream`. */
  relayed(client: Connection, upstream: Connection): void;
  closed(session: Session): void;
}

export class Session implements ConnectionHandlers {
  private readonly host: Host;
  private readonly client: Connection;
  private readonly frontend: Section;
  private readonly backend: Backend;
  private readonly events: SessionEvents;
  private server: BackendServer | null = null;
  private attempt: { cancel(): void } | null = null;
  private upstream: Connection | null = null;
  private timer: Timer | null = null;
  /** What the client has sent before the server was connected. */
  private readonly early: Bytes[] = [];
  private retriesLeft: number;
  private activeAt = 0;

  constructor(host: Host, client: Connection, frontend: Section, backend: Backend, events: SessionEvents) {
    this.host = host;
    this.client = client;
    this.frontend = frontend;
    this.backend = backend;
    this.events = events;
    this.retriesLeft = backend.config.retries;
  }

  start(): void {
    this.connect(this.backend.choose(this.client.remoteAddress, null));
  }

  onData(chunk: Bytes): void {
    if (this.upstream !== null) this.pass(chunk, this.client, this.upstream);
    else {
      this.early.push(chunk);
      this.client.pause();
    }
  }

  onWritable(): void {
    this.upstream?.resume();
  }

  onClose(): void {
    this.close();
  }

  close(): void {
    this.leaveServer();
    this.client.close();
    this.events.closed(this);
  }

  private pass(chunk: Bytes, from: Connection, to: Connection): void {
    this.activeAt = this.host.monotonicMicros();
    if (!to.write(chunk)) from.pause();
  }

  private connect(server: BackendServer | null): void {
    this.leaveServer();
    if (server === null || server.address === null) {
      this.close();
      return;
    }
    this.server = server;
    server.sessions.add(this);
    const { connect = 0 } = this.backend.config.timeouts;
    if (connect > 0) this.after(connect, () => this.retry(server, 0));
    const handlers: ConnectionHandlers = {
      onData: (chunk) => this.upstream !== null && this.pass(chunk, this.upstream, this.client),
      onWritable: () => this.client.resume(),
      onClose: () => this.close(),
    };
    const options = { keepAliveMs: ms(0), bind: null };
    this.attempt = this.host.connect(server.address, server.config.port, options, handlers, (result) => {
      this.attempt = null;
      if (typeof result !== 'string') this.connected(result);
      else this.retry(server, Math.min(TURN_AROUND_MS, connect || TURN_AROUND_MS));
    });
  }

  private retry(failed: BackendServer, pauseMs: number): void {
    const { backend } = this;
    const { redispatches, balance } = backend.config;
    if (this.retriesLeft-- === 0) this.close();
    else if (
      redispatches &&
      (!failed.isUp || this.retriesLeft === 0 || (balance === 'roundrobin' && backend.candidates().length > 1))
    )
      this.connect(backend.choose(this.client.remoteAddress, failed));
    else if (pauseMs === 0) this.connect(failed);
    else this.after(pauseMs, () => this.connect(failed));
  }

  private connected(upstream: Connection): void {
    this.upstream = upstream;
    this.events.relayed(this.client, upstream);
    this.activeAt = this.host.monotonicMicros();
    this.client.resume();
    for (const chunk of this.early.splice(0)) this.pass(chunk, this.client, upstream);
    const { tunnel, server } = this.backend.config.timeouts;
    this.closeIfIdle(tunnel || Math.min(server || Infinity, this.frontend.timeouts.client || Infinity));
  }

  private closeIfIdle(limitMs: number): void {
    const leftMs = limitMs - (this.host.monotonicMicros() - this.activeAt) / MICROS_PER_MS;
    if (leftMs <= 0) this.close();
    else this.after(Math.ceil(leftMs), () => this.closeIfIdle(limitMs));
  }

  /** Calls `then` after `delayMs`, and cancels the session's previous timer. */
  private after(delayMs: number, then: () => void): void {
    this.clearTimer();
    if (delayMs !== Infinity) this.timer = this.host.setTimer(ms(delayMs), then);
  }

  private clearTimer(): void {
    if (this.timer !== null) this.host.clearTimer(this.timer);
    this.timer = null;
  }

  private leaveServer(): void {
    this.clearTimer();
    this.attempt?.cancel();
    this.upstream?.close();
    this.server?.sessions.delete(this);
    this.attempt = null;
    this.upstream = null;
    this.server = null;
  }
}
