/**
 * Which writes each data node has, in memory and on disk.
 *
 * The writes of a run form a tree, in which a write's parent is the last write that its primary had before it. A branch
 * is a sequence of writes that one primary executed under one replication ID. A node's data is a position in the tree:
 * the node has exactly the writes on the path from the root to that position.
 */
import { hashText } from '../../../engine/core/hash.ts';
import type { HistoryNote, Note } from '../../../engine/core/notes.ts';
import { KIND } from '../../../sim/base/time/kinds.ts';
import type { Lane } from '../lanes.ts';
import type { Recording } from '../recording.ts';
import { firstAtLeast } from '../sorted.ts';

export interface WriteBranch {
  /**
   * The primary that executed this sequence of writes. It is `''` for a placeholder branch without writes, which stands
   * for the data in a loaded file of unknown origin.
   */
  readonly author: string;
  /** The index of the branch that this branch continues, or `ROOT`. */
  readonly parent: number;
  /** The number of writes before the branch's first write. */
  readonly base: number;
}

export interface Position {
  readonly branch: number;
  /** The number of writes in this dataset's history, counted from the first write of the run (the root of the tree). */
  readonly count: number;
}

export const ROOT = -1;
export const NO_WRITES: Position = { branch: ROOT, count: 0 };

/**
 * Which writes a node's memory or file holds over time. The arrays are parallel: from the time `at[i]`, the last write
 * held has the `Position` given by `branch[i]` and `count[i]`.
 */
export interface Track {
  /** The times of the changes, in ascending simulated microseconds. */
  readonly at: readonly number[];
  readonly branch: readonly number[];
  readonly count: readonly number[];
}

export interface NodeTracks {
  readonly node: string;
  readonly memory: Track;
  /** The writes that are in the node's RDB file or fsynced to its AOF. */
  readonly disk: Track;
  readonly rdb: Track;
  /** The writes in the node's AOF, whether fsynced or not. */
  readonly aof: Track;
}

export interface WriteTree {
  readonly branches: readonly WriteBranch[];
  /**
   * For each branch of the write history, the sequence numbers (`Position.count`) of its acknowledged writes, in
   * ascending order.
   */
  readonly acknowledged: readonly (readonly number[])[];
  /** The position with the most writes that any node has reached, over time. */
  readonly longest: Track;
  readonly nodes: readonly NodeTracks[];
  /** The positions of the writes that the caller of `buildWriteTree` asked to locate. */
  readonly located: readonly Position[];
}

export const positionAt = ({ at, branch, count }: Track, time: number): Position => {
  const place = firstAtLeast(at, Math.floor(time) + 1, 0, at.length) - 1;
  return place < 0 ? NO_WRITES : { branch: branch[place] as number, count: count[place] as number };
};

/** Returns the path from the root to `position`, as the last position in each branch. */
export const pathTo = (branches: readonly WriteBranch[], position: Position): readonly Position[] => {
  const path: Position[] = [];
  for (let step = position; step.branch !== ROOT;) {
    path.unshift(step);
    const { parent, base } = branches[step.branch] as WriteBranch;
    step = { branch: parent, count: base };
  }
  return path;
};

/** Returns the last write that two datasets share before their histories diverge. */
export const sharedPosition = (branches: readonly WriteBranch[], one: Position, other: Position): Position => {
  const others = pathTo(branches, other);
  return pathTo(branches, one).reduce((shared, { branch, count }, place) => {
    const beside = others[place];
    return beside?.branch === branch ? { branch, count: Math.min(count, beside.count) } : shared;
  }, NO_WRITES);
};

/** The number of acknowledged writes in the data at `position`. */
export const acknowledgedIn = ({ branches, acknowledged }: WriteTree, position: Position): number =>
  pathTo(branches, position).reduce((sum, { branch, count }) => {
    const own = acknowledged[branch] ?? [];
    return sum + firstAtLeast(own, count + 1, 0, own.length);
  }, 0);

/** Returns whether the dataset whose last write is at `position` includes the write at `write`. */
export const includesWrite = (branches: readonly WriteBranch[], position: Position, write: Position): boolean => {
  let { branch, count } = position;
  while (branch > write.branch) ({ parent: branch, base: count } = branches[branch] as WriteBranch);
  return branch === write.branch && count >= write.count;
};

class OpenTrack implements Track {
  readonly at: number[] = [];
  readonly branch: number[] = [];
  readonly count: number[] = [];
  last: Position = NO_WRITES;

  move(at: number, position: Position): void {
    if (position.branch === this.last.branch && position.count === this.last.count) return;
    this.last = position;
    this.at.push(at);
    this.branch.push(position.branch);
    this.count.push(position.count);
  }
}

const closed = ({ at, branch, count }: OpenTrack): Track => ({ at, branch, count });

/** The replication stream under one replication ID. */
interface History {
  readonly parent: History | null;
  /** The offset at which this history begins. `start` is the position in the write tree at that offset. */
  readonly from: number;
  readonly start: Position;
  /** The end offsets of the writes executed under this replication ID. They form the branch `branch`. */
  readonly offsets: number[];
  branch: number;
}

const resolve = (history: History | null | undefined, offset: number): Position => {
  let own = history ?? null;
  while (own !== null && own.parent !== null && offset < own.from) own = own.parent;
  if (own === null) return NO_WRITES;
  const writes = firstAtLeast(own.offsets, offset + 1, 0, own.offsets.length);
  return writes === 0 ? own.start : { branch: own.branch, count: own.start.count + writes };
};

class OpenNode {
  readonly memory: OpenTrack = new OpenTrack();
  readonly disk: OpenTrack = new OpenTrack();
  history: History | null = null;
  isReplica = false;
  readonly rdb: OpenTrack = new OpenTrack();
  readonly aof: OpenTrack = new OpenTrack();
  readonly synced: OpenTrack = new OpenTrack();
}

const [WRITTEN, SYNCED] = [hashText('written'), hashText('synced')];

/** Returns the later of two positions. Branches are numbered in order of creation, so a larger number is later. */
const laterOf = (one: Position, other: Position): Position =>
  (one.branch - other.branch || one.count - other.count) > 0 ? one : other;

class Builder {
  readonly branches: WriteBranch[] = [];
  readonly longest: OpenTrack = new OpenTrack();
  private readonly histories: Map<string, History> = new Map();

  /**
   * Updates a node's writes from an internal event that the node reported, such as a write or an fsync. Frequent events
   * are recorded with an offset but no replication ID, so the node's current ID is assumed.
   */
  apply(node: OpenNode, recording: Recording, row: number): void {
    const [at, offset] = [recording.rows.at[row] as number, recording.rows.a[row] as number];
    const word = recording.word(row);
    if (word === 'write') this.write(node, recording.nodeName(row), at, offset);
    else if (word === 'stream' && node.isReplica) node.memory.move(at, resolve(node.history, offset));
    else if (word === 'logged' && recording.rows.b[row] === WRITTEN) node.aof.move(at, resolve(node.history, offset));
    else if (word === 'logged' && recording.rows.b[row] === SYNCED) {
      node.synced.move(at, resolve(node.history, offset));
      // A rewritten AOF may hold other data than the file that it replaces.
      if (node.synced.last.count > node.aof.last.count || node.synced.last.count === node.memory.last.count)
        node.aof.move(at, node.synced.last);
    }
    const note = recording.detail(row)?.['note'] as Note | undefined;
    if (note?.kind === 'role') node.isReplica = note.role === 'replica';
    else if (note?.kind === 'saved') node.rdb.move(at, resolve(this.histories.get(note.id), note.offset));
    else if (note?.kind === 'history') this.adopt(node, at, note);
    node.disk.move(at, laterOf(node.rdb.last, node.synced.last));
  }

  /**
   * Converts the replication offsets of writes, keyed by replication ID, into their sequence numbers
   * (`Position.count`), grouped by branch.
   */
  countsOf(offsets: ReadonlyMap<string, readonly number[]>): readonly (readonly number[])[] {
    const counts = this.branches.map((): number[] => []);
    for (const [id, own] of offsets) {
      for (const offset of own) {
        const { branch, count } = resolve(this.histories.get(id), offset);
        counts[branch]?.push(count);
      }
    }
    return counts.map((own) => own.sort((left, right) => left - right));
  }

  /** Returns the tree position of a write given as `id:offset`. */
  locate(place: string): Position {
    const [id = '', offset] = place.split(':');
    return resolve(this.histories.get(id), Number(offset));
  }

  private write({ history, isReplica, memory }: OpenNode, author: string, at: number, offset: number): void {
    // Writes executed on a writable replica are not part of the replication stream.
    if (history === null || isReplica) return;
    if (history.offsets.length === 0)
      history.branch = this.branches.push({ author, parent: history.start.branch, base: history.start.count }) - 1;
    const position = { branch: history.branch, count: history.start.count + history.offsets.push(offset) };
    memory.move(at, position);
    if (position.count > this.longest.last.count) this.longest.move(at, position);
  }

  private adopt(node: OpenNode, at: number, { reason, id, offset, parent, parentOffset }: HistoryNote): void {
    if (reason === 'emptied') node.history = null;
    else {
      const before = this.histories.get(parent ?? '') ?? null;
      const start =
        reason === 'load' && before === null
          ? { branch: this.branches.push({ author: '', parent: ROOT, base: 0 }) - 1, count: 0 }
          : resolve(before, parentOffset);
      node.history = this.histories.get(id) ?? { parent: before, from: offset, start, offsets: [], branch: ROOT };
      this.histories.set(id, node.history);
    }
    const position = resolve(node.history, offset);
    node.memory.move(at, position);
    // What a node loads at start-up shows what its files really held, so correct any file that was assumed to hold
    // more.
    if (reason !== 'start' && reason !== 'load') return;
    for (const file of [node.rdb, node.aof, node.synced])
      if (sharedPosition(this.branches, file.last, position).count < file.last.count) file.move(at, position);
  }
}

/** Builds the write tree of a run. `places` lists the writes to locate, each as `id:offset`. */
export const buildWriteTree = (
  recording: Recording,
  lanes: readonly Lane[],
  places: readonly string[] = [],
): WriteTree => {
  const nodes = new Map(lanes.filter(({ kind }) => kind === 'data').map(({ name }) => [name, new OpenNode()]));
  const byIndex = recording.nodes.map((name) => nodes.get(name));
  const builder = new Builder();
  const { rows, count } = recording;
  for (let row = 0; row < count; row++) {
    const node = byIndex[rows.node[row] as number];
    if (node === undefined) continue;
    if (rows.kind[row] === KIND.note) builder.apply(node, recording, row);
    else if (rows.kind[row] === KIND.start) {
      node.history = null;
      node.isReplica = false;
      node.memory.move(rows.at[row] as number, NO_WRITES);
    }
  }
  return {
    branches: builder.branches,
    acknowledged: builder.countsOf(recording.acknowledged),
    longest: closed(builder.longest),
    nodes: [...nodes].map(([node, { memory, disk, rdb, aof }]) => ({
      node,
      memory: closed(memory),
      disk: closed(disk),
      rdb: closed(rdb),
      aof: closed(aof),
    })),
    located: places.map((place) => builder.locate(place)),
  };
};
