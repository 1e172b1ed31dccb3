/**
 * Invariant: in each epoch, at most one sentinel is elected to lead a primary's failover. Forced failovers need no
 * election and are not checked. Three cases in which Redis does elect two leaders are not checked either:
 * - A sentinel that does not know all the others needs a smaller majority.
 * - A sentinel whose current epoch has advanced counts votes from another epoch.
 * - A sentinel whose entrypoint discarded its saved votes can vote again.
 */
import type { Bytes, CauseId, Note } from '../../../engine/index.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, type Observation, Violations } from '../check.ts';
import type { SentinelView } from '../views/sentinelView.ts';
import { observeWin } from '../evidence/observations.ts';

export class OneLeaderPerEpoch implements Check {
  readonly name = 'one-leader-per-epoch';
  readonly isSafety = true;
  private readonly sentinels: readonly SentinelView[];
  private readonly leaders: Map<Bytes, Map<number, Observation>> = new Map();
  /** The total number of configuration files that the sentinels have had. A new file discards saved votes. */
  private files = 0;
  private readonly violations: Violations = new Violations();
  private compared = 0;

  constructor(sentinels: readonly SentinelView[]) {
    this.sentinels = sentinels;
  }

  sentinelNote(view: SentinelView, note: Note, cause: CauseId): void {
    if (note.kind !== 'leader' || note.isForced || (note.countedEpoch ?? note.epoch) !== note.epoch) return;
    if (note.known < this.sentinels.filter(({ watched }) => watched.has(note.name)).length) return;
    const files = this.sentinels.reduce((sum, sentinel) => sum + sentinel.files, 0);
    if (files !== this.files) this.leaders.clear();
    this.files = files;
    const epochs = this.leaders.get(note.name) ?? new Map<number, Observation>();
    this.leaders.set(note.name, epochs);
    const before = epochs.get(note.epoch);
    const win = observeWin(view, note, cause);
    this.compared++;
    if (before === undefined) epochs.set(note.epoch, win);
    else if (before.node !== view.name) {
      this.violations.add(
        phrase('election.twoLeaders', { first: before.node, second: view.name, epoch: note.epoch, name: note.name }),
        cause,
        [before, win],
      );
    }
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.elections'));
  }
}
