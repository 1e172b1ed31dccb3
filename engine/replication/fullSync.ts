/**
 * Full synchronisation, the primary's side: which replicas wait for a snapshot, when the child starts, how its bytes
 * are sent. The snapshot is sent without a file if all waiting replicas understand `$EOF:` and the configuration allows
 * it, or if only parts of the data are wanted. Clients that want nothing but the snapshot, such as redis-cli, are
 * disconnected after it.
 * Source: replication.c of Redis 7.0 (syncCommand, startBgsaveForReplication, updateSlavesWaitingBgsave,
 * rdbPipeReadHandler).
 */
import { upToOneGrain } from '../core/ballast.ts';
import { type Bytes, EMPTY, bytes, toHex } from '../core/bytes.ts';
import { mark } from '../core/marks.ts';
import { replOffset } from '../core/units.ts';
import type { Client } from '../commands/client.ts';
import type { SnapshotParts } from '../persistence/rdbFormat.ts';
import { signatureFor } from '../versions.ts';
import { AwaitedPsyncs } from './awaitedPsyncs.ts';
import { type ReplicaLink, linkAddress, wantSameSnapshot, enter } from './replicaLink.ts';
import type { ReplicationServices } from './services.ts';
import { removeSyncFile } from './syncFile.ts';

const EOF_MARK_LENGTH = 40;
/** The number of bytes of a snapshot file to send in one write. */
const FILE_CHUNK_BYTES = 65536;

export class FullSync {
  readonly awaited: AwaitedPsyncs;
  private readonly services: ReplicationServices;
  private readonly links: ReadonlyMap<Client, ReplicaLink>;
  private readonly started: () => void;
  private readonly cameOnline: () => void;
  /** The replicas whose send buffers are full, which blocks the running child's output. */
  private readonly blocked: Set<Client> = new Set();
  /** Whether a snapshot file was written for replicas while `rdb-del-sync-files` was on. */
  private hasSyncFile = false;

  constructor(
    services: ReplicationServices,
    links: ReadonlyMap<Client, ReplicaLink>,
    started: () => void,
    cameOnline: () => void,
  ) {
    this.services = services;
    this.awaited = new AwaitedPsyncs(services);
    this.links = links;
    this.started = started;
    this.cameOnline = cameOnline;
  }

  /** Arranges a snapshot for a replica: it joins the running save to disk, starts a new save, or waits for the cron. */
  arrangeSnapshot(link: ReplicaLink): void {
    const { saver, settings, history } = this.services;
    if (saver.activeKind === 'disk') {
      // A normal replica cannot copy an RDB-only client's buffer, which lacks the writes since the save began.
      const peer = this.inState('waitEnd').find(
        (other) =>
          other.client !== link.client && wantSameSnapshot(other, link) && (!other.isRdbOnly || link.isRdbOnly),
      );
      if (peer !== undefined) {
        if (!link.isRdbOnly) {
          link.client.output = [...peer.client.output];
          link.client.outputBytes = peer.client.outputBytes;
          link.client.outputMemory.add(peer.client.outputBytes);
        }
        this.announce(link, peer.snapshotOffset);
        mark(this.services.host, 'snapshotShared');
      }
      return;
    }
    if (saver.isBusy) return;
    if (settings.flag('repl-diskless-sync') && link.capaEof && settings.number('repl-diskless-sync-delay') > 0) return;
    this.start(history.offset, link);
  }

  /**
   * Starts a snapshot if a replica has waited for `repl-diskless-sync-delay`. Called every second and on child exit.
   */
  startDue(): void {
    const { saver, settings, host } = this.services;
    if (saver.activeKind !== null) return;
    const [first] = this.inState('waitStart');
    if (first === undefined) return;
    const waiting = this.waitingFor(first);
    let idleSeconds = 0;
    for (const link of waiting) {
      const idle = Math.floor(host.wallMs() / 1000) - Math.floor(link.client.lastInteractionMs / 1000);
      idleSeconds = Math.max(idleSeconds, idle);
    }
    const enough = settings.number('repl-diskless-sync-max-replicas');
    if (
      !settings.flag('repl-diskless-sync') ||
      idleSeconds >= settings.number('repl-diskless-sync-delay') ||
      (enough > 0 && waiting.length >= enough)
    ) {
      this.start(this.services.history.offset, first);
    }
  }

  /** Removes the RDB file that was written for replicas once none needs it. Called once a second. */
  removeFile(): void {
    if (!this.services.settings.flag('rdb-del-sync-files')) this.hasSyncFile = false;
    const isNeeded = [...this.links.values()].some(({ state }) => state !== 'handshake' && state !== 'online');
    if (!this.hasSyncFile || isNeeded) return;
    const reason = 'Removing the RDB file used to feed replicas in a persistence-less instance';
    if (removeSyncFile(this.services, reason)) this.hasSyncFile = false;
  }

  /**
   * Called when a replica disconnects. Kills the running child if no other replica needs it, unless it writes a file
   * and `save` is configured.
   */
  removed({ state }: ReplicaLink): void {
    const { saver, host, settings } = this.services;
    const wasBlocked = this.blocked.size > 0;
    for (const client of [...this.blocked]) if (!this.links.has(client)) this.blocked.delete(client);
    if (wasBlocked && this.blocked.size === 0) saver.child?.resume();
    if (this.inState('waitEnd').length > 0) return;
    if (saver.activeKind === 'socket') {
      host.log('notice', 'Diskless rdb transfer, last replica dropped, killing fork child.');
      saver.kill();
    } else if (state === 'waitEnd' && settings.text('save') === EMPTY) saver.abandon('disk');
  }

  /** Starts sending the stream when the first ACK after a diskless snapshot arrives. */
  startStream(link: ReplicaLink): void {
    link.startStreamOnAck = false;
    link.client.held = false;
    this.cameOnline();
    link.client.flush();
    this.online(link);
  }

  /** Starts a child for all replicas that want the same snapshot as `first`. Others wait until it is done. */
  private start(offset: number, first: ReplicaLink): void {
    const { saver, settings } = this.services;
    const { parts } = first;
    const waiting = this.waitingFor(first);
    // A snapshot file must be complete, so a filtered snapshot has to be diskless.
    const mayUseFile = parts.hasKeys && parts.hasFunctions && !first.isDualChannel;
    const diskless = (settings.flag('repl-diskless-sync') || !mayUseFile) && waiting.every((link) => link.capaEof);
    for (const link of waiting) this.announce(link, offset);
    this.started();
    const signature = signatureFor(
      settings.version,
      waiting.map(({ version }) => version),
    );
    if (diskless) this.startDiskless(parts, signature);
    else {
      this.hasSyncFile = settings.flag('rdb-del-sync-files');
      saver.saveToFile((ok) => this.fileDone(ok), signature);
    }
  }

  private waitingFor(first: ReplicaLink): ReplicaLink[] {
    return this.inState('waitStart').filter((link) => wantSameSnapshot(link, first));
  }

  /** Sends FULLRESYNC. From now on the stream is buffered for this replica. */
  private announce(link: ReplicaLink, offset: number): void {
    const { history, host } = this.services;
    enter(link, 'waitEnd');
    link.snapshotOffset = offset;
    link.ackUnixSeconds = Math.floor(host.wallMs() / 1000);
    link.client.held = true;
    if (link.mainId !== null) this.startMainChannelStream(link.mainId, offset);
    if (link.isDualChannel) {
      this.awaited.add(link.client, offset);
      link.client.connection.write(bytes(`$ENDOFF:${offset} ${history.id} 0 ${link.client.id}\r\n`));
    } else if (!link.isOldSync) link.client.connection.write(bytes(`+FULLRESYNC ${history.id} ${offset}\r\n`));
    host.note({
      kind: 'replica',
      event: 'full-sync',
      replica: linkAddress(link),
      offset: replOffset(offset),
      detail: '',
      because: [],
    });
  }

  /** Starts streaming from `offset` on the replica's main connection, while its RDB channel receives the snapshot. */
  private startMainChannelStream(mainId: number, offset: number): void {
    const main = this.inState('waitChannel').find(({ client }) => client.id === mainId);
    if (main === undefined) return;
    enter(main, 'sendBoth');
    main.snapshotOffset = offset;
    main.ackUnixSeconds = Math.floor(this.services.host.wallMs() / 1000);
  }

  /** Called on the first ACK from a replica that received the stream while loading. Marks the replica online. */
  onLoadedOverRdbChannel(link: ReplicaLink): void {
    enter(link, 'online');
    this.cameOnline();
    this.online(link);
  }

  private startDiskless(parts: SnapshotParts, signature: string): void {
    const { saver, host } = this.services;
    const endMark = toHex(host.entropy(EOF_MARK_LENGTH / 2));
    mark(host, 'disklessSyncSent');
    for (const link of this.inState('waitEnd')) link.client.connection.write(bytes(`$EOF:${endMark}\r\n`));
    saver.saveToSockets(
      parts,
      signature,
      (chunk) => {
        for (const link of this.inState('waitEnd')) {
          if (link.client.connection.write(chunk)) continue;
          this.blocked.add(link.client);
          link.fullSinceUnixSeconds = Math.floor(host.wallMs() / 1000);
        }
        if (this.blocked.size > 0) saver.child?.pause();
      },
      (ok) => this.disklessDone(ok, endMark),
    );
  }

  /** Called when a replica's connection becomes writable. The child resumes once no connection is blocked. */
  onWritable(client: Client): void {
    if (this.blocked.delete(client) && this.blocked.size === 0) this.services.saver.child?.resume();
    const link = this.links.get(client);
    if (link === undefined) return;
    link.fullSinceUnixSeconds = 0;
    if (link.state === 'sendFile') this.sendFile(link);
  }

  private disklessDone(ok: boolean, endMark: Bytes): void {
    this.blocked.clear();
    const { host } = this.services;
    const readers = this.inState('waitEnd');
    if (ok) {
      host.log('notice', `Diskless rdb transfer, done reading from pipe, ${readers.length} replicas still up.`);
    }
    for (const link of readers) {
      if (!ok) {
        this.services.drop(link.client, 'snapshot failed');
        continue;
      }
      link.client.connection.write(endMark);
      if (this.dropIfRdbOnly(link)) continue;
      enter(link, 'online');
      link.startStreamOnAck = true;
      link.ackUnixSeconds = Math.floor(host.wallMs() / 1000);
      this.cameOnline();
    }
  }

  private fileDone(ok: boolean): void {
    const { host, settings } = this.services;
    for (const link of this.inState('waitEnd')) {
      if (!ok) {
        this.services.drop(link.client, 'snapshot failed');
        continue;
      }
      link.file = host.files.open(settings.text('dbfilename'), 'read');
      link.fileSent = 0;
      enter(link, 'sendFile');
      link.client.connection.write(bytes(`$${link.file.size()}\r\n`));
      this.sendFile(link);
    }
  }

  private sendFile(link: ReplicaLink): void {
    const file = link.file;
    if (file === null) return;
    const size = file.size();
    while (link.fileSent < size) {
      const chunk = upToOneGrain(file.read(link.fileSent, FILE_CHUNK_BYTES));
      link.fileSent += chunk.length;
      if (!link.client.connection.write(chunk) && link.fileSent < size) return;
    }
    file.close();
    link.file = null;
    if (this.dropIfRdbOnly(link)) return;
    enter(link, 'online');
    link.client.held = false;
    link.ackUnixSeconds = Math.floor(this.services.host.wallMs() / 1000);
    link.client.flush();
    this.online(link);
  }

  /** Disconnects a client that wanted only the snapshot. Returns whether it did. */
  private dropIfRdbOnly(link: ReplicaLink): boolean {
    if (!link.isRdbOnly) return false;
    this.services.host.log(
      'notice',
      `RDB transfer completed, rdb only replica (${linkAddress(link)}:${link.listeningPort}) should be disconnected asap`,
    );
    this.services.drop(link.client, 'it has the snapshot that it wanted');
    return true;
  }

  private online(link: ReplicaLink): void {
    const { host } = this.services;
    host.log('notice', `Synchronization with replica ${linkAddress(link)}:${link.listeningPort} succeeded`);
    host.note({
      kind: 'replica',
      event: 'online',
      replica: linkAddress(link),
      offset: replOffset(link.snapshotOffset),
      detail: '',
      because: [link.ackCause],
    });
  }

  private inState(state: ReplicaLink['state']): ReplicaLink[] {
    return [...this.links.values()].filter((link) => link.state === state);
  }
}
