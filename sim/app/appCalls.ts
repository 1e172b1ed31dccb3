/**
 * What the code of an application asked of its client library, and what it got: an answer, an error, or nothing for
 * ever.
 */
import { ErrorCounts } from '../client/errorCounts.ts';
import type { AppCallsReport } from '../report.ts';
import { isOfLibrary, isWaiting } from './appCommands.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

/** Who has waited for so long at the end of the run will wait for ever. */
const OPEN_MICROS = 10_000_000;

export class AppCalls {
  private readonly now: () => number;
  private readonly errors = new ErrorCounts();
  /** When each was made that has not ended. */
  private open = new Set<{ readonly atMicros: number }>();
  private asked = 0;
  private longestMicros = 0;

  constructor(now: () => number) {
    this.now = now;
  }

  /** Calls of a process that has ended wait for nothing. */
  started(): void {
    this.open = new Set();
  }

  /** Returns what is to be called at its end, with the error or null. */
  begin(command: string): (error: string | null) => void {
    const name = command.toLowerCase();
    if (isOfLibrary(name) || isWaiting(name)) return () => {};
    const { open } = this;
    const call = { atMicros: this.now() };
    this.asked++;
    open.add(call);
    return (error) => {
      if (!open.delete(call)) return;
      this.longestMicros = Math.max(this.longestMicros, this.now() - call.atMicros);
      if (error !== null) this.errors.add(error);
    };
  }

  /** Null: the client library is none that is known. */
  report(): AppCallsReport | null {
    if (this.asked === 0) return null;
    const now = this.now();
    return {
      asked: this.asked,
      errors: this.errors.report(),
      neverSettled: [...this.open].filter(({ atMicros }) => now - atMicros >= OPEN_MICROS).length,
      longestMs: Math.floor(this.longestMicros / MICROS_PER_MS),
    };
  }
}
