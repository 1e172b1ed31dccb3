/**
 * Tracks keys that MIGRATE moves between the replication histories of two shards. MIGRATE reads the key at some offset
 * on the source, the RESTORE gives the target all writes to the key up to that offset, and the DEL removes the key from
 * the source.
 *
 * The last RESTORE or DEL (an edge) in a node's history determines which writes to the key the node has. After a
 * RESTORE it has the source's data plus later writes; after a DEL, only later writes. Only replication IDs and offsets
 * matter, so promotions, restarts and resyncs during a migration make no difference, nor does a repeated RESTORE.
 *
 * In an atomic slot migration, every command that the target imports counts as a RESTORE: it gives the target the key
 * as the source had it after that command.
 *
 * An eviction also removes a key's earlier writes: see `evictions.ts`.
 *
 * Invariant: a key that was never moved has no edges, and costs one look-up in an empty map.
 */
import type { Bytes, CauseId, HistoryNote, Micros, MovedNote, WriteNote } from '../../../engine/index.ts';
import { lower } from '../../../engine/index.ts';
import { hasDefect } from '../excuses/defects.ts';
import type { HistoryTree } from '../views/historyTree.ts';
import type { NodeView } from '../views/nodeView.ts';
import type { Evictions } from './evictions.ts';

interface MovePosition {
  readonly id: Bytes;
  /** The offset at the end of the write or migration event, or a node's current offset. */
  readonly offset: number;
  /**
   * For keys that a primary deleted on losing their slot, the replication IDs of the nodes that kept those keys. A node
   * can keep them because the deletion is not always replicated.
   */
  readonly spares?: readonly Bytes[];
}

/** The version of a key that one MIGRATE read from the source. */
export interface SentKey extends MovePosition {
  readonly by: NodeView;
  readonly checksum: Bytes;
}

/** A point in a replication history at which a key's whole content is replaced or removed. */
export interface KeyEdge extends MovePosition {
  /** `arrived`: a RESTORE; `left`: the DEL of MIGRATE; `dropped`: deleted because the slot belongs to another node. */
  readonly kind: 'arrived' | 'left' | 'dropped';
  readonly node: NodeView;
  readonly event: CauseId;
  readonly at: Micros;
  /** The MIGRATE that brought or removed the key, or null if no matching MIGRATE is known. */
  readonly sending: SentKey | null;
  /** For an arrival, whether RESTORE had the REPLACE option. */
  readonly replaces: boolean;
  /** For an arrival, the nodes that held the key when the source deleted it. */
  holders: readonly NodeView[];
}

/** A write to a key, with the replication position at which it was executed or restored. */
export interface KeyedPosition extends MovePosition {
  readonly operation: { readonly key: Bytes };
}

/**
 * How a write reached a node: how often its key was migrated on the way (`moves`), and the replication ID of the
 * history that had the write before the first of those migrations (`id`).
 */
export interface WriteRoute {
  readonly moves: number;
  readonly id: Bytes;
}

/** The length of the checksum at the end of a DUMP payload. */
const CHECKSUM_BYTES = 8;
const PAYLOAD_AT = 3;
/** The maximum number of migrations through which a key is traced. */
const MOVES_MAX = 10_000;

const NO_EDGES: readonly KeyEdge[] = [];

export class KeyMoves {
  private readonly tree: HistoryTree;
  private readonly edges: Map<Bytes, KeyEdge[]> = new Map();
  private readonly sendings: Map<Bytes, SentKey[]> = new Map();
  private readonly evictions: Evictions;
  /** Cases in which a primary deleted the keys of a slot that it lost, without replicating the deletion. */
  private readonly unreplicatedDrops: { readonly keepers: Set<NodeView>; readonly spares: Bytes[] }[] = [];
  private movedCount = 0;

  constructor(tree: HistoryTree, evictions: Evictions) {
    this.tree = tree;
    this.evictions = evictions;
  }

  /** The number of completed key migrations, counted when the source deletes the key. */
  get moved(): number {
    return this.movedCount;
  }

  /** Returns the arrivals and removals of a key, in the order they happened. */
  edgesOf(key: Bytes): readonly KeyEdge[] {
    return this.edges.get(key) ?? NO_EDGES;
  }

  /** Records a stage of a key migration. `views` are the nodes that may hold the migrated keys. */
  note(node: NodeView, note: MovedNote, event: CauseId, at: Micros, views: readonly NodeView[]): void {
    const { stage, id, offset } = note;
    const spares = (stage === 'dropped' ? views : []).flatMap((view) =>
      view.id !== null && view.id !== id && this.follows(view.id, view.offset, note) ? [view.id] : [],
    );
    const { software } = node.process;
    if (stage === 'dropped' && note.keys.length > 0 && software !== null && hasDefect('lostSlotKept', software))
      this.unreplicatedDrops.push({ keepers: new Set(views.filter((view) => view !== node)), spares });
    for (const [index, key] of note.keys.entries()) {
      if (stage === 'sent') {
        listOf(this.sendings, key).push({ by: node, id, offset, checksum: note.checksums[index] as Bytes });
        continue;
      }
      if (stage === 'imported') {
        this.arrived({ node, id, offset, event, at, replaces: true }, key, note.checksums[index] as Bytes);
        continue;
      }
      const sending = stage === 'deleted' ? (this.sendings.get(key)?.findLast(({ by }) => by === node) ?? null) : null;
      listOf(this.edges, key).push({
        kind: stage === 'deleted' ? 'left' : 'dropped',
        node,
        id,
        offset,
        event,
        at,
        spares,
        sending,
        replaces: false,
        holders: [],
      });
      if (sending === null) continue;
      this.movedCount++;
      for (const edge of this.edgesOf(key)) {
        if (edge.kind !== 'arrived' || edge.sending !== sending) continue;
        edge.holders = views.filter(
          (view) => view === edge.node || (view.id !== null && this.follows(view.id, view.offset, edge)),
        );
      }
    }
  }

  /**
   * Called when a node changes its replication history. Tracks whether it still has keys that its primary deleted
   * without replicating the deletion: it keeps them until a full sync or until it is emptied.
   */
  historyBegan(node: NodeView, { reason, id, parent }: HistoryNote): void {
    for (const { keepers, spares } of this.unreplicatedDrops)
      if (reason === 'full-sync' || reason === 'emptied') keepers.delete(node);
      else if (reason !== 'partial-sync' && parent !== id && keepers.has(node)) spares.push(id);
  }

  /** Records a key's arrival when a node executes RESTORE. */
  restored(node: NodeView, { id, offset, argv }: WriteNote, event: CauseId, at: Micros): void {
    const key = argv[1] as Bytes;
    const replaces = argv.slice(PAYLOAD_AT + 1).some((word) => lower(word) === 'replace');
    const checksum = (argv[PAYLOAD_AT] ?? '').slice(-CHECKSUM_BYTES);
    this.arrived({ node, id, offset, event, at, replaces }, key, checksum);
  }

  private arrived(edge: Omit<KeyEdge, 'kind' | 'sending' | 'holders'>, key: Bytes, checksum: string): void {
    const sending = this.sendings.get(key)?.findLast((sent) => sent.checksum === checksum) ?? null;
    listOf(this.edges, key).push({ kind: 'arrived', ...edge, sending, holders: [edge.node] });
  }

  /** Whether a node at (`id`, `offset`) has this write. */
  holds(id: Bytes, offset: number, write: KeyedPosition): boolean {
    const { key } = write.operation;
    return this.edges.size === 0 || !this.edges.has(key)
      ? this.follows(id, offset, write) && this.evictions.first(key, write, { id, offset }) === null
      : this.way(id, offset, write) !== null;
  }

  /** Returns how a node at (`id`, `offset`) got this write, or null if it does not have it. */
  way(id: Bytes, offset: number, write: KeyedPosition): WriteRoute | null {
    const { key } = write.operation;
    const edges = this.edgesOf(key);
    let at: MovePosition = { id, offset };
    for (let moves = 0; moves < MOVES_MAX; moves++) {
      const edge = this.lastEdge(at, edges);
      if (this.follows(at.id, at.offset, write) && (edge === null || !this.isAfter(edge, write))) {
        return this.evictions.first(key, write, at) === null ? { moves, id: at.id } : null;
      }
      if (
        edge === null ||
        edge.kind !== 'arrived' ||
        edge.sending === null ||
        this.evictions.first(key, edge, at) !== null
      )
        return null;
      at = edge.sending;
    }
    return null;
  }

  /** Returns the migration event that removed this write from the history of any of the given positions, or null. */
  endOf(write: KeyedPosition, positions: readonly MovePosition[]): KeyEdge | null {
    return (
      this.edgesOf(write.operation.key).findLast(
        (edge) =>
          positions.some(({ id, offset }) => this.follows(id, offset, edge)) &&
          (this.holds(edge.id, edge.offset - 1, write) || this.dropsFirst(edge, write)) &&
          !this.holds(edge.id, edge.offset, write),
      ) ?? null
    );
  }

  /** Whether the history up to (`id`, `offset`) contains the write or a RESTORE of it, even if it was later deleted. */
  passes(id: Bytes, offset: number, write: KeyedPosition): boolean {
    return this.follows(id, offset, write) || this.arrivalsOf(write).some((edge) => this.follows(id, offset, edge));
  }

  /** The RESTOREs that brought this write to another shard. */
  arrivalsOf(write: KeyedPosition): readonly KeyEdge[] {
    return this.edgesOf(write.operation.key).filter(
      (edge) => edge.kind === 'arrived' && this.holds(edge.id, edge.offset, write),
    );
  }

  /**
   * Whether `edge` is the key's first arrival or removal after the write, and deletes the key because the node lost its
   * slot. Such a deletion is not replicated, so it may have the same offset as the write.
   */
  private dropsFirst(edge: KeyEdge, write: KeyedPosition): boolean {
    const first = this.edgesOf(write.operation.key).find(
      (candidate) => this.follows(edge.id, edge.offset, candidate) && this.isAfter(candidate, write),
    );
    return edge.kind === 'dropped' && first === edge;
  }

  /** Returns a key's last arrival or removal in the history up to the given position. */
  private lastEdge({ id, offset }: MovePosition, edges: readonly KeyEdge[]): KeyEdge | null {
    let last: KeyEdge | null = null;
    for (const edge of edges) {
      if (this.follows(id, offset, edge) && (last === null || this.follows(edge.id, edge.offset, last))) last = edge;
    }
    return last;
  }

  /**
   * Whether the key's arrival or removal (`edge`) comes after the write at this replication position. A RESTORE at the
   * same position is the write itself, so it does not count.
   */
  private isAfter(edge: KeyEdge, { id, offset }: MovePosition): boolean {
    return (
      (edge.id !== id || edge.offset !== offset || edge.kind === 'dropped') &&
      this.follows(edge.id, edge.offset, { id, offset })
    );
  }

  private follows(id: Bytes, offset: number, position: MovePosition): boolean {
    if (position.spares?.some((spared) => this.tree.path(id).includes(spared)) === true) return false;
    return this.tree.contains(id, offset, position.id, position.offset);
  }
}

const listOf = <Item>(lists: Map<Bytes, Item[]>, key: Bytes): Item[] => {
  let list = lists.get(key);
  if (list === undefined) {
    list = [];
    lists.set(key, list);
  }
  return list;
};
