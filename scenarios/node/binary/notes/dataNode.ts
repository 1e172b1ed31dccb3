/** Derives a real data node's instrumentation events from its log, connections, files and replication position. */
import { mark } from '../../../../engine/core/marks.ts';
import {
  type Bytes,
  type Connection,
  type Directive,
  type Host,
  type LoggedNote,
  type ReplicaNote,
  type Reply,
  Status,
  type Role,
  type SyncState,
  bytes,
  keySlot,
  replOffset,
} from '../../../../engine/index.ts';
import { parseMemory } from '../../../../engine/server/config/configValues.ts';
import type { SimDirectory } from '../../../../sim/world/disk/simDirectory.ts';
import { inDataDirectory } from '../kernel/files.ts';
import type { Task } from '../kernel/task.ts';
import type { ConnectionObserver, KernelObserver, Position } from '../kernel/kernelObserver.ts';
import { ClusterNode } from './clusterNode.ts';
import { History } from './history.ts';
import type { LogLine } from '../../../../engine/core/logLine.ts';
import { type LogMessageHandlers, dispatchLogMessage } from '../../../../sim/world/events/logMessages.ts';
import { Migrations } from './migrations.ts';
import { Requests } from './requests.ts';
import { type Contents, Storage } from './storage.ts';
import { Writes } from './writes.ts';

export interface DataNodeStart {
  readonly directory: SimDirectory;
  readonly contents: Contents;
  /** All keys that have been written in the run. */
  readonly keys: Set<Bytes>;
  readonly directives: readonly Directive[];
}

/** Returns a function that looks up the last value of a directive, in lower case. */
export const settingIn =
  (directives: readonly Directive[]) =>
  (name: string): string | undefined =>
    directives.findLast((directive) => directive.name === name)?.values[0]?.toLowerCase();

const FULL_RESYNC = /\+FULLRESYNC ([0-9a-f]{40}) (\d+)\r\n$/;
const HANDSHAKE_BYTES_MAX = 512;
const SUSPENDS = 'no-appendfsync-on-rewrite';

const WRONG_FORMAT = "Can't handle RDB format";

export class DataNode implements KernelObserver {
  private readonly host: Host;
  private readonly history: History;
  private readonly writes: Writes;
  private readonly migrations: Migrations;
  private readonly storage: Storage;
  private readonly cluster: ClusterNode | null;
  private readonly rules: LogMessageHandlers;
  private readonly port: number;
  /** The hard and soft limit of a replica's output buffer. */
  private readonly bufferLimits: readonly string[];
  /** The node's last reported role, with the `host:port` of its primary. */
  private role: readonly [Role, string | null] | null = null;
  private link: SyncState = 'none';
  private lastMessage = '';
  /** The number of replicas' sync requests that this node has not yet granted or dropped. */
  private pendingSyncRequests = 0;
  private isValkey = false;
  /** Whether the node has flushed its data to load a snapshot, in this iteration of the event loop. */
  private isFlushed = false;
  /** The log lines still expected before a dual-channel sync is complete. Their order differs between versions. */
  private readonly awaited: Set<'loaded' | 'streamed'> = new Set();
  /** Replicas whose next PSYNC is a part of their dual-channel sync. */
  private readonly onChannel: Set<string> = new Set();

  constructor(host: Host, { directory, contents, keys, directives }: DataNodeStart) {
    const setting = settingIn(directives);
    const policy = (setting('appendfsync') ?? 'everysec') as LoggedNote['policy'];
    this.host = host;
    this.bufferLimits = directives
      .findLast(
        ({ name, values: [kind] }) => name === 'client-output-buffer-limit' && /^(?:replica|slave)$/i.test(kind ?? ''),
      )
      ?.values.slice(1) ?? ['256mb', '64mb'];
    // `port` may be missing, because a power loss can leave a rewritten configuration file empty.
    this.port = Number(setting('port') ?? 6379);
    this.history = new History(host);
    this.writes = new Writes(host, this.history, keys);
    this.migrations = new Migrations(host, this.history);
    this.storage = new Storage(host, this.history, directory, contents, policy);
    this.storage.isAofOn = setting('appendonly') === 'yes';
    this.storage.suspends = setting(SUSPENDS) === 'yes';
    const nodesFile = inDataDirectory(
      directives.findLast(({ name }) => name === 'cluster-config-file')?.values[0] ?? 'nodes.conf',
    );
    const onClaimed = (slots: ReadonlySet<number>): void =>
      this.migrations.dropped([...keys].filter((key) => slots.has(keySlot(key))));
    this.cluster = setting('cluster-enabled') === 'yes' ? new ClusterNode(host, directory, nodesFile, onClaimed) : null;
    this.rules = { ...this.replicaRules(), ...this.primaryRules(), ...this.cluster?.rules };
  }

  logged({ role, message }: LogLine): void {
    if (role === 'C') return;
    if (role !== '') this.history.role = role === 'M' ? 'primary' : 'replica';
    dispatchLogMessage(this.rules, message);
    this.cluster?.logged(message, this.history.place !== null);
    // Keep the RDB format error as the last message, because the next line only reports that loading failed.
    if (!(this.lastMessage.startsWith(WRONG_FORMAT) && message.startsWith('Failed trying to load')))
      this.lastMessage = message;
  }

  phase(): 'loading' | 'serving' {
    return this.history.place === null ? 'loading' : 'serving';
  }

  hasChild(): boolean {
    return this.storage.child?.status === null;
  }

  importingSlots(): readonly number[] {
    return this.cluster?.importing ?? [];
  }

  migratingSlots(): readonly number[] {
    return this.cluster?.migrating ?? [];
  }

  calling(): void {
    this.writes.calling();
  }

  idle(): void {
    this.writes.idle();
    this.migrations.finished();
    // Do not report a new replication ID or dataset midway through a dual-channel sync. At that point the snapshot is
    // loaded, but the replication ID is still the old one.
    if (this.awaited.size === 0 || this.awaited.has('loaded')) {
      if (this.isFlushed) this.history.changed('emptied');
      this.isFlushed = false;
      this.history.settle();
    }
    this.cluster?.idle();
  }

  moved(position: Position): void {
    this.history.moved(position);
    this.migrations.finished();
  }

  connected(connection: Connection, isAccepted: boolean): ConnectionObserver | null {
    if (!isAccepted) return this.outgoing(connection);
    if (connection.localPort !== this.port) return this.cluster?.busObserver() ?? null;
    const writes = this.writes.listenerFor(connection);
    return new Requests({
      received: (request) => {
        writes.received(request);
        if (request.name === 'migrate')
          this.migrations.isCopying = request.argv.slice(6).some((word) => /^copy$/i.test(word));
        if (request.name === 'cluster') this.cluster?.commanded(request.argv);
      },
      answered: (request, reply) => {
        writes.answered(request, reply);
        if (request.name === 'migrate') this.migrations.finished();
        if (request.name === 'config' && statusOf(reply) === 'OK') this.configured(request.argv);
        const [, offset] = (request.name === 'psync' && /^FULLRESYNC \S+ (\d+)/.exec(statusOf(reply))) || [];
        if (offset !== undefined) this.noteReplica('full-sync', connection.remoteAddress, '', Number(offset));
      },
    });
  }

  /** Follows the persistence settings of a CONFIG command that the server has accepted. */
  private configured(argv: readonly Bytes[]): void {
    const [, subcommand, ...pairs] = argv.map((word) => word.toLowerCase());
    if (subcommand !== 'set') return;
    for (let index = 0; index < pairs.length; index += 2) {
      const [name, value] = [pairs[index], pairs[index + 1]];
      if (name === 'appendfsync') this.storage.policy = value as LoggedNote['policy'];
      if (name === SUSPENDS) this.storage.suspends = value === 'yes';
      if (name === 'appendonly' && value === 'no') this.storage.stopped();
      if (name === 'appendonly' && value === 'yes') this.storage.isAofOn = true;
    }
  }

  forked(child: Task): void {
    this.storage.forked(child);
  }

  opened(path: Bytes, isForWriting: boolean): void {
    if (!isForWriting && this.history.place === null) this.storage.opened(path);
  }

  readFrom(path: Bytes, chunk: Bytes): void {
    this.storage.readFrom(path, chunk);
  }

  appended(path: Bytes, chunk: Bytes, task: Task, hasFailed: boolean): void {
    if (task.parent === null && !path.startsWith('temp-')) this.writes.appending(chunk);
    const streamed = this.storage.appended(path, chunk, task, hasFailed, () => this.writes.endsIn(chunk));
    if (streamed !== null) this.writes.logged(chunk, streamed);
    this.cluster?.changed(path);
  }

  syncing(path: Bytes): ((hasFailed: boolean) => void) | null {
    return this.storage.syncing(path);
  }

  renamed(from: Bytes, to: Bytes): void {
    this.storage.renamed(from, to);
    this.cluster?.changed(to);
  }

  /** Observes an outgoing connection. The server's first write shows whether it is for MIGRATE or the cluster bus. */
  private outgoing(connection: Connection): ConnectionObserver {
    let observer: ConnectionObserver | null | undefined;
    let replies = '';
    return {
      read: (chunk) => {
        // Parse +FULLRESYNC from the wire, because Redis 8 does not log it when it arrives on the RDB channel.
        if (replies.length < HANDSHAKE_BYTES_MAX) {
          replies += chunk;
          const [, id, offset] = FULL_RESYNC.exec(replies) ?? [];
          if (id !== undefined) this.storage.announced = { id: bytes(id), offset: Number(offset) };
          if (id !== undefined && this.link === 'handshake') this.noteLink('transfer', '');
        }
        observer?.read(chunk);
      },
      wrote: (chunk) => {
        if (observer === undefined)
          observer = chunk.startsWith('*')
            ? this.migrations.observerFor(connection, chunk)
            : (this.cluster?.busObserver() ?? null);
        observer?.wrote(chunk);
      },
    };
  }

  private replicaRules(): LogMessageHandlers {
    const { history, storage } = this;
    const synced = (reason: 'full-sync' | 'partial-sync') => (): void => {
      this.isFlushed = false;
      history.changed(reason);
      this.noteLink('connected', reason === 'full-sync' ? 'full sync' : 'partial resync');
    };
    const finished = (part: 'loaded' | 'streamed'): void => {
      this.awaited.delete(part);
      if (this.awaited.size === 0) synced('full-sync')();
    };
    return {
      ready: () => this.ready(),
      connecting: (primary) => this.connecting(primary),
      handshake: () => this.noteLink('handshake', ''),
      fullSync: (id, offset) => {
        storage.announced = { id: bytes(id), offset: Number(offset) };
        this.noteLink('transfer', '');
      },
      flushing: () => (this.isFlushed = true),
      version: (product) => (this.isValkey = product === 'Valkey'),
      // Track a dual-channel sync only for Valkey. Redis logs the same line, but its sync ends like any full sync.
      channelSync: () => {
        if (!this.isValkey) return;
        this.awaited.add('loaded').add('streamed');
        this.noteLink('transfer', '');
      },
      channelJoined: (id, next) => (storage.announced = { id: bytes(id), offset: Number(next) - 1 }),
      channelStreamed: () => finished('streamed'),
      fullSyncDone: () => finished('loaded'),
      resumed: () => {
        if (this.awaited.size === 0) synced('partial-sync')();
      },
      linkLost: (text) => this.noteLink('connect', text),
      branched: () => {
        history.changed('promotion');
        this.noteRole('primary', null);
        this.noteLink('none', '');
      },
    };
  }

  private primaryRules(): LogMessageHandlers {
    const { history, host } = this;
    const replica =
      (event: ReplicaNote['event']) =>
      (name: string, detail: string = ''): void =>
        this.noteReplica(event, name, detail, history.place?.offset ?? 0);
    return {
      backlogCreated: () => history.changed('newBacklog'),
      backlogFreed: () => history.changed('backlogExpired'),
      channelOffered: (name, offset) => {
        this.onChannel.add(name);
        this.noteReplica('full-sync', name, '', Number(offset));
      },
      resumeAccepted: (name) => {
        if (!this.onChannel.delete(name)) replica('partial-sync')(name);
      },
      backlogLacking: replica('partial-refused'),
      resumeRefused: (reason) => replica('partial-refused')('', reason),
      replicaOnline: replica('online'),
      replicaAsks: () => this.pendingSyncRequests++,
      // The log line does not identify the connection, so the lost replica may still have been waiting for its sync.
      replicaLost: (name) => replica('dropped')(name, this.pendingSyncRequests > 0 ? 'possiblyWaiting' : ''),
      handedOver: () => mark(host, 'failoverHandedOver'),
      overflowed: (held) => this.overflowed(Number(held)),
      crashed: (reason) => host.obstacle?.({ kind: 'crashed', reason }),
      fatal: (reason) => {
        if (reason.startsWith('Bad file format')) host.obstacle?.({ kind: 'crashed', reason });
        else if (this.lastMessage.startsWith(WRONG_FORMAT))
          host.obstacle?.({ kind: 'crashed', reason: this.lastMessage });
      },
      aofTailRefused: () => mark(host, 'aofTailRefused'),
    };
  }

  /**
   * Reports that a replica's output buffer overflowed at `held` bytes. The log does not state the limit, so it is taken
   * from the configuration. Reports nothing if `held` is below the configured limits.
   */
  private overflowed(held: number): void {
    const [hard = 0, soft = 0] = this.bufferLimits.map((word) => parseMemory(bytes(word)) ?? 0);
    const limitBytes = hard > 0 && held >= hard ? hard : soft;
    if (limitBytes > 0 && held >= limitBytes) this.host.obstacle?.({ kind: 'overflowed', bytes: held, limitBytes });
  }

  private ready(): void {
    if (this.history.place !== null) return;
    this.history.started(this.storage.loaded?.() ?? null);
    // A replica's role is reported a moment later, when it connects and logs its primary's address.
    if (this.history.role === 'primary') this.noteRole('primary', null);
    this.cluster?.read();
  }

  /**
   * Reports an attempt to connect to a primary. If the primary is the same as before, the previous attempt has failed,
   * and the last log message is reported as the reason.
   */
  private connecting(primary: string): void {
    const isSame = this.role?.[1] === primary;
    this.awaited.clear();
    this.noteRole('replica', primary);
    this.noteLink('connect', isSame ? this.lastMessage : 'REPLICAOF');
    this.noteLink('connecting', '');
  }

  private noteRole(role: Role, primary: string | null): void {
    if (this.role?.[0] === role && this.role[1] === primary) return;
    this.role = [role, primary];
    this.host.note({ kind: 'role', role, primary: primary === null ? null : bytes(primary), because: [] });
  }

  private noteLink(state: SyncState, detail: string): void {
    if (state !== this.link) this.host.note({ kind: 'sync', state, detail, because: [] });
    this.link = state;
  }

  private noteReplica(event: ReplicaNote['event'], replica: string, detail: string, offset: number): void {
    if (event !== 'online' && event !== 'partial-refused')
      this.pendingSyncRequests = Math.max(0, this.pendingSyncRequests - 1);
    this.host.note({
      kind: 'replica',
      event,
      replica: bytes(replica),
      offset: replOffset(offset),
      detail,
      because: [],
    });
  }
}

const statusOf = (reply: Reply): string => (reply instanceof Status ? reply.text : '');
