/**
 * One direction of a proxied connection. Delays data according to the link's faults, and holds it during a partition.
 *
 * Data that a link drops is retransmitted as in TCP: after 200 ms, then with a doubling timeout (a connection attempt
 * after 1 s, 3 s, 7 s). After a partition, data therefore arrives with the next retransmission. Each chunk is lost and
 * retransmitted independently, but holds up the chunks after it.
 *
 * Invariant: data is delivered unchanged and in order. A sender that gets too far ahead is paused.
 */
import type { LinkState } from './linkRules.ts';
import { MS_PER_SECOND, PER_CENT } from '../../../../engine/core/units.ts';

export type Piece =
  /** Opens the connection. Sent only as the first item, and only from the connecting side. */
  | { readonly kind: 'open' }
  | { readonly kind: 'data'; readonly chunk: Buffer }
  | { readonly kind: 'end' }
  | { readonly kind: 'reset' };

export interface LinkPipeDependencies {
  /** Returns the link's current faults, or null if the machine at either end has no power. */
  link(piece: Piece): LinkState | null;
  deliver(piece: Piece): void;
  /** Pauses or resumes reading from the sender. */
  flow(mayRead: boolean): void;
  /** Returns a random number from 0 to 1. */
  draw(): number;
}

const OPEN_AGAIN_MS = 1000;
const AGAIN_MS = 200;
const AGAIN_MS_MAX = 120_000;
/** The number of undelivered bytes at which the sender is paused, like a full kernel send buffer. */
export const HELD_BYTES_MAX: number = 256 * 1024;

export class LinkPipe {
  private readonly parts: LinkPipeDependencies;
  /** The chunks awaiting retransmission: those sent during a partition, and those queued behind them. */
  private waiting: Piece[] = [];
  /** The chunks in flight, each with its arrival time. */
  private underWay: { readonly due: number; readonly piece: Piece }[] = [];
  private heldBytes = 0;
  private isFull = false;
  private againMs: number = AGAIN_MS;
  private again: NodeJS.Timeout | null = null;
  private arrival: NodeJS.Timeout | null = null;
  private lastDue = 0;

  constructor(parts: LinkPipeDependencies) {
    this.parts = parts;
  }

  send(piece: Piece): void {
    this.heldBytes += sizeOf(piece);
    if (piece.kind === 'open') this.againMs = OPEN_AGAIN_MS;
    if (this.again !== null || !this.pass(piece)) {
      this.waiting.push(piece);
      this.again ??= this.later();
    }
    this.flow();
  }

  /** Sets whether the receiver's buffer is full. The sender is paused while it is. */
  full(isFull: boolean): void {
    this.isFull = isFull;
    this.flow();
  }

  /** Discards all undelivered data and cancels the timers. */
  clear(): void {
    if (this.again !== null) clearTimeout(this.again);
    if (this.arrival !== null) clearTimeout(this.arrival);
    this.again = null;
    this.arrival = null;
    this.waiting = [];
    this.underWay = [];
    this.heldBytes = 0;
  }

  private later(): NodeJS.Timeout {
    return setTimeout(() => {
      this.again = null;
      for (let piece = this.waiting[0]; piece !== undefined; piece = this.waiting[0]) {
        if (!this.pass(piece)) {
          this.againMs = Math.min(this.againMs * 2, AGAIN_MS_MAX);
          this.again = this.later();
          return;
        }
        this.waiting.shift();
      }
    }, this.againMs);
  }

  /** Tries to send a chunk over the link. Returns false if the link is partitioned or a machine has no power. */
  private pass(piece: Piece): boolean {
    const link = this.parts.link(piece);
    if (link === null || link.isCut) return false;
    this.againMs = AGAIN_MS;
    const now = performance.now();
    const { bytesPerSecond } = link;
    const takesMs = bytesPerSecond === null ? 0 : (sizeOf(piece) * MS_PER_SECOND) / bytesPerSecond;
    this.lastDue = Math.max(this.lastDue, now + link.delayMs + this.lostMs(piece, link.lossPercent)) + takesMs;
    if (this.lastDue <= now && this.underWay.length === 0) this.arrive(piece);
    else {
      this.underWay.push({ due: this.lastDue, piece });
      this.arrival ??= this.next();
    }
    return true;
  }

  /** Returns the random extra delay that packet loss and retransmissions add to a chunk. */
  private lostMs(piece: Piece, lossPercent: number): number {
    if (lossPercent === 0) return 0;
    let againMs = piece.kind === 'open' ? OPEN_AGAIN_MS : AGAIN_MS;
    let lateMs = 0;
    while (lateMs < AGAIN_MS_MAX && this.parts.draw() * PER_CENT < lossPercent) {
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
        for (let first = this.underWay[0]; first !== undefined && first.due <= now; first = this.underWay[0]) {
          this.underWay.shift();
          this.arrive(first.piece);
        }
        if (this.underWay.length > 0) this.arrival ??= this.next();
      },
      Math.max(0, Math.ceil((this.underWay[0]?.due ?? 0) - performance.now())),
    );
  }

  private arrive(piece: Piece): void {
    this.heldBytes -= sizeOf(piece);
    this.parts.deliver(piece);
    this.flow();
  }

  private flow(): void {
    this.parts.flow(!this.isFull && this.heldBytes < HELD_BYTES_MAX);
  }
}

const sizeOf = (piece: Piece): number => (piece.kind === 'data' ? piece.chunk.length : 0);
