/**
 * Orders what real clients have sent, where the operating system does not. If this process was busy, several sockets are
 * ready at once, in any order, and Node.js reads the end of a connection only an iteration after its last data.
 *
 * Invariant: a connection that closed before another one sent data is closed first. So a client that blocks in `BRPOP`
 * and hangs up does not take an element that is pushed afterwards. The input of one connection keeps its order.
 */

interface Input {
  readonly source: object;
  readonly apply: () => void;
}

export class InputOrder {
  /** What was read in this iteration of the event loop. */
  private fresh: Input[] = [];
  /** What was read from several connections in the previous iteration, any of which may have closed since. */
  private held: Input[] = [];
  private readonly closed: Set<object> = new Set();
  private isScheduled = false;

  /** Calls `apply` in its turn, at the end of this iteration of the event loop or the next. */
  add(source: object, apply: () => void): void {
    this.fresh.push({ source, apply });
    this.schedule();
  }

  /** Like `add`, for the end of a connection. */
  close(source: object, apply: () => void): void {
    this.closed.add(source);
    this.add(source, apply);
  }

  private schedule(): void {
    if (!this.isScheduled) setImmediate(() => this.flush());
    this.isScheduled = true;
  }

  private flush(): void {
    const { fresh, held, closed } = this;
    const isOpen = ({ source }: Input): boolean => !closed.has(source);
    const ended = closed.size === 0 ? [] : [...held, ...fresh].filter((input) => !isOpen(input));
    const latest = fresh.filter(isOpen);
    const isAlone = latest.every(({ source }) => source === latest[0]?.source);
    const due = [...ended, ...held.filter(isOpen), ...(isAlone ? latest : [])];
    [this.fresh, this.held, this.isScheduled] = [[], isAlone ? [] : latest, false];
    closed.clear();
    if (!isAlone) this.schedule();
    for (const { apply } of due) apply();
  }
}
