/**
 * In redis-server a forked child inherits the open connections, so a peer sees a close only after the child exits. The
 * engine's child inherits nothing, so this class delays the close until the child exits.
 */
export class HeldConnections {
  private made = 0;
  /** The child holds the connections with numbers below this value. It is 0 if no child holds connections. */
  private heldBefore = 0;
  private waiting: (() => void)[] = [];

  /** Returns the number for a new connection. */
  next(): number {
    this.made++;
    return this.made;
  }

  childStarted(): void {
    this.heldBefore = this.made + 1;
  }

  childEnded(): void {
    const { waiting } = this;
    this.heldBefore = 0;
    this.waiting = [];
    for (const close of waiting) close();
  }

  /** Closes connection `number`, now or when the child has ended. Returns true if it was closed now. */
  close(number: number, close: () => void): boolean {
    if (number >= this.heldBefore) {
      close();
      return true;
    }
    this.waiting.push(close);
    return false;
  }
}
