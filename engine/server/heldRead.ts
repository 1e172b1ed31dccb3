/**
 * A blocking read, as redis-server does it while it loads a snapshot from the socket: the program gets nothing but the
 * data of one connection, and serves its clients only where the reader allows it. The process is held for it
 * (`HeldHost`).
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
  private heardMicros: number;
  private isOver = false;
  private next: Timer | null = null;
  private silence: Timer | null = null;

  /** `timedOut` is called if no data arrive for that long. */
  constructor(host: HeldHost, connection: Connection, timeoutSeconds: number, timedOut: () => void) {
    this.host = host;
    this.connection = connection;
    this.timeoutMs = timeoutSeconds * MS_PER_SECOND;
    this.timedOut = timedOut;
    this.heardMicros = host.monotonicMicros();
    host.hold(connection);
    this.watchSilence(this.timeoutMs);
  }

  heard(): void {
    this.heardMicros = this.host.monotonicMicros();
  }

  goOn(read: () => void): void {
    this.soon(read);
  }

  serveOthers(read: () => void, forMs: number = 0): void {
    this.soon(() => {
      this.host.release();
      // What the clients were sent leaves at the end of this turn.
      const resume = (): void => {
        if (this.isOver) return;
        this.host.hold(this.connection);
        read();
      };
      this.soon(() => this.host.later(resume), forMs);
    });
  }

  end(): void {
    this.isOver = true;
    for (const timer of [this.next, this.silence]) if (timer !== null) this.host.inner.clearTimer(timer);
    // The reader is in the middle of its work, so the others come in a turn of their own.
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
      const leftMs = this.timeoutMs - (this.host.monotonicMicros() - this.heardMicros) / MICROS_PER_MS;
      if (leftMs > 0) this.watchSilence(leftMs);
      else this.timedOut();
    });
  }
}
