/**
 * Invariant: a sentinel votes once per epoch for each primary, even across restarts, because the vote is saved before
 * it is sent. The check forgets a sentinel's earlier votes if the primary is removed and monitored again, or if the
 * sentinel's entrypoint discards the saved votes.
 */
import { type Bytes, type CauseId, type Note, SENTINEL_EVENT } from '../../../engine/index.ts';
import { phrase } from '../../base/text/phrase.ts';
import type { Check, Observation } from '../check.ts';
import { DefectViolations, type ExcusableResult, ifSaveUndone } from '../evidence/defectViolations.ts';
import type { SentinelView } from '../views/sentinelView.ts';
import { observeVote, shortId } from '../evidence/observations.ts';

interface Vote {
  readonly candidate: Bytes;
  readonly seen: Observation;
}

export class OneVotePerEpoch implements Check {
  readonly name = 'one-vote-per-epoch';
  readonly isSafety = true;
  private readonly votes: Map<SentinelView, Map<Bytes, Map<number, Vote>>> = new Map();
  /** How many configuration files each sentinel had had at its last vote. A new file discards the saved votes. */
  private readonly files: Map<SentinelView, number> = new Map();
  private readonly violations: DefectViolations = new DefectViolations('renameNotSynced');
  private compared = 0;

  sentinelNote(view: SentinelView, note: Note, cause: CauseId): void {
    if (note.kind === 'sentinel' && note.event === SENTINEL_EVENT.unmonitor && note.name !== null) {
      this.votes.get(view)?.delete(note.name);
    }
    if (note.kind !== 'vote') return;
    if (this.files.get(view) !== view.files) this.votes.delete(view);
    this.files.set(view, view.files);
    const names = this.votes.get(view) ?? new Map<Bytes, Map<number, Vote>>();
    this.votes.set(view, names);
    const epochs = names.get(note.name) ?? new Map<number, Vote>();
    names.set(note.name, epochs);
    const before = epochs.get(note.epoch);
    const seen = observeVote(view, note, cause);
    this.compared++;
    if (before === undefined) epochs.set(note.epoch, { candidate: note.candidate, seen });
    else if (before.candidate !== note.candidate) {
      this.violations.add(
        phrase('election.votedForTwoOf', {
          node: view.name,
          epoch: note.epoch,
          name: note.name,
          first: shortId(before.candidate),
          second: shortId(note.candidate),
        }),
        cause,
        [before.seen, seen],
        ifSaveUndone(view.process, before.seen.at),
      );
    }
  }

  finish(): ExcusableResult {
    return this.violations.result(this.compared, phrase('compared.votes'));
  }
}
