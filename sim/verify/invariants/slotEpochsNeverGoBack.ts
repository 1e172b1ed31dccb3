/**
 * Invariant: while a node runs, the config epoch of each slot's owner in its slot map never decreases. Exceptions:
 * - An operator may set any owner, because SETSLOT and similar commands ignore epochs.
 * - An unowned slot may get any owner. So may a slot that was assigned without a migration (`forcedSlots.ts`).
 * - A replica that wins the same election again takes the slots with that election's epoch (`electionWins.ts`).
 *
 * A node reports a slot owner's epoch only when the slot changes owner, and the epoch may have grown since. The check
 * compares with that reported epoch, so it can miss a violation but never reports a false one.
 * Source: clusterUpdateSlotsConfigWith in cluster.c of Redis 7.0.
 */
import { type Bytes, type CauseId, type Note, SlotTable, findSlot, rangesIn } from '../../../engine/index.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, Violations } from '../check.ts';
import { ElectionWins } from '../views/electionWins.ts';
import type { NodeView } from '../views/nodeView.ts';
import { shortId } from '../evidence/observations.ts';

/** An assignment of slots to an owner in one node's slot map. */
interface Assignment {
  readonly owner: Bytes;
  readonly epoch: number;
  readonly at: number;
  readonly event: CauseId;
}

export class SlotEpochsNeverGoBack implements Check {
  readonly name = 'slot-epochs-never-go-back';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['slots', 'leader'];
  /** The slot map of each running node. */
  private readonly maps: Map<NodeView, SlotTable<Assignment | null>> = new Map();
  private readonly wins: ElectionWins = new ElectionWins();
  /**
   * The node IDs of replicas that have just promoted themselves again with old votes, and are about to take the slots.
   */
  private readonly repeating: Map<NodeView, Bytes> = new Map();
  private readonly violations: Violations = new Violations();
  private readonly forced: ReadonlySet<number>;
  private compared = 0;

  constructor(forced: ReadonlySet<number> = new Set()) {
    this.forced = forced;
  }

  note(view: NodeView, note: Note, cause: CauseId): void {
    if (note.kind === 'leader' && this.wins.add(note)) this.repeating.set(view, note.leader);
    if (note.kind !== 'slots') return;
    const isRepeated = this.repeating.get(view) === note.owner;
    if (isRepeated) this.repeating.delete(view);
    const map = this.maps.get(view) ?? new SlotTable<Assignment | null>(null);
    this.maps.set(view, map);
    const { owner, configEpoch: epoch } = note;
    const next = owner === null ? null : { owner, epoch, at: view.process.kernel.now, event: cause };
    let mayViolate = !note.byCommand && !isRepeated;
    map.update(rangesIn(note.slots), (run) => {
      const known = run.value;
      if (known !== null && next !== null) {
        this.compared += run.last - run.first + 1;
        const slot = mayViolate && epoch < known.epoch ? findSlot(run, (one) => !this.forced.has(one)) : null;
        mayViolate &&= slot === null;
        if (slot !== null) this.wentBack(view.name, slot, known, next);
      }
      // Forget the epoch if a replica gets SETSLOT (Valkey): until the new owner claims the slot, any claim wins.
      return note.byCommand && view.role === 'replica' ? null : next;
    });
  }

  private wentBack(node: string, slot: number, before: Assignment, after: Assignment): void {
    this.violations.add(
      phrase('slots.epochBack', { node, owner: shortId(after.owner), slot, epoch: after.epoch, before: before.epoch }),
      after.event,
      [before, after].map(({ at, event, owner, epoch }) => ({
        at,
        node,
        event,
        what: phrase('seen.assigns', { node, owner, slot, epoch }),
      })),
    );
  }

  /** Forgets a dead node's slot map, because its restart loads nodes.conf, which may be older. */
  ended(view: NodeView): void {
    this.maps.delete(view);
    this.repeating.delete(view);
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.owners'));
  }
}
