/**
 * Emulates redis-server's blocking read while it loads a snapshot from the socket. `HeldHost` defers all events except
 * the data of one connection, and clients are served only when the reader yields.
 */
import type { Connection, Timer } from '../host.ts';
import { ms, MICROS_PER_MS, MS_PER_SECOND } from '../core/units.ts';
import type { BlockingRead } from '../replication/services.ts';
import type { HeldHost } from './cluster/heldHost.ts';

export class HeldRead implements BlockingRead {
  private readonly host: HeldHost;
  private readonly connection: Connection;
  private readonly timeoutMs: number;
  private readonly timedOut: () => void;
  private lastDataMicros: number;
  private isOver = false;
  private next: Timer | null = null;
  private silence: Timer | null = null;

  /** `timedOut` is called if no data arrives for `timeoutSeconds`. */
  constructor(host: HeldHost, connection: Connection, timeoutSeconds: number, timedOut: () => void) {
    this.host = host;
    this.connection = connection;
    this.timeoutMs = timeoutSeconds * MS_PER_SECOND;
    this.timedOut = timedOut;
    this.lastDataMicros = host.monotonicMicros();
    host.hold(connection);
    this.watchSilence(this.timeoutMs);
  }

  resetTimeout(): void {
    this.lastDataMicros = this.host.monotonicMicros();
  }

  continueNextTurn(read: () => void): void {
    this.soon(read);
  }

  serveOthers(read: () => void, forMs: number = 0): void {
    this.soon(() => {
      this.host.release();
      // Resume in a later event-loop turn, because the replies to clients are flushed at the end of this one.
      const resume = (): void => {
        if (this.isOver) return;
        this.host.hold(this.connection);
        read();
      };
      this.soon(() => this.host.runOrDefer(resume), forMs);
    });
  }

  end(): void {
    this.isOver = true;
    for (const timer of [this.next, this.silence]) if (timer !== null) this.host.inner.clearTimer(timer);
    // The reader is still in the middle of its work, so deliver the deferred events in a separate event-loop turn.
    if (this.host.isHeldFor(this.connection)) this.host.inner.setTimer(ms(0), () => this.host.release());
  }

  private soon(run: () => void, delayMs: number = 0): void {
    this.next = this.host.inner.setTimer(ms(delayMs), () => {
      this.next = null;
      if (!this.isOver) run();
    });
  }

  private watchSilence(delayMs: number): void {
    this.silence = this.host.inner.setTimer(ms(delayMs), () => {
      const leftMs = this.timeoutMs - (this.host.monotonicMicros() - this.lastDataMicros) / MICROS_PER_MS;
      if (leftMs > 0) this.watchSilence(leftMs);
      else this.timedOut();
    });
  }
}
