/**
 * From Redis 8 on a replica gets its snapshot over a connection of its own, and the stream over the usual one at the
 * same time. So what is written while it loads waits here, and not in its primary's output, which is limited.
 *
 *   usual connection:  PSYNC ? -1 --> RDBCHANNELSYNC id --> the stream, kept until the snapshot is loaded
 *   this one:          REPLCONF rdb-channel 1 main-ch-client-id id --> PSYNC ? -1 --> FULLRESYNC, snapshot
 *
 * Source: what a primary and a replica of Redis 8.2.3 said to each other.
 */
import type { Connection, ConnectionHandlers, Host, NetError } from '../host.ts';
import { type Bytes, EMPTY, join } from '../core/bytes.ts';
import type { Settings } from '../commands/settings.ts';
import { PSYNC_ANYTHING } from './handshake.ts';
import { HandshakeTalk } from './handshakeTalk.ts';
import { netErrorText } from './netErrorText.ts';
import { type PrimaryAddress, connectToPrimary } from './primaryConnection.ts';

/** Beyond this the primary keeps the rest of the stream for us. */
const STREAM_BYTES_MAX = 256 * 1024 * 1024;

export interface ChannelParts {
  readonly host: Host;
  readonly settings: Settings;
  readonly address: PrimaryAddress;
  /** The usual connection, and its ID there. */
  readonly main: Connection;
  readonly id: Bytes;
  /** FULLRESYNC has come; the snapshot follows. */
  begun(connection: Connection, id: Bytes, offset: number, rest: Bytes): void;
  received(chunk: Bytes): void;
  /** The primary is alive: anything has come. */
  heard(): void;
  failed(reason: string): void;
}

export class SnapshotChannel {
  private readonly parts: ChannelParts;
  private stream: Bytes[] = [];
  private streamBytes = 0;
  private connection: Connection | null = null;
  private talk: HandshakeTalk | null = null;
  private cancel: () => void = () => {};
  private isOver = false;
  private readonly handlers: ConnectionHandlers = {
    onData: (chunk) => this.received(chunk),
    onWritable: () => {},
    onClose: (error) => this.end(error === null ? 'connection lost' : netErrorText(error)),
  };

  constructor(parts: ChannelParts) {
    this.parts = parts;
  }

  open(): void {
    const { host, address } = this.parts;
    const attempt = connectToPrimary(host, address, this.handlers, (result) => this.opened(result));
    this.cancel = attempt.cancel;
    attempt.begin();
  }

  /** Part of the stream that cannot be applied yet. */
  keep(chunk: Bytes): void {
    this.stream.push(chunk);
    this.streamBytes += chunk.length;
    if (this.streamBytes > STREAM_BYTES_MAX) this.parts.main.pause();
  }

  /** The snapshot is loaded, so what was kept is due. */
  takeStream(): Bytes {
    this.close();
    if (this.streamBytes > STREAM_BYTES_MAX) this.parts.main.resume();
    return this.stream.length === 0 ? EMPTY : join(this.stream);
  }

  close(): void {
    this.isOver = true;
    this.cancel();
    this.connection?.close();
    this.connection = null;
  }

  private opened(result: Connection | NetError | 'unknownName'): void {
    const { host, settings, id } = this.parts;
    if (typeof result === 'string') {
      this.end(result === 'unknownName' ? 'name not found' : netErrorText(result));
      return;
    }
    this.connection = result;
    this.talk = new HandshakeTalk({
      host,
      settings,
      connection: result,
      channelOf: id,
      psync: () => PSYNC_ANYTHING,
      entered: () => {},
    });
    this.talk.begin();
  }

  private received(chunk: Bytes): void {
    this.parts.heard();
    if (this.talk === null) {
      this.parts.received(chunk);
      return;
    }
    const result = this.talk.receive(chunk);
    if (result.kind === 'problem') this.end(result.reason);
    if (result.kind !== 'psync' || this.connection === null) return;
    this.talk = null;
    const { answer } = result;
    if (answer.kind === 'full') this.parts.begun(this.connection, answer.id, answer.offset, result.rest);
    else this.end('reason' in answer ? answer.reason : 'no snapshot was offered');
  }

  private end(reason: string): void {
    if (this.isOver) return;
    this.parts.host.log('warning', `The connection for the snapshot failed: ${reason}`);
    this.parts.failed(reason);
  }
}
