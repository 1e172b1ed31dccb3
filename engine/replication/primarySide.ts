/**
 * The primary's half of replication: feeding the stream, PSYNC, full synchronisation, acknowledgements, timeouts.
 *
 * Invariant: every byte that enters the history goes, in the same order, to the backlog and to every replica from
 * `waitEnd` on. Source: replication.c of Redis 7.0, for behaviour.
 */
import { sizeOf } from '../core/ballast.ts';
import { type Bytes, EMPTY, bytes, concat } from '../core/bytes.ts';
import { assert } from '../core/errors.ts';
import { mark } from '../core/marks.ts';
import type { HistoryReason } from '../core/notes.ts';
import { type CauseId, replOffset } from '../core/units.ts';
import { encodeCommand } from '../protocol/encode.ts';
import type { StreamUnit } from '../protocol/streamUnit.ts';
import { NO_REPLY, OK, type Reply, Status, error } from '../protocol/reply.ts';
import type { Client } from '../commands/client.ts';
import { WHOLE_SNAPSHOT, areSameParts } from '../persistence/rdbFormat.ts';
import { blockBytesMax } from './backlog.ts';
import { FullSync } from './fullSync.ts';
import { DUAL_CHANNEL, SNAPSHOT_CHANNEL, opensDualChannel, opensSnapshotChannel } from './handshake.ts';
import { NO_ID } from './history.ts';
import { type ReplicaLink, hasStream, linkAddress, newReplicaLink, enter } from './replicaLink.ts';
import { filteredParts, switchError } from './rdbFilter.ts';
import type { ReplicationServices } from './services.ts';

interface Refusal {
  readonly reason: string;
  /** The message that Redis logs for the refusal. */
  readonly sentence: string;
}

const GETACK: Bytes = encodeCommand([bytes('REPLCONF'), bytes('GETACK'), bytes('*')]);
const PING: Bytes = encodeCommand([bytes('PING')]);
const NEWLINE: Bytes = bytes('\n');

/** Whether this node has fsynced its AOF up to some offset, and how many replicas have. */
export interface FsyncedCopies {
  readonly own: boolean | null;
  readonly replicas: number;
}

export interface SyncCounters {
  full: number;
  partialOk: number;
  partialRefused: number;
}

export class PrimarySide {
  readonly links: Map<Client, ReplicaLink> = new Map();
  readonly counters: SyncCounters = { full: 0, partialOk: 0, partialRefused: 0 };
  /** The database selected in the replication stream, or -1 if the next command needs a SELECT first. */
  streamDatabase = -1;
  private readonly services: ReplicationServices;
  private readonly fullSync: FullSync;
  /** Replicas that count for `min-replicas-to-write`, and whether they are enough. */
  goodReplicas = 0;
  hasEnoughReplicas = true;
  private acknowledged = false;
  private seconds = 0;
  /** Wall-clock second when the last replica left. */
  private withoutReplicasSince: number;

  constructor(services: ReplicationServices) {
    this.services = services;
    this.fullSync = new FullSync(
      services,
      this.links,
      () => {
        this.streamDatabase = -1;
      },
      () => this.countGoodReplicas(),
    );
    this.withoutReplicasSince = this.unixSeconds();
    this.countGoodReplicas();
  }

  /** All replicas that have finished the handshake, in the order in which they came. */
  replicas(): ReplicaLink[] {
    return [...this.links.values()].filter((link) => link.state !== 'handshake');
  }

  /** Appends the commands of one execution unit to the replication stream. */
  feed(unit: StreamUnit): void {
    const { text, database } = unit.encode(this.streamDatabase);
    this.streamDatabase = database;
    this.feedBytes(text, 'primary');
  }

  /**
   * Appends bytes to the backlog and sends them to the replicas. On a replica, they are its primary's unchanged stream.
   */
  feedBytes(chunk: Bytes, role: 'primary' | 'replica'): void {
    const { history, keyspace, host, settings } = this.services;
    const isLonger = history.append(chunk, settings.number('repl-backlog-size'), host.ballast !== undefined);
    if (this.links.size > 0) {
      for (const link of this.links.values()) if (hasStream(link)) link.client.push(chunk);
    }
    if (isLonger) this.trimBacklog();
    host.note({
      kind: 'stream',
      id: history.id,
      offset: history.position,
      chunk,
      role,
      digestLo: keyspace.digestLo,
      digestHi: keyspace.digestHi,
    });
  }

  /** Drops backlog blocks that no replica needs any more. Call this before reading the backlog. */
  trimBacklog(): void {
    const { history, settings } = this.services;
    history.backlog?.trim(settings.number('repl-backlog-size'), this.neededFrom);
  }

  /** The replication position as INFO reports it, computed without trimming the backlog. */
  get position(): { readonly id: Bytes; readonly offset: number; readonly backlogFrom: number | null } {
    const { history, settings } = this.services;
    const start = history.backlog?.startIfTrimmed(settings.number('repl-backlog-size'), this.neededFrom);
    return { id: history.id, offset: history.offset, backlogFrom: start === undefined ? null : start + 1 };
  }

  /** The first position that some replica has not been sent yet. */
  private get neededFrom(): number {
    let { neededFrom } = this.fullSync.awaited;
    for (const link of this.links.values()) {
      if (hasStream(link)) neededFrom = Math.min(neededFrom, this.services.history.offset - link.client.outputBytes);
    }
    return neededFrom;
  }

  /** Handles REPLCONF. `ACK` gets no reply. */
  replconf(client: Client, argv: readonly Bytes[]): Reply {
    if (argv.length % 2 === 0) return error('ERR syntax error');
    const link = this.linkOf(client);
    for (let index = 1; index < argv.length; index += 2) {
      const option = (argv[index] as Bytes).toLowerCase();
      const value = argv[index + 1] as Bytes;
      if (option === 'listening-port') {
        if (!/^[0-9]{1,5}$/.test(value)) return error('ERR value is not an integer or out of range');
        link.listeningPort = Number(value);
      } else if (option === 'ip-address') {
        if (value.length > 255)
          return error(`ERR REPLCONF ip-address provided by replica instance is too long: ${value.length} bytes`);
        link.announcedAddress = value;
      } else if (option === 'capa') {
        if (value === 'eof') link.capaEof = true;
        else if (value === 'psync2') link.capaPsync2 = true;
        else if (value === SNAPSHOT_CHANNEL) link.capaChannel ||= this.opensChannels;
        else if (value === DUAL_CHANNEL) link.capaChannel ||= opensDualChannel(this.services.settings);
      } else if (option === 'rdb-channel' && this.hasDualChannel) {
        if (value !== '0' && value !== '1') return switchError(value);
        link.isDualChannel = value === '1';
      } else if (option === 'set-rdb-client-id' && this.hasDualChannel) {
        if (!this.fullSync.awaited.has(Number(value))) return error(`ERR Unrecognized RDB client id ${value}`);
        link.channelId = Number(value);
      } else if (option === 'rdb-channel' && this.opensChannels) {
        if (value !== '1') return error('ERR syntax error');
      } else if (option === 'main-ch-client-id' && this.opensChannels) {
        const id = Number(value);
        if (this.links.get(this.mainClient(id) ?? client)?.state !== 'waitChannel')
          return error(`ERR Unrecognized RDB client id: ${value}`);
        link.mainId = id;
      } else if (option === 'rdb-only') {
        if (value !== '0' && value !== '1') return switchError(value);
        link.isRdbOnly = value === '1';
      } else if (option === 'rdb-filter-only') {
        const parts = filteredParts(value);
        if ('problem' in parts) return error(parts.problem);
        link.parts = parts;
      } else if (option === 'version' && this.services.settings.version.behaviour.saysItsVersion) {
        if (!/^[0-9]+\.[0-9]+\.[0-9]+$/.test(value)) return error('ERR Unrecognized version format');
        link.version = value;
      } else if (option === 'set-cluster-node-id' && this.services.settings.version.behaviour.failsOverAtShutdown) {
        if (this.services.clusterNodeId() === null) return error('ERR This instance has cluster support disabled');
        link.nodeId = value;
      } else if (option === 'ack') return this.acknowledge(link, value, argv[index + 3]);
      else if (option === 'getack') return NO_REPLY;
      else return error(`ERR Unrecognized REPLCONF option: ${argv[index] as Bytes}`);
    }
    return OK;
  }

  /** Handles PSYNC: tries a partial resync, and otherwise starts a full sync. */
  psync(client: Client, id: Bytes, wanted: number): Reply {
    const { host } = this.services;
    const refusal = this.refusedSync(client);
    if (refusal !== null) return refusal;
    const link = this.acceptReplica(client);
    const name = this.replicaName(link);
    if (id !== '?') {
      if (this.tryPartial(link, id, wanted)) return NO_REPLY;
      this.counters.partialRefused++;
      mark(host, 'partialResyncRefused');
      const { reason, sentence } = this.refusal(id, wanted, name);
      host.note({
        kind: 'replica',
        event: 'partial-refused',
        replica: name,
        offset: replOffset(wanted - 1),
        detail: reason,
        because: [],
      });
      host.log('notice', sentence);
    }
    if (!link.capaChannel || !this.hasDualChannel || !this.services.settings.flag('repl-diskless-sync'))
      return this.startFullSync(link);
    // The main connection of a dual-channel sync is an ordinary client until its second PSYNC.
    client.kind = 'normal';
    return new Status('DUALCHANNELSYNC');
  }

  /**
   * SYNC, which replicas sent before Redis 2.8 and redis-cli still sends: the snapshot comes without a FULLRESYNC line.
   */
  sync(client: Client): Reply {
    const refusal = this.refusedSync(client);
    if (refusal !== null) return refusal;
    const link = this.acceptReplica(client);
    link.isOldSync = true;
    return this.startFullSync(link);
  }

  private refusedSync(client: Client): Reply | null {
    if (client.kind === 'replica') return NO_REPLY;
    if (client.outputBytes > 0) return error('ERR SYNC and PSYNC are invalid with pending output');
    const { parts, capaEof } = this.linkOf(client);
    if (!areSameParts(parts, WHOLE_SNAPSHOT) && !capaEof) return error('ERR Filtered replica requires EOF capability');
    return null;
  }

  private acceptReplica(client: Client): ReplicaLink {
    const link = this.linkOf(client);
    client.kind = 'replica';
    client.outputMemory.nodeBytesMax = blockBytesMax(this.services.settings.number('repl-backlog-size'));
    this.services.host.log('notice', `Replica ${this.replicaName(link)} asks for synchronization`);
    return link;
  }

  private get opensChannels(): boolean {
    return opensSnapshotChannel(this.services.settings);
  }

  private get hasDualChannel(): boolean {
    return this.services.settings.version.behaviour.hasDualChannel;
  }

  private mainClient(id: number): Client | undefined {
    for (const client of this.links.keys()) if (client.id === id) return client;
    return undefined;
  }

  private startFullSync(link: ReplicaLink): Reply {
    const { history } = this.services;
    if (link.mainId === null) this.counters.full++;
    enter(link, 'waitStart');
    if (history.backlog === null && this.replicas().length === 1) this.startHistory();
    if (
      link.capaChannel &&
      this.opensChannels &&
      link.mainId === null &&
      this.services.settings.flag('repl-diskless-sync')
    ) {
      enter(link, 'waitChannel');
      link.client.connection.write(bytes(`+RDBCHANNELSYNC ${link.client.id}\r\n`));
      return NO_REPLY;
    }
    this.fullSync.arrangeSnapshot(link);
    return NO_REPLY;
  }

  /** Called when a client disconnects. Removes its replica link, if it has one. */
  removed(client: Client): void {
    const link = this.links.get(client);
    if (link === undefined) return;
    this.links.delete(client);
    link.file?.close();
    for (const { client: other, mainId } of this.links.values())
      if (mainId === client.id) this.services.drop(other, 'its replica is gone');
    if (client.kind !== 'replica') return;
    if (link.mainId !== null || link.isDualChannel) {
      this.fullSync.removed(link);
      return;
    }
    this.services.host.note({
      kind: 'replica',
      event: 'dropped',
      replica: this.replicaName(link),
      offset: replOffset(link.ackOffset),
      detail: link.state,
      because: [link.ackCause],
    });
    this.fullSync.removed(link);
    this.countGoodReplicas();
    if (this.replicas().length === 0) this.withoutReplicasSince = this.unixSeconds();
  }

  /** Records that a replica is alive. A loading replica sends newlines for this purpose. */
  markAlive(replica: Client): void {
    const link = this.links.get(replica);
    if (link !== undefined) link.ackUnixSeconds = this.unixSeconds();
  }

  /** Counts online replicas that have acknowledged `offset`. */
  replicasAt(offset: number): number {
    let count = 0;
    const countsAll = this.services.bugs.waitCountsEveryReplica;
    for (const link of this.links.values())
      if (link.state === 'online' && (link.ackOffset >= offset || countsAll)) count++;
    return count;
  }

  /**
   * Returns whether this node has fsynced its AOF up to `logOffset` (null if it has no AOF), and how many replicas have
   * fsynced theirs up to `offset`.
   */
  fsyncedAt(offset: number, logOffset: number): FsyncedCopies {
    const own = this.services.offsetOnDisk();
    let replicas = 0;
    for (const link of this.links.values()) if (link.state === 'online' && link.diskOffset >= offset) replicas++;
    return { own: own === null ? null : own >= logOffset, replicas };
  }

  /** Asks all replicas for their offsets, with a GETACK in the stream. */
  requestAcks(): void {
    if (this.links.size > 0) this.feedBytes(GETACK, 'primary');
  }

  /** Whether an acknowledgement has arrived since the last call. */
  takeAcknowledged(): boolean {
    const { acknowledged } = this;
    this.acknowledged = false;
    return acknowledged;
  }

  /**
   * Counts the replicas for `min-replicas-to-write`. Called once a second, when a replica comes or goes, and when the
   * directives change.
   */
  countGoodReplicas(): void {
    const { bugs, settings } = this.services;
    const oldest = this.unixSeconds() - settings.number('min-replicas-max-lag');
    let count = 0;
    for (const link of this.links.values()) if (link.state === 'online' && link.ackUnixSeconds >= oldest) count++;
    this.goodReplicas = count;
    const needed = settings.number('min-replicas-to-write');
    this.hasEnoughReplicas =
      bugs.minReplicasIgnored || needed === 0 || settings.number('min-replicas-max-lag') === 0 || count >= needed;
  }

  /** Called when a replica's connection can accept more output. */
  onWritable(client: Client): void {
    this.fullSync.onWritable(client);
  }

  /** Disconnects all replicas because our history has changed. They will ask for synchronisation again. */
  disconnectAll(reason: string): void {
    for (const link of this.replicas()) this.services.drop(link.client, reason);
  }

  /** Called when a child exits. Starts the next snapshot if replicas are waiting for one. */
  childEnded(): void {
    this.fullSync.startDue();
  }

  /**
   * Runs the primary's periodic tasks, once a second. `feeds` is whether this node produces the stream, and so its
   * pings.
   */
  cron(feeds: boolean): void {
    const { settings, history, host } = this.services;
    this.seconds++;
    const replicas = this.replicas();
    if (feeds && replicas.length > 0 && this.seconds % settings.number('repl-ping-replica-period') === 0) {
      this.feedBytes(PING, 'primary');
    }
    for (const link of replicas) {
      if (link.state === 'waitStart' || (link.state === 'waitEnd' && this.services.saver.activeKind === 'disk')) {
        link.client.connection.write(NEWLINE);
      }
    }
    this.dropSilent(replicas);
    this.fullSync.startDue();
    this.fullSync.removeFile();
    this.fullSync.awaited.cron();
    this.countGoodReplicas();
    const ttl = settings.number('repl-backlog-ttl');
    if (
      feeds &&
      replicas.length === 0 &&
      history.backlog !== null &&
      ttl > 0 &&
      this.unixSeconds() - this.withoutReplicasSince > ttl
    ) {
      const parent = history.id;
      const parentOffset = history.position;
      history.newId();
      history.backlog = null;
      this.noteHistory('backlogExpired', parent, parentOffset);
      mark(host, 'backlogExpired');
      host.log('notice', `Replication backlog freed after ${ttl} seconds without connected replicas.`);
    }
  }

  /** Called on promotion. Forces a SELECT in the stream, and restarts the `repl-backlog-ttl` timer. */
  becamePrimary(): void {
    this.streamDatabase = -1;
    this.withoutReplicasSince = this.unixSeconds();
  }

  /** Emits the instrumentation event for a change of this node's dataset or replication history. */
  noteHistory(
    reason: HistoryReason,
    parent: Bytes | null,
    parentOffset: number,
    because: readonly CauseId[] = [],
  ): void {
    const { history, host, keyspace } = this.services;
    const { isEmptied } = history;
    host.note({
      kind: 'history',
      reason,
      id: isEmptied ? NO_ID : history.id,
      offset: isEmptied ? replOffset(0) : history.position,
      parent,
      parentOffset: replOffset(parentOffset),
      digestLo: keyspace.digestLo,
      digestHi: keyspace.digestHi,
      because,
    });
  }

  replicaName(link: ReplicaLink): Bytes {
    const port = link.listeningPort === 0 ? link.client.connection.remotePort : link.listeningPort;
    return concat(linkAddress(link), bytes(`:${port}`));
  }

  private linkOf(client: Client): ReplicaLink {
    let link = this.links.get(client);
    if (link === undefined) {
      link = newReplicaLink(client, this.services.host.cause());
      this.links.set(client, link);
    }
    return link;
  }

  private tryPartial(link: ReplicaLink, id: Bytes, wanted: number): boolean {
    const { history, host, bugs } = this.services;
    const isSecond = id === history.secondId;
    this.trimBacklog();
    let missing = history.continuation(id, wanted);
    if (
      missing === null &&
      history.backlog !== null &&
      bugs.partialSyncFromAnyHistory &&
      wanted > history.backlog.start &&
      wanted - 1 <= history.backlog.end
    )
      missing = history.backlog.read(wanted - 1);
    if (missing === null && bugs.partialSyncBeyondFork && isSecond && history.backlog !== null) {
      missing = history.backlog.read(Math.max(history.backlog.start, Math.min(wanted - 1, history.backlog.end)));
    }
    if (missing === null) return false;
    enter(link, 'online');
    link.ackUnixSeconds = this.unixSeconds();
    const answer = link.capaPsync2 ? `+CONTINUE ${history.id}\r\n` : '+CONTINUE\r\n';
    link.client.push(bytes(answer));
    link.client.push(missing);
    this.counters.partialOk++;
    // This PSYNC belongs to a dual-channel full sync, whose instrumentation event was already emitted.
    if (this.fullSync.awaited.take(link.channelId)) {
      enter(link, 'sendBoth');
      link.snapshotOffset = wanted - 1;
      // Reinsert the link, so that INFO lists it after the snapshot's connection.
      this.links.delete(link.client);
      this.links.set(link.client, link);
      return true;
    }
    this.countGoodReplicas();
    if (isSecond) mark(host, 'secondReplicationIdUsed');
    host.note({
      kind: 'replica',
      event: 'partial-sync',
      replica: this.replicaName(link),
      offset: replOffset(wanted - 1),
      detail: isSecond ? 'second ID' : 'current ID',
      because: [],
    });
    host.log(
      'notice',
      `Partial resynchronization request from ${this.replicaName(link)} accepted. ` +
        `Sending ${sizeOf(missing, link.client.hasBallast)} bytes of backlog starting from offset ${wanted}.`,
    );
    return true;
  }

  private refusal(id: Bytes, wanted: number, name: Bytes): Refusal {
    const { history, host } = this.services;
    const refused = (reason: string): Refusal => ({
      reason,
      sentence: `Partial resynchronization not accepted: ${reason}`,
    });
    if (id === history.secondId && wanted > history.secondOffset) {
      mark(host, 'replicaAheadOfFork');
      return refused(`Requested offset for second ID was ${wanted}, but I can reply up to ${history.secondOffset}`);
    }
    if (id === history.id || id === history.secondId) {
      mark(host, 'backlogTooShort');
      const reason = `lack of backlog (Replica request was: ${wanted})`;
      return { reason, sentence: `Unable to partial resync with replica ${name} for ${reason}.` };
    }
    return refused(
      `Replication ID mismatch (Replica asked for '${id}', my replication IDs are '${history.id}' and ` +
        `'${history.secondId}')`,
    );
  }

  private startHistory(): void {
    const { history, host } = this.services;
    const parent = history.id;
    const parentOffset = history.position;
    history.newId();
    history.createBacklog();
    this.noteHistory('newBacklog', parent, parentOffset);
    host.log(
      'notice',
      `Replication backlog created, my new replication IDs are '${history.id}' and '${history.secondId}'`,
    );
  }

  /** Handles REPLCONF ACK. `onDisk` is the fsynced offset (FACK), which replicas send since Redis 7.2. */
  private acknowledge(link: ReplicaLink, value: Bytes, onDisk: Bytes = EMPTY): Reply {
    if (link.client.kind !== 'replica') return NO_REPLY;
    const offset = Number(value);
    if (!/^[0-9]{1,15}$/.test(value)) return NO_REPLY;
    if (offset > link.ackOffset) link.ackOffset = offset;
    if (/^[0-9]{1,15}$/.test(onDisk)) link.diskOffset = Math.max(link.diskOffset, Number(onDisk));
    link.ackCause = this.services.host.cause();
    this.acknowledged = true;
    if (link.state === 'sendBoth') {
      this.fullSync.onLoadedOverRdbChannel(link);
      this.countGoodReplicas();
    }
    if (link.startStreamOnAck && link.state === 'online') {
      this.fullSync.startStream(link);
      this.countGoodReplicas();
    }
    return NO_REPLY;
  }

  /**
   * Disconnects replicas that have not acknowledged for `repl-timeout`, and those that have accepted nothing of a
   * diskless snapshot for that long, because the child cannot end before they do. A replica that is only slow is left
   * alone.
   */
  private dropSilent(replicas: readonly ReplicaLink[]): void {
    const timeout = this.services.settings.number('repl-timeout');
    const now = this.unixSeconds();
    for (const link of replicas) {
      assert(link.client.kind === 'replica', 'only replicas get past the handshake');
      const isOnline = link.state === 'online';
      if (isOnline && link.isOldSync) continue;
      if (!isOnline && !(link.state === 'waitEnd' && this.services.saver.activeKind === 'socket')) continue;
      const since = isOnline ? link.ackUnixSeconds : link.fullSinceUnixSeconds;
      if (since === 0 || now - since <= timeout) continue;
      const kind = isOnline ? 'streaming' : 'full';
      this.services.host.log('warning', `Disconnecting timedout replica (${kind} sync): ${this.replicaName(link)}`);
      mark(this.services.host, 'replicaTimedOut');
      this.services.drop(link.client, 'replica timed out');
    }
  }

  private unixSeconds(): number {
    return Math.floor(this.services.host.wallMs() / 1000);
  }
}
