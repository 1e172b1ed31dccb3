/**
 * Invariant: a primary of a cluster votes once in each epoch, restarts included: the vote is saved before it is sent.
 */
import type { Bytes, CauseId, Note } from '../../../engine/index.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, type Observation, Violations } from '../check.ts';
import type { NodeView } from '../views/nodeView.ts';
import { observeVote, shortId } from '../evidence/observations.ts';

interface Vote {
  readonly candidate: Bytes;
  readonly seen: Observation;
}

export class OneClusterVotePerEpoch implements Check {
  readonly name = 'one-cluster-vote-per-epoch';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['vote'];
  private readonly votes: Map<NodeView, Map<number, Vote>> = new Map();
  private readonly violations: Violations = new Violations();
  private compared = 0;

  note(view: NodeView, note: Note, cause: CauseId): void {
    if (note.kind !== 'vote') return;
    const votes = this.votes.get(view) ?? new Map<number, Vote>();
    this.votes.set(view, votes);
    const before = votes.get(note.epoch);
    const seen = observeVote(view, note, cause);
    this.compared++;
    if (before === undefined) votes.set(note.epoch, { candidate: note.candidate, seen });
    else {
      const vote = { node: view.name, epoch: note.epoch };
      this.violations.add(
        before.candidate === note.candidate
          ? phrase('election.votedTwice', { ...vote, candidate: shortId(before.candidate) })
          : phrase('election.votedForTwo', {
              ...vote,
              first: shortId(before.candidate),
              second: shortId(note.candidate),
            }),
        cause,
        [before.seen, seen],
      );
    }
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.votes'));
  }
}
