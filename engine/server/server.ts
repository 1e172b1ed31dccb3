/**
 * A data node: creates its components and connects them. All activity starts in host callbacks: a request
 * (`dispatch.ts`), the end of an event-loop turn (`turnEnd.ts`) or a timer (`cron.ts`).
 * Source: server.c of Redis 7.0 (initServer).
 */
import type { Host, LogLevel } from '../host.ts';
import { type Bytes, EMPTY, bytes } from '../core/bytes.ts';
import { mark } from '../core/marks.ts';
import { Random } from '../core/random.ts';
import type { Client } from '../commands/client.ts';
import { PubSub } from '../commands/pubsub/pubsub.ts';
import type { Database } from '../keyspace/database.ts';
import { Keyspace } from '../keyspace/keyspace.ts';
import { type DataPreview, previewOf } from '../keyspace/preview.ts';
import { type SnapshotPosition, SnapshotSaver } from '../persistence/snapshotSaver.ts';
import { error } from '../protocol/reply.ts';
import { ReplicationHistory } from '../replication/history.ts';
import { Failover } from '../replication/failover.ts';
import { PrimarySide } from '../replication/primarySide.ts';
import { ReplicaSide } from '../replication/replicaSide.ts';
import { NO_BUGS, type PlantedBugs, type ReplicationServices } from '../replication/services.ts';
import { versionOf } from '../versions.ts';
import { Config } from './config/config.ts';
import type { Directive } from './config/configFile.ts';
import { Eviction } from './memory/eviction.ts';
import { Cron } from './cron.ts';
import { Dispatch } from './dispatch.ts';
import { ExpiringKeys } from './expiringKeys.ts';
import { FlushTiming } from './persistence/flushTiming.ts';
import { FileReplay } from './persistence/fileReplay.ts';
import { Persistence } from './persistence/persistence.ts';
import { Scripting } from './scripts/scripting.ts';
import { serverCommands } from './serverCommands.ts';
import type { DataServerHandle } from './serverHandle.ts';
import type { ServerComponents } from './serverComponents.ts';
import { describeClient } from './state/clientDescription.ts';
import { ServerState } from './state/serverState.ts';
import { shutdownOptions } from './persistence/shutdownOptions.ts';
import { Shutdown } from './shutdown.ts';
import { BlockedClients } from './clients/blockedClients.ts';
import { HeldHost } from './cluster/heldHost.ts';
import { HeldRead } from './heldRead.ts';
import { bindKeyEventSetting, bindKeyspaceSettings } from './config/keyspaceSettings.ts';
import { ListeningSockets } from './clients/listeningSockets.ts';
import { bindProcessTitle, bindWorkingDirectory, logStart, startAccess } from './startup.ts';
import { Migrations } from './cluster/migrate.ts';
import type { SlotMigrations } from '../cluster/migration/slotMigrations.ts';
import { keySlot } from '../cluster/slots.ts';
import { ClusterMode } from './cluster/clusterMode.ts';
import { slotMigrationsOf } from './cluster/slotMigrationServices.ts';
import { ThroughputMeter } from './observe/machineInfo.ts';
import { MemoryUse } from './memory/memoryUse.ts';
import { Networking } from './clients/networking.ts';
import { Observation } from './observe/observation.ts';
import { Pause } from './clients/pause.ts';
import { Tracking } from './clients/tracking.ts';
import { TurnEnd } from './turnEnd.ts';
import type { ServerOptions } from './serverOptions.ts';
import { Watches } from './clients/transactions.ts';
import { type ServerStatus, statusOf } from './observe/status.ts';
import { type KeyExpiry, keyExpiryOf } from '../keyspace/keyExpiry.ts';

const RUN_ID_LENGTH = 40;
const ENTROPY_BYTES = 12;
const HDEL = bytes('HDEL');

/** Starts a server on a host. Throws `ConfigError` for an invalid directive. */
export const startServer = (
  host: Host,
  directives: readonly Directive[],
  options: ServerOptions = {},
): DataServerHandle => {
  const config = new Config(undefined, versionOf(options.version));
  config.load(directives);
  const server = new Server(new HeldHost(host), config, options);
  server.start();
  return server;
};

class Server implements DataServerHandle {
  private readonly host: HeldHost;
  private readonly config: Config;
  private readonly keyspace: Keyspace;
  private readonly state: ServerState;
  private readonly watches: Watches = new Watches();
  private readonly pubsub: PubSub = new PubSub();
  private readonly dispatch: Dispatch;
  private readonly primarySide: PrimarySide;
  private readonly replicaSide: ReplicaSide;
  private readonly persistence: Persistence;
  private readonly ending: Shutdown;
  private readonly pause: Pause = new Pause();
  private readonly blocked: BlockedClients;
  private readonly failover: Failover;
  private readonly networking: Networking;
  private readonly listening: ListeningSockets;
  /** The node's cluster support, or null outside cluster mode. */
  private readonly clusterMode: ClusterMode | null;
  private readonly slotMigrations: SlotMigrations | null;
  private readonly observation: Observation;
  private readonly tracking: Tracking;
  private readonly eviction: Eviction;
  private readonly memory: MemoryUse;
  private readonly options: ServerOptions;
  private readonly turnEnd: TurnEnd;
  private readonly flushTiming: FlushTiming;
  private readonly cron: Cron;

  constructor(host: HeldHost, config: Config, options: ServerOptions) {
    this.host = host;
    this.flushTiming = new FlushTiming(host);
    this.config = config;
    this.options = options;
    this.listening = new ListeningSockets(host, config, (connection) => this.networking.accept(connection));
    const random = new Random(host.entropy(ENTROPY_BYTES));
    this.keyspace = new Keyspace(
      config.number('databases'),
      {
        touched: (database, key, isNew) => this.touched(database, key, isNew),
        expiring: (...key) => this.observation.latency.remove('expire-del', ...key),
        expired: (database, key) => this.expired(database, key),
        fieldsExpired: (database, key, fields) =>
          this.dispatch.propagation.removed(database.id, [HDEL, key, ...fields]),
        swapped: (one, two) => this.swapped(one, two),
        flushed: (...removed) => this.flushed(...removed),
      },
      options.keepsDigest ?? false,
      config.flag('cluster-enabled') ? keySlot : null,
    );
    this.keyspace.hasExactExpiry = options.hasExactExpiry ?? true;
    this.keyspace.holdBallast(host.ballast);
    const runId = random.hex(RUN_ID_LENGTH);
    const history = new ReplicationHistory(random);
    const saver = new SnapshotSaver(host, this.keyspace, config, () => this.snapshotPosition());
    this.state = new ServerState(runId, history, saver, host.wallMs(), options.configFile ?? EMPTY);
    this.networking = new Networking(host, config, this.state, {
      onReplicaActivity: (replica) => this.primarySide.markAlive(replica),
      handle: (client, argv) => this.dispatch.handle(client, argv),
      handled: (client) => this.handled(client),
      writable: (client) => this.primarySide.onWritable(client),
      removed: (client) => this.removed(client),
    });
    const bugs = options.bugs ?? NO_BUGS;
    const services = this.replicationServices(bugs);
    this.primarySide = new PrimarySide(services);
    this.replicaSide = new ReplicaSide(services, this.primarySide);
    this.failover = new Failover(
      host,
      this.primarySide,
      this.replicaSide,
      () => history.offset,
      (on) => this.pauseForFailover(on),
    );
    this.blocked = new BlockedClients({
      retry: (client, blocking, argv, key) => this.dispatch.retry(client, blocking, argv, key),
      released: (client) => this.turnEnd.release(client),
      replicasAt: (offset) => this.primarySide.replicasAt(offset),
      disksAt: (offset, logOffset) => this.primarySide.fsyncedAt(offset, logOffset),
      waitTimedOut: () => mark(host, 'waitTimedOut'),
      isHeldBack: () => this.state.loading && !this.state.asyncLoading,
    });
    this.persistence = this.makePersistence(bugs);
    this.observation = new Observation(host, config);
    this.tracking = new Tracking(this.state.clients, this.keyspace);
    this.memory = this.makeMemoryUse();
    this.eviction = this.makeEviction(random);
    this.ending = this.makeShutdown();
    const parts = {
      host,
      config,
      keyspace: this.keyspace,
      random,
      state: this.state,
      primarySide: this.primarySide,
      replicaSide: this.replicaSide,
      persistence: this.persistence,
      failover: this.failover,
      blocked: this.blocked,
      pause: this.pause,
      watches: this.watches,
      pubsub: this.pubsub,
      observation: this.observation,
      tracking: this.tracking,
      eviction: this.eviction,
      bugs,
      behaviour: config.version.behaviour,
      outlivesErrors: options.outlivesErrors ?? false,
      ignoresNotes: options.ignoresNotes ?? false,
      drop: (client: Client, reason: string): void => this.networking.drop(client, reason),
    };
    this.clusterMode = !config.flag('cluster-enabled')
      ? null
      : new ClusterMode({
          ...parts,
          bugs: options.clusterBugs ?? null,
          slotLost: (slot) => this.pubsub.endShards((channel) => keySlot(channel) === slot),
          isHandedOver: (slot) => this.slotMigrations?.isHandedOver(slot) ?? false,
          droppedWithSlot: (key) => this.dispatch.propagation.deleted(0, key, this.keyspace.deletionNames.serverDel),
        });
    const { clusterMode } = this;
    this.dispatch = new Dispatch(parts, clusterMode?.cluster.state ?? null);
    const { dispatch } = this;
    this.slotMigrations = slotMigrationsOf(parts, clusterMode, dispatch, this.networking);
    const all: ServerComponents = {
      ...parts,
      host,
      dispatch,
      clusterMode,
      slotMigrations: this.slotMigrations,
      networking: this.networking,
      listening: this.listening,
      memory: this.memory,
      ending: this.ending,
      scripting: new Scripting(parts, dispatch, clusterMode !== null, options.scripting ?? null),
      migrations: new Migrations({ ...parts, host, dispatch, isClustered: clusterMode !== null }),
      throughput: new ThroughputMeter(),
    };
    const expiring = new ExpiringKeys(all);
    this.turnEnd = new TurnEnd(all, expiring);
    this.cron = new Cron(all, expiring, options.machine ?? null);
    dispatch.install(
      serverCommands(all, {
        replication: services,
        machine: options.machine ?? null,
        commandDocs: options.commandDocs ?? [],
        forget: (client) => this.clearClientModes(client),
      }),
    );
    this.bindConfig();
  }

  /** Builds the server callbacks that the replication code needs. */
  private replicationServices(bugs: PlantedBugs): ReplicationServices {
    const {
      host,
      config,
      keyspace,
      networking,
      state: { history, saver },
    } = this;
    return {
      host,
      settings: config,
      keyspace,
      history,
      saver,
      bugs,
      clusterNodeId: () => this.clusterMode?.cluster.state.myself.name ?? null,
      adoptOpenSlots: (encoded) => this.clusterMode?.adoptOpenSlots(encoded),
      adoptConnection: (connection) => networking.adopt(connection),
      receive: (client, chunk) => networking.receive(client, chunk),
      drop: (client, reason) => networking.drop(client, reason),
      describe: (client) => describeClient(client, host.wallMs()),
      stopSaving: (from) => this.persistence.stopSaving(from),
      offsetOnDisk: () => (config.version.behaviour.waitsForFiles ? this.persistence.aof.offsetOnDisk : null),
      replicaBufferBytesMax: () => networking.replicaBytesMax,
      adopted: () => this.persistence.reuseAsBase(),
      keepsFiles: () => this.persistence.keepsFiles,
      empty: (progress, done) => this.empty(progress, done),
      load: (path, progress, done) => this.persistence.loadFromPrimary(path, progress, done),
      blockOn: (connection, timedOut) => new HeldRead(host, connection, config.number('repl-timeout'), timedOut),
      startLoading: (isAsync) => this.persistence.startLoading(isAsync),
      abortLoading: () => this.persistence.abortLoading(),
      finishLoading: (loaded, adopt) => this.persistence.finishLoading(loaded, adopt),
      onNewPrimary: () => this.endWaits(),
      isFailingOver: () => this.failover.state === 'failover-in-progress',
      psyncAnswered: (accepted) => this.failover.answered(accepted),
    };
  }

  private empty(progress: () => void, done: () => void): void {
    const {
      config: {
        version: { behaviour },
      },
      keyspace,
    } = this;
    const flush = (): void => void keyspace.flush(-1, this.config.flag('replica-lazy-flush'));
    if (behaviour.answersWhileEmptying) {
      this.persistence.startLoading(false);
      this.flushTiming.inSlices(flush, progress, done);
    } else this.flushTiming.blocking(flush, progress, done);
  }

  private makePersistence(bugs: PlantedBugs): Persistence {
    const { host, config, keyspace, state, primarySide } = this;
    return new Persistence({
      host,
      config,
      keyspace,
      state,
      primarySide,
      bugs,
      replay: new FileReplay(
        (client, argv) => this.dispatch.replay(client, argv),
        () => this.dispatch.suspension.isActive,
      ),
      expired: (database, key) => this.dispatch.propagation.expired(database, key),
      // While it loads its files, a cluster replica has no primary set yet, but already counts as a replica.
      isReplica: () => this.replicaSide.primary !== null || this.clusterMode?.cluster.state.myself.isPrimary === false,
      isInTransaction: () => this.dispatch.isInTransaction,
    });
  }

  private makeMemoryUse(): MemoryUse {
    const { config, keyspace, state, primarySide, replicaSide, persistence } = this;
    return new MemoryUse({ config, keyspace, state, primarySide, replicaSide, persistence });
  }

  private makeShutdown(): Shutdown {
    const { host, config, state, pause, primarySide, persistence } = this;
    return new Shutdown({
      host,
      config,
      state,
      pause,
      primarySide,
      persistence,
      blocked: this.blocked,
      cluster: () => this.clusterMode,
      closeListeners: () => this.closeListeners(),
      requestReplicaAcks: () => {
        if (this.replicaSide.primary === null) primarySide.requestAcks();
      },
    });
  }

  private makeEviction(random: Random): Eviction {
    const { host, config, keyspace, state, memory } = this;
    return new Eviction({
      host,
      config,
      keyspace,
      random,
      state,
      memory,
      latency: this.observation.latency,
      isHeldBack: () =>
        state.loading ||
        this.pause.scope(host.wallMs()) !== null ||
        this.dispatch.suspension.isActive ||
        (this.replicaSide.primary !== null && config.flag('replica-ignore-maxmemory')),
      evicted: ({ id: database }, key) => {
        this.dispatch.propagation.deleted(database, key, keyspace.deletionNames.eviction);
        const { history } = state;
        host.note({
          kind: 'evicted',
          id: history.id,
          offset: history.position,
          database,
          key,
          role: this.replicaSide.primary === null ? 'primary' : 'replica',
        });
      },
      drop: (client, reason) => this.networking.drop(client, reason),
    });
  }

  /** Pauses writes during a failover, so that the new primary can get all of them. */
  private pauseForFailover(on: boolean): void {
    if (on) this.pause.start('failover', 'write', Infinity);
    else this.pause.end('failover');
  }

  private closeListeners(): void {
    this.options.leaves?.();
    this.listening.close();
    this.clusterMode?.close();
  }

  /** Connects directives to the parts that must react when CONFIG SET changes them. */
  private bindConfig(): void {
    const {
      config,
      options: { dataDirectory = null },
    } = this;
    bindKeyspaceSettings(config, this.keyspace);
    bindWorkingDirectory(this.host, config, dataDirectory);
    config.compute('replicaof', () => {
      const { primary } = this.replicaSide;
      return primary === null ? EMPTY : bytes(`${primary.host} ${primary.port}`);
    });
    bindKeyEventSetting(config, this.keyspace, this.pubsub);
    for (const name of ['min-replicas-to-write', 'min-replicas-max-lag'])
      config.onChange(name, () => this.primarySide.countGoodReplicas());
  }

  start(): void {
    if (!startAccess(this.host, this.config)) return;
    this.host.onTurnEnd(() => this.turnEnd.run());
    const replicaof = this.config.text('replicaof');
    if (replicaof !== '' && replicaof.toLowerCase() !== 'no one') {
      const [name, port] = replicaof.split(' ');
      this.replicaSide.primaryAfterLoading = { host: bytes(name as string), port: Number(port) };
    }
    const load = (): void => this.persistence.start((continues, database) => this.ready(continues, database));
    this.listening.open(() => {
      this.options.listens?.();
      bindProcessTitle(this.config, this.listening, this.options.titled);
      logStart(this.host, this.config, this.clusterMode === null ? 'standalone' : 'cluster');
      this.host.log('warning', 'Server initialized');
      if (this.clusterMode === null) load();
      else this.clusterMode.listen(load);
    });
  }

  shutdown(signal: 'SIGTERM' | 'SIGINT'): void {
    const words = this.config.text(signal === 'SIGINT' ? 'shutdown-on-sigint' : 'shutdown-on-sigterm').split(' ');
    this.host.runOrDefer(() => this.ending.signal(shutdownOptions(words)));
  }

  isHandingOver(): boolean {
    return this.failover.state !== 'no-failover';
  }

  phase(): 'loading' | 'serving' | 'ending' {
    if (this.state.loading) return 'loading';
    return this.ending.isWaiting ? 'ending' : 'serving';
  }

  heldBytes(): number {
    return this.memory.residentBytes();
  }

  isSavingAtExit(): boolean {
    return this.ending.isSaving;
  }

  saveIfConfigured(): void {
    this.persistence.saveIfConfigured();
  }

  forksWithin(withinMs: number, changes: number, aofBytes: number): boolean {
    return this.persistence.forksWithin(withinMs, changes, aofBytes);
  }

  importingSlots(): readonly number[] {
    return [...(this.clusterMode?.cluster.state.importingFrom.keys() ?? [])];
  }

  migratingSlots(): readonly number[] {
    return [...(this.clusterMode?.cluster.state.migratingTo.keys() ?? [])];
  }

  dataDigest(): number {
    return this.state.loading ? 0 : this.keyspace.digestLo;
  }

  preview(onlyExpiring: boolean): DataPreview {
    return this.state.loading ? { count: 0, keys: [] } : previewOf(this.keyspace, onlyExpiring);
  }

  expiryOf(database: number, key: Bytes): KeyExpiry | undefined {
    return keyExpiryOf(this.keyspace, database, key);
  }

  isWritableReplica(): boolean {
    return this.replicaSide.primary !== null && !this.config.flag('replica-read-only');
  }

  status(): ServerStatus {
    return statusOf(this.config, this.primarySide, this.clusterMode?.cluster.state);
  }

  logLevel(): LogLevel {
    return this.config.text('loglevel') as string as LogLevel;
  }

  roleLetter(): string {
    return this.replicaSide.primary === null ? 'M' : 'S';
  }

  /**
   * Called when the data is loaded. `continues` is set if the data has a known replication ID and offset, at which the
   * stream had selected `database`.
   */
  private ready(continues: boolean, database: number): void {
    const primary = this.replicaSide.primaryAfterLoading;
    this.replicaSide.primaryAfterLoading = null;
    if (primary === null) this.host.note({ kind: 'role', role: 'primary', primary: null, because: [] });
    else this.replicaSide.follow(primary, continues, Math.max(0, database));
    this.clusterMode?.cluster.start(this.options.firstTickMs);
    this.listening.logReady();
    this.cron.schedule(this.options.firstTickMs);
  }

  private snapshotPosition(): SnapshotPosition {
    const { history } = this.state;
    const { primarySide, replicaSide } = this;
    const isReplica = replicaSide.primary !== null;
    const isKnown = isReplica ? replicaSide.hasHistory : history.backlog !== null;
    const streamDatabase = isReplica ? replicaSide.streamDatabase : Math.max(0, primarySide.streamDatabase);
    const openSlots = this.clusterMode?.openSlots ?? EMPTY;
    return {
      replication: isKnown ? { id: history.id, offset: history.offset, streamDatabase, openSlots } : null,
      id: history.id,
      position: history.position,
    };
  }

  /** Called after each request. Counts a primary's command as applied, and returns whether to process more input. */
  private handled(client: Client): boolean {
    // If the process is exiting because of a disk error, the command was not applied.
    if (this.persistence.hasFailed) return false;
    if (client.kind !== 'primary') return true;
    const frame = client.decoder.takeFrame();
    if (client.blocked !== null) {
      this.replicaSide.holdBack(client, frame);
      return false;
    }
    this.replicaSide.applied(client, frame);
    this.persistence.seal();
    return true;
  }

  /** Removes all references to a client that has disconnected. */
  private removed(client: Client): void {
    this.watches.unwatch(client);
    this.pubsub.forget(client);
    this.clearClientModes(client);
    this.primarySide.removed(client);
    this.replicaSide.removed(client);
    this.blocked.release(client);
  }

  /** Ends a client's MONITOR and tracking modes, on RESET and when it disconnects. */
  private clearClientModes(client: Client): void {
    this.observation.monitors.forget(client);
    this.tracking.disable(client);
  }

  /**
   * Sends UNBLOCKED to blocked clients and disconnects them. Called when this node starts replicating a new primary.
   */
  private endWaits(): void {
    for (const client of this.blocked.waiting()) {
      mark(this.host, 'blockedClientReleasedByRole');
      this.state.countError(FORCE_UNBLOCKED);
      client.reply(FORCE_UNBLOCKED);
      client.closing = true;
      this.blocked.release(client);
    }
  }

  private flushed(keys: number, isLazy: boolean, ballastBytes: number): void {
    if (!isLazy) this.flushTiming.removed(keys, ballastBytes);
    this.tracking.flushed();
    this.slotMigrations?.flushed(this.dispatch.propagation.unit.depth > 0);
  }

  private touched(database: Database, key: Bytes, isNew: boolean): void {
    this.watches.touched(database, key);
    this.blocked.touched(database, key, isNew);
  }

  private swapped(one: Database, two: Database): void {
    this.watches.replaced(one.id, two, one);
    this.watches.replaced(two.id, one, two);
    for (const { key } of [...one.entries(), ...two.entries()]) {
      this.blocked.touched(one, key, true);
      this.blocked.touched(two, key, true);
    }
  }

  private expired(database: Database, key: Bytes): void {
    this.state.stats.expiredKeys++;
    this.dispatch.propagation.expired(database.id, key);
  }
}

const FORCE_UNBLOCKED = error(
  'UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)',
);
