/**
 * Invariant: a replica applies exactly the bytes that its primary produced under the same replication ID, and a partial
 * resync continues only from a position in both nodes' history.
 *
 * The last part of each primary's stream is kept, and compared with what replicas apply.
 */
import {
  type Bytes,
  type CauseId,
  ChunkList,
  type HistoryNote,
  type Note,
  type StreamNote,
  sizeOf,
} from '../../../engine/index.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, type Observation, Violations } from '../check.ts';
import type { HistoryTree } from '../views/historyTree.ts';
import type { NodeView } from '../views/nodeView.ts';
import { observe, positionPhrase, shortId, streamText } from '../evidence/observations.ts';

/** The number of most recent bytes kept of each primary's replication stream. Older bytes are not compared. */
const KEPT_BYTES_MAX = 16 * 1024 * 1024;

export class HistoryPrefix implements Check {
  readonly name = 'history-prefix';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['stream', 'history'];
  private readonly tree: HistoryTree;
  private readonly hasBallast: boolean;
  private readonly streams: Map<Bytes, ChunkList> = new Map();
  /** The node that began each replication history, and when, by replication ID. */
  private readonly origins: Map<Bytes, Observation> = new Map();
  private readonly violations: Violations = new Violations();
  private compared = 0;

  constructor(tree: HistoryTree, hasBallast: boolean = false) {
    this.hasBallast = hasBallast;
    this.tree = tree;
  }

  note(view: NodeView, note: Note, cause: CauseId): void {
    if (note.kind === 'stream') {
      if (note.role === 'primary') this.produced(note);
      else this.applied(view, note, cause);
    } else if (note.kind === 'history' && note.reason === 'partial-sync') this.continued(view, note, cause);
    else if (note.kind === 'history' && !this.origins.has(note.id)) this.began(view, note);
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.pieces'));
  }

  private began(view: NodeView, { id, parent, parentOffset }: HistoryNote): void {
    const values = { node: view.name, id: shortId(id) };
    const what =
      parent === null
        ? phrase('seen.begins', values)
        : phrase('seen.forks', { ...values, place: positionPhrase(parent, parentOffset) });
    this.origins.set(id, observe(view, what));
  }

  /**
   * Returns the evidence for a mismatch in the replication stream: what the primary produced from the offset `from` on,
   * and what the replica applied at the same offsets.
   */
  private observeStreams(
    view: NodeView,
    { id, offset: to, chunk }: StreamNote,
    from: number,
    cause: CauseId,
  ): readonly Observation[] {
    const applied = observe(
      view,
      phrase('seen.applies', { node: view.name, command: streamText(chunk), from, to }),
      cause,
    );
    const [node, expected] = [this.origins.get(id)?.node, this.read(id, from, to)];
    if (node === undefined) return [applied];
    const end = this.streams.get(id)?.end ?? this.tree.branch(id)?.start ?? 0;
    const what =
      expected === null
        ? phrase('seen.producedUpTo', { node, place: positionPhrase(id, end) })
        : phrase('seen.produced', { node, command: streamText(expected), from, to });
    return [{ at: applied.at, node, what }, applied];
  }

  private produced(note: StreamNote): void {
    let stream = this.streams.get(note.id);
    if (stream === undefined) {
      stream = new ChunkList(note.offset - sizeOf(note.chunk, this.hasBallast));
      this.streams.set(note.id, stream);
    }
    // Ballast (simulated data volume) takes no real memory, so the stream need not be trimmed.
    if (this.hasBallast) return stream.appendBallast(note.chunk);
    stream.append(note.chunk);
    if (stream.length > KEPT_BYTES_MAX) stream.dropBefore(stream.end - KEPT_BYTES_MAX);
  }

  private applied(view: NodeView, note: StreamNote, cause: CauseId): void {
    const from = note.offset - sizeOf(note.chunk, this.hasBallast);
    const expected = this.read(note.id, from, note.offset);
    if (expected === 'gone') return;
    this.compared++;
    if (expected === null) {
      this.violations.add(
        phrase('replication.neverProduced', { node: view.name, place: `${note.id.slice(0, 8)}:${note.offset}` }),
        cause,
        this.observeStreams(view, note, from, cause),
      );
    } else if (expected !== note.chunk) {
      this.violations.add(
        phrase('replication.otherBytes', { node: view.name, place: `${note.id.slice(0, 8)}:${from}..${note.offset}` }),
        cause,
        this.observeStreams(view, note, from, cause),
      );
    }
  }

  private continued(view: NodeView, note: HistoryNote, cause: CauseId): void {
    const { formerId, formerOffset } = view;
    if (formerId === null) return;
    this.compared++;
    if (!this.tree.contains(note.id, note.offset, formerId, formerOffset)) {
      const values = { node: view.name, place: positionPhrase(formerId, formerOffset), id: shortId(note.id) };
      this.violations.add(
        phrase('replication.otherHistory', {
          node: view.name,
          place: `${formerId.slice(0, 8)}:${formerOffset}`,
          id: note.id.slice(0, 8),
        }),
        cause,
        [this.origins.get(note.id), observe(view, phrase('seen.continues', values), cause)].filter(
          (observation) => observation !== undefined,
        ),
      );
    }
  }

  /**
   * Returns a range of the stream produced under `id` and its ancestors. Returns null if the range was never produced,
   * and `gone` if it is no longer kept.
   */
  private read(id: Bytes, from: number, to: number): Bytes | null | 'gone' {
    if (from === to) return '' as Bytes;
    const stream = this.streams.get(id);
    const start = stream === undefined ? this.tree.branch(id)?.start : stream.start;
    if (start === undefined) return null;
    if (from >= start) {
      return stream === undefined || to > stream.end ? null : stream.read(from, to);
    }
    const branch = this.tree.branch(id);
    if (branch === undefined || branch.parent === null || from >= branch.start) return 'gone';
    const shared = Math.min(to, branch.start);
    const head = shared > branch.parentOffset ? null : this.read(branch.parent, from, shared);
    if (head === null || head === 'gone') return head;
    const tail = this.read(id, shared, to);
    return tail === null || tail === 'gone' ? tail : ((head + tail) as Bytes);
  }
}
