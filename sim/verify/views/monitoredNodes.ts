/**
 * Tracks which data nodes belong to each name that sentinels monitor: every node that a sentinel has reported as the
 * primary, and every replica that requested a sync directly from one and was not refused. The primary's INFO lists only
 * these replicas, so sentinels can know no others.
 */
import type { Bytes, Note } from '../../../engine/index.ts';
import type { NodeView } from './nodeView.ts';

/** Returns the data node at `host:port`, where the host may be a name, or null if there is none. */
export type FindNode = (endpoint: Bytes) => NodeView | null;

/** Matches a server's error reply, as opposed to a connection error. */
const REFUSAL = /^-?[A-Z]{3,} /;

export class MonitoredNodes {
  private readonly find: FindNode;
  private readonly primaries: Map<Bytes, Set<NodeView>> = new Map();
  /** For each replica, every primary that has ever listed it. */
  private readonly followed: Map<NodeView, Set<NodeView>> = new Map();

  /** For each replica, the primary to which it has sent a PSYNC that is still unanswered. */
  private readonly asked: Map<NodeView, NodeView> = new Map();

  constructor(find: FindNode) {
    this.find = find;
  }

  /** The monitored primary names, in order of first appearance. */
  get names(): readonly Bytes[] {
    return [...this.primaries.keys()];
  }

  note(view: NodeView, note: Note): void {
    if (note.kind !== 'sync') return;
    if (note.state === 'connect' || note.state === 'none') this.left(view, REFUSAL.test(note.detail));
    const primary = view.primary === null ? null : this.find(view.primary);
    if (primary === null) return;
    // The primary lists the replica from its PSYNC on, even while a diskless sync waits for more replicas.
    if (note.state === 'handshake' && note.detail === 'psync') this.asked.set(view, primary);
    if (note.state === 'transfer' || note.state === 'connected') this.follows(view, primary);
  }

  /**
   * Called when a replica's link closes. If its pending PSYNC was not refused, the primary has shown it in INFO, so it
   * is recorded as a replica that sentinels may know.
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
