/** A fake node on a socket, which gives a sentinel the replies that the test sets, and records its commands. */
import { type Bytes, bytes } from '../../engine/core/bytes.ts';
import { encodeReply } from '../../engine/protocol/encode.ts';
import { OK, PONG, type Reply } from '../../engine/protocol/reply.ts';
import { RequestDecoder } from '../../engine/protocol/requestDecoder.ts';
import { type Wire, machine } from './machine/testMachine.ts';

export class SentinelFakeNode {
  /** The reply to PING, or null for no reply. */
  ping: Reply | null = PONG;
  /** The lines of the INFO reply that follow `run_id`. */
  info: readonly string[] = ['role:master', 'connected_slaves:0'];
  readonly asked: string[] = [];
  private readonly sockets: Set<Wire> = new Set();
  port = 0;
  private close = (): void => {};

  static async start(): Promise<SentinelFakeNode> {
    const node = new SentinelFakeNode();
    return Object.assign(node, await machine().listen((socket) => node.accept(socket)));
  }

  stop(): void {
    this.close();
    for (const socket of this.sockets) socket.destroy();
  }

  private accept(socket: Wire): void {
    this.sockets.add(socket);
    const decoder = new RequestDecoder();
    socket.setEncoding('latin1');
    socket.on('error', () => {});
    socket.on('close', () => this.sockets.delete(socket));
    socket.on('data', (chunk: string) => {
      decoder.push(chunk as Bytes);
      for (let argv = decoder.next(); argv !== null; argv = decoder.next()) {
        const reply = this.answer(argv);
        if (reply !== undefined) socket.write(encodeReply(reply, 2), 'latin1');
      }
    });
  }

  /** Returns the reply to a command, or undefined for no reply. */
  private answer(argv: readonly Bytes[]): Reply | undefined {
    const words = argv.join(' ').toUpperCase();
    this.asked.push(words);
    if (words === 'PING') return this.ping ?? undefined;
    if (words === 'INFO') return bytes([`run_id:${'f'.repeat(40)}`, ...this.info, ''].join('\r\n'));
    if (words.startsWith('SUBSCRIBE')) return [bytes('subscribe'), argv[1] as Bytes, 1];
    return words.startsWith('PUBLISH') ? 1 : OK;
  }
}
