/**
 * Remembers the results of a pure function of a text, for all servers and runs of a process. It is the only state that
 * they share, and nothing but the CPU time shows it.
 */

/** The total length of the texts that one memo keeps. It is emptied when it would exceed that. */
const LENGTH_MAX = 2_000_000;
/** What an entry counts for, beyond its text. */
const ENTRY_LENGTH = 500;

export class TextMemo<Value extends NonNullable<unknown>> {
  private readonly values: Map<string, Value> = new Map();
  private length = 0;

  get(text: string, compute: () => Value): Value {
    const known = this.values.get(text);
    if (known !== undefined) return known;
    const [value, length] = [compute(), text.length + ENTRY_LENGTH];
    if (length > LENGTH_MAX) return value;
    if (this.length + length > LENGTH_MAX) {
      this.values.clear();
      this.length = 0;
    }
    // A copy, since a slice would keep all that it was cut from.
    this.values.set(` ${text}`.slice(1), value);
    this.length += length;
    return value;
  }
}
