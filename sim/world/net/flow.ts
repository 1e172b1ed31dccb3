/**
 * One direction of a connection: an ordered byte stream over a directed link.
 *
 * Invariant: bytes arrive exactly once, in the order written. ACKs have no events: the sender learns of a delivery
 * immediately, unless the reverse link is cut. Flow control counts the bytes sent but not yet read (`unread`). Bytes
 * that do not fit in the window wait in `pending`.
 *
 *     written -> fresh -> (turn's end) -> pending while the window is full -> wire -> receiver's buffer -> read
 *                                                     wire -> dropped -> stalled -> (retransmission) -> wire
 *
 * A dropped segment stalls the stream: later segments are merged into it and arrive with it. Source: RFC 9293 and RFC
 * 6298, limited to the behaviour that applications can observe.
 */
import { ballastBytes, upToOneGrain } from '../../../engine/core/ballast.ts';
import { type Bytes, EMPTY } from '../../../engine/core/bytes.ts';
import { ChunkList } from '../../../engine/core/chunkList.ts';
import { assert } from '../../../engine/core/errors.ts';
import { type Micros, micros } from '../../../engine/core/units.ts';
import { flowDraw, nextDraw } from '../../base/random/drawHash.ts';
import type { Kernel } from '../../base/time/kernel.ts';
import { KIND } from '../../base/time/kinds.ts';
import {
  BANDWIDTH_BYTES_PER_MS,
  ORPHAN_RETRANSMITS_MAX,
  RECEIVE_BUFFER_BYTES,
  RETRANSMITS_MAX,
  RETRANSMIT_FIRST_MICROS,
  RETRANSMIT_WAIT_MICROS_MAX,
  SEGMENT_BYTES_MAX,
  SEND_BUFFER_BYTES,
  SEND_BUFFER_WAKE_BYTES,
} from './limits.ts';
import type { Link } from './link.ts';
import { ClosureEvent } from '../../base/time/simEvent.ts';
import { FIN, Segment } from './segment.ts';
import type { SimSocket } from './simSocket.ts';

/**
 * Retransmissions take their random latency and loss from this offset in the connection's random sequence, so that they
 * do not reuse the values of first transmissions.
 */
const RETRANSMIT_DRAWS = 0x20000000;
const HASTEN_DRAWS = 0x28000000;
const RESET_DRAW = 0x30000000;
const WINDOW_DRAW = 0x38000000;

/** The segments that a fault keeps on their way. Each function lets one continue. */
interface HeldSegments {
  readonly sends: (() => void)[];
  isReleased: boolean;
}

export class Flow {
  readonly sender: SimSocket;
  readonly receiver: SimSocket;
  readonly link: Link;
  private readonly back: Link;
  private readonly kernel: Kernel;
  private readonly draws: number;
  /** Number of retransmissions since the last acknowledgement. */
  attempts = 0;
  private ordinal = 0;
  private retransmissions = 0;
  private hastened = 0;
  private waitMicros = RETRANSMIT_FIRST_MICROS;
  private fresh: Bytes = EMPTY;
  private readonly pending: ChunkList = new ChunkList();
  private unread = 0;
  /**
   * The time from which ballast (simulated data volume) takes up buffer space and transmission time. Infinity if the
   * scenario declares no dataset size.
   */
  private readonly ballastFrom: number;
  /**
   * The bytes of ballast (simulated data volume) that are written but not yet sent. `unreadBallast` counts those that
   * are sent but not yet read.
   */
  private queuedBallast = 0;
  private unreadBallast = 0;
  /** Bytes that were delivered but whose acknowledgement was lost. */
  private unacknowledged = 0;
  private lastArrival = 0;
  private lineFreeAt = 0;
  private firstOnWire: Segment | null = null;
  private lastOnWire: Segment | null = null;
  private stalled: Segment | null = null;
  private retransmitTimer: ClosureEvent | null = null;
  /** The pending window update to the sender. */
  private windowUpdate: ClosureEvent | null = null;
  /** The holds that have not been passed yet, oldest first, or null if there never was one. */
  private holds: HeldSegments[] | null = null;
  private isClosing = false;
  private isFinSent = false;
  private isDead = false;
  private isReceiverLost = false;

  /** `connection` is unique among all connections that ever use this link. */
  constructor(kernel: Kernel, sender: SimSocket, receiver: SimSocket, link: Link, back: Link, connection: number) {
    this.kernel = kernel;
    this.sender = sender;
    this.receiver = receiver;
    this.link = link;
    this.back = back;
    this.ballastFrom = sender.stack.network.size?.warmMicros ?? Infinity;
    this.draws = flowDraw(kernel.seedLanes, link.hash, connection);
  }

  /** Queues bytes to be sent when the event loop iteration ends. Returns `false` if the send buffer is full. */
  write(chunk: Bytes): boolean {
    this.fresh = this.fresh.length === 0 ? chunk : ((this.fresh + chunk) as Bytes);
    this.queuedBallast += this.ballastSpace(chunk);
    return this.bufferedBytes() < SEND_BUFFER_BYTES;
  }

  /** Closes the sending side. FIN is sent after the queued bytes. */
  close(): void {
    this.isClosing = true;
  }

  /** Sends the data written during the current event loop iteration, at time `departure`. */
  flush(departure: Micros): void {
    if (this.isDead) return;
    const fresh = this.fresh;
    if (fresh.length > 0) {
      this.fresh = EMPTY;
      const fits = fresh.length <= Math.min(SEGMENT_BYTES_MAX, this.window()) && this.queuedBallast === 0;
      if (fits && this.pending.length === 0) {
        this.transmit(fresh, this.isClosing ? FIN : 0, departure);
        return;
      }
      this.pending.append(fresh);
    }
    this.pump(departure);
    if (this.sender.isWriteBlocked && this.windowUpdate === null) {
      this.scheduleWindow(Math.max(departure, this.lineFreeAt), RETRANSMIT_FIRST_MICROS);
    }
  }

  /**
   * Keeps all that is sent from now on, including a FIN or RST, on its way until the returned function is called. It
   * then arrives even if the sender has gone.
   */
  hold(): () => void {
    const holds = (this.holds ??= []);
    const own: HeldSegments = { sends: [], isReleased: false };
    holds.push(own);
    return () => {
      own.isReleased = true;
      while (holds[0]?.isReleased === true) for (const send of holds.shift()?.sends ?? []) send();
    };
  }

  /** From now on, no segment is delivered or acknowledged, even if the receiver's machine is up. */
  loseReceiver(): void {
    this.isReceiverLost = true;
  }

  /** Sends a segment with flags but no data, to complete the handshake. */
  sendEmpty(flags: number, departure: Micros): void {
    this.transmit(EMPTY, flags, departure);
  }

  /** Discards all queued data and sends a RST. */
  reset(departure: Micros): void {
    if (this.isDead) return;
    this.kill();
    this.sendReset(this.receiver, this, departure);
  }

  /** Makes the receiver's machine respond to the last segment with a RST. */
  answerReset(): void {
    const back = this.receiver.out;
    if (back !== null) back.sendReset(this.sender, back, this.kernel.now);
  }

  /**
   * Returns whether a segment sent now would reach the receiver's machine, and that machine has not rebooted since the
   * connection was opened.
   */
  reaches(): boolean {
    const { stack, boot } = this.receiver;
    return this.link.cuts === 0 && stack.isUp && stack.boot === boot && !this.isReceiverLost;
  }

  /** Handles an arriving segment. */
  arrive(segment: Segment): void {
    assert(this.firstOnWire === segment, 'a segment overtook another');
    this.firstOnWire = segment.next;
    if (segment.next === null) this.lastOnWire = null;
    segment.next = null;
    const obstacle = this.obstacle();
    if (obstacle !== null) return obstacle === 'rebooted' ? this.answerReset() : this.stallAtArrival(segment, obstacle);
    if (this.back.cuts > 0) this.onAckLost(segment.chunk.length + this.ballastSpace(segment.chunk));
    else this.onAcknowledged();
    this.receiver.receive(segment.chunk, segment.flags);
  }

  /** Why a segment that arrives now is not delivered, or `null`. */
  obstacle(): 'cut' | 'down' | 'rebooted' | null {
    const { stack, boot, localAddress } = this.receiver;
    if (this.link.cuts > 0) return 'cut';
    if (this.isReceiverLost || !stack.isUp || !stack.has(localAddress)) return 'down';
    return stack.boot === boot ? null : 'rebooted';
  }

  /** Handles expiry of the retransmission timer. */
  private retransmit(): void {
    this.retransmitTimer = null;
    if (this.isDead) return;
    if (this.isSenderGone()) return this.kill();
    this.attempts++;
    const attemptsMax = this.sender.isClosed() ? ORPHAN_RETRANSMITS_MAX : RETRANSMITS_MAX;
    if (this.attempts > attemptsMax) return this.giveUp();
    this.waitMicros = Math.min(this.waitMicros * 2, RETRANSMIT_WAIT_MICROS_MAX);
    const segment = this.stalled;
    if (segment === null) return this.probe();
    this.stalled = null;
    this.depart(segment, this.kernel.now, nextDraw(this.draws, RETRANSMIT_DRAWS + this.retransmissions++));
  }

  /** Records that the receiving program has read `chunk`. */
  consumed(chunk: Bytes): void {
    this.release(chunk);
    assert(this.unread >= 0, 'more was read than was sent');
    if (this.pending.length === 0 || this.windowUpdate !== null || this.window() * 2 < RECEIVE_BUFFER_BYTES) return;
    const draw = nextDraw(this.draws, WINDOW_DRAW + (this.pending.start & 0xffffff));
    this.scheduleWindow(this.kernel.now + this.back.latencyMicros(draw), RETRANSMIT_FIRST_MICROS);
  }

  /**
   * Notifies the sender that the window has opened. If the update is lost, the sender probes with increasing backoff.
   */
  private windowOpened(waitMicros: number): void {
    this.windowUpdate = null;
    if (this.isDead) return;
    if (this.isSenderGone()) return this.kill();
    if (this.link.cuts > 0 || this.back.cuts > 0) {
      const next = Math.min(waitMicros * 2, RETRANSMIT_WAIT_MICROS_MAX);
      return this.scheduleWindow(this.kernel.now + waitMicros, next);
    }
    this.pump(this.kernel.now);
    this.wakeWriter();
  }

  /** Discards data that was to be sent after `now`, because the process exited first. */
  unsend(now: Micros): void {
    this.fresh = EMPTY;
    let last: Segment | null = null;
    let segment = this.firstOnWire;
    while (segment !== null && segment.departure <= now) {
      last = segment;
      segment = segment.next;
    }
    if (last === null) this.firstOnWire = null;
    else last.next = null;
    this.lastOnWire = last;
    this.lastArrival = last === null ? now : last.time;
    for (; segment !== null; segment = segment.next) {
      this.kernel.cancel(segment);
      this.release(segment.chunk);
      if ((segment.flags & FIN) !== 0) this.isFinSent = false;
    }
  }

  /** Called when the link's bandwidth increases, so that queued segments arrive sooner. */
  hasten(): void {
    const { kernel, link } = this;
    if (this.lineFreeAt <= kernel.now) return;
    let waiting = this.firstOnWire;
    this.firstOnWire = null;
    this.lastOnWire = null;
    this.lineFreeAt = kernel.now;
    this.lastArrival = kernel.now;
    for (; waiting !== null; waiting = waiting.next) {
      kernel.cancel(waiting);
      this.lineFreeAt = Math.max(this.lineFreeAt, waiting.departure) + this.lineMicros(waiting.chunk);
      const arrival = this.lineFreeAt + link.latencyMicros(nextDraw(this.draws, HASTEN_DRAWS + this.hastened++));
      this.lastArrival = Math.max(this.lastArrival, Math.min(waiting.time, arrival));
      const segment = new Segment(this, waiting.chunk, waiting.flags);
      segment.departure = waiting.departure;
      this.putOnWire(segment);
    }
  }

  /** Stops all sending and retransmission. Segments in flight still arrive. */
  kill(): void {
    this.isDead = true;
    this.fresh = EMPTY;
    this.pending.dropBefore(this.pending.end);
    this.stalled = null;
    if (this.retransmitTimer !== null) this.kernel.cancel(this.retransmitTimer);
    if (this.windowUpdate !== null) this.kernel.cancel(this.windowUpdate);
    this.retransmitTimer = null;
    this.windowUpdate = null;
  }

  /** Returns whether the sender is waiting for an acknowledgement that requires a retransmission. */
  isRetransmitting(): boolean {
    return this.retransmitTimer !== null;
  }

  observeDrop(size: number, reason: string): void {
    const { kernel, sender } = this;
    kernel.observe(
      KIND.drop,
      sender.node,
      sender.id,
      size,
      kernel.tracing ? { connection: sender.id, to: this.receiver.nodeName, bytes: size, reason } : null,
    );
  }

  /** Returns whether the sender's machine has lost power. */
  private isSenderGone(): boolean {
    return this.sender.stack.boot !== this.sender.boot;
  }

  /** Returns the number of bytes buffered for this stream in the sender's kernel. */
  private bufferedBytes(): number {
    const stalled = this.stalled === null ? 0 : this.stalled.chunk.length;
    return this.fresh.length + this.pending.length + stalled + this.unacknowledged + this.queuedBallast;
  }

  /** The number of bytes that the receiver has room for. */
  private window(): number {
    return RECEIVE_BUFFER_BYTES - this.unread - this.unreadBallast;
  }

  /**
   * Frees the space that a sent chunk took up in the receive window. Ballast (simulated data volume) that was sent
   * during the warm-up took up no space, so the count is kept from going below zero.
   */
  private release(chunk: Bytes): void {
    this.unread -= chunk.length;
    if (this.unreadBallast > 0) this.unreadBallast = Math.max(0, this.unreadBallast - this.ballastSpace(chunk));
  }

  /**
   * Returns the buffer space taken by the ballast (simulated data volume) of `chunk`. A piece of a snapshot counts as
   * at most one window, so that the next piece is produced while it is being sent.
   */
  private ballastSpace(chunk: Bytes): number {
    if (this.kernel.now < this.ballastFrom) return 0;
    return ballastBytes(chunk, 'written') + ballastBytes(chunk, 'stored', RECEIVE_BUFFER_BYTES);
  }

  /**
   * Returns the transmission time of `chunk`. If the chunk has placeholders for a large dataset, their simulated size
   * is added only while a fault limits the link's bandwidth.
   */
  private lineMicros(chunk: Bytes): number {
    const isLimited = this.unreadBallast > 0 && this.link.bandwidthBytesPerMs < BANDWIDTH_BYTES_PER_MS;
    return this.link.lineMicros(chunk.length + (isLimited ? ballastBytes(chunk) : 0));
  }

  /** Sends pending bytes as far as the window allows. */
  private pump(departure: Micros): void {
    const pending = this.pending;
    while (pending.length > 0 && this.window() > 0) {
      const size = Math.min(pending.length, SEGMENT_BYTES_MAX, this.window());
      const head = pending.read(pending.start, pending.start + size);
      const chunk = this.queuedBallast > 0 ? upToOneGrain(head) : head;
      const room = Math.min(this.queuedBallast, this.ballastSpace(chunk));
      this.queuedBallast -= room;
      this.unreadBallast += room;
      pending.dropBefore(pending.start + chunk.length);
      this.transmit(chunk, this.isClosing && pending.length === 0 ? FIN : 0, departure);
    }
    if (this.isClosing && !this.isFinSent && pending.length === 0) this.transmit(EMPTY, FIN, departure);
  }

  private transmit(chunk: Bytes, flags: number, departure: Micros): void {
    this.ordinal++;
    this.unread += chunk.length;
    if ((flags & FIN) !== 0) this.isFinSent = true;
    const { ordinal } = this;
    const held = this.holds?.at(-1);
    if (held === undefined) this.send(chunk, flags, departure, ordinal);
    else this.sendLater(held, chunk, flags, ordinal);
  }

  private sendLater({ sends }: HeldSegments, chunk: Bytes, flags: number, ordinal: number): void {
    sends.push(() => this.send(chunk, flags, this.kernel.now, ordinal));
  }

  private send(chunk: Bytes, flags: number, departure: Micros, ordinal: number): void {
    if (this.stalled === null) this.depart(new Segment(this, chunk, flags), departure, nextDraw(this.draws, ordinal));
    else this.stalled.join(chunk, flags);
  }

  private depart(segment: Segment, departure: Micros, draw: number): void {
    const link = this.link;
    segment.departure = departure;
    if (link.drops(draw)) return this.stall(segment, link.cuts > 0 ? 'cut' : 'lost', departure);
    this.lineFreeAt = Math.max(this.lineFreeAt, departure) + this.lineMicros(segment.chunk);
    if (this.unreadBallast > 0)
      this.lineFreeAt = Math.max(this.lineFreeAt, this.sender.stack.card?.pass(segment.chunk, departure) ?? 0);
    this.lastArrival = Math.max(this.lastArrival, this.lineFreeAt + link.latencyMicros(draw));
    this.putOnWire(segment);
  }

  /** Queues a segment after all others. It arrives at `lastArrival`. */
  private putOnWire(segment: Segment): void {
    if (this.lastOnWire === null) this.firstOnWire = segment;
    else this.lastOnWire.next = segment;
    this.lastOnWire = segment;
    this.kernel.schedule(segment, micros(this.lastArrival));
  }

  /**
   * Handles a segment that cannot be delivered. All later segments are merged into it, and are retransmitted with it.
   */
  private stallAtArrival(segment: Segment, reason: string): void {
    for (let behind = this.firstOnWire; behind !== null; behind = behind.next) {
      this.kernel.cancel(behind);
      segment.join(behind.chunk, behind.flags);
    }
    this.firstOnWire = null;
    this.lastOnWire = null;
    this.stall(segment, reason, this.kernel.now);
  }

  /** Queues a lost segment for retransmission, ahead of those already waiting. */
  private stall(segment: Segment, reason: string, departure: Micros): void {
    this.observeDrop(segment.chunk.length, reason);
    if (this.isDead) return;
    if (this.stalled !== null) segment.join(this.stalled.chunk, this.stalled.flags);
    this.stalled = segment;
    this.armRetransmit(departure);
  }

  private armRetransmit(from: number): void {
    if (this.retransmitTimer !== null) return;
    const { node, id } = this.sender;
    this.retransmitTimer = new ClosureEvent(KIND.retransmit, node, id, this.attempts, () => this.retransmit());
    this.kernel.schedule(this.retransmitTimer, micros(from + this.waitMicros));
  }

  /** The bytes were delivered but the acknowledgement was lost, so the sender retransmits. */
  private onAckLost(size: number): void {
    this.unacknowledged += Math.max(size, 1);
    this.armRetransmit(this.kernel.now);
  }

  private onAcknowledged(): void {
    this.sender.lastHeardAt = this.kernel.now;
    if (this.attempts === 0 && this.unacknowledged === 0) return;
    this.attempts = 0;
    this.waitMicros = RETRANSMIT_FIRST_MICROS;
    this.unacknowledged = 0;
    if (this.stalled === null && this.retransmitTimer !== null) {
      this.kernel.cancel(this.retransmitTimer);
      this.retransmitTimer = null;
    }
    this.wakeWriter();
  }

  /** Retransmits bytes that were already delivered. Only the acknowledgement matters. */
  private probe(): void {
    if (this.unacknowledged === 0) return;
    const { stack, boot } = this.receiver;
    if (this.link.cuts === 0 && this.back.cuts === 0 && stack.isUp && !this.isReceiverLost) {
      if (stack.boot === boot) return this.onAcknowledged();
      if (stack.has(this.receiver.localAddress)) return this.answerReset();
    }
    this.armRetransmit(this.kernel.now);
  }

  private giveUp(): void {
    const { kernel, sender } = this;
    kernel.observe(
      KIND.giveUp,
      sender.node,
      sender.id,
      this.attempts,
      kernel.tracing ? { connection: sender.id, to: this.receiver.nodeName } : null,
    );
    this.kill();
    sender.fail('timeout');
  }

  private wakeWriter(): void {
    if (this.sender.isWriteBlocked && this.bufferedBytes() <= SEND_BUFFER_WAKE_BYTES) this.sender.becomeWritable();
  }

  private scheduleWindow(at: number, waitMicros: number): void {
    const { node, id } = this.sender;
    this.windowUpdate = new ClosureEvent(KIND.window, node, id, 0, () => this.windowOpened(waitMicros));
    this.kernel.schedule(this.windowUpdate, micros(at));
  }

  /** Sends a RST to `target`. The RST is never retransmitted. `way` is the stream that flows towards `target`. */
  private sendReset(target: SimSocket, way: Flow, departure: Micros): void {
    const held = this.holds?.at(-1);
    if (held === undefined) this.departReset(target, way, departure);
    else held.sends.push(() => this.departReset(target, way, this.kernel.now));
  }

  private departReset(target: SimSocket, way: Flow, departure: Micros): void {
    if (this.link.cuts > 0) return this.observeDrop(0, 'rst');
    const latency = this.link.latencyMicros(nextDraw(this.draws, RESET_DRAW));
    this.lastArrival = Math.max(this.lastArrival, departure + latency);
    this.kernel.schedule(
      new ClosureEvent(KIND.rst, target.node, target.id, 0, () => {
        if (way.reaches()) target.fail('reset');
        else way.observeDrop(0, 'rst');
      }),
      micros(this.lastArrival),
    );
  }
}
