/**
 * Since Redis 7.2, nodes announce their shard ID, which a primary shares with its replicas. They also announce the
 * nodes removed by CLUSTER FORGET, so that one command reaches the whole cluster.
 * Source: updateShardId, clusterProcessPingExtensions in cluster.c of Redis 7.2.
 */
import { type Bytes, EMPTY } from '../core/bytes.ts';
import type { Extensions, ForgottenNode } from './busExtensions.ts';
import type { ClusterNode } from './clusterNode.ts';
import type { ClusterState } from './clusterState.ts';
import { MS_PER_SECOND } from '../core/units.ts';

/** Returns the extensions to send after the gossip section, or null if there are none. */
export const outgoingExtensions = (state: ClusterState): Extensions | null => {
  const {
    myself: { hostname, shard },
    knowsShards,
    forgotten,
  } = state;
  if (!knowsShards && hostname === EMPTY) return null;
  return {
    hostname: hostname === EMPTY ? null : hostname,
    ...(knowsShards ? { shard } : {}),
    ...(state.spreadsForget && forgotten.size > 0 ? { forgotten: stillForgotten(state) } : {}),
  };
};

const stillForgotten = (state: ClusterState): readonly ForgottenNode[] =>
  [...state.forgotten].flatMap(([name, untilMs]) =>
    untilMs > state.nowMs ? [{ name, seconds: Math.floor((untilMs - state.nowMs) / MS_PER_SECOND) }] : [],
  );

/** Applies the shard ID and forgotten nodes that a known node has sent. */
export const applyExtensions = (
  state: ClusterState,
  sender: ClusterNode,
  { shard, forgotten = [] }: Extensions,
): void => {
  if (state.spreadsForget) for (const node of forgotten) applyForgotten(state, node);
  // Older versions send no shard ID.
  if (state.knowsShards) setShard(state, sender, shard ?? sender.primary?.shard ?? sender.shard);
};

const applyForgotten = (state: ClusterState, { name, seconds }: ForgottenNode): void => {
  const { myself } = state;
  const node = state.nodes.get(name);
  if (node === undefined || node === myself || node === myself.primary) return;
  state.forgotten.set(node.name, state.nowMs + seconds * MS_PER_SECOND);
  state.removeNode(node);
  state.mustSave = true;
  state.mustUpdate = true;
};

/** Sets a node's shard ID. If the node is this node's primary, this node adopts the ID too. */
const setShard = (state: ClusterState, node: ClusterNode, shard: Bytes): void => {
  if (shard === EMPTY) return;
  const { myself } = state;
  if (node.shard !== shard) {
    node.shard = shard;
    state.mustSave = true;
  }
  if (myself.primary === node && myself.shard !== shard) {
    myself.shard = shard;
    state.saveDurably();
  }
};

/**
 * Whether this node must discard a bus message because it cannot parse the extensions, as when Redis 6.2 receives a
 * hostname from 7.0. Messages with a shard ID (7.2 and later) are accepted, because real servers of those versions
 * would send no extensions to 6.2.
 */
export const isUnreadable = ({ services: { settings } }: ClusterState, { hostname, shard }: Extensions): boolean =>
  hostname !== null && shard === undefined && !settings.version.behaviour.knowsHostnames;
