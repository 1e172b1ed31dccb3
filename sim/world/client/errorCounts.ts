/** Counts how many times a client received each error. */
import { bytesText } from '../../base/text/bytesText.ts';

/** The number of characters kept from each error message. */
const LENGTH_MAX = 120;

export class ErrorCounts {
  private readonly counts: Map<string, number> = new Map();

  add(error: string): void {
    const shown = bytesText(error, LENGTH_MAX);
    this.counts.set(shown, (this.counts.get(shown) ?? 0) + 1);
  }

  /** Returns the counts in report format, ordered by error. */
  report(): Readonly<Record<string, number>> {
    return Object.fromEntries([...this.counts].sort(([left], [right]) => (left < right ? -1 : 1)));
  }
}
