/**
 * Selects the lines of an application's output that a report keeps: the first lines, those around the start and end of
 * each plan step, and the last lines.
 *
 * Invariant: the kept lines are bounded in number and in order. Kept and skipped lines add up to all lines.
 */
import type { AppLine } from '../model/report.ts';

const FIRST_LINES = 1000;
const LAST_LINES = 200;
const LINES_BEFORE_CHANGE = 20;
const LINES_AFTER_CHANGE = 50;
/** The maximum number of plan step starts and ends around which output lines are kept. */
const CHANGES_MAX = 100;

interface NumberedLine extends AppLine {
  /** The position among all lines, from 0. */
  readonly index: number;
}

export class AppOutput {
  private readonly kept: NumberedLine[] = [];
  /** The most recent output lines that are not in `kept`, at most `LAST_LINES`. */
  private recent: NumberedLine[] = [];
  private count = 0;
  /** Lines before this index are kept as they arrive. */
  private keepsUntil = FIRST_LINES;
  private changedAt = 0;
  private changes = 0;

  /** Adds a line of output. `changedAt` is when a plan step last began or ended. */
  add(line: AppLine, changedAt: number = 0): void {
    if (changedAt !== this.changedAt) this.changed(changedAt);
    const numbered = { ...line, index: this.count++ };
    if (numbered.index < this.keepsUntil) this.kept.push(numbered);
    else if (this.recent.push(numbered) > LAST_LINES) this.recent.shift();
  }

  report(): { readonly output: readonly AppLine[]; readonly linesLeftOut: number } {
    const lines = [...this.kept, ...this.recent];
    const output = lines.map(({ index, ...line }, position) => {
      const skipped = index - (lines[position - 1]?.index ?? -1) - 1;
      return skipped === 0 ? line : { ...line, skipped };
    });
    return { output, linesLeftOut: this.count - output.length };
  }

  private changed(at: number): void {
    this.changedAt = at;
    if (this.count + LINES_AFTER_CHANGE <= this.keepsUntil || this.changes++ >= CHANGES_MAX) return;
    this.kept.push(...this.recent.slice(-LINES_BEFORE_CHANGE));
    this.recent = [];
    this.keepsUntil = this.count + LINES_AFTER_CHANGE;
  }
}
