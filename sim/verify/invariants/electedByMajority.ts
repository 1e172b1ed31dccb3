/**
 * Invariant: a replica of a cluster is elected only with the votes of a majority of the primaries that it knows. Both
 * its own count and the votes that the primaries noted must be enough.
 *
 * A takeover by hand needs no votes; its `leader` note is marked as forced. Winning the same election
 * again is a known defect: see `electionWins.ts`.
 */
import type { CauseId, Note } from '../../../engine/index.ts';
import { phrase } from '../../text/phrase.ts';
import { type Check, type CheckResult, Violations } from '../check.ts';
import { type Defects } from '../excuses/defects.ts';
import { ElectionWins } from '../views/electionWins.ts';
import type { NodeView } from '../views/nodeView.ts';

export class ElectedByMajority implements Check {
  readonly name = 'elected-by-majority';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['vote', 'leader'];
  /** Who voted, by `epoch candidate`. */
  private readonly voters: Map<string, Set<string>> = new Map();
  private readonly wins: ElectionWins = new ElectionWins();
  private readonly violations: Violations = new Violations();
  private readonly defects: Defects;
  private compared = 0;

  constructor(defects: Defects) {
    this.defects = defects;
  }

  note(view: NodeView, note: Note, cause: CauseId): void {
    if (note.kind === 'vote') {
      const ballot = `${note.epoch} ${note.candidate}`;
      const voters = this.voters.get(ballot) ?? new Set<string>();
      voters.add(note.voter);
      this.voters.set(ballot, voters);
    } else if (note.kind === 'leader' && !note.isForced) {
      if (this.wins.add(note)) {
        if (!this.defects.excuses('votesReused', view.process))
          this.violations.add(phrase('election.wonAgain', { node: view.name, epoch: note.epoch }), cause);
        return;
      }
      this.compared++;
      const given = this.voters.get(`${note.epoch} ${note.leader}`)?.size ?? 0;
      const needed = Math.floor(note.known / 2) + 1;
      if (note.votes >= needed && given >= needed) return;
      this.violations.add(
        phrase('election.noMajority', {
          node: view.name,
          epoch: note.epoch,
          votes: note.votes,
          given,
          needed,
          known: note.known,
        }),
        cause,
      );
    }
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.clusterElections'));
  }
}
