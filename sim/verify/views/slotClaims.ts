/**
 * Tracks slot ownership for the plan target `the primary of slot N`. The owner is the node, running or not, that
 * claimed the slot with the highest config epoch.
 */
import { type Note, SLOTS } from '../../../engine/index.ts';
import type { ClusterView } from './clusterView.ts';

export class SlotClaims {
  /** The owner of each slot. This and `epochs` are allocated lazily, because most simulations have no cluster. */
  private claims: (ClusterView | null)[] = [];
  private epochs: Float64Array = new Float64Array(0);

  /** Updates the slot owners from an instrumentation event, which `view` must already have applied. */
  note(view: ClusterView, note: Note): void {
    if (note.kind !== 'slots') return;
    if (this.claims.length === 0) {
      this.claims = new Array<ClusterView | null>(SLOTS).fill(null);
      this.epochs = new Float64Array(SLOTS);
    }
    const isOwn = note.owner !== null && note.owner === view.id;
    for (const slot of note.slots) {
      const known = this.claims[slot] ?? null;
      if (isOwn && (known === null || known === view || note.configEpoch >= (this.epochs[slot] as number))) {
        this.claims[slot] = view;
        this.epochs[slot] = note.configEpoch;
      } else if (!isOwn && note.byCommand && known === view) this.claims[slot] = null;
    }
  }

  owner(slot: number): ClusterView | null {
    return this.claims[slot] ?? null;
  }

  /** The first slot of this owner; null if it has none. */
  slotOf(view: ClusterView): number | null {
    const slot = this.claims.indexOf(view);
    return slot < 0 ? null : slot;
  }

  /** Returns all nodes that own slots, sorted by name. */
  owners(): readonly ClusterView[] {
    const found = new Set<ClusterView>();
    for (const view of this.claims) if (view !== null) found.add(view);
    return [...found].sort((left, right) => (left.name < right.name ? -1 : 1));
  }
}
