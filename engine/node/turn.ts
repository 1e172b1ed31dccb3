/**
 * Defines the end of a turn on Node. libuv first calls back for everything that one poll found readable, then runs the
 * check phase. The first callback into the program requests one `setImmediate`, which runs the program's handler for
 * the end of the turn, then sends the output, once per connection.
 *
 * Invariant: every callback into the program is followed by exactly one end of a turn before the next poll; output
 * reaches a socket only after the handler has run, because the handler syncs the AOF. Source: the phases of Node's
 * event loop; Redis's beforeSleep.
 */

/** An object with output that is sent at the end of the turn. */
export interface Flushable {
  flush(): void;
}

export class Turn {
  private armed = false;
  private waiting: Flushable[] = [];
  private handler: () => void = () => {};
  private exitStatus: number | null = null;
  private readonly endProcess: (status: number) => void;
  private readonly endBound = (): void => this.end();

  constructor(endProcess: (status: number) => void) {
    this.endProcess = endProcess;
  }

  onEnd(handler: () => void): void {
    this.handler = handler;
  }

  /** Schedules the end of the turn, if it is not scheduled yet. Called before every callback into the program. */
  arm(): void {
    if (this.armed) return;
    this.armed = true;
    setImmediate(this.endBound);
  }

  /** Sends an object's output at the end of this turn. Call it at most once per turn. */
  flushAtEnd(output: Flushable): void {
    this.waiting.push(output);
    this.arm();
  }

  /** Ends the process after this turn's output was sent. */
  exitAtEnd(status: number): void {
    this.exitStatus = status;
    this.arm();
  }

  private end(): void {
    this.handler();
    const outputs = this.waiting;
    this.waiting = [];
    for (const output of outputs) output.flush();
    // Reset only now, because what the handler writes belongs to this turn and must not start another one.
    this.armed = false;
    if (this.exitStatus !== null) this.endProcess(this.exitStatus);
  }
}
