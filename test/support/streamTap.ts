/**
 * A passive replica: it performs the handshake, skips the snapshot, sends ACKs and records the raw replication stream.
 * The server must have `repl-diskless-sync no`, because the tap does not accept a snapshot of unknown length.
 */
import { type Wire, machine } from './machine/testMachine.ts';

const HANDSHAKE: readonly string[] = ['PING', 'REPLCONF listening-port 1', 'REPLCONF capa psync2', 'PSYNC ? -1'];
const HEAD = /^\+FULLRESYNC [0-9a-f]{40} ([0-9]+)\r\n\n*\$([0-9]+)\r\n/;

export class StreamTap {
  private readonly socket: Wire;
  private isOnline = false;
  /** The number of handshake commands that have been replied to. */
  private answered = 0;
  /** The received bytes that are not yet consumed: first the handshake and the snapshot, then the stream. */
  private text = '';
  private offset = 0;
  private ended: Error | null = null;
  private arrived: () => void = () => {};

  private constructor(socket: Wire) {
    this.socket = socket;
    socket.setEncoding('latin1');
    socket.on('data', (chunk: string) => this.take(chunk));
    socket.on('error', (error) => this.end(error));
    socket.on('close', () => this.end(new Error('the server closed the stream')));
    socket.write(`${HANDSHAKE[0]}\r\n`);
  }

  /** Connects to the primary, and resolves once the snapshot has arrived. */
  static async open(port: number): Promise<StreamTap> {
    const tap = new StreamTap(machine().connect(port));
    while (!tap.isOnline) await tap.more();
    return tap;
  }

  /**
   * Returns the stream before `end`, and consumes and acknowledges it including `end`. Throws if the connection closes.
   */
  async takeUntil(end: string): Promise<string> {
    for (let from = 0; ;) {
      const at = this.text.indexOf(end, from);
      if (at >= 0) {
        const taken = this.text.slice(0, at);
        this.text = this.text.slice(at + end.length);
        this.offset += at + end.length;
        this.socket.write(`REPLCONF ACK ${this.offset}\r\n`);
        return taken;
      }
      from = Math.max(0, this.text.length - end.length);
      await this.more();
    }
  }

  /** Sends REPLCONF ACK with any offset, correct or not. */
  acknowledge(offset: number): void {
    this.socket.write(`REPLCONF ACK ${offset}\r\n`);
  }

  close(): void {
    this.socket.destroy();
  }

  private more(): Promise<void> {
    if (this.ended !== null) throw this.ended;
    return new Promise((resolve, reject) => {
      this.arrived = () => (this.ended === null ? resolve() : reject(this.ended));
    });
  }

  private take(chunk: string): void {
    this.text += chunk;
    if (this.answered < HANDSHAKE.length - 1) this.continueHandshake();
    else if (!this.isOnline) this.skipSnapshot();
    if (this.isOnline) this.arrived();
  }

  /** Sends the next handshake command once the previous has a reply. PSYNC is rejected while a reply is pending. */
  private continueHandshake(): void {
    if (!this.text.endsWith('\r\n')) return;
    if (!this.text.startsWith('+')) return this.end(new Error(`${HANDSHAKE[this.answered]}: ${this.text}`));
    this.text = '';
    this.answered++;
    this.socket.write(`${HANDSHAKE[this.answered]}\r\n`);
  }

  private skipSnapshot(): void {
    if (this.text.startsWith('-')) return this.end(new Error(`PSYNC: ${this.text}`));
    const head = HEAD.exec(this.text);
    if (head === null) return;
    const end = head[0].length + Number(head[2]);
    if (this.text.length < end) return;
    this.isOnline = true;
    this.offset = Number(head[1]);
    this.text = this.text.slice(end);
  }

  private end(error: Error): void {
    this.ended ??= error;
    this.arrived();
  }
}
