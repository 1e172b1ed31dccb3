/**
 * Raw socket connections for tests that compare servers: a client, a keyspace event subscriber and a passive replica.
 */
import { once } from 'node:events';
import type { Bytes } from '../../engine/core/bytes.ts';
import { encodeCommand } from '../../engine/protocol/encode.ts';
import type { Reply } from '../../engine/protocol/reply.ts';
import { ReplyDecoder } from '../../engine/protocol/replyDecoder.ts';
import { RequestDecoder } from '../../engine/protocol/requestDecoder.ts';
import { type Wire, machine } from './machine/testMachine.ts';

/** A connection whose data is Latin-1 text. */
export const openWire = async (port: number): Promise<Wire> => {
  const socket = machine().connect(port).setEncoding('latin1');
  await once(socket, 'connect');
  // A server that is killed resets its connections.
  return socket.on('error', () => {});
};

/** A pipelining client: commands are sent immediately, and replies arrive in order. */
export class RawClient {
  private readonly socket: Wire;
  private readonly decoder = new ReplyDecoder();
  private readonly waiting: ((reply: Reply) => void)[] = [];

  private constructor(socket: Wire) {
    this.socket = socket;
    socket.on('data', (chunk: string) => {
      this.decoder.push(chunk as Bytes);
      for (let reply = this.decoder.next(); reply !== undefined; reply = this.decoder.next()) {
        this.waiting.shift()?.(reply);
      }
    });
  }

  static async open(port: number): Promise<RawClient> {
    return new RawClient(await openWire(port));
  }

  run(...words: readonly string[]): Promise<Reply> {
    return new Promise((resolve) => {
      this.waiting.push(resolve);
      this.socket.write(encodeCommand(words as readonly Bytes[]), 'latin1');
    });
  }

  close(): void {
    this.socket.destroy();
  }
}

/**
 * A subscriber to keyspace notifications. The server's `notify-keyspace-events` must include E and the tested classes.
 */
export class RawEvents {
  private readonly socket: Wire;
  private readonly decoder = new ReplyDecoder();
  private events: string[] = [];
  private arrived: () => void = () => {};

  private constructor(socket: Wire) {
    this.socket = socket;
    socket.on('data', (chunk: string) => {
      this.decoder.push(chunk as Bytes);
      for (let reply = this.decoder.next(); reply !== undefined; reply = this.decoder.next()) {
        const [, , channel, key] = reply as readonly Bytes[];
        const event = /^__keyevent@(\d+)__:(.*)$/.exec(String(channel));
        this.events.push(event === null ? SUBSCRIBED : `${event[1]} ${event[2]} ${String(key)}`);
      }
      this.arrived();
    });
    socket.write('PSUBSCRIBE __keyevent@*\r\n');
  }

  static async open(port: number): Promise<RawEvents> {
    const events = new RawEvents(await openWire(port));
    await events.takeUntil(SUBSCRIBED);
    return events;
  }

  /** Waits for the event `last`, drops it, and returns the events before it, each as "database event key". */
  async takeUntil(last: string): Promise<string[]> {
    for (;;) {
      const end = this.events.indexOf(last);
      if (end >= 0) return this.events.splice(0, end + 1).slice(0, -1);
      await new Promise<void>((resolve) => {
        this.arrived = resolve;
      });
    }
  }

  close(): void {
    this.socket.destroy();
  }
}

const SUBSCRIBED = 'subscribed';

/** A passive replica that collects the commands of the replication stream after the snapshot. */
export class RawStream {
  private readonly socket: Wire;
  private readonly decoder = new RequestDecoder();
  private text = '';
  private online = false;
  private commands: (readonly Bytes[])[] = [];
  private arrived: () => void = () => {};

  private constructor(socket: Wire) {
    this.socket = socket;
    socket.on('data', (chunk: string) => this.take(chunk));
    socket.write('PSYNC ? -1\r\n');
  }

  /** Connects, and resolves once the snapshot has arrived. The server must have `repl-diskless-sync no`. */
  static async open(port: number): Promise<RawStream> {
    const stream = new RawStream(await openWire(port));
    while (!stream.online) await stream.nextArrival();
    return stream;
  }

  /** Waits for the command `last` in the stream, drops it, and returns the commands before it. */
  async takeUntil(...last: readonly string[]): Promise<(readonly Bytes[])[]> {
    for (;;) {
      const end = this.commands.findIndex((argv) => argv.join(' ') === last.join(' '));
      if (end >= 0) {
        const taken = this.commands.splice(0, end + 1);
        taken.pop();
        return taken;
      }
      await this.nextArrival();
    }
  }

  close(): void {
    this.socket.destroy();
  }

  private nextArrival(): Promise<void> {
    return new Promise((resolve) => {
      this.arrived = resolve;
    });
  }

  private take(chunk: string): void {
    if (!this.online) {
      this.text += chunk;
      const head = /^\+FULLRESYNC [^\r]*\r\n\n*\$([0-9]+)\r\n/.exec(this.text);
      if (head === null) return;
      const end = head[0].length + Number(head[1]);
      if (this.text.length < end) return;
      this.online = true;
      this.decoder.push(this.text.slice(end) as Bytes);
    } else {
      this.decoder.push(chunk as Bytes);
    }
    for (let argv = this.decoder.next(); argv !== null; argv = this.decoder.next()) this.commands.push(argv);
    this.arrived();
  }
}
