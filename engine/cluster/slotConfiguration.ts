/**
 * Resolves slot ownership: the higher config epoch wins, and collisions between equal epochs are resolved.
 * Source: clusterUpdateSlotsConfigWith, clusterHandleConfigEpochCollision in cluster.c of Redis 7.0.
 */
import type { Bytes } from '../core/bytes.ts';
import { mark } from '../core/marks.ts';
import type { ClusterNode } from './clusterNode.ts';
import type { ClusterState } from './clusterState.ts';
import { sendUpdate } from './messenger.ts';
import { followClaim, followTarget, takeAbandoned } from './openSlots.ts';
import { type SlotRange, hasSlot, rangesOf, slotsIn } from './slots.ts';
import { SlotTable } from './slotTable.ts';

/** Divides the slots of a bitmap into ranges within which this node's state is the same for each slot. */
const uniformRanges = (state: ClusterState, claimed: Bytes): readonly SlotRange[] => {
  const { owners, unclaimed, importingFrom, migratingTo } = state;
  // Each range that differs from its surroundings gets a value of its own.
  const pieces = new SlotTable<SlotRange | null>(null);
  for (const range of unclaimed.ranges()) pieces.set(...range, range);
  for (const slot of [...importingFrom.keys(), ...migratingTo.keys()]) pieces.set(slot, slot, [slot, slot]);
  return rangesOf(claimed)
    .flatMap((range) => owners.runs(...range))
    .flatMap(({ first, last }) => pieces.runs(first, last))
    .map(({ first, last }) => [first, last]);
};

/**
 * Applies the slot claims of `sender`. If this shard loses its last slot, this node may become the sender's replica.
 */
export const applySlotClaims = (
  state: ClusterState,
  sender: ClusterNode,
  configEpoch: number,
  claimed: Bytes,
): void => {
  const { myself, services, behaviour } = state;
  if (sender === myself) {
    services.host.log('warning', 'Discarding UPDATE message about myself.');
    return;
  }
  const current = myself.isPrimary ? myself : myself.primary;
  const dirty: number[] = [];
  let claims = 0;
  let taken = 0;
  let moved = 0;
  // Redis ignores claims on a slot that it is importing, and leaves the slot to the operator.
  const isImporting = state.importingFrom.size > 0 && !behaviour.replicatesSetSlot;
  for (const [first, last] of uniformRanges(state, claimed)) {
    const [count, owner] = [last - first + 1, state.owners.at(first)];
    claims += count;
    if (owner === sender) state.unclaimed.delete(first, last);
    if (owner === sender || (isImporting && state.importingFrom.has(first))) continue;
    if (owner !== null && owner.configEpoch >= configEpoch) {
      // The owner released the slots by command, so the claim needs no higher epoch.
      if (state.unclaimed.has(first)) state.commandedSlots.add(first, last);
      else if (!services.bugs.staleSlotMap) continue;
    }
    if (owner === myself)
      for (let slot = first; slot <= last; slot++) if (services.keysInSlot(slot) > 0) dirty.push(slot);
    if (owner !== null && owner === current) taken += count;
    if (behaviour.replicatesSetSlot) followClaim(state, first, sender);
    state.setOwner(first, last, sender);
    state.unclaimed.delete(first, last);
    moved += count;
  }
  if (behaviour.tracksUnclaimedSlots && sender.slots.bitmap !== claimed)
    for (const slot of slotsIn(sender.slots.ranges())) if (!hasSlot(claimed, slot)) state.unclaimed.add(slot);
  if (behaviour.replicatesSetSlot) {
    followTarget(state, sender, configEpoch, claimed);
    if (takeAbandoned(state, sender, claimed)) {
      bumpEpoch(state);
      moved++;
    }
  }
  if (moved > 0) {
    state.saveDurably();
    state.mustUpdate = true;
  }
  const isFailover = behaviour.failsOverEmptyShard ? sender.sharesShardWith(myself) : claims === taken;
  const replacesEmpty =
    behaviour.failsOverEmptyShard &&
    isFailover &&
    claims === 0 &&
    current !== sender &&
    (current?.configEpoch ?? 0) < configEpoch;
  const isMoved =
    (taken > 0 || replacesEmpty) &&
    current !== null &&
    current.slots.count === 0 &&
    (services.settings.flag('cluster-allow-replica-migration') || isFailover);
  const keepsKeys = behaviour.failsOverEmptyShard && !behaviour.emptiesSlotlessPrimary && myself.slots.count === 0;
  if (isMoved) {
    services.host.log('warning', `Configuration change detected. Reconfiguring myself as a replica of ${sender.name}`);
    state.becomeReplicaOf(sender);
  } else if (!leaveDemotedPrimary(state) && dirty.length > 0 && !keepsKeys) {
    mark(services.host, 'clusterKeysDropped');
    for (const slot of dirty) services.deleteKeysInSlot(slot);
  }
};

/**
 * If this node's primary has become a replica, replicates from that node's primary and returns true. Redis checks this
 * only when slots are claimed, so a node whose primary was demoted by command stays a sub-replica.
 */
export const leaveDemotedPrimary = (state: ClusterState): boolean => {
  const next = state.myself.primary?.primary ?? null;
  if (next === null || next.isMyself) return false;
  state.services.host.log('notice', `I'm a sub-replica! Reconfiguring myself as a replica of ${next.name}`);
  mark(state.services.host, 'clusterSubReplicaLeft');
  state.becomeReplicaOf(next);
  state.saveDurably();
  return true;
};

/** Sends an UPDATE to the sender if it claims a slot that another node owns with a higher config epoch. */
export const correctStaleClaims = (
  state: ClusterState,
  sender: ClusterNode,
  configEpoch: number,
  claimed: Bytes,
): void => {
  for (const [slot] of uniformRanges(state, claimed)) {
    const owner = state.claimantOf(slot);
    if (owner === null || owner === sender || owner.configEpoch <= configEpoch) continue;
    state.services.host.log(
      'verbose',
      `Node ${sender.name} has old slots configuration, sending an UPDATE message about ${owner.name}`,
    );
    mark(state.services.host, 'clusterStaleClaimCorrected');
    sendUpdate(state, sender.link, owner);
    return;
  }
};

/** Resolves equal config epochs of two primaries: the primary with the smaller ID takes a new epoch. */
export const resolveCollision = (state: ClusterState, sender: ClusterNode): void => {
  const { myself } = state;
  if (!sender.isPrimary || !myself.isPrimary || sender.configEpoch !== myself.configEpoch || sender.name <= myself.name)
    return;
  state.currentEpoch++;
  myself.configEpoch = state.currentEpoch;
  state.saveDurably();
  noteEpochs(state);
  mark(state.services.host, 'clusterEpochCollision');
  state.services.host.log(
    'verbose',
    `WARNING: configEpoch collision with node ${sender.name}. configEpoch set to ${myself.configEpoch}`,
  );
};

/**
 * Takes a new config epoch without an election, for CLUSTER BUMPEPOCH, the end of a slot migration or a takeover.
 * Returns false if this node's epoch is already the highest.
 */
export const bumpEpoch = (state: ClusterState): boolean => {
  const { myself } = state;
  let greatest = state.currentEpoch;
  for (const node of state.nodes.values()) greatest = Math.max(greatest, node.configEpoch);
  if (myself.configEpoch !== 0 && myself.configEpoch === greatest) return false;
  state.currentEpoch++;
  myself.configEpoch = state.currentEpoch;
  state.saveDurably();
  noteEpochs(state);
  state.services.host.log('warning', `New configEpoch set to ${myself.configEpoch}`);
  return true;
};

export const noteEpochs = (state: ClusterState): void => {
  const {
    myself,
    services: { host },
  } = state;
  host.note({ kind: 'epoch', name: myself.name, current: state.currentEpoch, config: myself.configEpoch });
};

/** Returns the first slot in `claimed` whose owner has a higher config epoch, or null if there is none. */
export const firstStaleClaim = (state: ClusterState, claimed: Bytes, configEpoch: number): number | null => {
  for (const [slot] of uniformRanges(state, claimed)) {
    const owner = state.claimantOf(slot);
    if (owner !== null && owner.configEpoch > configEpoch) return slot;
  }
  return null;
};
