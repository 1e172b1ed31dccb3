/**
 * One end of a real TCP connection. It converts between byte strings and latin1.
 *
 * Invariant: all output of a turn is sent in one write at the end of the turn; no callback is called after `close`,
 * `reset` or `onClose`; a disconnect is reported in a separate turn, so that replies to the last requests are still
 * sent. Joining the turn's chunks into one latin1 string measured 40 % faster than corked writes, and slightly faster
 * than buffers.
 */
import type { Socket } from 'node:net';
import { type Bytes, bytes } from '../core/bytes.ts';
import type { Connection, ConnectionHandlers, NetError } from '../host.ts';
import { netErrorOf } from './nodeErrors.ts';
import type { HeldConnections } from './heldConnections.ts';
import type { Flushable, Turn } from './turn.ts';

/** When this many bytes are unsent, `write` returns false. About the size of a kernel's send buffer. */
const UNSENT_BYTES_MAX = 256 * 1024;
/** How long a closing connection waits for its peer to accept data before it is destroyed, as a kernel would do. */
const SILENT_MS_MAX = 60_000;
/** Largest single write, because V8 limits strings to 512 MiB. */
const JOINED_BYTES_MAX = 16 * 1024 * 1024;

/** A `closing` connection is flushed and closed at the end of the turn. A `closed` connection is no longer in use. */
type State = 'open' | 'closing' | 'closed';

export class NodeConnection implements Connection, Flushable {
  readonly localAddress: Bytes;
  readonly localPort: number;
  readonly remoteAddress: Bytes;
  readonly remotePort: number;
  private readonly socket: Socket;
  private readonly turn: Turn;
  private readonly held: HeldConnections;
  private readonly number: number;
  private readonly kind: 'tcp' | 'tls' | 'unix';
  private handlers: ConnectionHandlers | null = null;
  private state: State = 'open';
  private chunks: Bytes[] = [];
  private queuedBytes = 0;
  private flushPending = false;
  /** Whether `write` has returned false, so that `onWritable` must be called later. */
  private full = false;

  /**
   * `socket` must be connected, and created with `allowHalfOpen` so that Node.js does not close it automatically.
   * `unixPath` is the path of the Unix socket that accepted it, if any.
   */
  constructor(
    socket: Socket,
    turn: Turn,
    held: HeldConnections,
    kind: 'tcp' | 'tls' | 'unix' = 'tcp',
    unixPath: Bytes | null = null,
  ) {
    this.socket = socket;
    this.turn = turn;
    this.held = held;
    this.number = held.next();
    this.localAddress = unixPath ?? bytes(socket.localAddress ?? '');
    this.localPort = socket.localPort ?? 0;
    this.remoteAddress = unixPath ?? bytes(socket.remoteAddress ?? '');
    this.kind = kind;
    this.remotePort = socket.remotePort ?? 0;
  }

  /** Starts reading. There is always a listener for errors, because an error without one would end the process. */
  start(handlers: ConnectionHandlers): void {
    this.handlers = handlers;
    const socket = this.socket;
    socket.on('error', (error) => this.onDisconnected(netErrorOf(error)));
    if (this.state !== 'open') return;
    socket.on('data', (chunk: Buffer) => {
      if (this.state !== 'open') return;
      this.turn.arm();
      handlers.onData(bytes(chunk.toString('latin1')));
    });
    // Wait until the turn with the last data has ended.
    socket.on('end', () => setImmediate(() => this.onDisconnected(null)));
    socket.on('close', () => this.onDisconnected('reset'));
    socket.on('drain', () => this.writable());
  }

  write(chunk: Bytes): boolean {
    if (this.state !== 'open') return true;
    if (chunk.length > 0) {
      this.chunks.push(chunk);
      this.queuedBytes += chunk.length;
      this.flushLater();
    }
    if (this.queuedBytes + this.socket.writableLength < UNSENT_BYTES_MAX) return true;
    this.full = true;
    return false;
  }

  close(): void {
    if (this.state !== 'open') return;
    this.state = 'closing';
    this.flushLater();
  }

  reset(): void {
    if (this.state === 'closed') return;
    this.state = 'closed';
    this.dropQueue();
    // Only plain TCP sockets can be reset.
    if (this.kind !== 'tcp') this.socket.destroy();
    else this.socket.resetAndDestroy();
  }

  pause(): void {
    this.socket.pause();
  }

  resume(): void {
    if (this.state === 'open') this.socket.resume();
  }

  flush(): void {
    this.flushPending = false;
    if (this.state === 'closed') return;
    this.sendQueue();
    if (this.state === 'closing') {
      this.state = 'closed';
      // While the close is delayed, incoming data stays unread in the kernel, so that the close sends a reset.
      if (!this.held.close(this.number, () => this.end())) this.socket.pause();
    } else if (this.full && !this.socket.writableNeedDrain) {
      // The socket has already drained, so there will be no `drain` event.
      setImmediate(() => this.writable());
    }
  }

  private end(): void {
    this.socket.setTimeout(SILENT_MS_MAX, () => this.socket.destroy());
    this.socket.destroySoon();
  }

  private flushLater(): void {
    if (this.flushPending) return;
    this.flushPending = true;
    this.turn.flushAtEnd(this);
  }

  private sendQueue(): void {
    if (this.chunks.length === 0) return;
    const { chunks, queuedBytes } = this;
    this.dropQueue();
    if (queuedBytes <= JOINED_BYTES_MAX) {
      this.socket.write(chunks.length === 1 ? (chunks[0] as string) : chunks.join(''), 'latin1');
      return;
    }
    for (const chunk of chunks) {
      for (let from = 0; from < chunk.length; from += JOINED_BYTES_MAX) {
        this.socket.write(chunk.slice(from, from + JOINED_BYTES_MAX), 'latin1');
      }
    }
  }

  private dropQueue(): void {
    this.chunks = [];
    this.queuedBytes = 0;
  }

  private writable(): void {
    if (!this.full || this.state !== 'open') return;
    if (this.queuedBytes + this.socket.writableLength >= UNSENT_BYTES_MAX) return;
    this.full = false;
    this.turn.arm();
    this.handlers?.onWritable();
  }

  /** Called when the peer or the network ends the connection. As in Redis, the descriptor is closed immediately. */
  private onDisconnected(error: NetError | null): void {
    if (this.state === 'closed') return;
    const mustNotify = this.state === 'open';
    this.state = 'closed';
    this.dropQueue();
    this.socket.destroy();
    if (!mustNotify) return;
    this.turn.arm();
    this.handlers?.onClose(error);
  }
}
