/**
 * Invariant: a primary of a cluster votes once in each epoch, restarts included: the vote is saved before it is sent.
 */
import type { Bytes, CauseId, Note } from '../../../engine/index.ts';
import { phrase } from '../../text/phrase.ts';
import { type Check, type CheckResult, Violations } from '../check.ts';
import type { NodeView } from '../views/nodeView.ts';

export class OneClusterVotePerEpoch implements Check {
  readonly name = 'one-cluster-vote-per-epoch';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['vote'];
  private readonly votes: Map<NodeView, Map<number, Bytes>> = new Map();
  private readonly violations: Violations = new Violations();
  private compared = 0;

  note(view: NodeView, note: Note, cause: CauseId): void {
    if (note.kind !== 'vote') return;
    const votes = this.votes.get(view) ?? new Map<number, Bytes>();
    this.votes.set(view, votes);
    const before = votes.get(note.epoch);
    this.compared++;
    if (before === undefined) votes.set(note.epoch, note.candidate);
    else {
      const vote = { node: view.name, epoch: note.epoch };
      this.violations.add(
        before === note.candidate
          ? phrase('election.votedTwice', { ...vote, candidate: short(before) })
          : phrase('election.votedForTwo', { ...vote, first: short(before), second: short(note.candidate) }),
        cause,
      );
    }
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.votes'));
  }
}

const short = (id: Bytes): string => id.slice(0, 8);
