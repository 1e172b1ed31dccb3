/**
 * A set of byte strings with O(1) random selection and a stateless scan. A small set has no index, which would take
 * more memory than its members.
 *
 * Members are in an array without gaps; when one is removed, the last one takes its place. A scan reads the array from
 * the end to the start. Members only ever move towards the start, so none that the scan has not read yet can be missed.
 * A member that is in the set during the whole scan is therefore returned at least once, as Redis promises for SCAN.
 */
import { type Bytes, detach } from './bytes.ts';

/** The largest set that is searched linearly instead of through an index. */
const LINEAR_SEARCH_MAX = 16;

export class IndexedSet {
  /** The index of each member in `list`, or null while the set is small. */
  private indexes: Map<Bytes, number> | null = null;
  private list: Bytes[] = [];

  get size(): number {
    return this.list.length;
  }

  has(member: Bytes): boolean {
    return this.indexOf(member) >= 0;
  }

  /** Adds a member. Returns `false` if it is already present. */
  add(member: Bytes): boolean {
    if (this.has(member)) return false;
    const own = detach(member);
    this.indexes?.set(own, this.list.length);
    this.list.push(own);
    if (this.indexes === null && this.list.length > LINEAR_SEARCH_MAX) this.makeIndex();
    return true;
  }

  delete(member: Bytes): boolean {
    const index = this.indexOf(member);
    if (index < 0) return false;
    this.indexes?.delete(member);
    const last = this.list.pop() as Bytes;
    if (index < this.list.length) {
      this.list[index] = last;
      this.indexes?.set(last, index);
    }
    return true;
  }

  private indexOf(member: Bytes): number {
    return this.indexes === null ? this.list.indexOf(member) : (this.indexes.get(member) ?? -1);
  }

  private makeIndex(): void {
    this.indexes = new Map();
    for (const [index, member] of this.list.entries()) this.indexes.set(member, index);
  }

  trim(): void {
    this.list = this.list.slice();
  }

  /** Returns the member at an index from 0 to size - 1, for random selection. */
  at(index: number): Bytes {
    return this.list[index] as Bytes;
  }

  values(): readonly Bytes[] {
    return this.list;
  }

  copy(): IndexedSet {
    const copy = new IndexedSet();
    for (const member of this.list) copy.list.push(member);
    if (this.indexes !== null) copy.indexes = new Map(this.indexes);
    return copy;
  }
}

/**
 * Performs one step of a backward scan over a dense list, visiting at most `count` items. A scan starts with cursor 0,
 * and is complete when the returned cursor is 0.
 */
export const scanDown = <Item>(
  list: readonly Item[],
  cursor: number,
  count: number,
  visit: (item: Item) => void,
): number => {
  let index = cursor === 0 ? list.length : Math.min(cursor, list.length);
  for (let visited = 0; visited < count && index > 0; visited++) {
    index--;
    visit(list[index] as Item);
  }
  return index;
};
