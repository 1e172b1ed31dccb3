/**
 * The source's connection to the target of a slot migration. Replies and connection changes are queued in `events`. The
 * export job reads them at the end of the event loop iteration, when no command or script is running.
 */
import type { Connection, ConnectionHandlers, Host } from '../../host.ts';
import type { Bytes } from '../../core/bytes.ts';
import { ProtocolError } from '../../core/errors.ts';
import { encodeCommand } from '../../protocol/encode.ts';
import type { Reply } from '../../protocol/reply.ts';
import { ReplyDecoder } from '../../protocol/replyDecoder.ts';
import { netErrorText } from '../../replication/netErrorText.ts';
import { type PrimaryAddress, connectToPrimary } from '../../replication/primaryConnection.ts';

export type LinkEvent =
  | { readonly kind: 'opened' | 'closed' }
  | { readonly kind: 'refused'; readonly reason: string }
  | { readonly kind: 'reply'; readonly reply: Reply };

export class ExportLink {
  readonly events: LinkEvent[] = [];
  /** The bytes not yet written to the connection, counted separately for the snapshot and the command stream. */
  readonly waiting: { snapshot: number; stream: number } = { snapshot: 0, stream: 0 };
  private queue: { readonly text: Bytes; readonly part: 'snapshot' | 'stream' }[] = [];
  private queueAt = 0;
  private isWritable = true;
  private connection: Connection | null = null;
  private readonly decoder: ReplyDecoder = new ReplyDecoder();
  private readonly cancel: () => void;

  constructor(host: Host, address: PrimaryAddress) {
    const handlers: ConnectionHandlers = {
      onData: (chunk) => this.received(chunk),
      onWritable: () => {
        this.isWritable = true;
        this.flush();
      },
      onClose: () => this.lost(),
    };
    const attempt = connectToPrimary(host, address, handlers, (result) => {
      if (typeof result === 'string') {
        this.events.push({ kind: 'refused', reason: netErrorText(result === 'unknownName' ? 'badAddress' : result) });
        return;
      }
      this.connection = result;
      this.events.push({ kind: 'opened' });
    });
    this.cancel = attempt.cancel;
    attempt.begin();
  }

  send(argv: readonly Bytes[], part: 'snapshot' | 'stream' = 'stream'): void {
    const text = encodeCommand(argv);
    this.queue.push({ text, part });
    this.waiting[part] += text.length;
    this.flush();
  }

  close(): void {
    this.cancel();
    this.connection?.close();
    this.connection = null;
    this.queue = [];
    this.waiting.snapshot = 0;
    this.waiting.stream = 0;
  }

  private lost(): void {
    this.close();
    this.events.push({ kind: 'closed' });
  }

  private flush(): void {
    while (this.isWritable && this.connection !== null) {
      const next = this.queue[this.queueAt];
      if (next === undefined) break;
      this.queueAt++;
      this.waiting[next.part] -= next.text.length;
      this.isWritable = this.connection.write(next.text);
    }
    if (this.queueAt * 2 < this.queue.length) return;
    this.queue = this.queue.slice(this.queueAt);
    this.queueAt = 0;
  }

  private received(chunk: Bytes): void {
    this.decoder.push(chunk);
    try {
      for (let reply = this.decoder.next(); reply !== undefined; reply = this.decoder.next())
        this.events.push({ kind: 'reply', reply });
    } catch (failure) {
      if (!(failure instanceof ProtocolError)) throw failure;
      this.lost();
    }
  }
}
