/**
 * Members ordered by score, then by bytes: a B+ tree that knows the size of each subtree, so that finding a rank,
 * finding the member at a rank, inserting and removing take O(log n) steps. Its shape depends only on the order of
 * changes.
 *
 * Invariant: every item in a child is at least the child's bound in `lows`, and every item in earlier children is
 * smaller. A bound may be a member that has since been removed. Empty leaves are removed; leaves are never merged.
 */
import { type Bytes, compare } from '../core/bytes.ts';

/**
 * A member and its score. It must not be modified, because a branch of the tree may use it as a lower bound: a new
 * score requires a new object.
 */
export interface Scored {
  readonly member: Bytes;
  readonly score: number;
}

const LEAF_MAX = 64;
const CHILDREN_MAX = 32;

type Node = Scored[] | Branch;

interface Branch {
  readonly children: Node[];
  readonly sizes: number[];
  /** For each child, a lower bound on its items. Searches ignore the first child's bound. */
  readonly lows: Scored[];
}

export const compareScored = (left: Scored, right: Scored): number => {
  if (left.score < right.score) return -1;
  return left.score > right.score ? 1 : compare(left.member, right.member);
};

export class ScoreTree {
  private root: Node = [];
  private count = 0;

  get size(): number {
    return this.count;
  }

  /** Adds a member, which must not be in the tree. */
  insert(item: Scored): void {
    const right = insertInto(this.root, item);
    this.count++;
    if (right === null) return;
    const left = this.root;
    this.root = {
      children: [left, right],
      sizes: [sizeOf(left), sizeOf(right)],
      lows: [firstOf(left), firstOf(right)],
    };
  }

  /** Removes a member. Returns false if it is not in the tree. */
  delete(item: Scored): boolean {
    if (!deleteFrom(this.root, item)) return false;
    this.count--;
    while (!Array.isArray(this.root) && this.root.children.length === 1) this.root = this.root.children[0] as Node;
    if (this.count === 0) this.root = [];
    return true;
  }

  /** Counts the members for which `isBefore` is true. They must form a prefix of the sorted order. */
  countBefore(isBefore: (item: Scored) => boolean): number {
    let node = this.root;
    let before = 0;
    while (!Array.isArray(node)) {
      const at = childFor(node, isBefore);
      for (let index = 0; index < at; index++) before += node.sizes[index] as number;
      node = node.children[at] as Node;
    }
    return before + partition(node, 0, isBefore);
  }

  /** Returns the number of members that sort before `item`. */
  rank(item: Scored): number {
    return this.countBefore((other) => compareScored(other, item) < 0);
  }

  /** The member at a rank from 0 to size - 1. */
  at(rank: number): Scored {
    let node = this.root;
    let rest = rank;
    while (!Array.isArray(node)) {
      let at = 0;
      while (rest >= (node.sizes[at] as number)) rest -= node.sizes[at++] as number;
      node = node.children[at] as Node;
    }
    return node[rest] as Scored;
  }

  /** The members from rank `from` up to, but not including, `to`. */
  slice(from: number, to: number): Scored[] {
    const out: Scored[] = [];
    if (from < to) gather(this.root, from, to, out);
    return out;
  }

  /** Finds a member by linear search. Used only for small sets, which have no index. */
  find(member: Bytes): Scored | undefined {
    return findIn(this.root, member);
  }

  /** Releases the spare capacity of a single-leaf tree. The leaves of larger trees are mostly full. */
  trim(): void {
    if (Array.isArray(this.root)) this.root = this.root.slice();
  }

  copy(): ScoreTree {
    const copy = new ScoreTree();
    copy.root = copyNode(this.root);
    copy.count = this.count;
    return copy;
  }
}

const sizeOf = (node: Node): number =>
  Array.isArray(node) ? node.length : node.sizes.reduce((sum, size) => sum + size, 0);

const firstOf = (node: Node): Scored => {
  let first = node;
  while (!Array.isArray(first)) first = first.children[0] as Node;
  return first[0] as Scored;
};

/** Returns the first index at or after `low` for which `isBefore` is false, by binary search. */
const partition = (items: readonly Scored[], low: number, isBefore: (item: Scored) => boolean): number => {
  let from = low;
  let to = items.length;
  while (from < to) {
    const middle = (from + to) >> 1;
    if (isBefore(items[middle] as Scored)) from = middle + 1;
    else to = middle;
  }
  return from;
};

/** The last child whose lower bound satisfies `isBefore`, or the first child. */
const childFor = (branch: Branch, isBefore: (item: Scored) => boolean): number =>
  partition(branch.lows, 1, isBefore) - 1;

/** Inserts an item into a subtree. Returns the new right sibling if the node was split, otherwise null. */
const insertInto = (node: Node, item: Scored): Node | null => {
  if (Array.isArray(node)) {
    const position =
      node.length === 0 || compareScored(node[node.length - 1] as Scored, item) < 0
        ? node.length
        : partition(node, 0, (other) => compareScored(other, item) < 0);
    if (position === node.length) node.push(item);
    else node.splice(position, 0, item);
    if (node.length <= LEAF_MAX) return null;
    // Split at the edge for a new first or last item, so that members inserted in order fill their leaves.
    if (position === LEAF_MAX) return node.splice(LEAF_MAX);
    return node.splice(position === 0 ? 1 : LEAF_MAX >> 1);
  }
  const at = childFor(node, (other) => compareScored(other, item) <= 0);
  const child = node.children[at] as Node;
  const right = insertInto(child, item);
  if (right === null) {
    node.sizes[at] = (node.sizes[at] as number) + 1;
    return null;
  }
  node.sizes[at] = sizeOf(child);
  node.children.splice(at + 1, 0, right);
  node.sizes.splice(at + 1, 0, sizeOf(right));
  node.lows.splice(at + 1, 0, firstOf(right));
  if (node.children.length <= CHILDREN_MAX) return null;
  const half = at + 1 === CHILDREN_MAX ? CHILDREN_MAX : CHILDREN_MAX >> 1;
  return { children: node.children.splice(half), sizes: node.sizes.splice(half), lows: node.lows.splice(half) };
};

const deleteFrom = (node: Node, item: Scored): boolean => {
  if (Array.isArray(node)) {
    const position = partition(node, 0, (other) => compareScored(other, item) < 0);
    const found = node[position];
    if (found === undefined || compareScored(found, item) !== 0) return false;
    node.splice(position, 1);
    return true;
  }
  const at = childFor(node, (other) => compareScored(other, item) <= 0);
  if (!deleteFrom(node.children[at] as Node, item)) return false;
  const size = (node.sizes[at] as number) - 1;
  node.sizes[at] = size;
  if (size === 0) {
    node.children.splice(at, 1);
    node.sizes.splice(at, 1);
    node.lows.splice(at, 1);
  }
  return true;
};

const gather = (node: Node, from: number, to: number, out: Scored[]): void => {
  if (Array.isArray(node)) {
    const end = Math.min(to, node.length);
    for (let position = Math.max(0, from); position < end; position++) out.push(node[position] as Scored);
    return;
  }
  let start = 0;
  for (let index = 0; index < node.children.length && start < to; index++) {
    const end = start + (node.sizes[index] as number);
    if (end > from) gather(node.children[index] as Node, from - start, to - start, out);
    start = end;
  }
};

const findIn = (node: Node, member: Bytes): Scored | undefined => {
  if (Array.isArray(node)) return node.find((item) => item.member === member);
  for (const child of node.children) {
    const found = findIn(child, member);
    if (found !== undefined) return found;
  }
  return undefined;
};

const copyNode = (node: Node): Node =>
  Array.isArray(node)
    ? [...node]
    : { children: node.children.map(copyNode), sizes: [...node.sizes], lows: [...node.lows] };
