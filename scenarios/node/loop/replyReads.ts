/**
 * Decides what each read of a script's connection to a server contains. A real process needs longer to return to its
 * event loop than Redis needs for a command, so it usually finds the replies to one tick together. Here computing takes
 * no time, so a read waits for the data that is about to follow instead.
 *
 * Invariant: the run does not depend on the reads, except through what the script then sends. A recording therefore
 * replays without them.
 */
import { type Bytes, EMPTY } from '../../../engine/core/bytes.ts';
import { READ_BYTES_MAX } from '../../../sim/world/net/limits.ts';
import type { ScriptProcess } from './scriptProcess.ts';

/** How long a read waits. What follows may never come, as with a blocking command or a fault. */
const WAIT_MICROS_MAX = 500;
/** How often a read waits, with seeds other than 1. That is less often than in reality, so that few seeds try both. */
const WAITS_PER_MILLION = 750_000;

export class ReplyReads {
  private readonly process: ScriptProcess;
  private readonly isMoreDue: () => boolean;
  private readonly deliver: (chunk: Bytes) => void;
  private unread: Bytes = EMPTY;
  /** Cancels the deadline of the read that is waiting, or is null if none is. */
  private cancelWait: (() => void) | null = null;

  constructor(process: ScriptProcess, isMoreDue: () => boolean, deliver: (chunk: Bytes) => void) {
    this.process = process;
    this.isMoreDue = isMoreDue;
    this.deliver = deliver;
  }

  receive(chunk: Bytes): void {
    if (this.unread === EMPTY)
      this.process.post(() => (this.isIncomplete() && this.waits() ? this.wait() : this.read()));
    this.unread = (this.unread + chunk) as Bytes;
  }

  /** Call it when the connection has ended, before that is reported. */
  end(): void {
    if (this.cancelWait !== null) this.process.post(() => this.read());
  }

  private isIncomplete(): boolean {
    return this.unread.length < READ_BYTES_MAX && this.isMoreDue();
  }

  private waits(): boolean {
    const { kernel, name } = this.process.simulated;
    return kernel.seed === 1 || kernel.streams.named(`script reads/${name}`).chance(WAITS_PER_MILLION);
  }

  private wait(): void {
    const { process } = this;
    const cancel = (this.cancelWait = process.post(() => this.read(), WAIT_MICROS_MAX));
    const isOver = (): boolean => this.cancelWait !== cancel;
    process.loop.when(
      () => isOver() || !this.isIncomplete(),
      () => process.enter(() => void (isOver() || this.read())),
    );
  }

  private read(): void {
    const chunk = this.unread;
    this.cancelWait?.();
    [this.cancelWait, this.unread] = [null, EMPTY];
    if (chunk !== EMPTY) this.deliver(chunk);
  }
}
