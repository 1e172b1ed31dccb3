/**
 * Keeps migrating and importing slots consistent across failovers, as Valkey does: a migration continues with the
 * shard's new primary, and replicas receive its state in their snapshot.
 *
 * These functions apply only to versions with the behaviour `replicatesSetSlot`.
 * Source: clusterUpdateSlotsConfigWith and clusterEncodeOpenSlotsAuxField of Valkey 8.0.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import type { ClusterNode } from './clusterNode.ts';
import type { ClusterState } from './clusterState.ts';
import { SLOTS, hasSlot } from './slots.ts';

/** Updates the migrating and importing state of `slot`, just before the claim of `owner` is accepted. */
export const followClaim = (state: ClusterState, slot: number, owner: ClusterNode): void => {
  const { host } = state.services;
  if (!owner.sharesShardWith(state.myself)) state.migratingTo.delete(slot);
  const source = state.importingFrom.get(slot);
  if (source === undefined || source === owner) return;
  if (owner.sharesShardWith(source)) {
    host.log(
      'notice',
      `Failover occurred in migration source. Update importing source for slot ${slot} to node ${owner.name}.`,
    );
    state.importingFrom.set(slot, owner);
  } else {
    host.log('notice', `Slot ${slot} is no longer being imported from node ${source.name}.`);
    state.importingFrom.delete(slot);
  }
};

/**
 * Makes `sender` the target of slots that were migrating to the former primary of its shard. Skips slots that `sender`
 * already claims.
 */
export const followTarget = (state: ClusterState, sender: ClusterNode, configEpoch: number, claimed: Bytes): void => {
  for (const [slot, target] of state.migratingTo) {
    if (target === sender || hasSlot(claimed, slot) || !target.sharesShardWith(sender)) continue;
    if (target.isPrimary && target.configEpoch >= configEpoch) continue;
    state.services.host.log(
      'notice',
      `Failover occurred in migration target. Slot ${slot} is now being migrated to node ${sender.name}.`,
    );
    state.migratingTo.set(slot, sender);
    state.saveDurably();
  }
};

/** Takes the slots that we import from `sender` and that it no longer claims. Returns true if we gained one. */
export const takeAbandoned = (state: ClusterState, sender: ClusterNode, claimed: Bytes): boolean => {
  const { myself } = state;
  if (!myself.isPrimary) return false;
  let hasGained = false;
  for (const [slot, source] of state.importingFrom) {
    if (source !== sender || hasSlot(claimed, slot)) continue;
    state.services.host.log(
      'notice',
      `Slot ${slot} is no longer being imported from node ${sender.name}; Clear my importing source for the slot.`,
    );
    state.importingFrom.delete(slot);
    if (state.owners.at(slot) === myself) continue;
    state.commandedSlots.add(slot);
    state.setOwner(slot, slot, myself);
    state.unclaimed.delete(slot);
    hasGained = true;
  }
  return hasGained;
};

/** Redirects open slot migrations from `old` to `successor`, which has replaced it as the shard's primary. */
export const redirectMoves = (state: ClusterState, old: ClusterNode, successor: ClusterNode): void => {
  for (const moves of [state.importingFrom, state.migratingTo])
    for (const [slot, node] of moves) if (node === old) moves.set(slot, successor);
};

/**
 * Encodes the importing (`<`) and migrating (`>`) slots for the RDB field `cluster-slot-states`, such as `7<ID,9>ID,`.
 * Empty if there are none.
 */
export const encodeOpenSlots = ({ importingFrom, migratingTo }: ClusterState): Bytes => {
  const encode = (moves: ReadonlyMap<number, ClusterNode>, sign: string): string =>
    [...moves].map(([slot, { name }]) => `${slot}${sign}${name},`).join('');
  return bytes(encode(importingFrom, '<') + encode(migratingTo, '>'));
};

/** Restores the migrating and importing slots from the primary's snapshot. Skips slots that name an unknown node. */
export const adoptOpenSlots = (state: ClusterState, encoded: Bytes): void => {
  for (const [, slot, sign, name] of encoded.matchAll(/([0-9]{1,5})([<>])([0-9a-f]{40}),/g)) {
    const node = state.nodes.get(name as Bytes);
    if (node === undefined || Number(slot) >= SLOTS) continue;
    (sign === '<' ? state.importingFrom : state.migratingTo).set(Number(slot), node);
    state.mustSave = true;
  }
};
