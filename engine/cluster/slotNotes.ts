/**
 * Emits instrumentation events for the slots that changed owner in an event loop turn, whether through a claim, a
 * failover, a command or nodes.conf.
 *
 * Invariant: replaying these events from the start of a process yields its slot map.
 */
import type { ClusterNode } from './clusterNode.ts';
import type { ClusterState } from './clusterState.ts';

/**
 * Emits an instrumentation event per new owner for the slots that changed owner since the last call. Changes made by a
 * command such as CLUSTER SETSLOT get separate events.
 */
export const noteMovedSlots = (state: ClusterState): void => {
  const { commandedSlots } = state;
  const moved = state.takeMovedSlots();
  if (commandedSlots.count === 0) noteSlots(state, moved, false);
  else {
    noteSlots(
      state,
      moved.filter((slot) => commandedSlots.has(slot)),
      true,
    );
    noteSlots(
      state,
      moved.filter((slot) => !commandedSlots.has(slot)),
      false,
    );
    commandedSlots.clear();
  }
};

const noteSlots = (state: ClusterState, moved: readonly number[], byCommand: boolean): void => {
  if (moved.length === 0) return;
  const byOwner = new Map<ClusterNode | null, number[]>();
  // Slots move in ranges, so most have the same owner as the previous slot.
  let owner: ClusterNode | null | undefined;
  let slots: number[] = [];
  for (const slot of moved) {
    const next = state.owners[slot] ?? null;
    if (next !== owner) {
      owner = next;
      slots = byOwner.get(owner) ?? [];
      if (slots.length === 0) byOwner.set(owner, slots);
    }
    slots.push(slot);
  }
  const { host } = state.services;
  for (const [to, taken] of byOwner) {
    host.note({
      kind: 'slots',
      slots: taken,
      owner: to?.name ?? null,
      configEpoch: to?.configEpoch ?? 0,
      byCommand,
      because: [host.cause()],
    });
  }
};
