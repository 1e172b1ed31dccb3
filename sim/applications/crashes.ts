/** The crashes and failed assertions of an application, as its exit statuses and its output show them. */
import type { AppCrash, AppLine } from '../model/report.ts';
import type { Span } from '../model/results/outcome.ts';

/** The maximum number of characters that a report quotes from a line of output. */
const QUOTED_MAX = 200;
/** The maximum number of distinct crash errors. Further errors are grouped by exit status, without their text. */
const KINDS_MAX = 20;
/** An error is attributed to an exit only if it was printed at most this long before. */
const RELATED_MS = 1000;

/** Matches an assertion failure as printed by `node:assert`, Chai, Jest and `console.assert`. */
const ASSERTION = /(?:Jest)?AssertionError(?: \[\w+\])?: .*|^Assertion failed.*/;

/** Returns the failed assertion that a line of output or an error's text reports, or null if it reports none. */
export const failedAssertionIn = (text: string): string | null => ASSERTION.exec(text)?.[0] ?? null;

const isFrame = (line: string): boolean => /^\s+at /.test(line);

/** The last line of an application's output that names an error, or else the last line; null if it printed nothing. */
export const lastErrorOf = (output: readonly AppLine[]): string | null => {
  const lines = output.flatMap(({ text }) => text.split('\n')).filter((line) => !isFrame(line));
  return (lines.findLast((line) => /error/i.test(line)) ?? lines.at(-1))?.trim().slice(0, QUOTED_MAX) ?? null;
};

export class Crashes {
  /** The periods from each crash to the next start. */
  readonly spans: Span[] = [];
  /** The first assertion that failed, whether or not the application kept running. */
  assertion: AppLine | null = null;
  private readonly kinds: Map<string, AppCrash> = new Map();
  private error: AppLine | null = null;

  get all(): readonly AppCrash[] {
    return [...this.kinds.values()];
  }

  printed({ atMs, text }: AppLine): void {
    const assertion = failedAssertionIn(text);
    if (assertion !== null) this.assertion ??= { atMs, text: assertion.slice(0, QUOTED_MAX) };
    if (/^(?:Uncaught |\S*Error\b)/.test(text))
      this.error = { atMs, text: text.replace(/^Uncaught (?:\(in a promise\) )?/, '').slice(0, QUOTED_MAX) };
  }

  /** Records an exit with a non-zero status. Crashes whose errors differ only in numbers are grouped together. */
  exited(atMs: number, status: number): void {
    const isRelated = this.error !== null && atMs - this.error.atMs <= RELATED_MS;
    const keyOf = (error: string | null): string => `${status} ${error?.replaceAll(/\d+/g, '') ?? ''}`;
    const text = isRelated ? (this.error?.text ?? null) : null;
    const error = this.kinds.size < KINDS_MAX || this.kinds.has(keyOf(text)) ? text : null;
    const first = this.kinds.get(keyOf(error)) ?? { atMs, status, error, count: 0 };
    this.kinds.set(keyOf(error), { ...first, count: first.count + 1 });
    this.spans.push({ fromMs: atMs, toMs: null });
    this.error = null;
  }

  started(atMs: number): void {
    const last = this.spans.at(-1);
    if (last?.toMs === null) this.spans[this.spans.length - 1] = { ...last, toMs: atMs };
  }
}
