/**
 * Invariant: at most one replica of the whole cluster is elected in each epoch. The same replica may win twice with the
 * same votes, which is a known Redis defect (see `electionWins.ts`).
 */
import type { CauseId, Note } from '../../../engine/index.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, type Observation, Violations } from '../check.ts';
import type { NodeView } from '../views/nodeView.ts';
import { observeWin } from '../evidence/observations.ts';

export class OneElectedPerEpoch implements Check {
  readonly name = 'one-elected-per-epoch';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['leader'];
  private readonly elected: Map<number, Observation> = new Map();
  private readonly violations: Violations = new Violations();
  private compared = 0;

  note(view: NodeView, note: Note, cause: CauseId): void {
    if (note.kind !== 'leader' || note.isForced) return;
    const before = this.elected.get(note.epoch);
    if (before?.node === view.name) return;
    const win = observeWin(view, note, cause);
    this.compared++;
    if (before === undefined) this.elected.set(note.epoch, win);
    else
      this.violations.add(
        phrase('election.twoOwners', { first: before.node, second: view.name, epoch: note.epoch }),
        cause,
        [before, win],
      );
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.elections'));
  }
}
