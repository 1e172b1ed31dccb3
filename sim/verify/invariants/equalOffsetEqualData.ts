/**
 * Invariant: two nodes at the same replication ID and offset have the same data, compared by digest. A node that goes
 * on under a new ID keeps its data. Nodes are not compared that had no memory for a part of the stream, nor what others
 * have under an ID of theirs, nor a node that has just loaded the snapshot of a FLUSHALL or of a node that CLUSTER RESET has emptied.
 */
import {
  type Bytes,
  type CauseId,
  type HistoryNote,
  type Note,
  type StreamNote,
  lanesHex,
} from '../../../engine/index.ts';
import { phrase } from '../../text/phrase.ts';
import { type Check, type CheckResult, type Observation, Violations } from '../check.ts';
import type { NodeView } from '../views/nodeView.ts';
import { observe, placeOf, shortId, streamText } from '../evidence/observations.ts';

/** Digests to keep for each replication ID at least; older ones are forgotten. */
const KEPT_PLACES_MIN = 262_144;

const digestText = (lo: number, hi: number): string => shortId(lanesHex({ lo, hi }));

/** The digests of one replication ID, by offset. */
class Digests {
  private offsets: number[] = [];
  private lo: number[] = [];
  private hi: number[] = [];
  /** When the leader had each digest. */
  private times: number[] = [];
  /** The node that writes under this ID. */
  readonly leader: NodeView;

  constructor(leader: NodeView) {
    this.leader = leader;
  }

  /** If there are several at one offset, the last one counts. */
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
    if (this.offsets.length >= KEPT_PLACES_MIN * 2) this.forgetOld();
  }

  private forgetOld(): void {
    this.offsets = this.offsets.slice(-KEPT_PLACES_MIN);
    this.lo = this.lo.slice(-KEPT_PLACES_MIN);
    this.hi = this.hi.slice(-KEPT_PLACES_MIN);
    this.times = this.times.slice(-KEPT_PLACES_MIN);
  }

  /** The leader's digest at `offset`, which must be known. */
  observe(id: Bytes, offset: number): Observation {
    const [index, node] = [this.indexOf(offset), this.leader.name];
    const digest = digestText(this.lo[index] as number, this.hi[index] as number);
    return {
      at: this.times[index] as number,
      node,
      what: phrase('seen.digest', { node, place: placeOf(id, offset), digest }),
    };
  }

  /** Whether the digest at `offset` is a different one; null: none is known there. */
  differs(offset: number, lo: number, hi: number): boolean | null {
    const index = this.indexOf(offset);
    return this.offsets[index] === offset ? this.lo[index] !== lo || this.hi[index] !== hi : null;
  }

  /** The index of the first offset that is not smaller, or else of the last. */
  private indexOf(offset: number): number {
    let low = 0;
    let high = this.offsets.length - 1;
    // Replicas are mostly close behind their primary, so the last two are tried first.
    if (high >= 2 && (this.offsets[high - 2] as number) < offset) low = high - 1;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.offsets[middle] as number) < offset) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

/** The node continues the history of another node, or loaded a snapshot that continues under its own ID. */
const takesOver = (note: HistoryNote): boolean =>
  note.reason === 'full-sync' || note.reason === 'partial-sync' || note.parent === note.id;

/**
 * Reasons to continue with the same data under a new ID. `load` is not one: a primary leaves out expired keys when it
 * loads a snapshot.
 */
const RENAMES: readonly HistoryNote['reason'][] = ['promotion', 'newBacklog', 'backlogExpired'];

/** CLUSTER RESET promotes a replica and then empties it, which is not replicated. */
const isReset = ({ reason, digestLo, digestHi }: HistoryNote): boolean =>
  reason !== 'promotion' && digestLo === 0 && digestHi === 0;

export class EqualOffsetEqualData implements Check {
  readonly name = 'equal-offset-equal-data';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['stream', 'history', 'moved'];
  /**
   * In these histories a primary deleted the keys of a slot that it had lost, and its replicas kept them; or it lacks
   * what it left out as a replica, and they may have it.
   */
  private readonly parted: Set<Bytes> = new Set();
  private readonly histories: Map<Bytes, Digests> = new Map();
  private readonly violations: Violations = new Violations();
  private readonly loadedAt: Map<NodeView, number> = new Map();
  /** When and at which offset each node last had the data of its primary. */
  private readonly lastEqual: Map<NodeView, { at: number; offset: number }> = new Map();
  private compared = 0;

  note(view: NodeView, note: Note, cause: CauseId): void {
    if (note.kind === 'moved' && note.stage === 'dropped') this.parted.add(note.id);
    if ((note.kind !== 'stream' && note.kind !== 'history') || (note.kind === 'history' && note.reason === 'emptied'))
      return;
    if (note.kind === 'history' && note.parent !== null && this.parted.has(note.parent)) this.parted.add(note.id);
    if (this.parted.has(note.id)) return;
    const leads = note.kind === 'stream' ? note.role === 'primary' : !takesOver(note);
    if (view.lacksSomething) {
      if (leads) this.parted.add(note.id);
      return;
    }
    // A primary leaves out expired keys while it loads, and then replicates their deletions one by one.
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
    if (view.flushedAt !== null || digests?.leader.wasReset === true) return;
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

  /** The two digests of a position at which `differs` is true. */
  observeDifference(
    view: NodeView,
    note: HistoryNote | StreamNote,
    { id, offset }: { readonly id: Bytes; readonly offset: number },
    cause: CauseId,
  ): readonly Observation[] {
    const values = { node: view.name, place: placeOf(id, offset), digest: digestText(note.digestLo, note.digestHi) };
    const own =
      note.kind === 'stream'
        ? phrase('seen.digestAfter', { ...values, command: streamText(note.chunk) })
        : phrase('seen.digest', values);
    return [(this.histories.get(id) as Digests).observe(id, offset), observe(view, own, cause)];
  }

  /** Whether the data at this place were different; null: they are not known. */
  differs(id: Bytes, offset: number, lo: number, hi: number): boolean | null {
    return this.parted.has(id) ? null : (this.histories.get(id)?.differs(offset, lo, hi) ?? null);
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.dataSets'));
  }
}
