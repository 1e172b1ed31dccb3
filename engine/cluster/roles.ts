/**
 * Updates the cluster state from the role that another node announces.
 * Source: clusterProcessPacket of Redis 7.0 and 7.4, and of Valkey 8.0 and 9.1.
 */
import type { Header } from './busMessage.ts';
import type { ClusterNode } from './clusterNode.ts';
import type { ClusterState } from './clusterState.ts';
import { redirectMoves } from './openSlots.ts';
import { leaveDemotedPrimary } from './slotConfiguration.ts';

/** Applies the role that the sender announces. Returns false if the message is stale and the rest must be ignored. */
export const applyRole = (state: ClusterState, sender: ClusterNode, header: Header): boolean => {
  if (header.primary === null) {
    state.setAsPrimary(sender);
    return true;
  }
  const { behaviour } = state;
  const primary = state.nodes.get(header.primary);
  if (sender.isPrimary) {
    if (!behaviour.infersFailover || primary === undefined || primary.isMyself || !primary.sharesShardWith(sender))
      state.moveSlotsOf(sender, null);
    else if (sender.configEpoch <= header.configEpoch) recordFailover(state, sender, primary, header.configEpoch);
    else {
      state.services.host.log(
        'notice',
        `Ignore stale message from ${sender.name} in shard ${sender.shard}; ` +
          `gossip config epoch: ${header.configEpoch}, current config epoch: ${sender.configEpoch}`,
      );
      if (behaviour.ignoresStaleDemotion) return false;
    }
    sender.role = 'replica';
    sender.mayGetReplicas = false;
    state.mustSave = true;
    state.mustUpdate = true;
  }
  if (primary === undefined || sender.primary === primary) return true;
  state.setPrimaryOf(sender, primary);
  state.mustSave = true;
  if (behaviour.leavesDemotedPrimary) leaveDemotedPrimary(state);
  return true;
};

/** Records a failover, inferred because the former primary `old` now replicates from a node of its own shard. */
const recordFailover = (state: ClusterState, old: ClusterNode, successor: ClusterNode, configEpoch: number): void => {
  state.services.host.log(
    'notice',
    `A failover occurred in shard ${old.shard}; node ${old.name} failed over to node ${successor.name} ` +
      `with a config epoch of ${configEpoch}`,
  );
  state.setAsPrimary(successor);
  successor.configEpoch = Math.max(successor.configEpoch, configEpoch);
  if (!state.behaviour.inheritsSlots) return;
  state.moveSlotsOf(old, successor);
  if (state.behaviour.replicatesSetSlot) redirectMoves(state, old, successor);
};
