/**
 * In redis-server a child process inherits the open connections, so the peers of connections that the parent closes
 * notice it only when the child has ended. Our child inherits nothing, so closing waits for its end instead.
 */
export class HeldConnections {
  private made = 0;
  /** Connections with smaller numbers are held; 0: there is no child that holds any. */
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
