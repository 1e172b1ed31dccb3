/** Reads what a link keeps of the view, such as the time, the selection and the compared runs, and restores it. */
import type { Filter } from '../model/window/filter.ts';
import type { ForkController } from './forkController.ts';
import type { LinkView } from './link.ts';
import type { Stage } from './stage.ts';

export class ViewKeeper {
  private readonly stage: Stage;
  private readonly forking: ForkController;
  private readonly refilter: (filter: Filter) => void;

  constructor(stage: Stage, forking: ForkController, refilter: (filter: Filter) => void) {
    this.stage = stage;
    this.forking = forking;
    this.refilter = refilter;
  }

  read(): LinkView {
    const { timeline, player, mode, slots, isFull, dock } = this.stage;
    const { evidence } = timeline;
    const compared = dock.current === 'forks' ? this.forking.comparedIndexes : null;
    return {
      ...(isFull && { isFull }),
      ...(evidence && { evidence: evidence.key }),
      ...(evidence?.selected && { action: evidence.selected.index }),
      ...(compared && { compared }),
      ...timeline.range,
      mode,
      now: player.now,
      row: timeline.selected?.row ?? null,
      slot: slots.slot,
      filter: timeline.filter,
    };
  }

  async restore(view: LinkView | null, signal: AbortSignal): Promise<void> {
    const { stage } = this;
    const { timeline, selection, player } = stage;
    if (view === null) return;
    timeline.showAll();
    stage.mode = view.mode;
    if (view.slot !== stage.slots.slot) stage.selectSlot(view.slot);
    this.refilter(view.filter);
    if (view.evidence !== undefined) await selection.openEvidence(view.evidence);
    signal.throwIfAborted();
    if (view.action !== undefined) selection.openAction(view.action);
    stage.isFull = view.isFull === true;
    if (view.row !== null && view.row < (stage.current()?.records ?? 0)) {
      stage.dock.show('story');
      await selection.openRecord(view.row, 'seek');
      signal.throwIfAborted();
    }
    if (view.compared !== undefined) this.forking.revealComparison(view.compared);
    if (view.now !== null) player.seek(view.now);
    timeline.lookAt(view.from, view.to);
  }
}
