/**
 * Every failover that a cluster's replica began, for the report: since when its primary was silent, who voted, which
 * slots it got, and when it served them.
 */
import {
  type Bytes,
  CLUSTER_BY_HAND,
  type CauseId,
  type ClusterNote,
  type LeaderNote,
  type Note,
  type SlotsNote,
} from '../../../engine/index.ts';
import type { ClusterFailoverReport } from '../../report.ts';
import type { CauseRecords } from '../causes/causeRecord.ts';
import type { ClusterView } from '../views/clusterView.ts';
import { becauseOf } from '../causes/explain.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

const UNFINISHED = 'unfinished';
const SERVES = 'serves';

interface Attempt {
  readonly view: ClusterView;
  readonly primary: Bytes;
  readonly at: number;
  readonly event: CauseId;
  readonly epoch: number;
  readonly isByHand: boolean;
  /** When the primary was first found silent, and first found to have failed, before this failover. */
  readonly silentAt: number | null;
  readonly failedAt: number | null;
  votes: ClusterFailoverReport['votes'];
  slots: readonly number[];
  servesAt: number | null;
  outcome: string;
  /** It won with the votes of an earlier election; and when it gave the slots back. */
  reusesVotes: boolean;
  steppedDownAt: number | null;
}

/** By silent or failed node: the nodes that found it so, and since when. */
type Since = Map<Bytes, Map<ClusterView, number>>;

export class ClusterFailoverLog {
  private readonly attempts: Attempt[] = [];
  private readonly silent: Since = new Map();
  private readonly failed: Since = new Map();

  /** Handles an instrumentation event. `event` is the ID of its trace record. */
  note(view: ClusterView, note: Note, event: CauseId, at: number): void {
    switch (note.kind) {
      case 'cluster':
        if (note.event === 'election')
          this.began(view, note.node, note.epoch, note.detail === CLUSTER_BY_HAND, event, at);
        else this.heard(view, note, at);
        break;
      case 'leader':
        if (note.isForced) this.began(view, note.name, note.epoch, true, event, at);
        else this.elected(view, note, event, at);
        break;
      case 'slots':
        this.took(view, note, at);
        break;
      default:
    }
  }

  /** Called when the process exits, which ends any failover that it had started. */
  ended(view: ClusterView): void {
    for (const since of [this.silent, this.failed]) for (const holders of since.values()) holders.delete(view);
    const attempt = this.open(view);
    if (attempt !== undefined) attempt.outcome = 'its node ended';
  }

  /** Builds the failover reports. `called` maps a node ID to its process name. */
  report(records: CauseRecords, called: (id: Bytes) => string): ClusterFailoverReport[] {
    return this.attempts.map(
      ({
        view,
        primary,
        at,
        event,
        epoch,
        isByHand,
        silentAt,
        failedAt,
        votes,
        slots,
        servesAt,
        outcome,
        reusesVotes,
        steppedDownAt,
      }) => ({
        name: called(primary),
        replica: view.name,
        atMs: at / MICROS_PER_MS,
        event,
        epoch,
        isByHand,
        votes,
        slots: rangesOf(slots),
        silentMs: inMs(silentAt),
        failedMs: inMs(failedAt),
        switchedMs: inMs(servesAt),
        gapMs: silentAt === null || servesAt === null ? null : (servesAt - silentAt) / MICROS_PER_MS,
        outcome,
        ...(reusesVotes ? { reusesVotes, steppedDownMs: inMs(steppedDownAt) } : {}),
        ...becauseOf(records, event),
      }),
    );
  }

  private began(view: ClusterView, primary: Bytes, epoch: number, isByHand: boolean, event: CauseId, at: number): void {
    const before = this.open(view);
    if (before !== undefined) before.outcome = 'not elected';
    this.attempts.push({
      view,
      primary,
      at,
      event,
      epoch,
      isByHand,
      silentAt: earliest(this.silent, primary),
      failedAt: earliest(this.failed, primary),
      votes: null,
      slots: [],
      servesAt: null,
      outcome: UNFINISHED,
      reusesVotes: false,
      steppedDownAt: null,
    });
  }

  private elected(view: ClusterView, note: LeaderNote, event: CauseId, at: number): void {
    const isRepeated = view.reusedEpoch !== null;
    // No election has begun. Only an operator starts a failover of a primary that has not failed.
    if (isRepeated) this.began(view, note.name, note.epoch, this.failed.get(note.name)?.has(view) !== true, event, at);
    const attempt = this.open(view);
    if (attempt === undefined) return;
    attempt.votes = { given: note.votes, needed: note.quorum, primaries: note.known };
    attempt.reusesVotes = isRepeated;
  }

  /** The replica that takes over the slots has succeeded; other replicas of the same primary were too late. */
  private took(view: ClusterView, { owner, slots, byCommand }: SlotsNote, at: number): void {
    const last = this.attempts.findLast((one) => one.view === view);
    if (last?.reusesVotes === true && last.outcome === SERVES && owner === last.primary && !view.ownsSlots)
      last.steppedDownAt ??= at;
    const attempt = owner === view.id && !byCommand ? this.open(view) : undefined;
    if (attempt === undefined) return;
    attempt.slots = slots;
    attempt.servesAt = at;
    attempt.outcome = SERVES;
    for (const other of this.attempts) {
      if (other.primary === attempt.primary && other.outcome === UNFINISHED) other.outcome = 'overtaken';
    }
  }

  private heard(view: ClusterView, { event, node }: ClusterNote, at: number): void {
    if (event === 'pfail') put(this.silent, node, view, at);
    else if (event === 'fail' || event === 'told') put(this.failed, node, view, at);
    else if (event === 'recovered') {
      this.silent.get(node)?.delete(view);
      this.failed.get(node)?.delete(view);
    }
  }

  private open(view: ClusterView): Attempt | undefined {
    return this.attempts.findLast((attempt) => attempt.view === view && attempt.outcome === UNFINISHED);
  }
}

const put = (since: Since, node: Bytes, view: ClusterView, at: number): void => {
  const known = since.get(node);
  if (known === undefined) since.set(node, new Map([[view, at]]));
  else known.set(view, at);
};

const earliest = (since: Since, node: Bytes): number | null => {
  const times = [...(since.get(node)?.values() ?? [])];
  return times.length === 0 ? null : Math.min(...times);
};

const inMs = (at: number | null): number | null => (at === null ? null : at / MICROS_PER_MS);

/** Slots as ranges, both ends included. */
const rangesOf = (slots: readonly number[]): readonly (readonly [number, number])[] => {
  const ranges: [number, number][] = [];
  for (const slot of [...slots].sort((left, right) => left - right)) {
    const last = ranges.at(-1);
    if (last !== undefined && last[1] === slot - 1) last[1] = slot;
    else ranges.push([slot, slot]);
  }
  return ranges;
};
