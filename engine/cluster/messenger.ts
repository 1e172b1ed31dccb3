/**
 * Builds and sends cluster bus messages: a header that describes this node, and a body such as gossip about other
 * nodes.
 * Source: clusterBuildMessageHdr, clusterSendPing, clusterSendFail, clusterSendUpdate, clusterBroadcastPong and the
 * like in cluster.c of Redis 7.0.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import type { Extensions } from './busExtensions.ts';
import type { BusLink } from './busLink.ts';
import {
  type Header,
  MESSAGE_FLAG,
  type MessageBody,
  type MessageType,
  NODE_FLAG,
  encodeIdentity,
  encodeMessage,
} from './busMessage.ts';
import type { ClusterNode } from './clusterNode.ts';
import type { ClusterState, SenderIdentity } from './clusterState.ts';
import { outgoingExtensions } from './shards.ts';

/** A message gossips about 1/`GOSSIP_DIVISOR` of the known nodes, but about at least `GOSSIP_MIN` nodes. */
const GOSSIP_DIVISOR = 10;
const GOSSIP_MIN = 3;
/** The maximum number of random picks per required gossip entry. */
const GOSSIP_ATTEMPTS = 3;

/** Builds a header that describes this node. A replica sends its primary's slots and config epoch. */
const header = (state: ClusterState, type: MessageType, messageFlags: number): Header => {
  const { myself } = state;
  const owner = !myself.isPrimary && myself.primary !== null ? myself.primary : myself;
  const paused = myself.isPrimary && state.manualFailover !== null ? MESSAGE_FLAG.paused : 0;
  const speaker = senderIdentityOf(state, owner);
  return {
    type,
    sender: speaker.sender,
    slots: speaker.slots,
    primary: speaker.primary,
    ip: speaker.ip,
    identity: speaker.identity,
    port: state.announcedPort,
    busPort: state.announcedBusPort,
    flags: myself.flags | (state.behaviour.electsBestAtOnce && owner.isFail ? NODE_FLAG.primaryFailed : 0),
    isOk: state.isOk,
    messageFlags: messageFlags | paused,
    currentEpoch: state.currentEpoch,
    configEpoch: owner.configEpoch,
    offset: state.services.offset(),
  };
};

/** Returns the sender fields of a header, and re-encodes them only if they have changed. */
const senderIdentityOf = (state: ClusterState, owner: ClusterNode): SenderIdentity => {
  const {
    myself: { name: sender, primary: followed },
    announcedIp: ip,
    senderIdentity,
  } = state;
  const slots = owner.slots.bitmap;
  const primary = followed?.name ?? null;
  if (
    senderIdentity !== null &&
    senderIdentity.slots === slots &&
    senderIdentity.primary === primary &&
    senderIdentity.ip === ip &&
    senderIdentity.sender === sender
  ) {
    return senderIdentity;
  }
  state.senderIdentity = { sender, slots, primary, ip, identity: encodeIdentity({ sender, slots, primary, ip }) };
  return state.senderIdentity;
};

const NOTHING: MessageBody = { kind: 'none' };

const send = (state: ClusterState, link: BusLink, type: MessageType, body: MessageBody, messageFlags = 0): void => {
  state.count('sent', type);
  link.send(encodeMessage(header(state, type, messageFlags), body));
};

/** Sends the same message to every peer with an outbound link. */
const broadcast = (state: ClusterState, type: MessageType, body: MessageBody, messageFlags = 0): void => {
  let message: Bytes | null = null;
  for (const node of state.allNodes) {
    if (node.link === null || node.isMyself || node.isHandshake) continue;
    message ??= encodeMessage(header(state, type, messageFlags), body);
    state.count('sent', type);
    node.link.send(message);
  }
};

const NO_EXTENSIONS: Extensions = { hostname: null };

/** Sends a PING, PONG or MEET with gossip. Records the time of a PING until the reply arrives. */
export const sendPing = (state: ClusterState, link: BusLink, type: 'ping' | 'pong' | 'meet'): void => {
  if (link.node !== null && !link.isInbound && type === 'ping') link.node.pingSentMs = state.nowMs;
  send(state, link, type, { kind: 'gossip', entries: gossip(state), ...(outgoingExtensions(state) ?? NO_EXTENSIONS) });
};

const gossip = (state: ClusterState): Bytes => {
  const {
    allNodes: all,
    services: { random },
  } = state;
  let fresh = all.length - 2;
  const wanted = Math.min(fresh, Math.max(GOSSIP_MIN, Math.floor(all.length / GOSSIP_DIVISOR)));
  const chosen: ClusterNode[] = [];
  for (
    let attemptsLeft = wanted * GOSSIP_ATTEMPTS;
    fresh > 0 && chosen.length < wanted && attemptsLeft > 0;
    attemptsLeft--
  ) {
    const node = all[random.below(all.length)] as ClusterNode;
    if (node.isMyself || node.isPfail) continue;
    if (node.isHandshake || node.hasNoAddress || (node.link === null && node.slots.count === 0)) {
      fresh--;
      continue;
    }
    if (chosen.includes(node)) continue;
    chosen.push(node);
    fresh--;
  }
  // Always include the PFAIL nodes, so that failure reports spread quickly.
  if (state.pfailNodes > 0)
    for (const node of all) if (node.isPfail && !node.isHandshake && !node.hasNoAddress) chosen.push(node);
  let entries = '';
  for (const node of chosen) entries += node.gossip;
  return bytes(entries);
};

/** Sends a PONG to all nodes, or only to the replicas in this node's shard. */
export const broadcastPong = (state: ClusterState, to: 'all' | 'siblings'): void => {
  const { myself } = state;
  const primary = myself.isPrimary ? myself : myself.primary;
  for (const node of state.allNodes) {
    if (node.link === null || node.isMyself || node.isHandshake) continue;
    if (to === 'siblings' && (node.primary === null || node.primary !== primary)) continue;
    sendPing(state, node.link, 'pong');
  }
};

export const broadcastFail = (state: ClusterState, failing: ClusterNode): void =>
  broadcast(state, 'fail', { kind: 'fail', name: failing.name });

export const broadcastPublish = (state: ClusterState, channel: Bytes, message: Bytes): void =>
  broadcast(state, 'publish', { kind: 'publish', channel, message });

/** Forwards a shard channel message to the other nodes of this shard. */
export const publishToShardPeers = (state: ClusterState, channel: Bytes, message: Bytes): void => {
  const { myself } = state;
  const primary = myself.isPrimary ? myself : myself.primary;
  for (const node of state.allNodes) {
    if (node.link === null || node.isMyself || node.isHandshake) continue;
    if (node !== primary && (node.primary === null || node.primary !== primary)) continue;
    send(state, node.link, 'publishshard', { kind: 'publish', channel, message });
  }
};

/** Requests votes from all nodes. With `isForced`, voters need not see the primary as failed. */
export const broadcastAuthRequest = (state: ClusterState, isForced: boolean): void =>
  broadcast(state, 'auth-req', NOTHING, isForced ? MESSAGE_FLAG.forceAck : 0);

export const sendVote = (state: ClusterState, candidate: ClusterNode): void => {
  if (candidate.link !== null) send(state, candidate.link, 'auth-ack', NOTHING);
};

export const sendManualFailoverStart = (state: ClusterState, primary: ClusterNode): void => {
  if (primary.link !== null) send(state, primary.link, 'mfstart', NOTHING);
};

/** Sends an UPDATE with the slots of `owner` to a node whose slot map is outdated. */
export const sendUpdate = (state: ClusterState, link: BusLink | null, owner: ClusterNode): void => {
  if (link === null) return;
  send(state, link, 'update', {
    kind: 'update',
    configEpoch: owner.configEpoch,
    name: owner.name,
    slots: owner.slots.without(state.unclaimed),
  });
};
