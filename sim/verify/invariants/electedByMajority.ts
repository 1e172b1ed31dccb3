/**
 * Invariant: a cluster replica is elected only with the votes of a majority of the primaries that it knows. Two counts
 * must reach that majority: the votes that the replica counted, and the votes that the primaries reported casting.
 *
 * A manual takeover needs no votes, and its `leader` event is marked as forced. A replica that promotes itself again
 * with the same votes shows a known Redis defect: see `electionWins.ts`.
 */
import type { CauseId, LeaderNote, Note } from '../../../engine/index.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, type Observation, Violations } from '../check.ts';
import { type DefectTracker } from '../excuses/defects.ts';
import { ElectionWins } from '../views/electionWins.ts';
import type { NodeView } from '../views/nodeView.ts';
import { observe, observeVote, observeWin } from '../evidence/observations.ts';

export class ElectedByMajority implements Check {
  readonly name = 'elected-by-majority';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['vote', 'leader', 'cluster'];
  /** The votes that were granted, by `epoch candidate` and then by voter. */
  private readonly granted: Map<string, Map<string, Observation>> = new Map();
  /** The votes that each candidate has counted, oldest first. */
  private readonly counted: Map<
    string,
    { readonly voter: string; readonly epoch: number; readonly arrival: Observation }[]
  > = new Map();
  /** The last request for votes, and the last win, of each node. */
  private readonly requests: Map<NodeView, Observation> = new Map();
  private readonly lastWins: Map<NodeView, Observation> = new Map();
  private readonly wins: ElectionWins = new ElectionWins();
  private readonly violations: Violations = new Violations();
  private readonly defects: DefectTracker;
  private compared = 0;

  constructor(defects: DefectTracker) {
    this.defects = defects;
  }

  note(view: NodeView, note: Note, cause: CauseId): void {
    if (note.kind === 'vote') {
      const ballot = `${note.epoch} ${note.candidate}`;
      const voters = this.granted.get(ballot) ?? new Map<string, Observation>();
      this.granted.set(ballot, voters.set(note.voter, observeVote(view, note, cause)));
    } else if (note.kind === 'cluster' && note.event === 'election')
      this.requests.set(view, observe(view, phrase('seen.stands', { node: view.name, epoch: note.epoch })));
    else if (note.kind === 'leader' && !note.isForced) {
      const [before, win] = [this.lastWins.get(view), observeWin(view, note, cause)];
      this.lastWins.set(view, win);
      if (this.wins.add(note)) {
        if (!this.defects.excuses('votesReused', view.process))
          this.violations.add(
            phrase('election.wonAgain', { node: view.name, epoch: note.epoch }),
            cause,
            before === undefined ? [win] : [before, win],
          );
        return;
      }
      this.compared++;
      const given = this.granted.get(`${note.epoch} ${note.leader}`)?.size ?? 0;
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
        [...this.observeVotes(view, note), win],
      );
    }
  }

  /** Records that a candidate has counted a vote. This is only evidence, and does not affect the verdict. */
  count(process: SimProcess, voter: string, epoch: number): void {
    const { name, kernel } = process;
    const arrival = observe({ name, process }, phrase('seen.counts', { node: name, voter, epoch }), kernel.cause());
    const counted = this.counted.get(name) ?? [];
    counted.push({ voter, epoch, arrival });
    this.counted.set(name, counted);
  }

  private observeVotes(view: NodeView, { leader, epoch, votes }: LeaderNote): readonly Observation[] {
    const counted = votes === 0 ? [] : (this.counted.get(view.name) ?? []).slice(-votes);
    const all = new Set([
      this.requests.get(view),
      ...(this.granted.get(`${epoch} ${leader}`)?.values() ?? []),
      ...counted.flatMap((vote) => [this.granted.get(`${vote.epoch} ${leader}`)?.get(vote.voter), vote.arrival]),
    ]);
    return [...all].filter((observation) => observation !== undefined);
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.clusterElections'));
  }
}
