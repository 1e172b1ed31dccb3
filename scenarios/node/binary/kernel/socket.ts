/** A TCP socket of the server, on the simulated network. Only IPv4 is simulated. */
import {
  type Bytes,
  type Connection,
  type ConnectionHandlers,
  EMPTY,
  type NetError,
  bytes,
  ms,
} from '../../../../engine/index.ts';
import { ERROR, POLL } from './linux.ts';
import { OpenFile, type System } from './task.ts';
import { PROMISE } from './wire.ts';
import type { ConnectionObserver, KernelObserver } from './kernelObserver.ts';

/** The size of the receive buffer. When it is full, the socket stops taking data from the network. */
const RECEIVED_MAX = 256 * 1024;
/** The largest write that a non-blocking socket never splits. `promised.c` has the same constant. */
const WHOLE_WRITE_MAX = 4096;
const PARTIAL_WRITES_PER_MILLION = 250_000;
/** How long a socket stays unwritable after a partial write. */
const CROWDED_MS = ms(0.05);
const ALL = '0.0.0.0';
const LOOPBACK = '127.0.0.1';

export interface SocketAddress {
  readonly address: string;
  readonly port: number;
}

export class Socket extends OpenFile implements ConnectionHandlers {
  state: 'new' | 'listening' | 'connecting' | 'connected' | 'ended' = 'new';
  local: SocketAddress = { address: ALL, port: 0 };
  peer: SocketAddress | null = null;
  unread = '';
  /** Connections that the server has yet to accept. */
  readonly backlog: Socket[] = [];
  private readonly system: System;
  private readonly observer: KernelObserver;
  private connectionObserver: ConnectionObserver | null = null;
  private connection: Connection | null = null;
  private cancel: (() => void) | null = null;
  private keepAliveMs = ms(0);
  private error = 0;
  /** Whether writes fail. The first write after the peer's FIN still succeeds. */
  private isBroken = false;
  private isFull = false;
  private isCrowded = false;
  private isPaused = false;
  /**
   * Data from `write` calls that have already returned success to the server, buffered until the connection has room.
   */
  private held = '';

  constructor(system: System, observer: KernelObserver) {
    super();
    this.system = system;
    this.observer = observer;
  }

  get acceptsWrites(): boolean {
    return this.state === 'connected' && !this.isFull && !this.isCrowded;
  }

  override promises(): number {
    const { state } = this;
    return (
      super.promises() |
      PROMISE.isSocket |
      (state === 'connected' ? PROMISE.isConnected : state === 'new' ? PROMISE.isNew : 0) |
      (this.acceptsWrites ? PROMISE.takesWrites : 0) |
      (this.unread.length + this.backlog.length > 0 ? PROMISE.hasInput : 0) |
      (-this.error << PROMISE.errorShift)
    );
  }

  override readiness(): number {
    if (this.state === 'listening') return this.backlog.length > 0 ? POLL.in : 0;
    if (this.state === 'ended')
      return POLL.in | POLL.out | (this.isBroken ? POLL.hangUp : 0) | (this.error === 0 ? 0 : POLL.error);
    return (this.unread === '' ? 0 : POLL.in) | (this.acceptsWrites ? POLL.out : 0);
  }

  /** Returns the pending error, and clears it. */
  takeError(): number {
    const { error } = this;
    this.error = 0;
    return error;
  }

  keepAlive(idleMs: number): void {
    this.keepAliveMs = ms(idleMs);
    this.connection?.keepAlive?.(this.keepAliveMs);
  }

  listen(done: (result: number) => void): void {
    const { system, observer, local } = this;
    const accept = (connection: Connection): Socket => {
      const socket = new Socket(system, observer);
      socket.establish(connection, true);
      this.backlog.push(socket);
      return socket;
    };
    this.state = 'listening';
    system.host.listen(bytes(local.address), local.port, accept, (result) => {
      if (typeof result === 'string') return done(ERROR[result]);
      this.cancel = () => result.close();
      done(0);
    });
  }

  /**
   * Starts to connect. An unbound socket gets its local address immediately: 127.0.0.1 for a loopback destination, and
   * otherwise `ownAddress`, the machine's address.
   */
  connect({ address, port }: SocketAddress, ownAddress: string): void {
    const options = {
      keepAliveMs: this.keepAliveMs,
      bind: this.local.address === ALL ? null : bytes(this.local.address),
      isTls: false,
    };
    this.state = 'connecting';
    if (this.local.address === ALL)
      this.local = { ...this.local, address: address.startsWith('127.') ? LOOPBACK : ownAddress };
    const attempt = this.system.host.connect(bytes(address), port, options, this, (result) =>
      typeof result === 'string' ? this.onClose(result) : this.establish(result, false),
    );
    this.cancel = () => attempt.cancel();
  }

  override read(size: number): Bytes | number {
    if (this.unread === '') return this.state === 'ended' ? this.takeError() || EMPTY : ERROR.again;
    const chunk = bytes(this.unread.slice(0, size));
    this.unread = this.unread.slice(size);
    if (this.isPaused && this.unread.length < RECEIVED_MAX) {
      this.isPaused = false;
      this.connection?.resume();
    }
    this.connectionObserver?.read(chunk);
    return chunk;
  }

  override write(whole: Bytes): number {
    if (this.state !== 'ended' && !this.acceptsWrites) return ERROR.again;
    const chunk = this.acceptedPart(whole);
    const result = this.isBroken ? this.takeError() || ERROR.brokenPipe : chunk.length;
    this.isBroken = this.state === 'ended';
    this.send(chunk);
    return result;
  }

  /** Sends data unconditionally, buffering it if the connection is full. */
  send(chunk: Bytes): void {
    this.connectionObserver?.wrote(chunk);
    if (this.isFull) this.held += chunk;
    else this.isFull = this.connection?.write(chunk) === false;
  }

  override close(): void {
    const { connection } = this;
    for (const waiting of this.backlog.splice(0)) waiting.connection?.reset();
    if (this.held !== '') connection?.write(bytes(this.held));
    if (connection === null) this.cancel?.();
    else if (this.unread === '') connection.close();
    else connection.reset();
    this.end(0, true);
  }

  onData(chunk: Bytes): void {
    this.unread += chunk;
    if (this.isPaused || this.unread.length < RECEIVED_MAX) return;
    this.isPaused = true;
    this.connection?.pause();
  }

  onWritable(): void {
    const { held } = this;
    this.held = '';
    this.isFull = held !== '' && this.connection?.write(bytes(held)) === false;
  }

  onClose(error: NetError | null): void {
    this.end(error === null ? 0 : ERROR[error], error !== null);
  }

  /**
   * Returns the part of a write that the socket accepts. Linux's free buffer space is not modelled, so large writes are
   * cut short at random.
   */
  private acceptedPart(chunk: Bytes): Bytes {
    const { host, cuts } = this.system;
    if (this.isBlocking || chunk.length <= WHOLE_WRITE_MAX || !cuts.chance(PARTIAL_WRITES_PER_MILLION)) return chunk;
    this.isCrowded = true;
    host.setTimer(CROWDED_MS, () => (this.isCrowded = false));
    return bytes(chunk.slice(0, cuts.between(WHOLE_WRITE_MAX, chunk.length - 1)));
  }

  private establish(connection: Connection, isAccepted: boolean): void {
    this.state = 'connected';
    this.connection = connection;
    this.local = { address: connection.localAddress, port: connection.localPort };
    this.peer = { address: connection.remoteAddress, port: connection.remotePort };
    this.connectionObserver = this.observer.connected?.(connection, isAccepted) ?? null;
  }

  private end(error: number, isBroken: boolean): void {
    Object.assign(this, { state: 'ended', connection: null, cancel: null, held: '', isFull: false, error, isBroken });
  }
}
