/**
 * Liveness invariant: at the end, all running nodes have the same slot map, every slot has an owner, and each owner is
 * running and reports itself as the primary of that slot.
 */
import { type Wording, phrase } from '../../base/text/phrase.ts';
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
    for (const { first: slot, value: id } of first.owners.runs()) {
      const owner = clusterNodeById(this.views, id);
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
    const id = view.owners.at(slot);
    return clusterNodeById(this.views, id)?.name ?? id?.slice(0, 8) ?? phrase('found.nobody');
  }
}

const firstDifference = (left: ClusterView, right: ClusterView): number | null =>
  left.owners
    .runs()
    .flatMap(({ first, last, value }) => right.owners.runs(first, last).filter((run) => run.value !== value))[0]
    ?.first ?? null;
