/**
 * Invariant: two nodes at the same replication ID and offset have the same data, compared by digest. A node that
 * continues under a new ID keeps its data. The following are not compared:
 * - a node that skipped part of the replication stream for lack of memory;
 * - any data under a replication ID that such a node used as a primary;
 * - a node that has just loaded a snapshot saved by FLUSHALL, or by a node that CLUSTER RESET had emptied.
 */
import {
  type Bytes,
  type CauseId,
  type HistoryNote,
  type Note,
  type StreamNote,
  lanesHex,
} from '../../../engine/index.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, type Observation, Violations } from '../check.ts';
import type { NodeView } from '../views/nodeView.ts';
import { observe, positionPhrase, shortId, streamText } from '../evidence/observations.ts';

/** The minimum number of digests to keep per replication ID. Older digests are discarded. */
const KEPT_DIGESTS_MIN = 262_144;

const digestText = (lo: number, hi: number): string => shortId(lanesHex({ lo, hi }));

/** The digests of one replication ID, by offset. */
class Digests {
  private offsets: number[] = [];
  private lo: number[] = [];
  private hi: number[] = [];
  /** When the primary of this history reached each digest. */
  private times: number[] = [];
  /** The node that writes under this ID. */
  readonly leader: NodeView;

  constructor(leader: NodeView) {
    this.leader = leader;
  }

  /** Records the digest at an offset, replacing any earlier digest for the same offset. */
  add(offset: number, lo: number, hi: number): void {
    const last = this.offsets.length - 1;
    if (last >= 0 && this.offsets[last] === offset) {
      this.lo[last] = lo;
      this.hi[last] = hi;
      this.times[last] = this.leader.process.kernel.now;
      return;
    }
    if (last >= 0 && (this.offsets[last] as number) > offset) return;
    this.offsets.push(offset);
    this.lo.push(lo);
    this.hi.push(hi);
    this.times.push(this.leader.process.kernel.now);
    if (this.offsets.length >= KEPT_DIGESTS_MIN * 2) this.forgetOld();
  }

  private forgetOld(): void {
    this.offsets = this.offsets.slice(-KEPT_DIGESTS_MIN);
    this.lo = this.lo.slice(-KEPT_DIGESTS_MIN);
    this.hi = this.hi.slice(-KEPT_DIGESTS_MIN);
    this.times = this.times.slice(-KEPT_DIGESTS_MIN);
  }

  /** Returns the primary's digest at `offset` as evidence. That digest must have been recorded. */
  observe(id: Bytes, offset: number): Observation {
    const [index, node] = [this.indexOf(offset), this.leader.name];
    const digest = digestText(this.lo[index] as number, this.hi[index] as number);
    return {
      at: this.times[index] as number,
      node,
      what: phrase('seen.digest', { node, place: positionPhrase(id, offset), digest }),
    };
  }

  /** Whether the given digest differs from the one recorded at `offset`, or null if none is recorded. */
  differs(offset: number, lo: number, hi: number): boolean | null {
    const index = this.indexOf(offset);
    return this.offsets[index] === offset ? this.lo[index] !== lo || this.hi[index] !== hi : null;
  }

  /** Returns the index of the first recorded offset that is at least `offset`, or else the last index. */
  private indexOf(offset: number): number {
    let low = 0;
    let high = this.offsets.length - 1;
    // Replicas are usually close behind their primary, so try the two newest offsets first.
    if (high >= 2 && (this.offsets[high - 2] as number) < offset) low = high - 1;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.offsets[middle] as number) < offset) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

/** Whether the node joins an existing history: by a sync, or by loading a snapshot and keeping its ID. */
const joinsHistory = (note: HistoryNote): boolean =>
  note.reason === 'full-sync' || note.reason === 'partial-sync' || note.parent === note.id;

/**
 * The reasons for a new replication ID that keep the data. `load` is excluded, because a primary drops expired keys
 * when it loads a snapshot.
 */
const RENAMES: readonly HistoryNote['reason'][] = ['promotion', 'newBacklog', 'backlogExpired'];

/**
 * Whether the node got its new replication ID with an empty dataset, other than by promotion. This indicates CLUSTER
 * RESET, which empties a replica without writing to the replication stream.
 */
const isReset = ({ reason, digestLo, digestHi }: HistoryNote): boolean =>
  reason !== 'promotion' && digestLo === 0 && digestHi === 0;

export class EqualOffsetEqualData implements Check {
  readonly name = 'equal-offset-equal-data';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['stream', 'history', 'moved'];
  /**
   * The replication IDs under which primary and replicas may legitimately have different data. This happens if the
   * primary deleted a lost slot's keys without replicating that, or skipped writes while it was still a replica.
   */
  private readonly divergedIds: Set<Bytes> = new Set();
  private readonly histories: Map<Bytes, Digests> = new Map();
  private readonly violations: Violations = new Violations();
  private readonly loadedAt: Map<NodeView, number> = new Map();
  /** When and at which offset each node last had the data of its primary. */
  private readonly lastEqual: Map<NodeView, { at: number; offset: number }> = new Map();
  private compared = 0;

  note(view: NodeView, note: Note, cause: CauseId): void {
    if (note.kind === 'moved' && note.stage === 'dropped') this.divergedIds.add(note.id);
    if ((note.kind !== 'stream' && note.kind !== 'history') || (note.kind === 'history' && note.reason === 'emptied'))
      return;
    if (note.kind === 'history' && note.parent !== null && this.divergedIds.has(note.parent))
      this.divergedIds.add(note.id);
    if (this.divergedIds.has(note.id)) return;
    const leads = note.kind === 'stream' ? note.role === 'primary' : !joinsHistory(note);
    if (view.lacksSomething) {
      if (leads) this.divergedIds.add(note.id);
      return;
    }
    // A primary drops expired keys while loading, and only afterwards replicates their deletions one by one. Its
    // digests from that instant do not match their offsets, so keep only the last one.
    if (note.kind === 'history' && note.reason === 'load') this.loadedAt.set(view, view.process.kernel.now);
    else if (leads && this.loadedAt.get(view) === view.process.kernel.now && note.kind === 'stream')
      this.histories.delete(note.id);
    let digests = this.histories.get(note.id);
    if (leads) {
      if (note.kind === 'history' && RENAMES.includes(note.reason) && note.parent !== null && !isReset(note)) {
        this.compare(view, note, this.histories.get(note.parent), note.parent, note.parentOffset, cause);
      }
      if (digests === undefined) {
        digests = new Digests(view);
        this.histories.set(note.id, digests);
      }
      digests.add(note.offset, note.digestLo, note.digestHi);
      return;
    }
    this.compare(view, note, digests, note.id, note.offset, cause);
  }

  private compare(
    view: NodeView,
    note: HistoryNote | StreamNote,
    digests: Digests | undefined,
    id: Bytes,
    offset: number,
    cause: CauseId,
  ): void {
    if (view.flushedAt !== null || (digests?.leader.resets.size ?? 0) > 0) return;
    const differs = digests?.differs(offset, note.digestLo, note.digestHi) ?? null;
    if (differs === null) return;
    this.compared++;
    if (!differs) {
      this.lastEqual.set(view, { at: view.process.kernel.now, offset });
      return;
    }
    const [node, equal] = [view.name, this.lastEqual.get(view)];
    this.violations.add(phrase('replication.otherData', { node, place: `${shortId(id)}:${offset}` }), cause, [
      ...(equal === undefined
        ? []
        : [{ at: equal.at, node, what: phrase('seen.equal', { node, offset: equal.offset }) }]),
      ...this.observeDifference(view, note, { id, offset }, cause),
    ]);
  }

  /**
   * Returns the evidence for a data mismatch: the primary's digest and this node's digest at the same ID and offset.
   */
  observeDifference(
    view: NodeView,
    note: HistoryNote | StreamNote,
    { id, offset }: { readonly id: Bytes; readonly offset: number },
    cause: CauseId,
  ): readonly Observation[] {
    const values = {
      node: view.name,
      place: positionPhrase(id, offset),
      digest: digestText(note.digestLo, note.digestHi),
    };
    const own =
      note.kind === 'stream'
        ? phrase('seen.digestAfter', { ...values, command: streamText(note.chunk) })
        : phrase('seen.digest', values);
    return [(this.histories.get(id) as Digests).observe(id, offset), observe(view, own, cause)];
  }

  /** Whether the given digest differs from the one recorded at this ID and offset, or null if that is unknown. */
  differs(id: Bytes, offset: number, lo: number, hi: number): boolean | null {
    return this.divergedIds.has(id) ? null : (this.histories.get(id)?.differs(offset, lo, hi) ?? null);
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.dataSets'));
  }
}
