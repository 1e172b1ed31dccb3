/**
 * An application's `net.Socket`, on the simulated network. It is only an event emitter with `write`, `end` and
 * `destroy`, which is what client libraries use. For piping and iteration, the application's `stream` module treats it
 * as a legacy stream.
 */
import { EventEmitter } from 'node:events';
import type stream from 'node:stream';
import { StringDecoder } from 'node:string_decoder';
import type { Bytes, Connection, NetError } from '../../../engine/index.ts';
import { ms, utf8 } from '../../../engine/index.ts';
import type { Said } from '../../../engine/core/said.ts';
import type { ConnectionRoute, Destinations } from './destinations.ts';
import type { Timeout, AppTimers } from './appTimers.ts';
import { Handle } from './handle.ts';
import { SOCKET_ERROR_CODES, connectOptionsOf, keepAliveOf } from './nodeTcp.ts';
import type { RuntimeHost, RuntimeRealm } from './runtime.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';

/** The services of a simulated process that all its sockets share. */
export interface SocketDependencies {
  readonly host: RuntimeHost;
  readonly realm: RuntimeRealm;
  readonly timers: AppTimers;
  /** The router of the application's connections, or `null` before a run, when there is no deployment. */
  readonly destinations: Destinations | null;
  /** Aborts the run with this message and the current stack. */
  readonly abort: (problem: Said) => void;
  /** Returns the simulated process's `node:stream` module. */
  readonly streams: () => typeof stream;
  /** Throws an error about an unsupported feature, and also logs it, since the application may catch the error. */
  readonly refuse: (call: string, what: string, wayOut: string) => never;
}

type Listener = (...values: readonly unknown[]) => void;

export class AppSocket extends EventEmitter {
  connecting = false;
  destroyed = false;
  readable = true;
  writable = true;
  remoteAddress: string | undefined;
  remotePort: number | undefined;
  localAddress: string | undefined;
  localPort: number | undefined;
  bytesRead = 0;
  bytesWritten = 0;
  /** True for a socket of `tls.connect`. */
  encrypted: true | undefined;
  private readonly world: SocketDependencies;
  private connection: Connection | null = null;
  private attempt: { cancel(): void } | null = null;
  /** The data written before the connection was established. */
  private pendingWrites: Bytes[] = [];
  private isFull = false;
  private hasEnded = false;
  private decoder: StringDecoder | null = null;
  private keepAliveMs = 0;
  private idleMs = 0;
  private idle: Timeout | null = null;
  private readonly handle: Handle;

  constructor(world: SocketDependencies) {
    super();
    this.world = world;
    this.handle = new Handle(world.realm);
  }

  get readyState(): string {
    return this.connecting ? 'opening' : this.connection === null ? 'closed' : 'open';
  }

  get writableNeedDrain(): boolean {
    return this.isFull;
  }

  get writableLength(): number {
    return this.pendingWrites.reduce((sum, chunk) => sum + chunk.length, 0);
  }

  get writableEnded(): boolean {
    return this.hasEnded;
  }

  connect(...given: readonly unknown[]): this {
    const place = connectOptionsOf(given);
    const connected = given.find((value) => typeof value === 'function') as Listener | undefined;
    if (connected !== undefined) this.once('connect', connected);
    if (place.path) this.world.refuse('net.connect', 'Unix sockets', 'specify a host and port');
    const { host, realm, destinations, abort } = this.world;
    const asked = { name: place.host || 'localhost', port: Number(place.port) };
    const route: ConnectionRoute = destinations?.route(asked.name, asked.port) ?? asked;
    if ('problem' in route) {
      abort(route.problem);
      return this;
    }
    const { name, port } = route;
    if (place.timeout !== undefined) this.setTimeout(place.timeout);
    if (place.keepAlive === true) this.setKeepAlive(true, place.keepAliveInitialDelay);
    this.connecting = true;
    this.handle.setActive(true);
    host.resolve(utf8(name), ([address = route.address as Bytes | undefined]) => {
      if (this.destroyed) return;
      if (address !== undefined) {
        this.open(address, port);
        return;
      }
      const problem = destinations?.unresolved(name, port) ?? null;
      realm.enter(() =>
        problem === null ? this.destroy(this.error('ENOTFOUND', 'getaddrinfo', name)) : abort(problem),
      );
    });
    return this;
  }

  write(data: string | Uint8Array, encoding?: BufferEncoding | Listener, done?: Listener): boolean {
    const call = typeof encoding === 'function' ? encoding : done;
    if (this.destroyed || this.hasEnded) {
      const error = this.error('EPIPE', 'write', '');
      this.world.realm.tick(() => (call === undefined ? this.emit('error', error) : call(error)));
      return false;
    }
    const bytes =
      typeof data === 'string'
        ? Buffer.from(data, typeof encoding === 'string' ? encoding : 'utf8')
        : Buffer.from(data.buffer, data.byteOffset, data.byteLength);
    const chunk = bytes.toString('latin1') as Bytes;
    this.bytesWritten += chunk.length;
    this.resetIdleTimer();
    if (this.connection === null) this.pendingWrites.push(chunk);
    else this.send(chunk);
    if (call !== undefined) this.world.realm.tick(() => call());
    return !this.isFull;
  }

  end(...given: readonly unknown[]): this {
    const [data] = given;
    if (typeof data === 'string' || data instanceof Uint8Array) this.write(data);
    const done = given.find((value) => typeof value === 'function') as Listener | undefined;
    if (done !== undefined) this.once('finish', done);
    if (this.hasEnded) return this;
    this.hasEnded = true;
    this.writable = false;
    if (!this.connecting) this.finish();
    return this;
  }

  destroy(error?: unknown): this {
    if (this.destroyed) return this;
    this.connection?.reset();
    this.close(error);
    return this;
  }

  destroySoon(): void {
    if (this.hasEnded) this.closeGracefully();
    else this.once('finish', () => this.closeGracefully()).end();
  }

  setTimeout(idleMs: number, expired?: Listener): this {
    if (expired !== undefined) this.once('timeout', expired);
    this.idleMs = idleMs;
    this.resetIdleTimer();
    return this;
  }

  pause(): this {
    this.connection?.pause();
    return this;
  }

  resume(): this {
    this.connection?.resume();
    return this;
  }

  setEncoding(encoding?: BufferEncoding): this {
    this.decoder = new StringDecoder(encoding);
    return this;
  }

  setNoDelay(): this {
    return this;
  }

  /** Sets TCP keepalive. Linux's default delay of two hours, which applies if none is given, is not simulated. */
  setKeepAlive(isEnabled: boolean = false, delayMs: number = 0): this {
    if (this.connection === null) return this.once('connect', () => this.setKeepAlive(isEnabled, delayMs));
    const idleMs = isEnabled ? Math.floor(delayMs / MS_PER_SECOND) * MS_PER_SECOND || this.keepAliveMs : 0;
    if (idleMs !== this.keepAliveMs) this.connection.keepAlive?.(...keepAliveOf(idleMs));
    this.keepAliveMs = idleMs;
    return this;
  }

  ref(): this {
    this.handle.setRef(true);
    return this;
  }

  unref(): this {
    this.handle.setRef(false);
    return this;
  }

  cork(): void {}

  uncork(): void {}

  address(): object {
    return this.localAddress === undefined ? {} : { address: this.localAddress, port: this.localPort, family: 'IPv4' };
  }

  override on(name: string | symbol, listener: Listener): this {
    if (name === 'readable')
      this.world.refuse(
        "socket.on('readable')",
        'reading sockets in paused mode',
        "listen for 'data', iterate the socket, or pipe it into a PassThrough",
      );
    return super.on(name, listener);
  }

  pipe(target: NodeJS.WritableStream, options?: { readonly end?: boolean }): NodeJS.WritableStream {
    return this.world.streams().prototype.pipe.call(this, target, options);
  }

  [Symbol.asyncIterator](): AsyncIterator<unknown> {
    return new (this.world.streams().Readable)().wrap(this as unknown as NodeJS.ReadableStream)[Symbol.asyncIterator]();
  }

  private open(address: Bytes, port: number): void {
    const { host, realm, destinations } = this.world;
    this.attempt = host.connect(
      address,
      port,
      ms(0),
      {
        onData: (chunk) => realm.enter(() => this.received(chunk)),
        onWritable: () => realm.enter(() => this.drained()),
        onClose: (problem) => realm.enter(() => this.ended(problem)),
      },
      (result) => realm.enter(() => this.opened(result, `${address}:${port}`)),
      destinations?.tlsFor(address, port, this.encrypted === true),
    );
  }

  private opened(result: Connection | NetError, place: string): void {
    this.attempt = null;
    if (typeof result === 'string') {
      this.destroy(this.error(SOCKET_ERROR_CODES[result], 'connect', place));
      return;
    }
    if (this.destroyed) {
      result.reset();
      return;
    }
    this.connecting = false;
    this.connection = result;
    this.remoteAddress = result.remoteAddress;
    this.remotePort = result.remotePort;
    this.localAddress = result.localAddress;
    this.localPort = result.localPort;
    this.resetIdleTimer();
    for (const chunk of this.pendingWrites.splice(0)) this.send(chunk);
    this.emit('connect');
    this.emit('ready');
    if (this.hasEnded) this.finish();
  }

  private send(chunk: Bytes): void {
    this.isFull = this.connection?.write(chunk) === false;
  }

  private received(chunk: Bytes): void {
    if (this.destroyed) return;
    this.bytesRead += chunk.length;
    if (this.world.destinations !== null) this.world.destinations.hasReceived = true;
    this.resetIdleTimer();
    const data = Buffer.from(chunk, 'latin1');
    this.emit('data', this.decoder?.write(data) ?? data);
  }

  private drained(): void {
    this.isFull = false;
    this.emit('drain');
  }

  /** Called when the peer closes the connection or a network error breaks it. */
  private ended(problem: NetError | null): void {
    this.connection = null;
    if (problem !== null) {
      this.destroy(this.error(SOCKET_ERROR_CODES[problem], 'read', ''));
      return;
    }
    this.readable = false;
    this.emit('end');
    this.close();
  }

  /** Half-closes the socket after the last write. As in Node, it stays open until the peer closes its side too. */
  private finish(): void {
    this.connection?.shutdown?.();
    this.world.realm.tick(() => {
      this.emit('finish');
      if (this.connection?.shutdown === undefined) this.closeGracefully();
    });
  }

  private closeGracefully(): void {
    this.connection?.close();
    this.close();
  }

  private close(error?: unknown): void {
    if (this.destroyed) return;
    this.destroyed = true;
    this.connecting = false;
    this.readable = false;
    this.writable = false;
    this.connection = null;
    this.attempt?.cancel();
    this.attempt = null;
    this.idle?.stop();
    this.handle.setActive(false);
    this.world.realm.tick(() => {
      if (error !== undefined && error !== null) this.emit('error', error);
      this.emit('close', error !== undefined && error !== null);
    });
  }

  private resetIdleTimer(): void {
    this.idle?.stop();
    this.idle = this.idleMs > 0 ? this.world.timers.set(this.idleMs, () => this.emit('timeout')).unref() : null;
  }

  /** Creates a Node-style socket error with the application's `Error` class, so that `instanceof Error` works there. */
  private error(code: string, syscall: string, place: string): Error {
    const Own = this.world.realm.global['Error'] as ErrorConstructor;
    return Object.assign(new Own([syscall, code, place].filter((word) => word !== '').join(' ')), {
      code,
      syscall,
      errno: -1,
    });
  }
}
