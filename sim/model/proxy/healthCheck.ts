/**
 * One health check of one server, over a connection of its own.
 *
 * Invariant: `done` is called once. A reply that lacks the expected text fails the check only when the time is up or
 * the server closes the connection, so a replica fails `expect string role:master` by timeout.
 *
 * Source: HAProxy 2.6 configuration manual, "tcp-check expect" and "timeout check"; `test/realtime/haproxy.test.ts`.
 */
import { type Bytes, type Connection, type Host, type Timer, bytes, ms } from '../../../engine/index.ts';
import { type CheckStep, type Section, type ServerConfig, stepsOf } from './proxyConfig.ts';

/** The size of HAProxy's buffer. A health check reads no more of a reply than this. */
const REPLY_BYTES_MAX = 16_384;

export class HealthCheck {
  private readonly host: Host;
  private readonly backend: Section;
  private readonly server: ServerConfig;
  private readonly address: Bytes;
  private readonly steps: CheckStep[];
  private readonly done: (failure: string | null) => void;
  private attempt: { cancel(): void } | null = null;
  private connection: Connection | null = null;
  private timer: Timer | null = null;
  private reply = '';
  private isClosed = false;

  /** `done` gets the reason of a failure, or null if the check has passed. */
  constructor(host: Host, backend: Section, server: ServerConfig, address: Bytes, done: HealthCheck['done']) {
    this.host = host;
    this.backend = backend;
    this.server = server;
    this.address = address;
    this.steps = [...stepsOf(backend)];
    this.done = done;
  }

  start(): void {
    const { check = 0, connect = 0 } = this.backend.timeouts;
    const { interMs } = this.server;
    this.limit(check > 0 && connect > 0 ? Math.min(connect, interMs) : interMs);
    this.proceed();
  }

  private limit(timeMs: number): void {
    if (this.timer !== null) this.host.clearTimer(this.timer);
    this.timer = this.host.setTimer(ms(timeMs), () =>
      this.end(this.connection === null ? 'connection timeout' : 'no expected reply in time'),
    );
  }

  private proceed(): void {
    for (let step = this.steps[0]; step !== undefined; step = this.steps[0]) {
      if (step.kind === 'expect') {
        const isMet = this.judge(step);
        const { check = 0 } = this.backend.timeouts;
        if (isMet === false) this.end('unexpected reply');
        else if (isMet === null && check > 0) this.limit(check);
        if (isMet !== true) return;
      }
      this.steps.shift();
      if (step.kind === 'connect') {
        this.connect(step.port ?? this.server.checkPort ?? this.server.port);
        return;
      }
      if (step.kind === 'send') {
        this.reply = '';
        this.connection?.write(bytes(step.text));
      }
    }
    this.end(null);
  }

  /** Returns whether the reply meets an `expect` step, or null if more data is needed to decide. */
  private judge({ pattern, isNegated, bytesMin }: CheckStep & { kind: 'expect' }): boolean | null {
    const { reply } = this;
    const isWhole = this.isClosed || reply.length >= REPLY_BYTES_MAX;
    if (reply === '') return isWhole ? false : null;
    if (!isWhole && reply.length < (bytesMin ?? 0)) return null;
    const isFound = typeof pattern === 'string' ? reply.includes(pattern) : pattern.test(reply);
    return !isFound && !isWhole && bytesMin === null ? null : isFound !== isNegated;
  }

  private connect(port: number): void {
    this.disconnect();
    this.reply = '';
    this.isClosed = false;
    const handlers = {
      onData: (chunk: Bytes): void => {
        this.reply = (this.reply + chunk).slice(0, REPLY_BYTES_MAX);
        this.proceed();
      },
      onWritable: (): void => {},
      onClose: (): void => {
        this.isClosed = true;
        this.proceed();
      },
    };
    this.attempt = this.host.connect(this.address, port, { keepAliveMs: ms(0), bind: null }, handlers, (result) => {
      this.attempt = null;
      if (typeof result === 'string') this.end(`connection ${result}`);
      else {
        this.connection = result;
        this.proceed();
      }
    });
  }

  private disconnect(): void {
    this.attempt?.cancel();
    this.connection?.reset();
    this.attempt = null;
    this.connection = null;
  }

  private end(failure: string | null): void {
    if (this.timer !== null) this.host.clearTimer(this.timer);
    this.disconnect();
    this.done(failure);
  }
}
