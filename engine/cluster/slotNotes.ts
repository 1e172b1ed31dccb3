/**
 * Emits instrumentation events for the slots that changed owner in an event loop turn, whether through a claim, a
 * failover, a command or nodes.conf.
 *
 * Invariant: replaying these events from the start of a process yields its slot map.
 */
import type { ClusterNode } from './clusterNode.ts';
import type { ClusterState } from './clusterState.ts';
import { type SlotRange, rangesIn, slotsIn } from './slots.ts';

/**
 * Emits an instrumentation event per new owner for the slots that changed owner since the last call. Changes made by a
 * command such as CLUSTER SETSLOT get separate events.
 */
export const noteMovedSlots = (state: ClusterState): void => {
  const { commandedSlots } = state;
  const moved = state.takeMovedSlots();
  if (commandedSlots.count === 0) noteSlots(state, moved, false);
  else {
    noteSlots(state, rangesIn(slotsIn(moved).filter((slot) => commandedSlots.has(slot))), true);
    noteSlots(state, rangesIn(slotsIn(moved).filter((slot) => !commandedSlots.has(slot))), false);
    commandedSlots.clear();
  }
};

const noteSlots = (state: ClusterState, moved: readonly SlotRange[], byCommand: boolean): void => {
  if (moved.length === 0) return;
  const byOwner = new Map<ClusterNode | null, SlotRange[]>();
  for (const { first, last, value: owner } of moved.flatMap((range) => state.owners.runs(...range))) {
    const ranges = byOwner.get(owner) ?? [];
    byOwner.set(owner, ranges);
    ranges.push([first, last]);
  }
  const { host } = state.services;
  for (const [to, taken] of byOwner) {
    host.note({
      kind: 'slots',
      slots: slotsIn(taken),
      owner: to?.name ?? null,
      configEpoch: to?.configEpoch ?? 0,
      byCommand,
      because: [host.cause()],
    });
  }
};
