/**
 * Invariant: a sentinel leads a failover only after a quorum agreed that the primary is down, and with the votes of a
 * majority of all known sentinels and at least the quorum. Both the leader's count and the voters' reports are checked.
 * A forced failover needs neither condition, and a coordinated failover needs only the votes.
 */
import { type Bytes, type CauseId, type LeaderNote, type Note, SENTINEL_EVENT } from '../../../engine/index.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, type Observation, Violations } from '../check.ts';
import type { SentinelView } from '../views/sentinelView.ts';
import { observe, observeVote, observeWin } from '../evidence/observations.ts';

/** What one sentinel knows of one primary. */
interface OdownState {
  /**
   * The old primary that the sentinel named in its first `+switch-master` event since ODOWN. A sentinel logs that event
   * even if the switch then fails because of a DNS error.
   */
  left?: Bytes | null | undefined;
  /** The number of sentinels that agree that the primary is down, or null if it is not ODOWN. */
  agreeing: number | null;
  /** How many sentinels agreed that the primary was down when the last failover started, or null without ODOWN. */
  atStart: number | null;
  start?: Observation;
}

export class FailoverNeedsQuorum implements Check {
  readonly name = 'failover-needs-quorum-and-majority';
  readonly isSafety = true;
  private readonly odownStates: Map<SentinelView, Map<Bytes, OdownState>> = new Map();
  /** The votes that sentinels cast, keyed by monitored primary name, epoch and candidate. */
  private readonly voters: Map<string, readonly Observation[]> = new Map();
  private readonly violations: Violations = new Violations();
  private compared = 0;

  sentinelNote(view: SentinelView, note: Note, cause: CauseId): void {
    if (note.kind === 'odown') this.odownStateOf(view, note.name).agreeing = note.agreeing;
    else if (note.kind === 'sentinel' && note.name !== null) this.event(view, note.name, note);
    else if (note.kind === 'vote') {
      const key = ballot(note.name, note.epoch, note.candidate);
      this.voters.set(key, [...(this.voters.get(key) ?? []), observeVote(view, note, cause)]);
    } else if (note.kind === 'leader' && !note.isForced) this.elected(view, note, cause);
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.counted'));
  }

  private event(
    view: SentinelView,
    name: Bytes,
    { event, instance }: { readonly event: string; readonly instance: Bytes | null },
  ): void {
    const state = this.odownStateOf(view, name);
    if (event === SENTINEL_EVENT.noOdown) state.agreeing = null;
    else if (event === SENTINEL_EVENT.odown) state.left = undefined;
    else if (event === SENTINEL_EVENT.switchPrimary) state.left ??= instance;
    else if (event === SENTINEL_EVENT.tryFailover) {
      const hasSwitched = state.left !== undefined && (instance === null || state.left !== instance);
      state.atStart = hasSwitched ? null : state.agreeing;
      const [node, count] = [view.name, state.atStart];
      state.start = observe(
        view,
        count === null ? phrase('seen.notAgreed', { node }) : phrase('seen.agreed', { node, count }),
      );
    }
  }

  private elected(view: SentinelView, note: LeaderNote, cause: CauseId): void {
    const { name, epoch, countedEpoch = epoch, leader, votes, known, quorum, isCoordinated } = note;
    this.compared++;
    const needed = Math.max(Math.floor(known / 2) + 1, quorum);
    const voters = [epoch, countedEpoch].flatMap((one) => this.voters.get(ballot(name, one, leader)) ?? []);
    const given = new Set(voters.map(({ node }) => node)).size;
    const { atStart, start } = this.odownStateOf(view, name);
    const seen = [...(start === undefined ? [] : [start]), ...new Set(voters), observeWin(view, note, cause)];
    const leads = phrase('election.leads', { node: view.name, name, epoch });
    if (votes < needed) this.violations.add(phrase('election.fewVotes', { leads, votes, needed }), cause, seen);
    else if (given < needed) this.violations.add(phrase('election.fewGiven', { leads, given, needed }), cause, seen);
    else if (isCoordinated) return;
    else if (atStart === null) this.violations.add(phrase('election.notDown', { leads }), cause, seen);
    else if (atStart < quorum)
      this.violations.add(phrase('election.noQuorum', { leads, agreed: atStart, quorum }), cause, seen);
  }

  private odownStateOf(view: SentinelView, name: Bytes): OdownState {
    const names = this.odownStates.get(view) ?? new Map<Bytes, OdownState>();
    this.odownStates.set(view, names);
    const state = names.get(name) ?? { agreeing: null, atStart: null };
    names.set(name, state);
    return state;
  }
}

const ballot = (name: Bytes, epoch: number, candidate: Bytes): string => `${name} ${epoch} ${candidate}`;
