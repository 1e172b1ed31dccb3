/**
 * One node's view of its cluster: the nodes, slot owners, epochs, votes, and any election or manual failover in
 * progress.
 *
 * Invariant: a slot is in the slot set of its owner and of no other node. A change that must be on disk before
 * dependent messages are sent sets `mustSave`, and is saved at the end of the turn, before sockets are written.
 * Source: clusterState in cluster.h of Redis 7.0, and the functions on it in cluster.c.
 */
import type { Host } from '../host.ts';
import { type Bytes, EMPTY, slice } from '../core/bytes.ts';
import { InvariantError } from '../core/errors.ts';
import { mark } from '../core/marks.ts';
import type { Random } from '../core/random.ts';
import type { CauseId } from '../core/units.ts';
import type { Settings } from '../commands/settings.ts';
import { type Header, MESSAGE_TYPES, type MessageType } from './busMessage.ts';
import { NODE_NAME_LENGTH, readU32 } from './busWire.ts';
import type { Call } from '../commands/command.ts';
import type { Reply } from '../protocol/reply.ts';
import type { Behaviour } from '../versions.ts';
import { ClusterNode } from './clusterNode.ts';
import { resetManualFailover } from './manualFailover.ts';
import { NODE_TIMES, createTimesTable } from './nodeTimes.ts';
import { SLOTS, type SlotRange, SlotSet, slotsIn } from './slots.ts';
import { SlotTable } from './slotTable.ts';
import type { CantFailoverReason } from './logCantFailover.ts';

/** Bugs that can be injected into the cluster implementation, to verify that the invariants detect them. */
export interface ClusterBugs {
  /** A node grants every vote request, even several in one epoch. */
  readonly clusterVotesTwice: boolean;
  /** A node takes over slots without a higher config epoch. */
  readonly staleSlotMap: boolean;
  /** A replica starts an election regardless of how stale its data is. */
  readonly validityIgnored: boolean;
  /** A replica treats a single vote as a majority. */
  readonly electsWithOneVote: boolean;
}

/** No injected cluster bugs. */
export const NO_CLUSTER_BUGS: ClusterBugs = {
  clusterVotesTwice: false,
  staleSlotMap: false,
  validityIgnored: false,
  electsWithOneVote: false,
};

/** The services that the server provides to its cluster subsystem. */
export interface ClusterServices {
  readonly host: Host;
  readonly random: Random;
  readonly settings: Settings;
  readonly bugs: ClusterBugs;
  /** Whether the dataset is being loaded, from disk or from the primary's snapshot. */
  isLoading(): boolean;
  /** Returns this node's replication offset. */
  offset(): number;
  /** Returns the address that this node replicates from, or null if it is not replicating. */
  followed(): { readonly host: Bytes; readonly port: number } | null;
  /** Starts replicating from a node. With `keepsHistory`, a partial resync is attempted first. */
  follow(host: Bytes, port: number, keepsHistory?: boolean): void;
  promote(): void;
  /** Returns the time since the primary last sent data or the link went down, at a resolution of one second. */
  dataAgeMs(): number;
  keysInSlot(slot: number): number;
  /** Returns the slots that have keys, in order. */
  slotsWithKeys(): readonly number[];
  /** Deletes a slot's keys. Only versions with `tellsOfLostSlots` propagate this to replicas and the AOF. */
  deleteKeysInSlot(slot: number): void;
  /** Pauses client writes for a manual failover until `untilMs`. Null ends the pause. */
  pauseWrites(untilMs: number | null): void;
  /** Sends the current command to the replicas. Once they acknowledge it, calls `apply` and replies with its result. */
  applyAfterReplicas(call: Call, timeoutMs: number, apply: () => Reply): Reply;
  publish(channel: Bytes, message: Bytes, isShard: boolean): void;
  /** Called when this shard loses a slot, so that the server can release the slot's subscribers. */
  slotLost(slot: number): void;
}

/** The state of a `CLUSTER FAILOVER` in progress. */
export interface ManualFailover {
  endMs: number;
  /** On the primary, the replica that requested the failover. */
  readonly replica: ClusterNode | null;
  /** On the replica, the offset at which the primary paused, or -1 until that offset arrives. */
  primaryOffset: number;
  /** Whether the election may start, because the replica has caught up or the failover is forced. */
  canStart: boolean;
  /** The event that requested the failover. */
  readonly cause: CauseId;
}

/** The header fields that identify a message's sender and its slots, with their cached encoding. */
export type SenderIdentity = Pick<Header, 'sender' | 'slots' | 'primary' | 'ip'> & { readonly identity: string };

export interface OwnedRange {
  readonly first: number;
  readonly last: number;
  readonly owner: ClusterNode;
}

export interface Election {
  /** The scheduled start time of the election. */
  timeMs: number;
  votes: number;
  wasSent: boolean;
  rank: number;
  /** How many other shards with a failed primary hold their elections before ours. */
  shardRank: number;
  epoch: number;
}

export class ClusterState {
  readonly services: ClusterServices;
  readonly behaviour: Behaviour;
  /** Whether this version announces shard IDs, and whether it propagates CLUSTER FORGET (see `shards.ts`). */
  readonly knowsShards: boolean;
  readonly spreadsForget: boolean;
  readonly myself: ClusterNode;
  readonly nodes: Map<Bytes, ClusterNode> = new Map();
  /** The values of `nodes`, cached because ticks and gossip iterate over them. Null after a change. */
  private nodeList: readonly ClusterNode[] | null = null;
  /** The last ping, pong and data times and the next check time of every node, in the order of `nodeList`. */
  private times: Float64Array = createTimesTable(0);
  /** The nodes, keyed by a hash of the start of their ID. On a collision, the node added last wins. */
  private readonly byPrefixHash: Map<number, ClusterNode> = new Map();
  /** The nodes removed by CLUSTER FORGET, each with the time until which gossip cannot add it again. */
  readonly forgotten: Map<Bytes, number> = new Map();
  readonly owners: SlotTable<ClusterNode | null> = new SlotTable<ClusterNode | null>(null);
  /**
   * Slots that their recorded owner no longer claims, and whose new owner is not known yet. Clients are still
   * redirected to the old owner, but UPDATE messages omit these slots, and any node's claim is accepted.
   */
  readonly unclaimed: SlotSet = new SlotSet();
  /** The slots whose owner changed since the last call to `takeMovedSlots`, without duplicates. */
  private movedSlots: SlotRange[] = [];
  /** The cache of `ownedRanges`. When a primary fails, all clients request the slot map at the same time. */
  private ranges: readonly OwnedRange[] | null = null;
  private readonly isMoved: SlotTable<boolean> = new SlotTable(false);
  /** The slots whose recent change of owner came from a command such as CLUSTER SETSLOT. A subset of `movedSlots`. */
  readonly commandedSlots: SlotSet = new SlotSet();
  readonly migratingTo: Map<number, ClusterNode> = new Map();
  readonly importingFrom: Map<number, ClusterNode> = new Map();
  currentEpoch = 0;
  lastVoteEpoch = 0;
  isOk = false;
  /** Whether the start-up delay has ended, during which a primary waits to learn whether it was replaced. */
  isSettled = false;
  /** The number of primaries with slots. It is 1 until they are first counted. */
  size = 1;
  readonly election: Election = { timeMs: 0, votes: 0, wasSent: false, rank: 0, shardRank: 0, epoch: 0 };
  manualFailover: ManualFailover | null = null;
  /** The most recent reason why this replica could not fail over, and when a reason was last logged. */
  readonly cantFailover: { reason: CantFailoverReason | null; loggedSeconds: number } = {
    reason: null,
    loggedSeconds: 0,
  };
  /** The sender fields of the last header sent, cached with their encoding. */
  senderIdentity: SenderIdentity | null = null;
  readonly sent: number[] = MESSAGE_TYPES.map(() => 0);
  readonly received: number[] = MESSAGE_TYPES.map(() => 0);
  /** The number of invalid packets that were dropped. */
  dropped = 0;
  /** Links that were closed by `cluster-link-sendbuf-limit`. */
  linksOverLimit = 0;
  pfailNodes = 0;
  /** Whether nodes.conf must be saved. All `must…` flags request work at the end of the event loop turn. */
  mustSave = false;
  /** Whether the save of nodes.conf must be fsynced, to survive a power loss. */
  mustSync = false;
  mustUpdate = false;
  mustAnnounce = false;
  mustHandleFailover = false;
  mustHandleManualFailover = false;

  constructor(services: ClusterServices, name: Bytes) {
    this.services = services;
    this.behaviour = services.settings.version.behaviour;
    const { knowsShards, spreadsForget } = this.behaviour;
    this.knowsShards = knowsShards;
    this.spreadsForget = spreadsForget;
    this.myself = new ClusterNode(name, services.host.wallMs());
    this.myself.isMyself = true;
    this.addNode(this.myself);
  }

  get nowMs(): number {
    return this.services.host.wallMs();
  }

  get nodeTimeoutMs(): number {
    return this.services.settings.number('cluster-node-timeout');
  }

  /** How many of the primaries with slots make a majority. */
  get neededQuorum(): number {
    return Math.floor(this.size / 2) + 1;
  }

  /** Requests that nodes.conf is saved and fsynced before any message is sent. Used for epochs, votes and slots. */
  saveDurably(): void {
    this.mustSave = true;
    this.mustSync = true;
  }

  randomName(): Bytes {
    return this.services.random.hex(NODE_NAME_LENGTH);
  }

  /** All nodes, in the order of `nodes`. The returned array is never mutated. */
  get allNodes(): readonly ClusterNode[] {
    return this.nodeList ?? this.listNodes();
  }

  /** The last ping, pong and data times and the next check time of every node, in the order of `allNodes`. */
  get nodeTimes(): Float64Array {
    if (this.nodeList === null) this.listNodes();
    return this.times;
  }

  private listNodes(): readonly ClusterNode[] {
    const list = [...this.nodes.values()];
    this.nodeList = list;
    this.times = createTimesTable(list.length);
    for (const [index, node] of list.entries()) node.moveTimes(this.times, index * NODE_TIMES);
    return list;
  }

  /**
   * Returns the node whose ID is at offset `at` of `text`, or null. Avoids slicing out each of the many IDs in gossip.
   */
  nodeNamed(text: Bytes, at: number): ClusterNode | null {
    const node = this.byPrefixHash.get(prefixHash(text, at));
    if (node !== undefined && text.startsWith(node.name, at)) return node;
    return this.nodes.get(slice(text, at, at + NODE_NAME_LENGTH)) ?? null;
  }

  addNode(node: ClusterNode): void {
    this.nodes.set(node.name, node);
    this.byPrefixHash.set(prefixHash(node.name, 0), node);
    this.nodeList = null;
  }

  /** Forgets a node, with its slots, reports and links. */
  removeNode(node: ClusterNode): void {
    this.moveSlotsOf(node, null);
    for (const [slot, to] of this.migratingTo) if (to === node) this.migratingTo.delete(slot);
    for (const [slot, from] of this.importingFrom) if (from === node) this.importingFrom.delete(slot);
    for (const other of this.nodes.values()) if (other.hasFailReports) other.failReports.delete(node);
    if (node.primary !== null) removeReplica(node.primary, node);
    for (const replica of [...node.replicas]) replica.primary = null;
    node.link?.close();
    node.inboundLink?.close();
    node.link = null;
    node.inboundLink = null;
    this.forgetName(node);
  }

  rename(node: ClusterNode, name: Bytes): void {
    this.forgetName(node);
    node.name = name;
    this.addNode(node);
  }

  private forgetName(node: ClusterNode): void {
    this.nodes.delete(node.name);
    const head = prefixHash(node.name, 0);
    if (this.byPrefixHash.get(head) === node) this.byPrefixHash.delete(head);
    this.nodeList = null;
  }

  /** Gives slots to a node, or with null leaves them without an owner. */
  setOwner(first: number, last: number, node: ClusterNode | null): void {
    const { myself } = this;
    this.owners.update([[first, last]], ({ first: from, last: to, value: owner }) => {
      if (owner === null && node === null) return null;
      if (owner !== null && (owner === myself || owner === myself.primary))
        for (let slot = from; slot <= to; slot++) this.services.slotLost(slot);
      owner?.slots.delete(from, to);
      // With its first slot, a primary becomes a target for replica migration, if any primary has replicas.
      if (node?.slots.count === 0 && this.hasReplicas) node.mayGetReplicas = true;
      node?.slots.add(from, to);
      this.noteMoved(from, to);
      return node;
    });
  }

  /** Gives all slots of a node to another, or with null leaves them without an owner. */
  moveSlotsOf(node: ClusterNode, successor: ClusterNode | null): void {
    for (const [first, last] of node.slots.ranges()) this.setOwner(first, last, successor);
  }

  /** Whether any primary has a replica. */
  private get hasReplicas(): boolean {
    return this.allNodes.some((node) => node.isPrimary && node.replicas.length > 0);
  }

  /** Returns a slot's owner, or null if it has no owner or the owner no longer claims it. */
  claimantOf(slot: number): ClusterNode | null {
    return this.unclaimed.has(slot) ? null : this.owners.at(slot);
  }

  private noteMoved(first: number, last: number): void {
    this.ranges = null;
    this.isMoved.update([[first, last]], (run) => {
      if (!run.value) this.movedSlots.push([run.first, run.last]);
      return true;
    });
  }

  /** The ranges of consecutive slots with the same owner, in slot order. Unassigned slots are omitted. */
  get ownedRanges(): readonly OwnedRange[] {
    this.ranges ??= this.owners
      .runs()
      .flatMap(({ first, last, value: owner }) => (owner === null ? [] : { first, last, owner }));
    return this.ranges;
  }

  /** Returns the slots whose owner changed since the last call, in the order of their first change. */
  takeMovedSlots(): readonly SlotRange[] {
    const { movedSlots } = this;
    if (movedSlots.length === 0) return movedSlots;
    this.movedSlots = [];
    this.isMoved.set(0, SLOTS - 1, false);
    return movedSlots;
  }

  setAsPrimary(node: ClusterNode): void {
    if (node.isPrimary) return;
    if (node.primary !== null) {
      removeReplica(node.primary, node);
      if (node !== this.myself) node.mayGetReplicas = true;
    }
    node.role = 'primary';
    node.primary = null;
    this.mustSave = true;
    this.mustUpdate = true;
  }

  setPrimaryOf(replica: ClusterNode, primary: ClusterNode): void {
    if (replica.primary === primary) return;
    if (replica.primary !== null) removeReplica(replica.primary, replica);
    replica.primary = primary;
    if (!primary.replicas.includes(replica)) primary.replicas.push(replica);
    primary.mayGetReplicas = true;
  }

  /** Makes this node a replica of `primary`. */
  becomeReplicaOf(primary: ClusterNode): void {
    const { myself, behaviour } = this;
    if (primary === myself) throw new InvariantError('a node cannot follow itself');
    const staysInShard = myself.sharesShardWith(primary);
    if (!staysInShard || !behaviour.replicatesSetSlot) {
      this.migratingTo.clear();
      this.importingFrom.clear();
    }
    if (myself.isPrimary) {
      myself.role = 'replica';
      myself.mayGetReplicas = false;
    }
    if (behaviour.unsubscribesMovedReplica && myself.primary !== null && myself.primary !== primary)
      for (const slot of slotsIn(myself.primary.slots.ranges())) this.services.slotLost(slot);
    this.setPrimaryOf(myself, primary);
    if (primary.shard !== EMPTY) myself.shard = primary.shard;
    this.services.follow(primary.ip, primary.port, staysInShard || !behaviour.resyncsAcrossShards);
    resetManualFailover(this);
    if (behaviour.clearsElectionTimer) this.election.timeMs = 0;
    if (behaviour.announcesRole) this.mustAnnounce = true;
    mark(this.services.host, 'clusterReconfiguredAsReplica');
    this.mustSave = true;
    this.mustUpdate = true;
  }

  /** The client port that this node announces in its bus messages. */
  get announcedPort(): number {
    const { settings } = this.services;
    const announced = settings.number(
      settings.flag('tls-cluster') ? 'cluster-announce-tls-port' : 'cluster-announce-port',
    );
    return announced === 0 ? this.clientPort : announced;
  }

  get announcedBusPort(): number {
    const announced = this.services.settings.number('cluster-announce-bus-port');
    return announced === 0 ? this.busPort : announced;
  }

  get busPort(): number {
    const { settings } = this.services;
    const own = settings.number('cluster-port');
    return own === 0 ? this.clientPort + BUS_PORT_OFFSET : own;
  }

  /** The port on which this node accepts cluster clients. */
  private get clientPort(): number {
    const { settings } = this.services;
    return settings.number(settings.flag('tls-cluster') ? 'tls-port' : 'port');
  }

  get announcedIp(): Bytes {
    return this.services.settings.text('cluster-announce-ip');
  }

  isForgotten(name: Bytes): boolean {
    for (const [known, untilMs] of this.forgotten) if (untilMs <= this.nowMs) this.forgotten.delete(known);
    return this.forgotten.has(name);
  }

  /** Whether a handshake with this address is in progress. */
  hasHandshakeWith(ip: Bytes, busPort: number): boolean {
    return [...this.nodes.values()].some((node) => node.isHandshake && node.ip === ip && node.busPort === busPort);
  }

  count(direction: 'sent' | 'received', type: MessageType): void {
    const index = MESSAGE_TYPES.indexOf(type);
    const counts = direction === 'sent' ? this.sent : this.received;
    counts[index] = (counts[index] as number) + 1;
  }
}

const BUS_PORT_OFFSET = 10_000;

/** Returns a hash of the first eight digits of the node ID at offset `at`. */
const prefixHash = (text: Bytes, at: number): number =>
  (readU32(text, at) ^ Math.imul(readU32(text, at + 4), 0x9e3779b1)) | 0;

const removeReplica = (primary: ClusterNode, replica: ClusterNode): void => {
  const index = primary.replicas.indexOf(replica);
  if (index >= 0) primary.replicas.splice(index, 1);
  if (primary.replicas.length === 0) primary.mayGetReplicas = false;
};
