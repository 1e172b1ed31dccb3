/**
 * One direction of a proxied connection. Delays data according to the link's faults, and holds it during a partition.
 *
 * Data that a link drops is retransmitted as in TCP: after 200 ms, and then with a doubling timeout. A connection
 * attempt is repeated after 1 s, 3 s, 7 s and so on. After a partition, data therefore arrives with the next
 * retransmission. Each chunk is lost and retransmitted independently, but holds up the chunks after it.
 *
 * Invariant: data is delivered unchanged and in order. A sender that gets too far ahead is paused.
 */
import type { LinkState } from './linkRules.ts';
import { MS_PER_SECOND, PER_CENT } from '../../../../engine/core/units.ts';

export type PipeMessage =
  /** Opens the connection. Sent only as the first item, and only from the connecting side. */
  | { readonly kind: 'open' }
  | { readonly kind: 'data'; readonly chunk: Buffer }
  | { readonly kind: 'end' }
  | { readonly kind: 'reset' };

export interface LinkPipeDependencies {
  /** Returns the link's current faults, or null if the machine at either end has no power. */
  link(piece: PipeMessage): LinkState | null;
  deliver(piece: PipeMessage): void;
  /** Pauses or resumes reading from the sender. */
  flow(mayRead: boolean): void;
  /** Returns a random number from 0 to 1. */
  draw(): number;
}

const SYN_RETRANSMIT_MS = 1000;
const RETRANSMIT_MS = 200;
const RETRANSMIT_MS_MAX = 120_000;
/** The number of undelivered bytes at which the sender is paused, like a full kernel send buffer. */
export const HELD_BYTES_MAX: number = 256 * 1024;

export class LinkPipe {
  private readonly deps: LinkPipeDependencies;
  /** The chunks awaiting retransmission: those sent during a partition, and those queued behind them. */
  private waiting: PipeMessage[] = [];
  /** The chunks in flight, each with its arrival time. */
  private inFlight: { readonly due: number; readonly piece: PipeMessage }[] = [];
  private heldBytes = 0;
  private isFull = false;
  private retransmitMs: number = RETRANSMIT_MS;
  private retransmitTimer: NodeJS.Timeout | null = null;
  private arrival: NodeJS.Timeout | null = null;
  private lastDue = 0;

  constructor(deps: LinkPipeDependencies) {
    this.deps = deps;
  }

  send(piece: PipeMessage): void {
    this.heldBytes += sizeOf(piece);
    if (piece.kind === 'open') this.retransmitMs = SYN_RETRANSMIT_MS;
    if (this.retransmitTimer !== null || !this.tryTransmit(piece)) {
      this.waiting.push(piece);
      this.retransmitTimer ??= this.scheduleRetransmit();
    }
    this.flow();
  }

  /** Sets whether the receiver's buffer is full. The sender is paused while it is. */
  setFull(isFull: boolean): void {
    this.isFull = isFull;
    this.flow();
  }

  /** Discards all undelivered data and cancels the timers. */
  clear(): void {
    if (this.retransmitTimer !== null) clearTimeout(this.retransmitTimer);
    if (this.arrival !== null) clearTimeout(this.arrival);
    this.retransmitTimer = null;
    this.arrival = null;
    this.waiting = [];
    this.inFlight = [];
    this.heldBytes = 0;
  }

  private scheduleRetransmit(): NodeJS.Timeout {
    return setTimeout(() => {
      this.retransmitTimer = null;
      for (let piece = this.waiting[0]; piece !== undefined; piece = this.waiting[0]) {
        if (!this.tryTransmit(piece)) {
          this.retransmitMs = Math.min(this.retransmitMs * 2, RETRANSMIT_MS_MAX);
          this.retransmitTimer = this.scheduleRetransmit();
          return;
        }
        this.waiting.shift();
      }
    }, this.retransmitMs);
  }

  /** Tries to send a chunk over the link. Returns false if the link is partitioned or a machine has no power. */
  private tryTransmit(piece: PipeMessage): boolean {
    const link = this.deps.link(piece);
    if (link === null || link.isCut) return false;
    this.retransmitMs = RETRANSMIT_MS;
    const now = performance.now();
    const { bytesPerSecond } = link;
    const takesMs = bytesPerSecond === null ? 0 : (sizeOf(piece) * MS_PER_SECOND) / bytesPerSecond;
    this.lastDue = Math.max(this.lastDue, now + link.delayMs + this.lostMs(piece, link.lossPercent)) + takesMs;
    if (this.lastDue <= now && this.inFlight.length === 0) this.arrive(piece);
    else {
      this.inFlight.push({ due: this.lastDue, piece });
      this.arrival ??= this.next();
    }
    return true;
  }

  /** Returns the random extra delay that packet loss and retransmissions add to a chunk. */
  private lostMs(piece: PipeMessage, lossPercent: number): number {
    if (lossPercent === 0) return 0;
    let againMs = piece.kind === 'open' ? SYN_RETRANSMIT_MS : RETRANSMIT_MS;
    let lateMs = 0;
    while (lateMs < RETRANSMIT_MS_MAX && this.deps.draw() * PER_CENT < lossPercent) {
      lateMs += againMs;
      againMs *= 2;
    }
    return lateMs;
  }

  private next(): NodeJS.Timeout {
    return setTimeout(
      () => {
        this.arrival = null;
        const now = performance.now();
        for (let first = this.inFlight[0]; first !== undefined && first.due <= now; first = this.inFlight[0]) {
          this.inFlight.shift();
          this.arrive(first.piece);
        }
        if (this.inFlight.length > 0) this.arrival ??= this.next();
      },
      Math.max(0, Math.ceil((this.inFlight[0]?.due ?? 0) - performance.now())),
    );
  }

  private arrive(piece: PipeMessage): void {
    this.heldBytes -= sizeOf(piece);
    this.deps.deliver(piece);
    this.flow();
  }

  private flow(): void {
    this.deps.flow(!this.isFull && this.heldBytes < HELD_BYTES_MAX);
  }
}

const sizeOf = (piece: PipeMessage): number => (piece.kind === 'data' ? piece.chunk.length : 0);
