/**
 * Liveness invariant: at the end, all running nodes have the same slot map, every slot has an owner, and each owner is
 * running and reports itself as the primary of that slot.
 */
import { SLOTS } from '../../../engine/index.ts';
import { type Wording, phrase } from '../../text/phrase.ts';
import { type Check, type CheckResult, resultOf } from '../check.ts';
import { type ClusterView, clusterNodeById } from '../views/clusterView.ts';

export class SlotMapsAgree implements Check {
  readonly name = 'slot-maps-agree';
  readonly isSafety = false;
  private readonly views: readonly ClusterView[];

  constructor(views: readonly ClusterView[]) {
    this.views = views;
  }

  finish(): CheckResult {
    // A node without a map is in no cluster: it was not added yet, or was removed.
    const mapped = this.views.filter((view) => view.isAlive && view.slotOwners.size > 0);
    // Ignore nodes that were removed from the cluster: after a restart, they claim the slots of their leftover keys.
    const living = mapped.every(({ isOutside }) => isOutside) ? mapped : mapped.filter(({ isOutside }) => !isOutside);
    const [first] = living;
    if (first === undefined || living.length < 2) return resultOf('not exercised', phrase('primary.fewNodes'), 0);
    for (const view of living) {
      const slot = firstDifference(view, first);
      if (slot !== null) {
        return resultOf(
          'violated',
          phrase('slots.mapsDiffer', {
            node: view.name,
            owner: this.named(view, slot),
            slot,
            other: first.name,
            otherOwner: this.named(first, slot),
          }),
        );
      }
    }
    for (let slot = 0; slot < SLOTS; slot++) {
      if (slot > 0 && first.owners[slot] === first.owners[slot - 1]) continue;
      const owner = clusterNodeById(this.views, first.owners[slot] ?? null);
      if (owner === null) return resultOf('violated', phrase('slots.unowned', { slot }));
      if (!owner.isAlive || owner.node.role !== 'primary') {
        return resultOf(
          'violated',
          phrase(owner.isAlive ? 'slots.ownerIsReplica' : 'slots.ownerIsDead', { slot, node: owner.name }),
        );
      }
    }
    return resultOf('holds', phrase('slots.sameMap', { count: living.length }), living.length);
  }

  private named(view: ClusterView, slot: number): Wording {
    const id = view.owners[slot] ?? null;
    return clusterNodeById(this.views, id)?.name ?? id?.slice(0, 8) ?? phrase('found.nobody');
  }
}

const firstDifference = (left: ClusterView, right: ClusterView): number | null => {
  for (let slot = 0; slot < SLOTS; slot++) if (left.owners[slot] !== right.owners[slot]) return slot;
  return null;
};
