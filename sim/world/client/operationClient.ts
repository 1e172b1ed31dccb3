/** Wraps a client for one operation: enforces the operation's timeout, and records its first error. */
import { type Bytes, ErrorReply, type Host, type Timer, ms } from '../../../engine/index.ts';
import { type ClientRecord, DISCONNECTED, TIMEOUT } from './clientRecord.ts';
import type { ReplyCallback } from './redisClient.ts';
import type { ServerClient } from './serverClient.ts';

export class OperationClient implements ServerClient {
  readonly sendBehind?: NonNullable<ServerClient['sendBehind']>;
  readonly pinned?: NonNullable<ServerClient['pinned']>;
  private readonly host: Host;
  private readonly client: ServerClient;
  private readonly timer: Timer | null;
  private error: string | null = null;

  /** If the operation takes longer than `timeoutMs`, the connection that serves `key` is closed. 0 means no timeout. */
  constructor(host: Host, client: ServerClient, key: Bytes, timeoutMs: number) {
    this.host = host;
    this.client = client;
    this.timer =
      timeoutMs === 0
        ? null
        : host.setTimer(ms(timeoutMs), () => {
            this.error ??= TIMEOUT;
            client.close('no answer in time', key);
          });
    if (client.sendBehind !== undefined) this.sendBehind = (argv, answer): void => client.sendBehind?.(argv, answer);
    if (client.pinned !== undefined) {
      this.pinned = (key) => {
        const sender = client.pinned?.(key) ?? null;
        return sender === null
          ? null
          : { send: (argv, answer): void => sender.send(argv, this.recordingErrors(answer)) };
      };
    }
  }

  get isOpen(): boolean {
    return this.client.isOpen;
  }

  get remote(): ServerClient['remote'] {
    return this.client.remote;
  }

  open(): void {
    this.client.open();
  }

  send(argv: Parameters<ServerClient['send']>[0], answer: ReplyCallback): void {
    this.client.send(argv, this.recordingErrors(answer));
  }

  close(reason: string, key?: Parameters<ServerClient['close']>[1]): void {
    this.client.close(reason, key);
  }

  end(reason: string): void {
    this.client.end(reason);
  }

  /** Called when the operation ends. Cancels its timeout, and adds its result to the client's record. */
  finish(record: ClientRecord, now: number): void {
    if (this.timer !== null) this.host.clearTimer(this.timer);
    if (this.error === null) record.answered(now);
    else record.failed(this.error);
  }

  private recordingErrors(answer: ReplyCallback): ReplyCallback {
    return (reply) => {
      if (reply === undefined) this.error ??= DISCONNECTED;
      else if (reply instanceof ErrorReply) this.error ??= reply.code;
      answer(reply);
    };
  }
}
