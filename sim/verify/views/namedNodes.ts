/**
 * Which data nodes belong to a name that sentinels monitor: all primaries that sentinels believed in, and all replicas
 * that ever asked one of them directly for a synchronisation, and were not refused. INFO of the primary lists just
 * these, so sentinels can know no others.
 */
import type { Bytes, Note } from '../../../engine/index.ts';
import type { NodeView } from './nodeView.ts';

/** Finds the data node at `host:port`, where host may be a name. Null: there is none. */
export type FindNode = (place: Bytes) => NodeView | null;

/** A server's error, not that of a connection. */
const REFUSAL = /^-?[A-Z]{3,} /;

export class NamedNodes {
  private readonly find: FindNode;
  private readonly primaries: Map<Bytes, Set<NodeView>> = new Map();
  /** By replica: every node that has ever listed it. */
  private readonly followed: Map<NodeView, Set<NodeView>> = new Map();

  /** By replica: the node that it has asked, and that has not answered yet. */
  private readonly asked: Map<NodeView, NodeView> = new Map();

  constructor(find: FindNode) {
    this.find = find;
  }

  /** The names in the order in which they appeared. */
  get names(): readonly Bytes[] {
    return [...this.primaries.keys()];
  }

  note(view: NodeView, note: Note): void {
    if (note.kind !== 'sync') return;
    if (note.state === 'connect' || note.state === 'none') this.left(view, REFUSAL.test(note.detail));
    const primary = view.primary === null ? null : this.find(view.primary);
    if (primary === null) return;
    // The primary lists it from now on, also while a diskless snapshot waits for further replicas.
    if (note.state === 'handshake' && note.detail === 'psync') this.asked.set(view, primary);
    if (note.state === 'transfer' || note.state === 'connected') this.follows(view, primary);
  }

  /**
   * Its connection has ended. Unless it was refused, the primary had listed it, and who has seen that does not forget
   * it.
   */
  private left(view: NodeView, isRefused: boolean): void {
    const primary = this.asked.get(view);
    this.asked.delete(view);
    if (primary !== undefined && !isRefused) this.follows(view, primary);
  }

  private follows(view: NodeView, primary: NodeView): void {
    this.followed.set(view, (this.followed.get(view) ?? new Set<NodeView>()).add(primary));
  }

  sentinelNote(note: Note): void {
    if (note.kind !== 'belief' || note.name === undefined || note.primary === null) return;
    const primary = this.find(note.primary);
    if (primary === null) return;
    this.primaries.set(note.name, (this.primaries.get(note.name) ?? new Set<NodeView>()).add(primary));
  }

  has(name: Bytes, view: NodeView): boolean {
    const primaries = this.primaries.get(name);
    if (primaries === undefined) return false;
    if (primaries.has(view)) return true;
    const asked = this.asked.get(view);
    if (asked !== undefined && primaries.has(asked)) return true;
    for (const primary of this.followed.get(view) ?? []) if (primaries.has(primary)) return true;
    return false;
  }
}
