/**
 * Invariant: a sentinel votes once in each epoch for each primary, restarts included: the vote is saved before it is
 * sent. A primary that was removed and is monitored again counts as a new one, as does a sentinel whose entrypoint has
 * thrown its votes away.
 */
import { type Bytes, type CauseId, type Note, SENTINEL_EVENT } from '../../../engine/index.ts';
import { phrase } from '../../text/phrase.ts';
import { type Check, type CheckResult, Violations } from '../check.ts';
import type { SentinelView } from '../views/sentinelView.ts';

export class OneVotePerEpoch implements Check {
  readonly name = 'one-vote-per-epoch';
  readonly isSafety = true;
  private readonly votes: Map<SentinelView, Map<Bytes, Map<number, Bytes>>> = new Map();
  /** Which configuration file of the sentinel they are in. */
  private readonly files: Map<SentinelView, number> = new Map();
  private readonly violations: Violations = new Violations();
  private compared = 0;

  sentinelNote(view: SentinelView, note: Note, cause: CauseId): void {
    if (note.kind === 'sentinel' && note.event === SENTINEL_EVENT.unmonitor && note.name !== null) {
      this.votes.get(view)?.delete(note.name);
    }
    if (note.kind !== 'vote') return;
    if (this.files.get(view) !== view.files) this.votes.delete(view);
    this.files.set(view, view.files);
    const names = this.votes.get(view) ?? new Map<Bytes, Map<number, Bytes>>();
    this.votes.set(view, names);
    const epochs = names.get(note.name) ?? new Map<number, Bytes>();
    names.set(note.name, epochs);
    const before = epochs.get(note.epoch);
    this.compared++;
    if (before === undefined) epochs.set(note.epoch, note.candidate);
    else if (before !== note.candidate) {
      this.violations.add(
        phrase('election.votedForTwoOf', {
          node: view.name,
          epoch: note.epoch,
          name: note.name,
          first: short(before),
          second: short(note.candidate),
        }),
        cause,
      );
    }
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.votes'));
  }
}

const short = (id: Bytes): string => id.slice(0, 8);
