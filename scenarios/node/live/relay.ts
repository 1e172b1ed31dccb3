/**
 * Relays data in both directions between one real connection and its simulated counterpart.
 *
 * Invariant: the real socket is not read while the simulated connection is full, or while the client is far behind
 * with reading its replies.
 */
import type { Socket } from 'node:net';
import { type Connection, type ConnectionHandlers, type NetError, bytes } from '../../../engine/index.ts';
import { BYTES_PER_MIB } from '../../../engine/core/units.ts';
import type { InputOrder } from './inputOrder.ts';
import type { Translator } from './translator.ts';

/**
 * The limit on the reply bytes that clients have not yet read, across all connections. Above it, each connection with
 * more than `PER_CONNECTION_BYTES` unread is paused. Client libraries write a whole pipeline before they read, so a
 * small limit would deadlock them.
 */
const UNREAD_BYTES_MAX = 64 * BYTES_PER_MIB;
const PER_CONNECTION_BYTES = 64 * 1024;

export interface RelayHost {
  /** All open relays. */
  readonly relays: Set<Relay>;
  readonly order: InputOrder;
  /** Applies a change to the run at the current time. Must not be called from the run's callbacks. */
  act(change: () => void): void;
  connect(handlers: ConnectionHandlers, opened: (connection: Connection) => void): { cancel(): void };
  /** Performs the TLS handshake if one is needed, then calls `ready` with the stream that carries plain RESP. */
  secure(socket: Socket, ready: (stream: Socket) => void): void;
}

export class Relay {
  private readonly host: RelayHost;
  private readonly socket: Socket;
  private readonly translator: Translator;
  private attempt: { cancel(): void } | null = null;
  private stream: Socket | null = null;
  private connection: Connection | null = null;
  private isServerFull = false;
  private isClientFull = false;

  /** Opens the simulated connection for a real `socket`, which must be paused. */
  constructor(host: RelayHost, socket: Socket, translator: Translator) {
    this.host = host;
    this.socket = socket;
    this.translator = translator;
    socket.on('error', () => this.onClientClosed(true)).on('close', (hadError) => this.onClientClosed(hadError));
    const handlers: ConnectionHandlers = {
      onData: (chunk) => this.send(translator.reply(chunk)),
      onWritable: () => {
        this.isServerFull = false;
        this.flow();
      },
      onClose: (problem) => this.end(problem),
    };
    host.act(() => {
      this.attempt = host.connect(handlers, (connection) => this.opened(connection));
    });
  }

  /** Closes the real connection: gracefully, or with a reset if `problem` is set. Does not notify the simulation. */
  end(problem: NetError | null): void {
    const { socket, stream } = this;
    [this.attempt, this.connection] = [null, null];
    if (problem === null && stream !== null) stream.end().resume();
    // A socket that TLS has taken over cannot be reset.
    else if (stream !== null && stream !== socket) stream.destroy();
    else if (!socket.destroyed) socket.resetAndDestroy();
  }

  /** Closes the real connection, and then the simulated one, if `isChosen` accepts the latter's local port. */
  hangUpIf(isChosen: (localPort: number) => boolean): void {
    if (this.connection === null || !isChosen(this.connection.localPort)) return;
    this.stream?.destroy();
    this.socket.destroy();
  }

  /** Closes the real connection immediately. */
  destroy(): void {
    [this.attempt, this.connection] = [null, null];
    this.stream?.destroy();
    this.socket.destroy();
  }

  private opened(connection: Connection): void {
    this.connection = connection;
    this.host.secure(this.socket, (stream) => {
      // The replies to what precedes the client's end are written in their turn.
      this.stream = Object.assign(stream, { allowHalfOpen: true });
      stream.on('error', () => undefined).on('end', () => this.onClientClosed(false));
      stream.on('data', (chunk: Buffer) => this.host.order.add(this, () => this.received(chunk)));
      stream.on('drain', () => this.drained());
      stream.resume();
    });
  }

  private received(chunk: Buffer): void {
    if (this.connection === null) return;
    // Join the chunks, so that all decoders downstream share one string instead of each copying a split request.
    const requests = bytes(this.translator.request(bytes(chunk.toString('latin1'))).join(''));
    this.host.act(() => {
      if (requests !== '' && this.connection?.write(requests) === false) this.isServerFull = true;
    });
    this.flow();
  }

  private send(text: string): void {
    const { stream } = this;
    if (stream === null || text === '' || !stream.writable) return;
    stream.write(text, 'latin1');
    if (this.isClientFull || stream.writableLength <= PER_CONNECTION_BYTES) return;
    let unread = 0;
    for (const relay of this.host.relays) unread += relay.stream?.writableLength ?? 0;
    if (unread <= UNREAD_BYTES_MAX) return;
    this.isClientFull = true;
    this.connection?.pause();
    this.flow();
  }

  private drained(): void {
    if (!this.isClientFull) return;
    this.isClientFull = false;
    this.host.act(() => this.connection?.resume());
    this.flow();
  }

  private flow(): void {
    if (this.isServerFull || this.isClientFull) this.stream?.pause();
    else this.stream?.resume();
  }

  /**
   * Closes the simulated connection when the client closes its side, so that later replies do not count as
   * acknowledged.
   */
  private onClientClosed(isAbrupt: boolean): void {
    this.host.order.close(this, () => {
      const { attempt, connection } = this;
      [this.attempt, this.connection] = [null, null];
      if (this.socket.destroyed) this.host.relays.delete(this);
      else this.stream?.end();
      if (attempt !== null)
        this.host.act(() => (isAbrupt || connection === null ? attempt.cancel() : connection.close()));
    });
  }
}
