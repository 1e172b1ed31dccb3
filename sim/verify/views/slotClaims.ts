/**
 * Tracks slot ownership for the plan target `the primary of slot N`. The owner is the node, running or not, that
 * claimed the slot with the highest config epoch.
 */
import { type Note, SlotTable, rangesIn } from '../../../engine/index.ts';
import type { ClusterView } from './clusterView.ts';

interface Claim {
  readonly view: ClusterView;
  readonly epoch: number;
}

export class SlotClaims {
  private readonly claims: SlotTable<Claim | null> = new SlotTable<Claim | null>(null);

  /** Updates the slot owners from an instrumentation event, which `view` must already have applied. */
  note(view: ClusterView, note: Note): void {
    if (note.kind !== 'slots') return;
    const isOwn = note.owner !== null && note.owner === view.id;
    if (!isOwn && !note.byCommand) return;
    const claim = { view, epoch: note.configEpoch };
    this.claims.update(rangesIn(note.slots), ({ value: known }) => {
      if (!isOwn) return known?.view === view ? null : known;
      return known === null || known.view === view || claim.epoch >= known.epoch ? claim : known;
    });
  }

  owner(slot: number): ClusterView | null {
    return this.claims.at(slot)?.view ?? null;
  }

  /** The first slot of this owner; null if it has none. */
  slotOf(view: ClusterView): number | null {
    return this.claims.runs().find(({ value }) => value?.view === view)?.first ?? null;
  }

  /** Returns all nodes that own slots, sorted by name. */
  owners(): readonly ClusterView[] {
    const found = new Set(this.claims.runs().flatMap(({ value }) => value?.view ?? []));
    return [...found].sort((left, right) => (left.name < right.name ? -1 : 1));
  }
}
