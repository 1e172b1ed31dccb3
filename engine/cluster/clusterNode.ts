/**
 * This node's record of one cluster node, which may be itself. Times are wall-clock milliseconds, and 0 means never.
 * Source: clusterNode in cluster.h of Redis 7.0.
 */
import { type Bytes, EMPTY } from '../core/bytes.ts';
import { type CauseId, NO_CAUSE } from '../core/units.ts';
import type { BusLink } from './busLink.ts';
import { NODE_FLAG } from './busMessage.ts';
import { encodeGossipAddress, encodeGossipTimes } from './gossip.ts';
import { CHECK_AT, DATA_RECEIVED, NODE_TIMES, PING_SENT, PONG_RECEIVED, createTimesTable } from './nodeTimes.ts';
import { SlotSet } from './slots.ts';

export interface FailReport {
  /** When the failure report was last received. */
  readonly atMs: number;
  /** The event that delivered the report. */
  readonly cause: CauseId;
}

export class ClusterNode {
  /** The node ID: 40 hexadecimal digits. It is a random placeholder until the handshake completes. */
  name: Bytes;
  role: 'primary' | 'replica' = 'primary';
  isMyself = false;
  isHandshake = false;
  /** Whether the first message to the node must be MEET instead of PING. */
  needsMeet = false;
  isPfail = false;
  isFail = false;
  hasNoAddress = false;
  /** Whether replicas may migrate to this primary. True if it has replicas, or was promoted from a replica. */
  mayGetReplicas = false;
  /** Whether the node has `cluster-replica-no-failover` enabled. */
  neverFailsOver = false;
  /** Whether this replica's last message reported its primary as failed. */
  seesPrimaryFailed = false;
  ip: Bytes = EMPTY;
  port = 0;
  busPort = 0;
  hostname: Bytes = EMPTY;
  /** The shard ID, shared by a primary and its replicas. Empty if unknown, or if the version has no shard IDs. */
  shard: Bytes = EMPTY;
  readonly slots: SlotSet = new SlotSet();
  configEpoch = 0;
  /** The primary of this replica. Null for a primary, or if the primary is not known yet. */
  primary: ClusterNode | null = null;
  readonly replicas: ClusterNode[] = [];
  readonly createdMs: number;
  /** The time of the last attempt to connect to the node. */
  connectMs = 0;
  failMs = 0;
  votedMs = 0;
  offset = 0;
  offsetMs = 0;
  orphanedMs = 0;
  private outboundLink: BusLink | null = null;
  inboundLink: BusLink | null = null;
  /** The failure reports about this node, by reporter. Null until first needed. */
  private reports: Map<ClusterNode, FailReport> | null = null;
  /** The events in which the node's last message arrived, it was marked PFAIL, and it was marked FAIL. */
  lastMessageCause: CauseId = NO_CAUSE;
  suspectCause: CauseId = NO_CAUSE;
  failCause: CauseId = NO_CAUSE;
  /**
   * The table with this node's last ping, pong and data times and its next check time. `moveTimes` replaces it with a
   * table shared by all nodes.
   */
  private times: Float64Array = createTimesTable(1);
  private timesAt = 0;
  /** This node's encoded gossip entry. The other `cached…` fields hold its inputs, to detect when it is stale. */
  private cachedGossip = '';
  private cachedPingSeconds = 0;
  private cachedPongSeconds = 0;
  private cachedAddressAndFlags = '';
  private cachedName: Bytes = EMPTY;
  private cachedIp: Bytes = EMPTY;
  private cachedPort = 0;
  private cachedBusPort = 0;
  private cachedFlags = -1;

  constructor(name: Bytes, nowMs: number) {
    this.name = name;
    this.createdMs = nowMs;
  }

  sharesShardWith(other: ClusterNode): boolean {
    return this.shard !== EMPTY && this.shard === other.shard;
  }

  /** The node's flags, as encoded in message headers and gossip. */
  get flags(): number {
    return (
      (this.isHandshake ? 0 : this.role === 'primary' ? NODE_FLAG.primary : NODE_FLAG.replica) |
      (this.isPfail ? NODE_FLAG.pfail : 0) |
      (this.isFail ? NODE_FLAG.fail : 0) |
      (this.isMyself ? NODE_FLAG.myself : 0) |
      (this.isHandshake ? NODE_FLAG.handshake : 0) |
      (this.hasNoAddress ? NODE_FLAG.noAddress : 0) |
      (this.needsMeet ? NODE_FLAG.meet : 0) |
      (this.mayGetReplicas ? NODE_FLAG.migrateTo : 0) |
      (this.neverFailsOver ? NODE_FLAG.noFailover : 0)
    );
  }

  /** The node's gossip entry in wire format. */
  get gossip(): string {
    const { flags } = this;
    const pingSentSeconds = Math.floor(this.pingSentMs / 1000);
    const pongReceivedSeconds = Math.floor(this.pongReceivedMs / 1000);
    const isSameIdentity =
      this.cachedFlags === flags &&
      this.cachedIp === this.ip &&
      this.cachedPort === this.port &&
      this.cachedBusPort === this.busPort &&
      this.cachedName === this.name;
    if (isSameIdentity && this.cachedPongSeconds === pongReceivedSeconds && this.cachedPingSeconds === pingSentSeconds)
      return this.cachedGossip;
    if (!isSameIdentity) {
      this.cachedFlags = flags;
      this.cachedIp = this.ip;
      this.cachedPort = this.port;
      this.cachedBusPort = this.busPort;
      this.cachedName = this.name;
      this.cachedAddressAndFlags = encodeGossipAddress(this);
    }
    this.cachedPingSeconds = pingSentSeconds;
    this.cachedPongSeconds = pongReceivedSeconds;
    this.cachedGossip =
      this.name + encodeGossipTimes(pingSentSeconds, pongReceivedSeconds) + this.cachedAddressAndFlags;
    return this.cachedGossip;
  }

  /** Moves this node's ping, pong, data and next check times into a table shared by all nodes, at index `at`. */
  moveTimes(table: Float64Array, at: number): void {
    for (let index = 0; index < NODE_TIMES; index++) table[at + index] = this.times[this.timesAt + index] as number;
    this.times = table;
    this.timesAt = at;
  }

  /** When the pending ping was sent, or 0 if no ping is pending. */
  get pingSentMs(): number {
    return this.times[this.timesAt + PING_SENT] as number;
  }

  set pingSentMs(at: number) {
    this.times[this.timesAt + PING_SENT] = at;
    this.times[this.timesAt + CHECK_AT] = 0;
  }

  get pongReceivedMs(): number {
    return this.times[this.timesAt + PONG_RECEIVED] as number;
  }

  set pongReceivedMs(at: number) {
    // The node's next health check is scheduled from its pong time, so reschedule it if that time moves backwards.
    if (at < this.pongReceivedMs) this.times[this.timesAt + CHECK_AT] = 0;
    this.times[this.timesAt + PONG_RECEIVED] = at;
  }

  get dataReceivedMs(): number {
    return this.times[this.timesAt + DATA_RECEIVED] as number;
  }

  set dataReceivedMs(at: number) {
    this.times[this.timesAt + DATA_RECEIVED] = at;
  }

  get link(): BusLink | null {
    return this.outboundLink;
  }

  set link(link: BusLink | null) {
    this.outboundLink = link;
    this.times[this.timesAt + CHECK_AT] = 0;
  }

  get failReports(): Map<ClusterNode, FailReport> {
    this.reports ??= new Map();
    return this.reports;
  }

  get hasFailReports(): boolean {
    return this.reports !== null && this.reports.size > 0;
  }

  /**
   * Schedules the timer's next check of this node. A healthy, connected node is due half a node timeout after its
   * pending ping or last pong, when it may need a new link or a ping. Any other node is checked at every tick.
   */
  scheduleNextCheck(timeoutMs: number): void {
    const isOrdinary = this.outboundLink !== null && !this.isHandshake && !this.isPfail && !this.hasNoAddress;
    const from = this.pingSentMs === 0 ? this.pongReceivedMs : this.pingSentMs;
    this.times[this.timesAt + CHECK_AT] = isOrdinary ? from + timeoutMs / 2 : 0;
  }

  get isPrimary(): boolean {
    return this.role === 'primary';
  }

  /** Whether the node is a primary with slots. Only these nodes vote and count towards the majority. */
  get isVoter(): boolean {
    return this.role === 'primary' && this.slots.count > 0;
  }

  get healthyReplicas(): number {
    return this.replicas.filter((replica) => !replica.isFail).length;
  }

  get place(): Bytes {
    return `${this.ip}:${this.port}` as Bytes;
  }
}
