/**
 * The replica's half of replication, from `REPLICAOF host port` to the applied stream. `handshakeSession.ts` does the
 * handshake, `fileIntake.ts` and `socketIntake.ts` receive the snapshot.
 *
 *   none --REPLICAOF--> connect --attempt--> connecting --open--> handshake --FULLRESYNC--> transfer --loaded--> connected
 *     ^                    ^                      |                   |    '----CONTINUE------------------------^   |
 *     '--REPLICAOF NO ONE--+----------------------+-------------------+--------------------- link lost -----------'
 *
 * Invariant: the offset counts only bytes that were applied, exactly as received, and does not change inside an open
 * MULTI. Partial resync stays possible until our data are discarded, so an attempt that fails earlier costs nothing.
 * Source: replication.c of Redis 7.0 (replicationCron, connectWithMaster, syncWithMaster,
 * replicationHandleMasterDisconnection).
 */
import { type Connection, type ConnectionHandlers, HostFileError, type NetError } from '../host.ts';
import { type Bytes, EMPTY, bytes } from '../core/bytes.ts';
import { assert } from '../core/errors.ts';
import { mark } from '../core/marks.ts';
import { assertTransition } from '../core/transitions.ts';
import type { SyncState } from '../core/notes.ts';
import { type CauseId, NO_CAUSE, replOffset } from '../core/units.ts';
import { encodeCommand } from '../protocol/encode.ts';
import type { Client } from '../commands/client.ts';
import { AppliedStream } from './appliedStream.ts';
import { catchUp } from './catchUp.ts';
import { FileIntake } from './fileIntake.ts';
import { PSYNC_FULL, type PsyncReply } from './handshake.ts';
import { HandshakeSession } from './handshakeSession.ts';
import { type LinkState, NEXT_LINK_STATE } from './linkState.ts';
import { netErrorText } from './netErrorText.ts';
import { type PrimaryAddress, addressFor, connectToPrimary } from './primaryConnection.ts';
import { AUX_OPEN_SLOTS } from '../persistence/rdbFormat.ts';
import type { PrimarySide } from './primarySide.ts';
import type { ReplicationServices } from './services.ts';
import type { SnapshotIntake } from './snapshotIntake.ts';
import { SnapshotChannel } from './snapshotChannel.ts';
import { SocketIntake, loadsFromSocket } from './socketIntake.ts';

const NEWLINE: Bytes = bytes('\n');
const SYNC: Bytes = bytes('SYNC\r\n');

export class ReplicaSide {
  /** The primary that this node replicates from, or null if it is a primary. */
  primary: PrimaryAddress | null = null;
  /** The configured primary, while the data is loaded at startup. INFO and ROLE report it already. */
  primaryAfterLoading: PrimaryAddress | null = null;
  /** The Unix second at which the link went down, or -1 if it is up or has never been up. */
  downSinceUnixSeconds = -1;
  private link: LinkState = { state: 'none' };
  /** Whether the data is at a known point in the primary's history, so that PSYNC can request a partial resync. */
  private canContinue = false;
  /** Database that was selected in the stream when it ended. */
  private stoppedInDatabase = 0;
  private lastInputUnixSeconds = 0;
  private lastInputCause: CauseId = NO_CAUSE;
  readonly appliedStream: AppliedStream;
  /** When the last keepalive newline was sent to the primary. */
  private newlineUnixSeconds = 0;
  private readonly services: ReplicationServices;
  private readonly primarySide: PrimarySide;
  /** All attempts share these handlers: a connection that we have closed never calls them again. */
  private readonly handlers: ConnectionHandlers = {
    onData: (chunk) => this.received(chunk),
    onWritable: () => this.writable(),
    onClose: (error) => this.closed(error),
  };

  constructor(services: ReplicationServices, primarySide: PrimarySide) {
    this.services = services;
    this.primarySide = primarySide;
    this.appliedStream = new AppliedStream(services, (chunk) => primarySide.feedBytes(chunk, 'replica'));
  }

  get state(): SyncState {
    return this.link.state;
  }

  /** Wall-clock second of the last byte from the primary. */
  get lastInputSeconds(): number {
    return this.lastInputUnixSeconds;
  }

  /** The client that represents our primary; null while there is no stream. */
  get client(): Client | null {
    return this.link.state === 'connected' ? this.link.client : null;
  }

  /**
   * The offset up to which the stream has been read, including incomplete or postponed commands that are not applied.
   */
  get readOffset(): number {
    const {
      client,
      services: { history },
    } = this;
    if (client === null) return history.offset;
    return history.offset + client.decoder.buffered + this.appliedStream.waitingLength;
  }

  /** The simulated data volume that a running full sync holds in memory, in addition to the dataset. */
  get syncBallastBytes(): number {
    const { link } = this;
    if (link.state !== 'transfer' || this.services.host.ballast === undefined) return 0;
    return link.intake.ballastBytes + (link.channel?.streamBytes ?? 0);
  }

  /** Whether the data is at a known point in the primary's history, which a snapshot may then record. */
  get hasHistory(): boolean {
    return this.canContinue;
  }

  /** Database that is selected in the stream at our offset. */
  get streamDatabase(): number {
    return this.link.state === 'connected' ? this.link.client.databaseId : this.stoppedInDatabase;
  }

  /**
   * Starts replicating from `address`. With `keepHistory`, it tries a partial resync with `database` selected. A former
   * primary need not pass the database, because the new primary's stream begins with a SELECT.
   *
   * If a cluster node learns of another primary while loading a snapshot, it switches after the load. Redis 7.0
   * switches immediately, and fails when the load completes.
   */
  follow(address: PrimaryAddress, keepHistory: boolean, database = 0): void {
    if (this.link.state === 'transfer' && this.link.intake.hasAll) {
      this.primary = address;
      this.noteRole();
      return;
    }
    const wasReplica = this.primary !== null;
    this.cutLink('REPLICAOF');
    this.primary = address;
    if (!wasReplica) {
      if (keepHistory) {
        this.services.host.log(
          'notice',
          'Before turning into a replica, using my own master parameters to synthesize a cached master: ' +
            'I may be able to synchronize with the new master with just a partial transfer.',
        );
      }
      this.canContinue = keepHistory;
      this.stoppedInDatabase = database;
    } else if (!keepHistory) this.canContinue = false;
    // Our own replicas stay connected until we know whether we keep our history.
    this.services.onNewPrimary();
    this.noteRole();
    this.services.host.log('notice', `Connecting to MASTER ${address.host}:${address.port}`);
    this.enter({ state: 'connect' }, 'REPLICAOF');
    this.connect();
  }

  /** Handles REPLICAOF NO ONE: keeps the data and starts a new replication ID. */
  promote(): void {
    if (this.primary === null) return;
    const { history, host } = this.services;
    if (this.link.state !== 'connected') mark(host, 'promotedWithoutLink');
    this.cutLink('promotion');
    this.primary = null;
    this.enter({ state: 'none' }, 'promotion');
    const parent = history.isEmptied ? null : history.id;
    const parentOffset = history.position;
    history.shiftId();
    this.primarySide.disconnectAll('promotion');
    this.primarySide.becamePrimary();
    this.downSinceUnixSeconds = -1;
    host.log(
      'notice',
      `Setting secondary replication ID to ${history.secondId}, valid up to offset: ${history.secondOffset}. New replication ID is ${history.id}`,
    );
    this.primarySide.noteHistory('promotion', parent, parentOffset, this.because());
    this.noteRole();
  }

  /** The time since the primary last sent data, or since the link went down, in ms with a resolution of one second. */
  get dataAgeMs(): number {
    const sinceUnixSeconds =
      this.link.state === 'connected' ? this.lastInputUnixSeconds : Math.max(0, this.downSinceUnixSeconds);
    return (this.unixSeconds() - sinceUnixSeconds) * 1000;
  }

  /** Once a second: checks timeouts, reconnects, sends our acknowledgement. */
  cron(): void {
    const { settings, host } = this.services;
    if (this.primary === null) return;
    const silent = this.unixSeconds() - this.lastInputUnixSeconds > settings.number('repl-timeout');
    const link = this.link;
    if (link.state === 'transfer' && link.intake.hasAll) this.sendKeepalive(link.connection);
    else if (link.state === 'connect') {
      host.log('notice', `Connecting to MASTER ${this.primary.host}:${this.primary.port}`);
      this.connect();
    } else if (link.state === 'connected') {
      if (silent) {
        host.log('warning', 'MASTER timeout: no data nor PING received...');
        mark(host, 'primaryTimedOut');
        this.lost('primary timed out');
      } else this.acknowledge();
    } else if (silent) {
      host.log(
        'warning',
        link.state === 'transfer'
          ? "Timeout receiving bulk data from MASTER... If the problem persists try to set the 'repl-timeout' parameter " +
              'in redis.conf to a larger value.'
          : 'Timeout connecting to the MASTER...',
      );
      this.lost(`timeout in ${link.state}`, true);
    }
  }

  /** Loading may take longer than the primary's timeout, so we send it a newline, at most once a second. */
  private sendKeepalive(connection: Connection): void {
    const second = this.unixSeconds();
    if (second === this.newlineUnixSeconds) return;
    this.newlineUnixSeconds = second;
    connection.write(NEWLINE);
  }

  /**
   * Sends REPLCONF ACK with the applied offset. As in Redis, a link with a protocol error is dropped only here. Valkey
   * keeps such a link, but stops sending ACKs.
   */
  acknowledge(): void {
    if (this.link.state !== 'connected') return;
    if (this.link.client.closing)
      return this.services.settings.version.behaviour.staysInBrokenStream
        ? undefined
        : this.services.drop(this.link.client, 'protocol error');
    const onDisk = this.services.offsetOnDisk();
    const more =
      onDisk === null ? [] : [bytes('FACK'), bytes(String(Math.max(0, onDisk - this.services.history.uncounted)))];
    this.link.client.push(
      encodeCommand([bytes('REPLCONF'), bytes('ACK'), bytes(String(this.services.history.offset)), ...more]),
    );
  }

  /** Called when a client pause postpones a command. Saves its bytes, `frame`, if it came from the primary. */
  holdBack(client: Client, frame: Bytes): void {
    if (this.client === client) this.appliedStream.holdBack(frame);
  }

  /** Called when a command has been applied. Counts it in the offset if it came from the primary. */
  applied(client: Client, frame: Bytes): void {
    if (this.client === client) this.appliedStream.applied(frame, client.transaction !== null);
  }

  /** Records the time and trace event of the latest input from the primary. */
  recordInput(): void {
    this.lastInputUnixSeconds = this.unixSeconds();
    this.lastInputCause = this.services.host.cause();
  }

  /** Called when a client disconnects. Handles the loss of the link if that client was the primary. */
  removed(client: Client): void {
    if (this.link.state === 'connected' && this.link.client === client) this.lost('connection lost');
  }

  private connect(): void {
    const { host, settings } = this.services;
    const primary = this.primary;
    if (primary === null) return;
    this.lastInputUnixSeconds = this.unixSeconds();
    host.log('notice', 'MASTER <-> REPLICA sync started');
    const attempt = connectToPrimary(host, addressFor(settings, primary), this.handlers, (result) =>
      this.opened(primary, result),
    );
    this.enter({ state: 'connecting', cancel: attempt.cancel }, `${primary.host}:${primary.port}`);
    attempt.begin();
  }

  private opened(primary: PrimaryAddress, result: Connection | NetError | 'unknownName'): void {
    const { host } = this.services;
    if (result === 'unknownName') {
      host.log('warning', `Unable to connect to MASTER: cannot resolve ${primary.host}`);
      this.enter({ state: 'connect' }, 'name not found');
      return;
    }
    if (typeof result === 'string') {
      host.log('warning', `Error condition on socket for SYNC: ${netErrorText(result)}`);
      this.enter({ state: 'connect' }, result);
      return;
    }
    host.log('notice', 'Non blocking connect for SYNC fired the event.');
    this.recordInput();
    const handshake = new HandshakeSession({
      nodeId: this.services.clusterNodeId(),
      host,
      settings: this.services.settings,
      connection: result,
      psync: () => this.psyncRequest(),
      entered: (step) => this.enter({ state: 'handshake', connection: result, handshake, channel: null }, step),
    });
    handshake.begin();
  }

  /** PSYNC with our history ID and offset if we can continue, else a request for a full synchronisation. */
  private psyncRequest(): readonly Bytes[] {
    const { history, host } = this.services;
    const wanted = history.offset + 1;
    host.log(
      'notice',
      this.canContinue
        ? `Trying a partial resynchronization (request ${history.id}:${wanted}).`
        : 'Partial resynchronization not possible (no cached master)',
    );
    const argv = this.canContinue ? [bytes('PSYNC'), history.id, bytes(String(wanted))] : PSYNC_FULL;
    return this.services.isFailingOver() ? [...argv, bytes('FAILOVER')] : argv;
  }

  /** Handles bytes from the connection in any state of the link. */
  private received(chunk: Bytes): void {
    this.recordInput();
    const link = this.link;
    if ((link.state === 'handshake' || link.state === 'transfer') && link.channel !== null)
      link.channel.bufferStream(chunk);
    else if (link.state === 'handshake') this.receivedAnswer(link, chunk);
    else if (link.state === 'transfer') link.intake.receive(chunk);
    else if (link.state === 'connected') this.services.receive(link.client, chunk);
  }

  /** Called when the connection can accept more output. */
  private writable(): void {
    if (this.link.state === 'connected') this.link.client.onWritable();
  }

  /** Called when the connection to the primary closes. */
  private closed(error: NetError | null): void {
    if (this.link.state === 'connected') this.services.drop(this.link.client, 'connection with primary lost');
    else if (this.link.state !== 'transfer') this.lost(error === null ? 'closed by primary' : error);
    else if (this.link.intake.hasAll) this.link.isClosed = true;
    else {
      const reason = error === null ? 'connection lost' : netErrorText(error);
      this.services.host.log('warning', `I/O error trying to sync with MASTER: ${reason}`);
      mark(this.services.host, 'snapshotCutInTransfer');
      this.lost(reason, true);
    }
  }

  private receivedAnswer(link: LinkState & { state: 'handshake' }, chunk: Bytes): void {
    const result = link.handshake.receive(chunk);
    if (result.kind === 'problem') this.lost(result.reason);
    else if (result.kind === 'psync') this.receivedPsync(link.connection, result.answer, result.rest);
  }

  private receivedPsync(connection: Connection, answer: PsyncReply, rest: Bytes): void {
    const { host } = this.services;
    if (this.services.isFailingOver()) {
      const { link } = this;
      this.services.psyncAnswered(answer.kind === 'continue' || answer.kind === 'full');
      if (this.link !== link) return;
    }
    if (answer.kind === 'continue') this.continued(connection, answer.id, rest);
    else if (answer.kind === 'full') {
      host.log('notice', `Full resync from master: ${answer.id}:${answer.offset}`);
      this.startTransfer(connection, answer.id, answer.offset, rest);
    } else if (answer.kind === 'channel') this.openChannel(connection, answer.id, rest);
    else if (answer.kind === 'later') {
      host.log('notice', `Master is currently unable to PSYNC but should be in the future: ${answer.reason}`);
      this.lost(answer.reason);
    } else this.fallBack(connection, answer.reason, rest);
  }

  /**
   * Falls back to SYNC when the primary rejects PSYNC. SYNC gives no replication ID, so no partial resync can follow.
   */
  private fallBack(connection: Connection, reason: string, rest: Bytes): void {
    const { host, history } = this.services;
    if (reason.startsWith('-ERR'))
      host.log('notice', `Master does not support PSYNC or is in error state (reply: ${reason})`);
    else host.log('warning', `Unexpected reply to PSYNC from master: ${reason}`);
    host.log('notice', 'Retrying with SYNC...');
    connection.write(SYNC);
    this.startTransfer(connection, history.unknownId(), 0, rest);
  }

  /** Opens a second connection for the snapshot. From now on, the main connection carries the stream. */
  private openChannel(connection: Connection, mainId: Bytes | null, rest: Bytes): void {
    const {
      services: { host, settings },
      link,
    } = this;
    if (link.state !== 'handshake') return;
    host.log('notice', 'PSYNC is not possible, initialize RDB channel.');
    const intake = (): SnapshotIntake | null => (this.link.state === 'transfer' ? this.link.intake : null);
    const channel = new SnapshotChannel({
      host,
      settings,
      address: addressFor(settings, this.primary as PrimaryAddress),
      main: connection,
      id: mainId,
      streamBytesMax: this.services.replicaBufferBytesMax(),
      onInput: () => this.recordInput(),
      begun: (from, id, offset, more) => this.startTransfer(connection, id, offset, more, channel, from),
      received: (chunk) => intake()?.receive(chunk),
      failed: (reason) => (intake()?.hasAll === true ? undefined : this.lost(reason, true)),
    });
    this.enter({ ...link, channel }, 'a connection for the snapshot');
    if (rest.length > 0) channel.bufferStream(rest);
    channel.open();
  }

  /** Starts receiving the snapshot of a full sync on the connection `from`. */
  private startTransfer(
    connection: Connection,
    id: Bytes,
    offset: number,
    rest: Bytes,
    channel: SnapshotChannel | null = null,
    from: Connection = connection,
  ): void {
    const { services } = this;
    const { host, history } = services;
    if (!services.settings.version.behaviour.keepsHistoryInTransfer) this.discardHistory();
    const owner = {
      progress: (): void => this.sendKeepalive(connection),
      discardHistory: (): void => this.discardHistory(),
      emptied: (): void => {
        history.isEmptied = true;
        this.primarySide.noteHistory('emptied', history.id, history.position, this.because());
      },
      loaded: (auxiliary: ReadonlyMap<Bytes, Bytes>, behind: Bytes): void =>
        this.loaded(connection, id, offset, auxiliary, channel?.takeStream() ?? behind),
      failed: (reason: string): void => this.lost(reason, true),
    };
    const parts = { services, owner, connection: from, id, offset };
    let intake: SnapshotIntake;
    try {
      intake = loadsFromSocket(services) ? new SocketIntake(parts) : new FileIntake(parts);
    } catch (failure) {
      if (!(failure instanceof HostFileError)) throw failure;
      host.log('warning', `Opening the temp file needed for MASTER <-> REPLICA synchronization: ${failure.message}`);
      this.lost('the snapshot cannot be written');
      return;
    }
    this.enter(
      { state: 'transfer', connection, intake, channel, isClosed: false, primary: this.primary },
      `${id}:${offset}`,
    );
    if (rest.length > 0) intake.receive(rest);
  }

  private continued(connection: Connection, id: Bytes | null, rest: Bytes): void {
    const { host, history } = this.services;
    host.log('notice', 'Successful partial resynchronization with master.');
    const parent = history.id;
    if (id !== null && id !== history.id) {
      history.followNewId(id);
      host.log('notice', `Master replication ID changed to ${id}`);
      mark(host, 'replicationIdFollowed');
      this.primarySide.disconnectAll('new replication ID');
    }
    if (history.backlog === null) history.createBacklog();
    this.primarySide.noteHistory('partial-sync', parent, history.position, this.because());
    host.log('notice', 'MASTER <-> REPLICA sync: Master accepted a Partial Resynchronization.');
    this.stream(connection, rest, this.stoppedInDatabase);
  }

  /** Called before the data is discarded. Disables partial resync for this node and for its own replicas. */
  private discardHistory(): void {
    const { history, host } = this.services;
    if (this.canContinue) host.log('notice', 'Discarding previously cached master state.');
    this.canContinue = false;
    this.primarySide.disconnectAll('full resynchronisation');
    history.backlog = null;
  }

  private loaded(
    connection: Connection,
    id: Bytes,
    offset: number,
    auxiliary: ReadonlyMap<Bytes, Bytes>,
    rest: Bytes,
  ): void {
    const { host, history } = this.services;
    const { link } = this;
    assert(
      link.state === 'transfer' && link.connection === connection,
      'the link must not change while a snapshot is loaded',
    );
    assert(
      !this.canContinue && history.backlog === null,
      'the old history must be discarded before a snapshot replaces the data',
    );
    const parent = history.id;
    const parentOffset = history.position;
    history.adopt(id, replOffset(offset));
    history.createBacklog();
    this.primarySide.noteHistory('full-sync', parent, parentOffset, this.because());
    host.log('notice', 'MASTER <-> REPLICA sync: Finished with success');
    this.services.adopted();
    this.services.adoptOpenSlots(auxiliary.get(bytes(AUX_OPEN_SLOTS)) ?? EMPTY);
    this.stream(connection, rest, Math.max(0, Number(auxiliary.get(bytes('repl-stream-db')) ?? 0)));
    if (link.isClosed) this.closed(null);
    else if (this.primary !== null && this.primary !== link.primary) this.follow(this.primary, true);
    else this.acknowledge();
  }

  private stream(connection: Connection, rest: Bytes, database: number): void {
    const client = this.services.adoptConnection(connection);
    client.kind = 'primary';
    client.authenticated = true;
    client.user = null;
    client.decoder.isAuthenticated = true;
    client.decoder.isPrimaryStream = true;
    client.databaseId = database;
    this.canContinue = true;
    this.downSinceUnixSeconds = -1;
    this.lastInputUnixSeconds = this.unixSeconds();
    this.enter({ state: 'connected', client }, `${this.services.history.id}:${this.services.history.offset}`);
    if (rest.length > 0) catchUp(this.services, client, rest);
  }

  /**
   * Handles a failed link. Reconnects immediately if the link had been up or `retryImmediately` is set (as in Redis after a
   * broken transfer), and otherwise at the next cron.
   */
  private lost(reason: string, retryImmediately = false): void {
    const { host } = this.services;
    const wasUp = this.link.state === 'connected';
    this.cutLink(reason);
    if (this.primary === null) return;
    this.enter({ state: 'connect' }, reason);
    if (!wasUp && !retryImmediately) return;
    host.log(
      'notice',
      `Reconnecting to MASTER ${this.primary.host}:${this.primary.port}${wasUp ? '' : ' after failure'}`,
    );
    this.connect();
  }

  private cutLink(reason: string): void {
    const link = this.link;
    this.link = { state: 'none' };
    if (this.appliedStream.end()) mark(this.services.host, 'streamCutInsideTransaction');
    if (link.state === 'connecting') link.cancel();
    else if (link.state === 'handshake' || link.state === 'transfer') {
      link.connection.close();
      link.channel?.close();
      if (link.state === 'transfer') link.intake.abandon();
    } else if (link.state === 'connected') this.endStream(link.client, reason);
  }

  /** Closes the stream, recording its selected database for a partial resync and the time that the link went down. */
  private endStream(client: Client, reason: string): void {
    const { host } = this.services;
    this.stoppedInDatabase = client.databaseId;
    this.downSinceUnixSeconds = this.unixSeconds();
    host.log('warning', 'Connection with master lost.');
    // A partial resync is impossible after a protocol error, or while a streamed command waits for a pause to end.
    if (client.closing || client.blocked !== null) this.canContinue = false;
    else host.log('notice', 'Caching the disconnected master state.');
    this.services.drop(client, reason);
  }

  private enter(link: LinkState, detail: string): void {
    assertTransition(NEXT_LINK_STATE, this.link.state, link.state);
    this.link = link;
    this.services.host.note({ kind: 'sync', state: link.state, detail, because: this.because() });
  }

  private noteRole(): void {
    const { primary } = this;
    const endpoint = primary === null ? null : bytes(`${primary.host}:${primary.port}`);
    this.services.host.note({
      kind: 'role',
      role: primary === null ? 'primary' : 'replica',
      primary: endpoint,
      because: this.because(),
    });
  }

  private because(): readonly CauseId[] {
    return this.lastInputCause === NO_CAUSE ? [] : [this.lastInputCause];
  }

  private unixSeconds(): number {
    return Math.floor(this.services.host.wallMs() / 1000);
  }
}
