/**
 * The cluster subsystem of one node: its bus, its timer, its work at the end of each event loop turn, and nodes.conf.
 *
 * Invariant: when a vote, an election or an epoch depends on nodes.conf, the file is written and fsynced before any
 * socket is written.
 * Source: clusterInit, clusterCron, clusterBeforeSleep, clusterSaveConfig in cluster.c of Redis 7.0.
 */
import { type Connection, type ConnectionHandlers, type Host, HostFileError } from '../host.ts';
import { type Bytes, EMPTY } from '../core/bytes.ts';
import { ConfigError } from '../core/errors.ts';
import { ms } from '../core/units.ts';
import { readWhole, replaceFile } from '../persistence/configRewrite.ts';
import { BusBacklog } from './busBacklog.ts';
import { BusLink } from './busLink.ts';
import { MESSAGE_TYPES, decodeMessage } from './busMessage.ts';
import { NODE_NAME_LENGTH } from './busWire.ts';
import type { ClusterNode } from './clusterNode.ts';
import { type ClusterServices, ClusterState } from './clusterState.ts';
import { handleReplicaFailover } from './election.ts';
import { countOwnReport } from './failureDetection.ts';
import { Health } from './health.ts';
import { closeFullLinks } from './linkLimit.ts';
import { adoptLoadedSlots } from './loadedSlots.ts';
import { checkManualFailoverTimeout, handleManualFailover } from './manualFailover.ts';
import { broadcastPong, sendPing } from './messenger.ts';
import { CHECK_AT, NODE_TIMES } from './nodeTimes.ts';
import { loadNodesConf, nodesConfText, ownName } from './nodesConf.ts';
import { receive } from './receive.ts';
import { donorReplicaCount, migrateToOrphan } from './replicaMigration.ts';
import { noteEpochs } from './slotConfiguration.ts';
import { noteMovedSlots } from './slotNotes.ts';

const TICK_MS = ms(100);
const HANDSHAKE_MS_MIN = 1000;
const CONNECTS_PER_TIMEOUT = 10;
/** The ticks between pings to a random node, and the sample size. The sampled node with the oldest pong is pinged. */
const RANDOM_PING_TICKS = 10;
const RANDOM_PING_SAMPLES = 5;

export class Cluster {
  readonly state: ClusterState;
  private readonly services: ClusterServices;
  private readonly health: Health = new Health();
  private readonly backlog: BusBacklog = new BusBacklog((connection) => this.createInboundLink(connection));
  private ticks = 0;
  /** `cluster-announce-ip` as it was last applied. */
  private lastAnnouncedIp: Bytes = EMPTY;
  /** The `cluster-node-timeout` from which the nodes' next check times were computed. */
  private checkedTimeoutMs = 0;
  /** The message type that DEBUG DROP-CLUSTER-PACKET-FILTER drops, or -1 for none. */
  dropFilter = -1;
  private readonly linkListener = {
    received: (link: BusLink, message: Bytes): void => this.received(link, message),
    lost: (link: BusLink, reason: string): void => this.lost(link, reason),
  };

  /** Reads nodes.conf. Throws `ConfigError` if the file is corrupt or unreadable. */
  constructor(services: ClusterServices) {
    this.services = services;
    const file = services.settings.text('cluster-config-file');
    const text = readNodesConf(services.host, file);
    const known = text === null || text === EMPTY ? null : ownName(text, file);
    this.state = new ClusterState(services, known ?? services.random.hex(NODE_NAME_LENGTH));
    if (known !== null && text !== null) {
      loadNodesConf(this.state, text, file);
      services.host.log('notice', `Node configuration loaded, I'm ${known}`);
    } else {
      services.host.log('notice', `No cluster configuration found, I'm ${this.state.myself.name}`);
      this.state.mustSave = true;
    }
    const { myself, knowsShards } = this.state;
    if (knowsShards && myself.shard === EMPTY) {
      const shared = myself.primary?.shard ?? EMPTY;
      myself.shard = shared === EMPTY ? this.state.randomName() : shared;
    }
    this.updateMyself();
  }

  /** Starts the cluster bus and the timer. Called when the data has been loaded. */
  start(firstTickMs?: number): void {
    adoptLoadedSlots(this.state);
    this.save();
    noteEpochs(this.state);
    noteMovedSlots(this.state);
    this.followPrimary();
    this.backlog.open();
    const { host, random } = this.services;
    // Some versions start elections without a random delay. Offset their first tick, or replicas would request votes
    // simultaneously and split them.
    const delayMs = firstTickMs ?? (this.state.behaviour.electsBestAtOnce ? 1 + random.below(TICK_MS) : TICK_MS);
    host.setTimer(ms(delayMs), this.tickAndSchedule);
  }

  /** Accepts a bus connection. Its messages are not read until `start` is called. */
  accept(connection: Connection): ConnectionHandlers {
    return this.backlog.accept(connection);
  }

  private createInboundLink(connection: Connection): ConnectionHandlers {
    const link = new BusLink(this.linkListener, null, true, this.state.nowMs);
    link.opened(connection);
    return link.handlers;
  }

  /** Does the work deferred by the messages and commands of this event loop turn, like Redis's clusterBeforeSleep. */
  endOfTurn(): void {
    const { state } = this;
    if (this.services.isLoading()) return;
    // Valkey logs that the cluster is down before it starts the election.
    if (state.mustUpdate && state.behaviour.electsBestAtOnce) this.health.update(state);
    if (state.mustHandleManualFailover) {
      if (!state.myself.isPrimary) {
        handleManualFailover(state);
        handleReplicaFailover(state);
      }
      state.mustHandleManualFailover = false;
    } else if (state.mustHandleFailover) handleReplicaFailover(state);
    if (state.mustUpdate) this.health.update(state);
    if (state.mustSave && this.isSaveOptional) this.saveOrWarn(state.mustSync);
    else if (state.mustSave) this.save(state.mustSync);
    if (state.mustAnnounce) broadcastPong(state, 'all');
    state.mustAnnounce = false;
    noteMovedSlots(state);
  }

  /**
   * Saves nodes.conf, and exits the process on failure, because votes and epochs would not survive a restart. Without
   * `isDurable`, a power loss may restore the previous file; Redis accepts this for state that gossip repeats.
   */
  private save(isDurable = true): void {
    const { host } = this.services;
    const problem = this.write(isDurable);
    if (problem === null) return;
    host.log('warning', `Fatal: can't update cluster config file: ${problem}`);
    // Drop the queued bus messages, because they may depend on state that could not be saved to nodes.conf.
    for (const { link, inboundLink } of this.state.nodes.values()) {
      link?.abandon();
      inboundLink?.abandon();
    }
    host.exit(1);
  }

  /** Writes `nodes.conf`. Returns the error message, or null on success. */
  write(isDurable: boolean): string | null {
    const { host, settings } = this.services;
    this.state.mustSave = false;
    if (isDurable) this.state.mustSync = false;
    try {
      replaceFile(host, settings.text('cluster-config-file'), nodesConfText(this.state), isDurable);
      return null;
    } catch (failure) {
      if (!(failure instanceof HostFileError)) throw failure;
      return failure.message;
    }
  }

  private get isSaveOptional(): boolean {
    const { settings } = this.services;
    return this.state.behaviour.survivesFailedSave && settings.text('cluster-config-save-behavior') === 'best-effort';
  }

  private saveOrWarn(isDurable: boolean): void {
    if (this.write(isDurable) === null) return;
    this.services.host.log(
      'warning',
      'Cluster config updated even though writing the cluster config file to disk failed.',
    );
  }

  /** Updates this node's announced address, ports, hostname and no-failover flag from the settings. */
  updateMyself(): void {
    const {
      state,
      services: { settings },
    } = this;
    const { myself } = state;
    myself.port = state.announcedPort;
    myself.busPort = state.announcedBusPort;
    // Without `cluster-announce-ip`, the node keeps the address that it learnt from its peers' connections.
    if (state.announcedIp !== EMPTY || this.lastAnnouncedIp !== EMPTY) myself.ip = state.announcedIp;
    this.lastAnnouncedIp = state.announcedIp;
    myself.hostname = settings.text('cluster-announce-hostname');
    myself.neverFailsOver = settings.flag('cluster-replica-no-failover');
  }

  private readonly tickAndSchedule = (): void => {
    this.tick();
    this.services.host.setTimer(TICK_MS, this.tickAndSchedule);
  };

  private tick(): void {
    const { state } = this;
    // While a replica loads its primary's snapshot, it replies to messages but does no periodic work.
    if (this.services.isLoading()) return;
    const { myself } = state;
    this.ticks++;
    this.updateMyself();
    state.pfailNodes = 0;
    const now = state.nowMs;
    closeFullLinks(state);
    if (state.nodeTimeoutMs !== this.checkedTimeoutMs || state.manualFailover !== null) this.checkAll();
    this.reconnectAll(now);
    if (this.ticks % RANDOM_PING_TICKS === 0) this.pingRandomNode();
    const hasNewFailure = this.checkNodes();
    const replicasMax = donorReplicaCount(state);
    this.followPrimary();
    checkManualFailoverTimeout(state);
    if (!myself.isPrimary) {
      handleManualFailover(state);
      handleReplicaFailover(state);
      if (replicasMax > 0 && this.services.settings.flag('cluster-allow-replica-migration'))
        migrateToOrphan(state, replicasMax);
    }
    if (hasNewFailure || !state.isOk) this.health.update(state);
  }

  /** Starts replication if this replica is not replicating yet: it has just started, or its primary had no address. */
  private followPrimary(): void {
    const {
      state: {
        myself: { isPrimary, primary },
      },
      services,
    } = this;
    if (isPrimary || services.followed() !== null || primary === null || primary.hasNoAddress) return;
    services.follow(primary.ip, primary.port);
  }

  /** Makes this timer tick check the link and ping timeout of every node, by clearing their next check times. */
  private checkAll(): void {
    const { state } = this;
    this.checkedTimeoutMs = state.nodeTimeoutMs;
    const { nodeTimes } = state;
    for (let at = CHECK_AT; at < nodeTimes.length; at += NODE_TIMES) nodeTimes[at] = 0;
  }

  private reconnectAll(now: number): void {
    const { allNodes, nodeTimes } = this.state;
    for (let index = 0; index < allNodes.length; index++) {
      if ((nodeTimes[index * NODE_TIMES + CHECK_AT] as number) <= now)
        this.reconnect(allNodes[index] as ClusterNode, now);
    }
  }

  private reconnect(node: ClusterNode, now: number): void {
    const {
      state,
      services: { host, settings },
    } = this;
    if (node.isMyself || node.hasNoAddress) return;
    if (node.isPfail) state.pfailNodes++;
    if (node.isHandshake && now - node.createdMs > Math.max(state.nodeTimeoutMs, HANDSHAKE_MS_MIN)) {
      state.removeNode(node);
      return;
    }
    if (node.link !== null) return;
    const isTooSoon = now - node.connectMs < state.nodeTimeoutMs / CONNECTS_PER_TIMEOUT;
    if (state.behaviour.throttlesReconnects && node.inboundLink === null && isTooSoon) return;
    node.connectMs = now;
    const link = new BusLink(this.linkListener, node, false, now);
    node.link = link;
    const bind = settings.text('bind-source-addr');
    const options = { keepAliveMs: ms(0), bind: bind === EMPTY ? null : bind, isTls: settings.flag('tls-cluster') };
    host.connect(node.ip, node.busPort, options, link.handlers, (result) => {
      if (typeof result !== 'string') {
        this.connected(link, node, result);
        return;
      }
      host.log('verbose', `Connection with Node ${node.name} at ${node.ip}:${node.busPort} failed: ${result}`);
      // Failure detection times an unanswered ping. A node on this machine refuses the connection before a ping is
      // queued, so record a ping as sent now.
      if (result === 'refused' && node.ip === state.myself.ip && node.pingSentMs === 0) node.pingSentMs = state.nowMs;
      link.fail(result);
    });
  }

  private connected(link: BusLink, node: ClusterNode, connection: Connection): void {
    link.opened(connection);
    if (node.link !== link) return;
    const before = node.pingSentMs;
    sendPing(this.state, link, node.needsMeet ? 'meet' : 'ping');
    // Keep the send time of an earlier unanswered ping, so that its timeout keeps running.
    if (before !== 0) node.pingSentMs = before;
    node.needsMeet = false;
  }

  private pingRandomNode(): void {
    const { state } = this;
    const all = state.allNodes;
    let oldest: ClusterNode | null = null;
    for (let draw = 0; draw < RANDOM_PING_SAMPLES; draw++) {
      const node = all[this.services.random.below(all.length)] as ClusterNode;
      if (node.link === null || node.pingSentMs !== 0 || node.isMyself || node.isHandshake) continue;
      if (oldest === null || oldest.pongReceivedMs > node.pongReceivedMs) oldest = node;
    }
    const link = oldest?.link ?? null;
    if (link !== null) sendPing(state, link, 'ping');
  }

  /** Checks the nodes that are due. Returns true if any node was newly marked PFAIL. */
  private checkNodes(): boolean {
    const { state } = this;
    const { nowMs, nodeTimeoutMs, allNodes, nodeTimes } = state;
    let hasNewFailure = false;
    for (let index = 0; index < allNodes.length; index++) {
      if ((nodeTimes[index * NODE_TIMES + CHECK_AT] as number) > nowMs) continue;
      const node = allNodes[index] as ClusterNode;
      if (node.isMyself || node.hasNoAddress || node.isHandshake) continue;
      if (this.checkNode(node, nowMs, nodeTimeoutMs)) hasNewFailure = true;
      node.scheduleNextCheck(nodeTimeoutMs);
    }
    return hasNewFailure;
  }

  /** Pings a node that has been silent, and closes its link if it is dead. Returns true if it is newly marked PFAIL. */
  private checkNode(node: ClusterNode, now: number, timeoutMs: number): boolean {
    const { state } = this;
    const pingMs = now - node.pingSentMs;
    const dataMs = now - node.dataReceivedMs;
    if (
      node.link !== null &&
      now - node.link.createdMs > timeoutMs &&
      node.pingSentMs !== 0 &&
      pingMs > timeoutMs / 2 &&
      dataMs > timeoutMs / 2
    ) {
      node.link.close();
      node.link = null;
    }
    if (node.link !== null && node.pingSentMs === 0 && now - node.pongReceivedMs > timeoutMs / 2) {
      sendPing(state, node.link, 'ping');
      return false;
    }
    if (node.link !== null && state.myself.isPrimary && state.manualFailover?.replica === node) {
      sendPing(state, node.link, 'ping');
      return false;
    }
    if (node.pingSentMs === 0 || Math.min(pingMs, dataMs) <= timeoutMs || node.isPfail || node.isFail) return false;
    this.services.host.log('debug', `*** NODE ${node.name} possibly failing`);
    node.isPfail = true;
    node.suspectCause = this.services.host.cause();
    this.services.host.note({
      kind: 'cluster',
      event: 'pfail',
      node: node.name,
      detail: '',
      epoch: state.currentEpoch,
      because: [node.lastMessageCause],
    });
    countOwnReport(state, node);
    return true;
  }

  private received(link: BusLink, text: Bytes): void {
    const { state } = this;
    this.services.host.cost('byte', text.length);
    const message = decodeMessage(text);
    if (typeof message === 'string') {
      state.dropped++;
      this.services.host.log('verbose', `A packet of the cluster bus was dropped (the ${state.dropped}.): ${message}`);
      return;
    }
    state.count('received', message.header.type);
    if (message.header.type === MESSAGE_TYPES[this.dropFilter]) return;
    if (link.isInbound && link.node === null) this.bindInbound(link, message.header.sender);
    receive(state, link, message);
  }

  /**
   * Associates an inbound link with its sender, if the sender is known. Closes the sender's previous link, because a
   * peer may reconnect before the old link is seen to close.
   */
  private bindInbound(link: BusLink, name: Bytes): void {
    const sender = this.state.nodes.get(name);
    if (sender === undefined || sender.isHandshake || sender.isMyself) return;
    sender.inboundLink?.close();
    sender.inboundLink = link;
    link.node = sender;
  }

  private lost(link: BusLink, reason: string): void {
    const { node } = link;
    if (link.isInbound) {
      if (node?.inboundLink === link) node.inboundLink = null;
    } else if (node?.link === link) node.link = null;
    this.services.host.log('debug', `I/O error with a node of the cluster: ${reason}`);
  }
}

const readNodesConf = (host: Host, file: Bytes): Bytes | null => {
  try {
    return readWhole(host, file);
  } catch (failure) {
    if (!(failure instanceof HostFileError)) throw failure;
    throw new ConfigError(`Can't read the cluster config file ${file}: ${failure.message}`);
  }
};
