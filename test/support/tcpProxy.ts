/** A TCP proxy between two servers. It forwards bytes unchanged, and lets a test inject bytes or reset connections. */
import { type Wire, machine } from './machine/testMachine.ts';

export class TcpProxy {
  port = 0;
  /** The port to which new connections lead. */
  targetPort = 0;
  /** The number of further connections to reset at their first data. */
  doomed = 0;
  private stopListening = (): void => {};
  private readonly sockets: Set<Wire> = new Set();
  private readonly callers: Set<Wire> = new Set();

  static async open(targetPort: number): Promise<TcpProxy> {
    const proxy = new TcpProxy();
    const { port, close } = await machine().listen((near) => proxy.accept(near));
    return Object.assign(proxy, { port, targetPort, stopListening: close });
  }

  /** Resets all current connections, even mid-message, and returns their number. New connections are still accepted. */
  cut(): number {
    const cut = this.sockets.size / 2;
    for (const socket of this.sockets) socket.resetAndDestroy();
    return cut;
  }

  /** Sends `text` to every connected client, as if it came from the target server. */
  sendToClients(text: string): void {
    for (const caller of this.callers) caller.write(text, 'latin1');
  }

  close(): void {
    this.cut();
    this.stopListening();
  }

  private accept(near: Wire): void {
    if (this.doomed === 0) return this.join(near, machine().connect(this.targetPort));
    this.doomed--;
    near.on('error', () => {}).once('data', () => near.resetAndDestroy());
  }

  private join(near: Wire, far: Wire): void {
    this.callers.add(near);
    near.on('close', () => this.callers.delete(near));
    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const) {
      this.sockets.add(from);
      from.pipe(to);
      from.on('error', () => to.destroy());
      from.on('close', () => {
        this.sockets.delete(from);
        to.destroy();
      });
    }
  }
}
