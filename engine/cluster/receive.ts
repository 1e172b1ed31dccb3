/**
 * Processes incoming cluster bus messages.
 *
 * Invariant: MEET is the only message that is trusted from an unknown node. Received epochs change the state only
 * according to the epoch rules.
 * Source: clusterProcessPacket, clusterProcessGossipSection in cluster.c of Redis 7.0.
 */
import { type Bytes, EMPTY, detach } from '../core/bytes.ts';
import { mark } from '../core/marks.ts';
import type { BusLink } from './busLink.ts';
import { type BusMessage, type GossipBody, type Header, MESSAGE_FLAG, NODE_FLAG } from './busMessage.ts';
import { ClusterNode } from './clusterNode.ts';
import type { ClusterState } from './clusterState.ts';
import { abandonLostElection, handleVoteRequest } from './election.ts';
import {
  addReport,
  clearFail,
  failReplaced,
  markFailing,
  mayReport,
  reportCount,
  setFail,
} from './failureDetection.ts';
import { GOSSIP_BYTES, type GossipEntry, readEntry, readFlags, readPongSeconds } from './gossip.ts';
import { acceptManualFailover } from './manualFailover.ts';
import { sendPing } from './messenger.ts';
import { applyRole } from './roles.ts';
import { applyExtensions, isUnreadable } from './shards.ts';
import { applySlotClaims, correctStaleClaims, noteEpochs, resolveCollision } from './slotConfiguration.ts';

/** How far a gossiped pong time may be ahead of the local clock. */
const CLOCK_TOLERANCE_MS = 500;

export const receive = (state: ClusterState, link: BusLink, message: BusMessage): void => {
  const { header, body } = message;
  if (body.kind === 'gossip' && isUnreadable(state, body)) return;
  const sender = link.node !== null && !link.node.isHandshake ? link.node : (state.nodes.get(header.sender) ?? null);
  if (sender !== null) {
    sender.dataReceivedMs = state.nowMs;
    sender.lastMessageCause = state.services.host.cause();
    if (!sender.isHandshake && !sender.isMyself) applyEpochs(state, sender, header);
  }
  switch (body.kind) {
    case 'gossip':
      handleGossipMessage(state, link, sender, message, body);
      return;
    case 'fail':
      if (sender !== null) handleFail(state, sender, body.name);
      else
        state.services.host.log(
          'notice',
          `Ignoring FAIL message from unknown node ${header.sender} about ${body.name}`,
        );
      return;
    case 'publish':
      if (sender !== null) state.services.publish(body.channel, body.message, header.type === 'publishshard');
      return;
    case 'update':
      if (sender !== null) handleUpdate(state, body.name, body.configEpoch, body.slots);
      return;
    case 'none':
      if (sender !== null) handleHeaderOnly(state, link, sender, message);
  }
};

const applyEpochs = (state: ClusterState, sender: ClusterNode, header: Header): void => {
  if (header.currentEpoch > state.currentEpoch) {
    state.currentEpoch = header.currentEpoch;
    noteEpochs(state);
  }
  // A replica's header carries its primary's config epoch, so Valkey does not store that as the replica's epoch.
  if (header.configEpoch > sender.configEpoch && (header.primary === null || !state.behaviour.replicatesSetSlot)) {
    sender.configEpoch = header.configEpoch;
    state.saveDurably();
    abandonLostElection(state, header.configEpoch);
  }
  sender.seesPrimaryFailed = (header.flags & NODE_FLAG.primaryFailed) !== 0;
  sender.offset = header.offset;
  sender.offsetMs = state.nowMs;
  const failover = state.manualFailover;
  if (
    failover !== null &&
    !state.myself.isPrimary &&
    state.myself.primary === sender &&
    failover.primaryOffset === -1 &&
    (header.messageFlags & MESSAGE_FLAG.paused) !== 0
  ) {
    failover.primaryOffset = header.offset;
    state.mustHandleManualFailover = true;
    state.services.host.log(
      'warning',
      `Received replication offset for paused master manual failover: ${header.offset}`,
    );
  }
};

const handleHeaderOnly = (state: ClusterState, link: BusLink, sender: ClusterNode, message: BusMessage): void => {
  const { type, currentEpoch } = message.header;
  if (type === 'auth-req') handleVoteRequest(state, sender, message);
  else if (type === 'auth-ack') {
    if (!sender.isVoter || currentEpoch < state.election.epoch) return;
    state.election.votes++;
    state.services.host.voteCounted?.(sender.name, currentEpoch);
    state.mustHandleFailover = true;
  } else if (type === 'mfstart' && sender.primary === state.myself) acceptManualFailover(state, sender, link);
};

const handleFail = (state: ClusterState, sender: ClusterNode, name: Bytes): void => {
  const failing = state.nodes.get(name);
  if (failing === undefined || failing.isFail || failing.isMyself) return;
  state.services.host.log('notice', `FAIL message received from ${sender.name} about ${name}`);
  mark(state.services.host, 'clusterFailHeard');
  setFail(state, failing);
  state.services.host.note({
    kind: 'cluster',
    event: 'told',
    node: name,
    detail: '',
    epoch: state.currentEpoch,
    reporters: [sender.name],
    because: [failing.failCause],
  });
};

const handleUpdate = (state: ClusterState, name: Bytes, configEpoch: number, slots: Bytes): void => {
  const node = state.nodes.get(name);
  if (node === undefined || node.configEpoch >= configEpoch) return;
  state.setAsPrimary(node);
  node.configEpoch = configEpoch;
  state.saveDurably();
  applySlotClaims(state, node, configEpoch, slots);
};

/** Handles a PING, PONG or MEET. */
const handleGossipMessage = (
  state: ClusterState,
  link: BusLink,
  sender: ClusterNode | null,
  message: BusMessage,
  body: GossipBody,
): void => {
  const { header } = message;
  const { entries, hostname } = body;
  if (header.type !== 'pong') replyToPing(state, link, sender, header, entries);
  if (!link.isInbound && !completeHandshake(state, link, sender, header)) return;
  // Stop if the sender is unknown or has this node's ID, as when a node meets itself.
  if (sender === null || sender.isMyself) return;
  sender.neverFailsOver = (header.flags & NODE_FLAG.noFailover) !== 0;
  if (header.type === 'ping' && !sender.isHandshake) updateAddress(state, sender, link, header);
  if (!link.isInbound && header.type === 'pong') handlePong(state, link.node as ClusterNode);
  const wasReplica = !sender.isPrimary;
  if (!applyRole(state, sender, header)) return;
  const owner = sender.isPrimary ? sender : sender.primary;
  const differs = owner !== null && owner.slots.bitmap !== header.slots;
  // Process a promotion even if the sender has no slots, because the rest of its shard must replicate from it.
  const isPromoted = wasReplica && state.behaviour.failsOverEmptyShard;
  if (sender.isPrimary && (differs || isPromoted)) applySlotClaims(state, sender, header.configEpoch, header.slots);
  if (differs) correctStaleClaims(state, sender, header.configEpoch, header.slots);
  if (header.configEpoch === state.myself.configEpoch) resolveCollision(state, sender);
  processGossip(state, sender, entries);
  if (state.services.settings.version.behaviour.knowsHostnames) applyHostname(state, sender, hostname);
  if (state.knowsShards) applyExtensions(state, sender, body);
};

const applyHostname = (state: ClusterState, sender: ClusterNode, hostname: Bytes | null): void => {
  const name = hostname ?? EMPTY;
  if (sender.hostname === name) return;
  sender.hostname = detach(name);
  state.mustSave = true;
};

/** Replies to a PING or MEET. Either may reveal this node's own address, and a MEET adds an unknown sender. */
const replyToPing = (
  state: ClusterState,
  link: BusLink,
  sender: ClusterNode | null,
  header: Header,
  entries: Bytes,
): void => {
  const {
    myself,
    services: { host },
  } = state;
  if ((header.type === 'meet' || myself.ip === EMPTY) && state.announcedIp === EMPTY) {
    const ip = link.localAddress;
    if (ip !== EMPTY && ip !== myself.ip) {
      myself.ip = ip;
      host.log('warning', `IP address for this node updated to ${ip}`);
      state.mustSave = true;
    }
  }
  if (sender === null && header.type === 'meet') {
    const node = new ClusterNode(state.randomName(), state.nowMs);
    node.isHandshake = true;
    node.ip = header.ip === EMPTY ? link.remoteAddress : detach(header.ip);
    node.port = header.port;
    node.busPort = header.busPort;
    state.addNode(node);
    state.mustSave = true;
    processGossip(state, null, entries);
  }
  sendPing(state, link, 'pong');
};

/** Checks which node replied on an outbound link, and completes its handshake. Returns false if the link was closed. */
const completeHandshake = (state: ClusterState, link: BusLink, sender: ClusterNode | null, header: Header): boolean => {
  const node = link.node as ClusterNode;
  const { host } = state.services;
  if (node.isHandshake) {
    if (sender !== null) {
      host.log('verbose', `Handshake: we already know node ${header.sender}, updating the address if needed.`);
      updateAddress(state, sender, link, header);
      state.removeNode(node);
      return false;
    }
    state.rename(node, detach(header.sender));
    host.log('debug', `Handshake with node ${header.sender} completed.`);
    node.isHandshake = false;
    node.needsMeet = false;
    node.role = (header.flags & NODE_FLAG.primary) !== 0 ? 'primary' : 'replica';
    state.mustSave = true;
  } else if (node.name !== header.sender) {
    host.log(
      'debug',
      `PONG contains mismatching sender ID. About node ${node.name} added ${state.nowMs - node.createdMs} ms ago, ` +
        `having flags ${node.flags}`,
    );
    node.hasNoAddress = true;
    node.ip = EMPTY;
    node.port = 0;
    node.busPort = 0;
    link.close();
    node.link = null;
    state.mustSave = true;
    failReplaced(state, node);
    return false;
  }
  if (header.type === 'pong' && sender === null) handlePong(state, node);
  return true;
};

/** Updates a node's address to the announced address, or else to the connection's remote address. */
const updateAddress = (state: ClusterState, node: ClusterNode, link: BusLink, header: Header): void => {
  // The outbound link was opened to the known address, so it cannot reveal a new address.
  if (link === node.link) return;
  const ip = header.ip === EMPTY ? link.remoteAddress : header.ip;
  if (node.port === header.port && node.busPort === header.busPort && node.ip === ip) return;
  node.ip = detach(ip);
  node.port = header.port;
  node.busPort = header.busPort;
  node.link?.close();
  node.link = null;
  node.hasNoAddress = false;
  state.services.host.log('warning', `Address updated for node ${node.name}, now ${ip}:${node.port}`);
  const { myself } = state;
  if (!myself.isPrimary && myself.primary === node) state.services.follow(node.ip, node.port);
  state.mustSave = true;
  state.mustUpdate = true;
};

const handlePong = (state: ClusterState, node: ClusterNode): void => {
  node.pongReceivedMs = state.nowMs;
  node.pingSentMs = 0;
  if (node.isPfail) {
    mark(state.services.host, 'clusterPfailWithoutFail');
    node.isPfail = false;
    state.services.host.note({
      kind: 'cluster',
      event: 'recovered',
      node: node.name,
      detail: 'it was not found to have failed',
      epoch: state.currentEpoch,
      because: [state.services.host.cause()],
    });
    state.mustSave = true;
    state.mustUpdate = true;
  } else if (node.isFail) clearFail(state, node);
};

/** Processes the gossip entries of a message. */
const processGossip = (state: ClusterState, sender: ClusterNode | null, entries: Bytes): void => {
  for (let at = 0; at < entries.length; at += GOSSIP_BYTES) {
    const node = state.nodeNamed(entries, at);
    if (node === null) addGossipedNode(state, sender, readEntry(entries, at));
    else if (isNothingNew(node, readFlags(entries, at))) applyPongTime(state, node, readPongSeconds(entries, at));
    else processGossipEntry(state, sender, node, readEntry(entries, at));
  }
};

/** Whether the node is healthy according to both the gossip entry and the local state. */
const isNothingNew = (node: ClusterNode, flags: number): boolean =>
  (flags & (NODE_FLAG.fail | NODE_FLAG.pfail)) === 0 && !node.isPfail && !node.isFail && !node.hasFailReports;

const applyPongTime = (state: ClusterState, node: ClusterNode, pongReceivedSeconds: number): void => {
  const pongMs = pongReceivedSeconds * 1000;
  if (pongMs <= node.pongReceivedMs || node.pingSentMs !== 0) return;
  if (pongMs <= state.nowMs + CLOCK_TOLERANCE_MS) node.pongReceivedMs = pongMs;
};

const addGossipedNode = (state: ClusterState, sender: ClusterNode | null, entry: GossipEntry): void => {
  if (
    sender === null ||
    (entry.flags & (NODE_FLAG.noAddress | NODE_FLAG.handshake)) !== 0 ||
    state.isForgotten(entry.name)
  )
    return;
  const added = new ClusterNode(detach(entry.name), state.nowMs);
  added.role = (entry.flags & NODE_FLAG.replica) !== 0 ? 'replica' : 'primary';
  added.isPfail = (entry.flags & NODE_FLAG.pfail) !== 0;
  added.isFail = (entry.flags & NODE_FLAG.fail) !== 0;
  added.mayGetReplicas = (entry.flags & NODE_FLAG.migrateTo) !== 0;
  added.neverFailsOver = (entry.flags & NODE_FLAG.noFailover) !== 0;
  setAddress(added, entry);
  state.addNode(added);
};

const setAddress = (node: ClusterNode, entry: GossipEntry): void => {
  node.ip = detach(entry.ip);
  node.port = entry.port;
  node.busPort = entry.busPort;
};

const processGossipEntry = (
  state: ClusterState,
  sender: ClusterNode | null,
  node: ClusterNode,
  entry: GossipEntry,
): void => {
  const { host } = state.services;
  const isFailing = (entry.flags & (NODE_FLAG.fail | NODE_FLAG.pfail)) !== 0;
  if (sender !== null && mayReport(state, sender) && !node.isMyself) {
    if (isFailing) {
      if (addReport(state, node, sender))
        host.log('verbose', `Node ${sender.name} reported node ${node.name} as not reachable.`);
      markFailing(state, node);
    } else if (node.hasFailReports && node.failReports.delete(sender)) {
      host.log('verbose', `Node ${sender.name} reported node ${node.name} is back online.`);
    }
  }
  if (!isFailing && node.pingSentMs === 0 && reportCount(state, node) === 0)
    applyPongTime(state, node, entry.pongReceivedSeconds);
  const hasMoved = node.ip !== entry.ip || node.port !== entry.port || node.busPort !== entry.busPort;
  if ((node.isFail || node.isPfail) && !isFailing && (entry.flags & NODE_FLAG.noAddress) === 0 && hasMoved) {
    node.link?.close();
    node.link = null;
    setAddress(node, entry);
    node.hasNoAddress = false;
    if (state.behaviour.followsGossipedAddress && state.myself.primary === node)
      state.services.follow(node.ip, node.port);
  }
};
