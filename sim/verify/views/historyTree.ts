/**
 * The tree of replication histories. Each new replication ID is a branch that forks from its parent at some offset. A
 * node at (ID, offset) has a write if the write lies on the path from that position to the root.
 */
import type { Bytes, HistoryNote } from '../../../engine/index.ts';

interface Branch {
  readonly parent: Bytes | null;
  /** The offset up to which this history is identical to its parent. */
  readonly parentOffset: number;
  /** The offset at which this replication ID begins. */
  readonly start: number;
}

/** The reasons that start a new history. For all other reasons, the node continues another node's history. */
const OWN_HISTORY: readonly HistoryNote['reason'][] = ['start', 'promotion', 'newBacklog', 'backlogExpired', 'load'];

/** The maximum number of ancestors to follow in the history tree. */
const DEPTH_MAX = 10_000;

/** A range of one replication history, from `after` (exclusive) to `upTo` (inclusive). */
export interface HistoryPart {
  readonly id: Bytes;
  readonly after: number;
  readonly upTo: number;
}

export class HistoryTree {
  private readonly branches: Map<Bytes, Branch> = new Map();

  add(note: HistoryNote): void {
    if (!OWN_HISTORY.includes(note.reason) || this.branches.has(note.id)) return;
    const parent = note.parent === note.id ? null : note.parent;
    this.branches.set(note.id, { parent, parentOffset: note.parentOffset, start: note.offset });
  }

  branch(id: Bytes): Branch | undefined {
    return this.branches.get(id);
  }

  /** Returns whether a node at (`id`, `offset`) has the write made at (`writeId`, `writeOffset`). */
  contains(id: Bytes, offset: number, writeId: Bytes, writeOffset: number): boolean {
    let at: Bytes | null = id;
    let limit = offset;
    for (let depth = 0; at !== null && depth < DEPTH_MAX; depth++) {
      if (at === writeId) return writeOffset <= limit;
      const branch: Branch | undefined = this.branches.get(at);
      if (branch === undefined) return false;
      at = branch.parent;
      // A replica may adopt a new replication ID before reaching the offset at which that ID began. It then lacks the
      // same number of bytes from the parent ID.
      limit = branch.parentOffset + Math.min(0, limit - branch.start);
    }
    return false;
  }

  /**
   * Returns the parts of (`id`, `offset`) that come after `since`, newest first. Empty if that history does not contain
   * `since`.
   */
  parts(id: Bytes, offset: number, since: { readonly id: Bytes; readonly offset: number }): readonly HistoryPart[] {
    const parts: HistoryPart[] = [];
    let at: Bytes | null = id;
    let upTo = offset;
    for (let depth = 0; at !== null && depth < DEPTH_MAX; depth++) {
      if (at === since.id) {
        if (since.offset > upTo) return [];
        parts.push({ id: at, after: since.offset, upTo });
        return parts;
      }
      const branch: Branch | undefined = this.branches.get(at);
      if (branch === undefined) return [];
      parts.push({ id: at, after: branch.start, upTo });
      at = branch.parent;
      upTo = branch.parentOffset + Math.min(0, upTo - branch.start);
    }
    return [];
  }

  /** Returns the replication IDs from the root to `id`. */
  path(id: Bytes): Bytes[] {
    const path: Bytes[] = [];
    for (
      let at: Bytes | null = id;
      at !== null && path.length < DEPTH_MAX;
      at = this.branches.get(at)?.parent ?? null
    ) {
      path.unshift(at);
    }
    return path;
  }
}
