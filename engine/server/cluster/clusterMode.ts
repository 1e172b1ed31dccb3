/**
 * Runs a server as a cluster node: provides the services that `Cluster` needs, and listens on the cluster bus port.
 * Source: cluster.c and server.c of Redis 7.0 (clusterInit, clusterInitListeners).
 */
import type { Host } from '../../host.ts';
import { type Bytes, EMPTY } from '../../core/bytes.ts';
import type { Random } from '../../core/random.ts';
import type { PubSub } from '../../commands/pubsub/pubsub.ts';
import type { PublishToPeers } from '../../commands/pubsub/pubsubCommands.ts';
import type { Settings } from '../../commands/settings.ts';
import { Cluster } from '../../cluster/cluster.ts';
import { type ClusterBugs, type ClusterServices, NO_CLUSTER_BUGS } from '../../cluster/clusterState.ts';
import { broadcastPublish, publishToShardPeers } from '../../cluster/messenger.ts';
import { adoptOpenSlots, encodeOpenSlots } from '../../cluster/openSlots.ts';
import type { Keyspace } from '../../keyspace/keyspace.ts';
import type { PrimarySide } from '../../replication/primarySide.ts';
import type { ReplicaSide } from '../../replication/replicaSide.ts';
import type { Config } from '../config/config.ts';
import type { BlockedClients } from '../clients/blockedClients.ts';
import { ListeningSockets } from '../clients/listeningSockets.ts';
import type { Pause } from '../clients/pause.ts';
import type { ServerState } from '../state/serverState.ts';
import { applyAfterReplicas, handOver } from './shardReplicas.ts';

export interface ClusterModeDependencies {
  readonly host: Host;
  readonly config: Config;
  readonly random: Random;
  readonly keyspace: Keyspace;
  readonly state: ServerState;
  readonly primarySide: PrimarySide;
  readonly replicaSide: ReplicaSide;
  readonly blocked: BlockedClients;
  readonly pause: Pause;
  readonly pubsub: PubSub;
  readonly bugs: ClusterBugs | null;
  /** Called when this node loses a slot. Notifies its shard channel subscribers and the clients blocked on its keys. */
  slotLost(slot: number): void;
  /** Called when a key is deleted because its slot was lost. Propagates the deletion to replicas and the AOF. */
  droppedWithSlot(key: Bytes): void;
  /** Whether the slot's new owner has received its keys by an atomic slot migration. */
  isHandedOver(slot: number): boolean;
}

export class ClusterMode {
  readonly cluster: Cluster;
  /** Forwards a message published on this node to other nodes over the cluster bus. */
  readonly publish: PublishToPeers = (channel, message, isShard) =>
    (isShard ? publishToShardPeers : broadcastPublish)(this.cluster.state, channel, message);
  private readonly bus: ListeningSockets;
  private readonly deps: ClusterModeDependencies;

  /** Throws `ConfigError` for a damaged nodes.conf. */
  constructor(deps: ClusterModeDependencies) {
    const { host, config } = deps;
    this.deps = deps;
    this.cluster = new Cluster(servicesOf(deps));
    for (const name of ANNOUNCED) {
      config.onChange(name, () => {
        this.cluster.updateMyself();
        this.cluster.state.mustSave = true;
        return null;
      });
    }
    this.bus = new ListeningSockets(
      host,
      busSettings(config),
      (connection) => this.cluster.accept(connection),
      () => [{ port: this.cluster.state.busPort, isTls: config.flag('tls-cluster') }],
    );
  }

  /** Listens on the cluster bus port. On failure the process exits, as it does for the client ports. */
  listen(ready: () => void): void {
    this.bus.open(ready);
  }

  /** Whether this node is a primary with slots, whose absence can take the cluster down. */
  get isVoter(): boolean {
    return this.cluster.state.myself.isVoter;
  }

  /** Asks a replica to take over if this node is a primary. Called just before the process exits. */
  handOver(): void {
    if (this.cluster.state.myself.isPrimary) handOver(this.deps);
  }

  /** Saves nodes.conf just before the process exits, in versions that do so. A failure does not prevent the exit. */
  saveAtExit(): void {
    if (!this.cluster.state.behaviour.savesNodesAtExit) return;
    this.deps.host.log('notice', 'Saving the cluster configuration file before exiting.');
    this.cluster.write(true);
  }

  /** The slots that are being moved, for replicas that load our snapshot. Empty if this version does not send them. */
  get openSlots(): Bytes {
    const { state } = this.cluster;
    return state.behaviour.replicatesSetSlot ? encodeOpenSlots(state) : EMPTY;
  }

  /** Adopts the importing and migrating slots from the primary's snapshot (see `openSlots`). */
  adoptOpenSlots(encoded: Bytes): void {
    const { state } = this.cluster;
    if (state.behaviour.replicatesSetSlot) adoptOpenSlots(state, encoded);
  }

  close(): void {
    this.bus.close();
  }
}

/** The directives that affect what this node announces to other nodes. Changes apply immediately. */
const ANNOUNCED = [
  'cluster-announce-ip',
  'cluster-announce-hostname',
  'cluster-announce-port',
  'cluster-announce-bus-port',
  'cluster-replica-no-failover',
] as const;

/** Returns the settings for the cluster bus listener: the same `bind` addresses as for clients, but no Unix socket. */
const busSettings = (config: Config): Settings => ({
  version: config.version,
  number: (name) => config.number(name),
  flag: (name) => config.flag(name),
  text: (name) => (name === 'unixsocket' ? EMPTY : config.text(name)),
});

const servicesOf = (deps: ClusterModeDependencies): ClusterServices => {
  const {
    host,
    config,
    random,
    keyspace,
    keyspace: { slotKeys },
    state,
    replicaSide,
    pause,
    pubsub,
  } = deps;
  return {
    host,
    random,
    settings: config,
    bugs: deps.bugs ?? NO_CLUSTER_BUGS,
    isLoading: () => state.loading,
    // A replica that lacks its primary's data reports offset 0, which other nodes interpret as loading.
    offset: () => (replicaSide.primary !== null && !replicaSide.hasHistory ? 0 : state.history.offset),
    followed: () => replicaSide.primary,
    follow: (name, port, keepsHistory = true) => replicaSide.follow({ host: name, port }, keepsHistory),
    applyAfterReplicas: (call, timeoutMs, apply) => applyAfterReplicas(deps, call, timeoutMs, apply),
    promote: () => replicaSide.promote(),
    dataAgeMs: () => replicaSide.dataAgeMs,
    keysInSlot: (slot) => slotKeys.count(slot),
    slotsWithKeys: () => slotKeys.slots(),
    deleteKeysInSlot: (slot) => {
      const keys = slotKeys.keys(slot, Infinity);
      for (const key of keys) {
        keyspace.database(0).remove(key);
        if (!keyspace.version.behaviour.tellsOfLostSlots) continue;
        state.dirty(1);
        deps.droppedWithSlot(key);
      }
      const { id, position } = state.history;
      const stage = deps.isHandedOver(slot) ? 'deleted' : 'dropped';
      host.note({ kind: 'moved', stage, id, offset: position, keys, checksums: [], target: null });
    },
    pauseWrites: (untilMs) => {
      if (untilMs === null) pause.end('failover');
      else pause.start('failover', 'write', untilMs);
    },
    publish: (channel, message, isShard) => {
      if (isShard) pubsub.publishToShard(channel, message);
      else pubsub.publish(channel, message);
    },
    slotLost: (slot) => deps.slotLost(slot),
  };
};
