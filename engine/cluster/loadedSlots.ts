/**
 * Reconciles the loaded data with nodes.conf, since either may be older. The node takes unassigned slots in which it
 * has keys. If such a slot belongs to another node, it is set to importing for an operator to resolve; later versions
 * delete its keys instead.
 * Source: verifyClusterConfigWithData in cluster.c of Redis 7.0.
 */
import type { ClusterState } from './clusterState.ts';

/**
 * Reconciles a primary's slots with its keys. Called after loading, and in Valkey 9 after a promotion. Replicas are
 * skipped, because their keys belong to their primary.
 */
export const adoptLoadedSlots = (state: ClusterState): void => {
  const { myself, services } = state;
  if (!myself.isPrimary) return;
  for (const slot of services.slotsWithKeys()) {
    const owner = state.owners.at(slot);
    if (owner === myself || state.importingFrom.has(slot)) continue;
    if (owner === null) {
      services.host.log('warning', `I have keys for unassigned slot ${slot}. Taking responsibility for it.`);
      state.setOwner(slot, slot, myself);
    } else if (state.behaviour.deletesForeignKeys) {
      services.host.log(
        'notice',
        `I have keys for slot ${slot}, but the slot is assigned to another node. Deleting keys in the slot.`,
      );
      services.deleteKeysInSlot(slot);
    } else {
      services.host.log(
        'warning',
        `I have keys for slot ${slot}, but the slot is assigned to another node. Setting it to importing state.`,
      );
      state.importingFrom.set(slot, owner);
    }
    state.saveDurably();
  }
};
