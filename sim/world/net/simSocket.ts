/**
 * One end of a connection, as its kernel and its program see it.
 *
 *     opening --(SYN answered)--> open --(close, reset, exit)--> closed        no callback follows
 *        |                         +---(FIN read, RST, gave up)--> closed       onClose was called; a peer that has
 *        |                                                                      half-closed gets a FIN in return
 *        +--(refused, timeout, cancel)--> closed                               `opened` got the error
 *
 * As on Linux, a lost connection (RST or timeout) still delivers the data that arrived earlier, and accepts no more. If
 * the program writes instead of reading, it learns of the loss immediately and the unread data is discarded.
 *
 * A program whose `onEnd` asks for it keeps the socket open after the peer's FIN, and closes it itself.
 *
 * If a child process also holds the socket, `close` only detaches the program. The peer sees the connection close when
 * the child exits.
 *
 * Invariant: callbacks run only in the event loop of the owning process, data is delivered before the close that
 * follows it, and no callback runs after `closed`. Data that arrives while the process is busy, paused or not reading
 * waits in the receive buffer.
 */
import { type Bytes, EMPTY, join } from '../../../engine/core/bytes.ts';
import { type CauseId, MICROS_PER_MS, type Micros, type Ms, NO_CAUSE, micros } from '../../../engine/core/units.ts';
import type { Connection, ConnectionHandlers, NetError } from '../../../engine/host.ts';
import type { Flow } from './flow.ts';
import { KeepAlive } from './keepAlive.ts';
import { READ_BYTES_MAX } from './limits.ts';
import type { NetStack } from './netStack.ts';
import type { TcpHandshake } from './tcpHandshake.ts';
import type { Owner, TurnWork } from './owner.ts';
import { ACCEPT, FIN } from './segment.ts';
import type { SimListener } from './simListener.ts';

const OPENING = 0;
const OPEN = 1;
const CLOSED = 2;

export class SimSocket implements Connection, TurnWork {
  readonly id: number;
  readonly stack: NetStack;
  /** The machine's boot count when this socket was created. */
  readonly boot: number;
  readonly owner: Owner;
  readonly node: number;
  readonly localAddress: Bytes;
  readonly localPort: number;
  readonly remoteAddress: Bytes;
  readonly remotePort: number;
  readonly isTimer = false;
  cause: CauseId = NO_CAUSE;
  /** The outgoing byte stream. It and the incoming stream are `null` until the SYN is accepted. */
  out: Flow | null = null;
  in: Flow | null = null;
  /** The handshake in progress, on the connecting side. */
  opening: TcpHandshake | null = null;
  /** The listener on which this socket is waiting to be accepted. */
  listener: SimListener | null = null;
  /** Whether `write` returned `false`, so that `onWritable` must be called later. */
  isWriteBlocked = false;
  /** Whether the socket has sent its FIN and is waiting for the peer's. */
  isShut = false;
  /** Whether the socket is in its owner's list of sockets to flush. */
  isTouched = false;
  /** When the last segment arrived from the other machine. */
  lastHeardAt: Micros = micros(0);
  private state: number = OPENING;
  private handlers: ConnectionHandlers | null = null;
  private probes: KeepAlive | null = null;
  /** Received data that has not been read. Usually a single chunk, which needs no list. */
  private received: Bytes = EMPTY;
  private receivedBehind: Bytes[] | null = null;
  private receivedBytes = 0;
  private isFinReceived = false;
  private isReading = true;
  private isLeftToChild = false;
  private isSubmitted = false;
  private isWritableDue = false;
  private error: NetError | null = null;

  constructor(
    id: number,
    stack: NetStack,
    owner: Owner,
    localAddress: Bytes,
    localPort: number,
    remoteAddress: Bytes,
    remotePort: number,
  ) {
    this.id = id;
    this.stack = stack;
    this.boot = stack.boot;
    this.owner = owner;
    this.node = owner.node;
    this.localAddress = localAddress;
    this.localPort = localPort;
    this.remoteAddress = remoteAddress;
    this.remotePort = remotePort;
    stack.sockets.add(this);
  }

  get nodeName(): string {
    return this.stack.kernel.nodeName(this.node);
  }

  isClosed(): boolean {
    return this.state === CLOSED;
  }

  /** Returns whether the peer is gone. Data already received can still be read, but no more will arrive. */
  isLost(): boolean {
    return this.error !== null;
  }

  /** Whether a program can read from and write to the socket. */
  get isOpen(): boolean {
    return this.state === OPEN && this.handlers !== null;
  }

  // The following methods are called by the program.

  write(chunk: Bytes): boolean {
    const out = this.out;
    if (this.state !== OPEN || this.isLeftToChild || this.isShut || out === null || chunk.length === 0) return true;
    if (this.error !== null) {
      this.forgetReceived();
      this.wake();
      return true;
    }
    this.owner.touch(this);
    const hasRoom = out.write(chunk);
    if (!hasRoom) this.isWriteBlocked = true;
    return hasRoom;
  }

  close(): void {
    if (this.state === CLOSED) return;
    if (this.owner.isHeldByChild(this)) {
      this.isLeftToChild = true;
      this.handlers = null;
      return;
    }
    const isAbrupt = this.receivedBytes > 0;
    this.retire();
    if (this.out === null) return;
    // Closing with unread input sends a RST, as a real kernel does.
    if (isAbrupt) this.error = 'reset';
    else this.out.close();
    this.owner.touch(this);
  }

  shutdown(): void {
    if (this.state !== OPEN || this.out === null) return;
    this.isShut = true;
    this.out.close();
    this.owner.touch(this);
  }

  reset(): void {
    if (this.state === CLOSED) return;
    this.retire();
    this.error = 'reset';
    this.owner.touch(this);
  }

  /** Cancels a connection that is being opened, or that is open but has not been reported yet. */
  cancel(): void {
    if (this.opening !== null) this.reset();
  }

  keepAlive(idleMs: Ms, intervalMs?: Ms, probes?: number): void {
    const intervalMicros = intervalMs === undefined ? undefined : Math.max(1, intervalMs) * MICROS_PER_MS;
    this.probes?.stop();
    this.probes =
      this.state === CLOSED || idleMs <= 0 ? null : new KeepAlive(this, idleMs * MICROS_PER_MS, intervalMicros, probes);
    this.probes?.arm();
  }

  pause(): void {
    this.isReading = false;
  }

  resume(): void {
    this.isReading = true;
    this.wake();
  }

  // The following methods are called by the network.

  /** Called on the connecting side when the handshake completes. */
  established(keepAliveMicros: number): void {
    this.state = OPEN;
    this.lastHeardAt = this.stack.kernel.now;
    if (keepAliveMicros > 0) this.probes = new KeepAlive(this, keepAliveMicros);
    this.probes?.arm();
    this.out?.sendEmpty(ACCEPT, this.stack.kernel.now);
  }

  /** Attaches the program's handlers once it has accepted the connection. */
  attach(handlers: ConnectionHandlers): void {
    if (this.state === OPENING) this.state = OPEN;
    this.handlers = handlers;
    this.wake();
  }

  /** Handles incoming data or flags. */
  receive(chunk: Bytes, flags: number): void {
    this.lastHeardAt = this.stack.kernel.now;
    if ((flags & ACCEPT) !== 0 && this.listener !== null && !this.listener.enqueue(this)) {
      if (!this.rejectsData()) this.observeUnread(chunk.length);
      this.retire();
    }
    if (this.rejectsData()) {
      if (chunk.length > 0 || (flags & ACCEPT) !== 0) this.in?.answerReset();
      return;
    }
    if (chunk.length > 0) {
      if (this.receivedBytes === 0) this.received = chunk;
      else (this.receivedBehind ??= []).push(chunk);
      this.receivedBytes += chunk.length;
    }
    if ((flags & FIN) !== 0) this.isFinReceived = true;
    this.wake();
  }

  /** Whether data that arrives is answered with a reset. */
  rejectsData(): boolean {
    return this.state === CLOSED || this.error !== null;
  }

  /** Called when the connection is lost. */
  fail(error: NetError): void {
    this.out?.kill();
    if (this.state === CLOSED || this.error !== null) return;
    // The handshake never completed, so there is no program to notify.
    if (this.listener !== null) return this.retire();
    this.error = error;
    this.probes?.stop();
    this.wake();
  }

  /** Resets the connection at both ends. Data in flight is lost. */
  sever(): void {
    this.fail('reset');
    this.out?.receiver.fail('reset');
  }

  /**
   * Acts as if the peer's machine were gone for good: it sends nothing more, not even a FIN or RST, and acknowledges
   * nothing. Keepalive ends an idle connection, and the retransmission limit one with unacknowledged data.
   */
  silence(): void {
    this.out?.loseReceiver();
    this.in?.kill();
  }

  becomeWritable(): void {
    this.isWriteBlocked = false;
    this.isWritableDue = true;
    this.wake();
  }

  /** Sends the data written during the current event loop iteration. */
  flush(departure: Micros): void {
    if (this.out === null) this.opening?.start(departure);
    else if (this.state === CLOSED && this.error !== null) this.out.reset(departure);
    else this.out.flush(departure);
  }

  /** Called when the child process exits. If the program has already closed the socket, the peer is notified now. */
  letGo(now: Micros): void {
    if (this.isLeftToChild && this.state === OPEN) this.abandon(now);
  }

  /** Called when the process exits. The kernel sends the written data, then FIN, or a RST if there is unread input. */
  abandon(now: Micros): void {
    this.out?.unsend(now);
    if (this.state === CLOSED || this.out === null) {
      this.retire();
      return;
    }
    const isAbrupt = this.receivedBytes > 0 || this.error !== null || (this.handlers === null && !this.isLeftToChild);
    this.retire();
    if (isAbrupt) return this.out.reset(now);
    this.out.close();
    this.out.flush(now);
  }

  /** Called when the machine loses power. Nothing more is sent. */
  vanish(now: Micros): void {
    this.out?.unsend(now);
    this.out?.kill();
    this.retire();
  }

  isDue(): boolean {
    return this.isSubmitted && this.state !== CLOSED;
  }

  runTurn(): void {
    this.isSubmitted = false;
    if (this.opening !== null) return this.opening.report();
    const handlers = this.handlers;
    if (handlers === null) return;
    if (this.isWritableDue) {
      this.isWritableDue = false;
      if (this.error === null) handlers.onWritable();
    }
    if (this.state === OPEN && this.isReading && this.receivedBytes > 0) {
      handlers.onData(this.take());
      // A half-closed peer still reads our reply, so send that first and handle its FIN in the next event loop
      // iteration.
      if (this.in?.sender.isShut === true || this.owner.defersClose) return this.wake();
    }
    if (this.state === CLOSED) return;
    if (this.receivedBytes === 0 && this.isFinReceived && handlers.onEnd?.() === true) {
      this.isFinReceived = false;
      return this.wake();
    }
    if (this.receivedBytes === 0 && (this.error !== null || this.isFinReceived)) {
      const error = this.isFinReceived ? null : this.error;
      const isAwaited = error === null && this.in?.sender.isShut === true;
      this.retire();
      if (isAwaited) {
        this.out?.close();
        this.owner.touch(this);
      } else this.out?.kill();
      handlers.onClose(error);
      return;
    }
    this.wake();
  }

  /** Schedules the socket in its process's event loop if it has anything to report, such as data or a close. */
  wake(): void {
    if (this.isSubmitted || this.state === CLOSED) return;
    const isReadable = this.isReading && (this.receivedBytes > 0 || this.isFinReceived);
    const isLost = this.error !== null && this.receivedBytes === 0;
    const hasWork = this.handlers !== null && (isReadable || this.isWritableDue || isLost);
    if (!hasWork && (this.opening === null || !this.opening.isDecided())) return;
    this.isSubmitted = true;
    this.owner.submit(this);
  }

  /** Disables all further callbacks. */
  retire(): void {
    this.state = CLOSED;
    this.stack.sockets.delete(this);
    this.opening?.stop();
    this.probes?.stop();
    this.opening = null;
    this.probes = null;
    this.forgetReceived();
  }

  /** Reports to the trace that the program never gets the last `bytes` that this socket has accepted. */
  observeUnread(bytes: number): void {
    this.stack.kernel.observeUnread(this.id, this.node, bytes);
  }

  private forgetReceived(): void {
    this.observeUnread(this.receivedBytes);
    this.received = EMPTY;
    this.receivedBehind = null;
    this.receivedBytes = 0;
  }

  /** Takes the data for one read from the receive buffer: whole segments up to a limit, or part of one segment. */
  private take(): Bytes {
    const chunk =
      this.receivedBehind === null && this.receivedBytes <= READ_BYTES_MAX ? this.received : this.takeSegments();
    this.receivedBytes -= chunk.length;
    if (this.receivedBytes === 0) this.forgetReceived();
    this.in?.consumed(chunk);
    return chunk;
  }

  private takeSegments(): Bytes {
    const received = [this.received, ...(this.receivedBehind ?? [])];
    let count = 0;
    let size = 0;
    while (count < received.length && size + (received[count] as Bytes).length <= READ_BYTES_MAX) {
      size += (received[count] as Bytes).length;
      count++;
    }
    const first = this.received;
    const part = count > 0 ? join(received.splice(0, count)) : (first.slice(0, READ_BYTES_MAX) as Bytes);
    if (count === 0) received[0] = first.slice(READ_BYTES_MAX) as Bytes;
    this.received = received.shift() ?? EMPTY;
    this.receivedBehind = received.length === 0 ? null : received;
    return part;
  }
}
