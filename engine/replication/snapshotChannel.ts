/**
 * Since Redis 8, a replica receives its snapshot on a separate connection while the stream arrives on the main
 * connection. Writes made during the load are thus buffered on the replica, not in the primary's limited output buffer.
 *
 *   main connection:  PSYNC ? -1 --> RDBCHANNELSYNC id --> the stream, buffered until the snapshot is loaded
 *   RDB connection:   REPLCONF rdb-channel 1 main-ch-client-id id --> PSYNC ? -1 --> FULLRESYNC, snapshot
 *
 * Valkey's dual-channel replication joins the two connections the other way round:
 *
 *   main connection:  PSYNC ? -1 --> DUALCHANNELSYNC ... REPLCONF set-rdb-client-id id --> PSYNC --> CONTINUE, stream
 *   RDB connection:   REPLCONF rdb-channel 1 --> SYNC --> $ENDOFF offset id, snapshot
 *
 * In that mode the engine reads the snapshot only after CONTINUE, two round trips later than Valkey does.
 * Source: the traffic between a Redis 8.2.3 primary and replica; replication.c of Valkey 8.0.
 */
import { sizeOf } from '../core/ballast.ts';
import type { Connection, ConnectionHandlers, Host, NetError } from '../host.ts';
import { type Bytes, EMPTY, bytes, join } from '../core/bytes.ts';
import type { Settings } from '../commands/settings.ts';
import { PSYNC_FULL, channelCommands, rejoinCommands } from './handshake.ts';
import { HandshakeSession } from './handshakeSession.ts';
import { netErrorText } from './netErrorText.ts';
import { type PrimaryAddress, connectToPrimary } from './primaryConnection.ts';

/** The state of a Valkey sync whose snapshot is buffered until the main connection has requested the stream. */
interface Rejoining {
  readonly handshake: HandshakeSession;
  readonly id: Bytes;
  readonly offset: number;
  readonly snapshot: Bytes[];
  /** Why the snapshot's connection has closed. A short snapshot may be complete nevertheless. */
  closed: string | null;
}

export interface SnapshotChannelDependencies {
  readonly host: Host;
  readonly settings: Settings;
  readonly address: PrimaryAddress;
  /** The main replication connection. `id` is its client ID on the primary, or null in Valkey. */
  readonly main: Connection;
  readonly id: Bytes | null;
  /** The maximum size of the buffered stream. Beyond it reading pauses, and the primary buffers the rest. */
  readonly streamBytesMax: number;
  /** Called when FULLRESYNC has arrived and the snapshot is about to follow. */
  begun(connection: Connection, id: Bytes, offset: number, rest: Bytes): void;
  received(chunk: Bytes): void;
  /** Called whenever data arrives from the primary, which shows that it is alive. */
  onInput(): void;
  failed(reason: string): void;
}

export class SnapshotChannel {
  private readonly deps: SnapshotChannelDependencies;
  private stream: Bytes[] = [];
  /** The size of `stream`. */
  streamBytes = 0;
  private connection: Connection | null = null;
  private session: HandshakeSession | null = null;
  private rejoining: Rejoining | null = null;
  private cancel: () => void = () => {};
  private isOver = false;
  private readonly handlers: ConnectionHandlers = {
    onData: (chunk) => this.received(chunk),
    onWritable: () => {},
    onClose: (error) => {
      const reason = error === null ? 'connection lost' : netErrorText(error);
      if (this.rejoining === null) this.end(reason);
      else this.rejoining.closed = reason;
    },
  };

  constructor(deps: SnapshotChannelDependencies) {
    this.deps = deps;
  }

  open(): void {
    const { host, address } = this.deps;
    const attempt = connectToPrimary(host, address, this.handlers, (result) => this.opened(result));
    this.cancel = attempt.cancel;
    attempt.begin();
  }

  /** Buffers stream data from the main connection until the snapshot is loaded. */
  bufferStream(chunk: Bytes): void {
    if (this.rejoining !== null) return this.rejoined(this.rejoining, chunk);
    this.stream.push(chunk);
    this.streamBytes += sizeOf(chunk, this.deps.host.ballast !== undefined);
    if (this.streamBytes > this.deps.streamBytesMax) this.deps.main.pause();
  }

  /** Closes the channel and returns the buffered stream. Called once the snapshot is loaded. */
  takeStream(): Bytes {
    this.close();
    if (this.streamBytes > this.deps.streamBytesMax) this.deps.main.resume();
    return this.stream.length === 0 ? EMPTY : join(this.stream);
  }

  close(): void {
    this.isOver = true;
    this.cancel();
    this.connection?.close();
    this.connection = null;
  }

  private opened(result: Connection | NetError | 'unknownName'): void {
    const { host, settings, id } = this.deps;
    if (typeof result === 'string') {
      this.end(result === 'unknownName' ? 'name not found' : netErrorText(result));
      return;
    }
    this.connection = result;
    this.session = new HandshakeSession({
      host,
      settings,
      connection: result,
      introduction: channelCommands(settings, id),
      psync: () => (id === null ? [bytes('SYNC')] : PSYNC_FULL),
      entered: () => {},
    });
    this.session.begin();
  }

  private received(chunk: Bytes): void {
    this.deps.onInput();
    if (this.session === null) {
      if (this.rejoining === null) this.deps.received(chunk);
      else this.rejoining.snapshot.push(chunk);
      return;
    }
    const result = this.session.receive(chunk);
    if (result.kind === 'problem') this.end(result.reason);
    if (result.kind !== 'psync' || this.connection === null) return;
    this.session = null;
    const { answer } = result;
    if (answer.kind !== 'full') this.end('reason' in answer ? answer.reason : 'no snapshot was offered');
    else if (answer.channelId === undefined) this.deps.begun(this.connection, answer.id, answer.offset, result.rest);
    else this.rejoin(answer.channelId, answer.id, answer.offset, result.rest);
  }

  private rejoin(channelId: Bytes, id: Bytes, offset: number, rest: Bytes): void {
    const { host, settings, main } = this.deps;
    const handshake = new HandshakeSession({
      host,
      settings,
      connection: main,
      introduction: rejoinCommands(channelId),
      psync: () => [bytes('PSYNC'), id, bytes(String(offset + 1))],
      entered: () => {},
    });
    this.rejoining = { handshake, id, offset, snapshot: [rest], closed: null };
    this.connection?.pause();
    handshake.begin();
  }

  private rejoined({ handshake, id, offset, snapshot, closed }: Rejoining, chunk: Bytes): void {
    const result = handshake.receive(chunk);
    if (result.kind === 'problem') this.end(result.reason);
    if (result.kind !== 'psync' || this.connection === null) return;
    if (result.answer.kind !== 'continue') return this.end('the primary does not continue after its snapshot');
    this.rejoining = null;
    if (result.rest.length > 0) this.bufferStream(result.rest);
    this.connection.resume();
    this.deps.begun(this.connection, id, offset, join(snapshot));
    if (closed !== null) this.end(closed);
  }

  private end(reason: string): void {
    if (this.isOver) return;
    this.deps.host.log('warning', `The connection for the snapshot failed: ${reason}`);
    this.deps.failed(reason);
  }
}
