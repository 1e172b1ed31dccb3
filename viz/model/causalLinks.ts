/**
 * Finds the causes and effects of a trace record. A record's causes are its parent record and, for a decision, the
 * records that it was based on (`because`). A server's report of an internal event, such as a vote, is the parent of no
 * record. Its effects are therefore taken from what that server did next: in the same event loop iteration, or as the
 * leader of a failover.
 *
 * Invariant: causes have smaller row numbers than their effects.
 */
import type { Note } from '../../engine/core/notes.ts';
import { SENTINEL_EVENT } from '../../engine/protocol/sentinelNames.ts';
import { KIND } from '../../sim/base/time/kinds.ts';
import { NONE, type Recording } from './recording.ts';

/** The limit on the number of causes, or of effects, collected for one record. */
const RELATED_ROWS_MAX = 2000;

const STEPS_OF_LEADER: ReadonlySet<string> = new Set<string>([
  SENTINEL_EVENT.selectedReplica,
  SENTINEL_EVENT.promotedReplica,
  SENTINEL_EVENT.switchPrimary,
  SENTINEL_EVENT.abortNoGoodReplica,
  SENTINEL_EVENT.abortReplicaTimeout,
  SENTINEL_EVENT.abortPrimaryTimeout,
]);

export class CausalLinks {
  private readonly recording: Recording;
  /** The first child of each row. With `nextSibling` it forms linked lists of children that end in `NONE`. */
  private readonly firstChild: Int32Array;
  private readonly nextSibling: Int32Array;
  /** For each row, the rows whose decisions were based on it. */
  private readonly reasonsFor: Map<number, number[]> = new Map();

  constructor(recording: Recording) {
    this.recording = recording;
    const { rows, count } = recording;
    this.firstChild = new Int32Array(count).fill(NONE);
    this.nextSibling = new Int32Array(count).fill(NONE);
    // Iterate backwards, so that each list of children is in row order.
    for (let row = count - 1; row >= 0; row--) {
      const parent = (rows.parent[row] as number) - 1;
      if (parent < 0) continue;
      this.nextSibling[row] = this.firstChild[parent] as number;
      this.firstChild[parent] = row;
    }
    for (const [row] of recording.detailed()) {
      for (const cause of this.because(row)) {
        const known = this.reasonsFor.get(cause);
        if (known === undefined) this.reasonsFor.set(cause, [row]);
        else known.push(row);
      }
    }
  }

  /** Returns the row of a record's parent, or `NONE` if nothing caused it. */
  parent(row: number): number {
    return (this.recording.rows.parent[row] as number) - 1;
  }

  /** Returns the rows on which the decision in this record was based. */
  because(row: number): readonly number[] {
    const detail = this.recording.detail(row);
    const list = detail?.['because'] ?? (detail?.['note'] as { readonly because?: unknown } | undefined)?.because;
    return Array.isArray(list) ? list.map((id) => Number(id) - 1).filter((cause) => cause >= 0) : [];
  }

  children(row: number): readonly number[] {
    const found: number[] = [];
    for (let child = this.firstChild[row] as number; child !== NONE; child = this.nextSibling[child] as number)
      found.push(child);
    return [...found, ...(this.reasonsFor.get(row) ?? [])];
  }

  /** Returns the direct and indirect causes of `row`, nearest first. */
  causes(row: number): readonly number[] {
    return this.reach(row, (from) => {
      const reasons = this.because(from);
      return [...reasons, ...reasons.flatMap((reason) => this.notedIn(reason, from)), this.parent(from)].filter(
        (cause) => cause >= 0,
      );
    });
  }

  /**
   * Returns the internal events that a server reported while handling the trace record `event`, before `row`. For a
   * vote request, this finds the vote itself, which is the real cause of a later decision.
   */
  private notedIn(event: number, row: number): readonly number[] {
    return this.children(event).filter(
      (child) => child < row && this.recording.rows.kind[child] === KIND.note && this.recording.detail(child) !== null,
    );
  }

  /** Returns the direct and indirect effects of `row`, nearest first. */
  effects(row: number): readonly number[] {
    const next = this.recording.rows.kind[row] === KIND.note ? [...this.laterInTurn(row), ...this.ledBy(row)] : [];
    return this.reach(row, (from) => (from === row ? [...this.children(row), ...next] : this.children(from)));
  }

  /**
   * Returns the trace records that follow `row` and have the same parent: what its node did next while handling the
   * same event.
   */
  private laterInTurn(row: number): readonly number[] {
    const found: number[] = [];
    for (let next = this.nextSibling[row] as number; next !== NONE; next = this.nextSibling[next] as number)
      found.push(next);
    return found;
  }

  /**
   * Returns the failover steps led by an elected sentinel. Timers start them, so no parent link ties them to the
   * election.
   */
  private ledBy(row: number): readonly number[] {
    const { recording } = this;
    if (recording.word(row) !== 'leader') return [];
    const found: number[] = [];
    for (let next = row + 1; next < recording.count; next++) {
      if (recording.rows.kind[next] !== KIND.note || recording.rows.node[next] !== recording.rows.node[row]) continue;
      const note = recording.detail(next)?.['note'] as Note | undefined;
      if (note?.kind !== 'sentinel') continue;
      if (STEPS_OF_LEADER.has(note.event)) found.push(next);
      if (note.event === SENTINEL_EVENT.switchPrimary || note.event.startsWith('-failover-abort')) break;
    }
    return found;
  }

  private reach(start: number, next: (row: number) => readonly number[]): readonly number[] {
    const seen = new Set<number>([start]);
    const queue: number[] = [start];
    for (let index = 0; index < queue.length && queue.length <= RELATED_ROWS_MAX; index++) {
      for (const row of next(queue[index] as number)) {
        if (seen.has(row)) continue;
        seen.add(row);
        queue.push(row);
      }
    }
    return queue.slice(1);
  }
}
