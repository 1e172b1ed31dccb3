/**
 * Invariant: while a node runs, the configuration epoch of a slot's owner on its map never goes back. Exceptions: an
 * operator may set any owner (SETSLOT and the like ignore epochs), a slot without an owner may get any, as may one that was assigned without a migration (`forcedSlots.ts`), and a replica
 * that wins an election again takes the slots with the epoch of that election (`electionWins.ts`).
 *
 * Notes tell the owner's epoch at the time of the change; it may have grown since. So the compared value is a lower
 * bound, and a reported violation is certain. Source: clusterUpdateSlotsConfigWith in cluster.c of Redis 7.0.
 */
import { type Bytes, type CauseId, type Note, SLOTS } from '../../../engine/index.ts';
import { phrase } from '../../text/phrase.ts';
import { type Check, type CheckResult, Violations } from '../check.ts';
import { ElectionWins } from '../views/electionWins.ts';
import type { NodeView } from '../views/nodeView.ts';

/** For a slot without an owner: smaller than any epoch. */
const UNOWNED = -1;

export class SlotEpochsNeverGoBack implements Check {
  readonly name = 'slot-epochs-never-go-back';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['slots', 'leader'];
  /** Of each living node: the epoch of each slot's owner. */
  private readonly epochs: Map<NodeView, Float64Array> = new Map();
  private readonly wins: ElectionWins = new ElectionWins();
  /** The nodes that have just won again and are about to take the slots, with their IDs. */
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
    let epochs = this.epochs.get(view);
    if (epochs === undefined) this.epochs.set(view, (epochs = new Float64Array(SLOTS).fill(UNOWNED)));
    const epoch = note.owner === null ? UNOWNED : note.configEpoch;
    let gone: number | null = null;
    for (const slot of note.slots) {
      const known = epochs[slot] as number;
      if (known !== UNOWNED && epoch !== UNOWNED) {
        this.compared++;
        if (epoch < known && !note.byCommand && !isRepeated && !this.forced.has(slot)) gone ??= slot;
      }
      if (gone === slot) {
        this.violations.add(
          phrase('slots.epochBack', {
            node: view.name,
            owner: note.owner?.slice(0, 8) ?? phrase('found.nobody'),
            slot,
            epoch,
            before: known,
          }),
          cause,
        );
      }
      // A replica of Valkey gets SETSLOT before the new owner claims the slot, and until then any claim wins.
      epochs[slot] = note.byCommand && view.role === 'replica' ? UNOWNED : epoch;
    }
  }

  /** A restarted node reads nodes.conf, which may be older than what it knew. */
  ended(view: NodeView): void {
    this.epochs.delete(view);
    this.repeating.delete(view);
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.owners'));
  }
}
