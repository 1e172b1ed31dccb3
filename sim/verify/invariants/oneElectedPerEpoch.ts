/**
 * Invariant: at most one replica of the whole cluster is elected in each epoch. That replica may use its votes twice:
 * `electionWins.ts`.
 */
import type { CauseId, Note } from '../../../engine/index.ts';
import { phrase } from '../../text/phrase.ts';
import { type Check, type CheckResult, Violations } from '../check.ts';
import type { NodeView } from '../views/nodeView.ts';

export class OneElectedPerEpoch implements Check {
  readonly name = 'one-elected-per-epoch';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['leader'];
  private readonly elected: Map<number, NodeView> = new Map();
  private readonly violations: Violations = new Violations();
  private compared = 0;

  note(view: NodeView, note: Note, cause: CauseId): void {
    if (note.kind !== 'leader' || note.isForced) return;
    const before = this.elected.get(note.epoch);
    if (before === view) return;
    this.compared++;
    if (before === undefined) this.elected.set(note.epoch, view);
    else
      this.violations.add(
        phrase('election.twoOwners', { first: before.name, second: view.name, epoch: note.epoch }),
        cause,
      );
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.elections'));
  }
}
