/**
 * Invariant: a sentinel's current epoch and its config epoch for each primary never decrease, even across restarts,
 * since both are saved before use. Redis has two exceptions:
 * - A new failover's epoch is saved only with the first vote in it, so a sentinel that dies before voting forgets the
 *   epoch. In TILT it does not vote at all.
 * - A newer configuration with the same primary is saved only with the next change.
 *
 * Epochs lost because an entrypoint replaces the configuration file are not violations.
 * Source: sentinelStartFailover, sentinelVoteLeader and sentinelProcessHelloMessage in sentinel.c of Redis 7.0.
 */
import { type Bytes, type CauseId, type EpochNote, type Note, SENTINEL_EVENT } from '../../../engine/index.ts';
import { phrase } from '../../base/text/phrase.ts';
import type { Check, Observation } from '../check.ts';
import { DefectViolations, type ExcusableResult, ifSaveUndone } from '../evidence/defectViolations.ts';
import type { SentinelView } from '../views/sentinelView.ts';
import { observe } from '../evidence/observations.ts';

/** The events that a sentinel emits only after saving its configuration. */
const SAVED: readonly string[] = [
  SENTINEL_EVENT.newEpoch,
  SENTINEL_EVENT.promotedReplica,
  SENTINEL_EVENT.switchPrimary,
];

/** The greatest epochs that one sentinel has had. */
interface Epochs {
  /** How many times the sentinel's process had started when these epochs were recorded. Used to detect restarts. */
  start: number;
  current: number;
  /** The current epoch that must survive a restart. `savedBefore` is its previous value. */
  saved: number;
  savedBefore: number;
  readonly config: Map<Bytes, number>;
  /** The config epochs that must survive a restart, by primary name. */
  readonly savedConfig: Map<Bytes, number>;
}

export class EpochsNeverGoBack implements Check {
  readonly name = 'epochs-never-go-back';
  readonly isSafety = true;
  private readonly epochs: Map<SentinelView, Epochs> = new Map();
  /** The last epochs that each sentinel has reported, by `sentinel name`. */
  private readonly reported: Map<string, Observation> = new Map();
  private readonly violations: DefectViolations = new DefectViolations('renameNotSynced');
  private compared = 0;

  sentinelNote(view: SentinelView, note: Note, cause: CauseId): void {
    if (note.kind === 'sentinel' && note.event === SENTINEL_EVENT.unmonitor && note.name !== null) {
      this.epochs.get(view)?.config.delete(note.name);
      this.epochs.get(view)?.savedConfig.delete(note.name);
    }
    const known = this.of(view);
    if (note.kind === 'sentinel' && note.event === SENTINEL_EVENT.tryFailover) known.saved = known.savedBefore;
    else if (note.kind === 'vote') known.saved = Math.max(known.saved, note.epoch);
    else if (note.kind === 'epoch') this.entered(view, known, note, cause);
    if (note.kind === 'vote' || (note.kind === 'sentinel' && SAVED.includes(note.event)))
      copy(known.config, known.savedConfig);
  }

  private entered(view: SentinelView, known: Epochs, note: EpochNote, cause: CauseId): void {
    const config = known.config.get(note.name) ?? 0;
    const undone = ifSaveUndone(view.process, this.reported.get(`${view.name} ${note.name}`)?.at ?? Infinity);
    const observations = this.observeChange(view, note, cause);
    this.compared++;
    if (note.current < known.current) {
      this.violations.add(
        phrase('election.epochBack', { node: view.name, before: known.current, after: note.current }),
        cause,
        observations,
        undone,
      );
    }
    if (note.config < config) {
      this.violations.add(
        phrase('election.configBack', { node: view.name, before: config, after: note.config, name: note.name }),
        cause,
        observations,
        undone,
      );
    }
    // A power loss undid the sentinel's last config save, so take the older epochs as the new baseline.
    if (undone !== null) {
      known.current = known.saved = known.savedBefore = note.current;
      known.config.set(note.name, note.config);
      known.savedConfig.set(note.name, note.config);
      return;
    }
    if (note.current > known.current) {
      known.savedBefore = known.saved;
      known.saved = note.current;
      known.current = note.current;
    }
    known.config.set(note.name, Math.max(config, note.config));
  }

  private observeChange(
    view: SentinelView,
    { name, current, config }: EpochNote,
    cause: CauseId,
  ): readonly Observation[] {
    const [node, at] = [view.name, view.process.startedAt];
    const before = this.reported.get(`${node} ${name}`);
    const after = observe(view, phrase('seen.epochs', { node, current, config }), cause);
    this.reported.set(`${node} ${name}`, after);
    if (before === undefined) return [after];
    return at > before.at ? [before, { at, node, what: phrase('seen.restarts', { node }) }, after] : [before, after];
  }

  /** Returns a sentinel's tracked epochs. A restart resets them to the saved values, or to zero with a new file. */
  private of(view: SentinelView): Epochs {
    const { starts, hasNewConfig } = view.process;
    const last = this.epochs.get(view);
    const known =
      last === undefined || (last.start !== starts && hasNewConfig)
        ? {
            start: starts,
            current: 0,
            saved: 0,
            savedBefore: 0,
            config: new Map<Bytes, number>(),
            savedConfig: new Map<Bytes, number>(),
          }
        : last;
    if (known.start !== starts) {
      known.start = starts;
      known.current = known.saved;
      copy(known.savedConfig, known.config);
    }
    this.epochs.set(view, known);
    return known;
  }

  finish(): ExcusableResult {
    return this.violations.result(this.compared, phrase('compared.epochs'));
  }
}

const copy = (from: ReadonlyMap<Bytes, number>, to: Map<Bytes, number>): void => {
  to.clear();
  for (const [name, epoch] of from) to.set(name, epoch);
};
