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
const SEARCHED_MAX = 16;

export class IndexedSet {
  /** The index of each member in `list`, or null while the set is small. */
  private places: Map<Bytes, number> | null = null;
  private list: Bytes[] = [];

  get size(): number {
    return this.list.length;
  }

  has(member: Bytes): boolean {
    return this.placeOf(member) >= 0;
  }

  /** Adds a member. Returns `false` if it is already present. */
  add(member: Bytes): boolean {
    if (this.has(member)) return false;
    const own = detach(member);
    this.places?.set(own, this.list.length);
    this.list.push(own);
    if (this.places === null && this.list.length > SEARCHED_MAX) this.makeIndex();
    return true;
  }

  delete(member: Bytes): boolean {
    const place = this.placeOf(member);
    if (place < 0) return false;
    this.places?.delete(member);
    const last = this.list.pop() as Bytes;
    if (place < this.list.length) {
      this.list[place] = last;
      this.places?.set(last, place);
    }
    return true;
  }

  private placeOf(member: Bytes): number {
    return this.places === null ? this.list.indexOf(member) : (this.places.get(member) ?? -1);
  }

  private makeIndex(): void {
    this.places = new Map();
    for (const [place, member] of this.list.entries()) this.places.set(member, place);
  }

  trim(): void {
    this.list = this.list.slice();
  }

  /** Returns the member at an index from 0 to size - 1, for random selection. */
  at(place: number): Bytes {
    return this.list[place] as Bytes;
  }

  values(): readonly Bytes[] {
    return this.list;
  }

  copy(): IndexedSet {
    const copy = new IndexedSet();
    for (const member of this.list) copy.list.push(member);
    if (this.places !== null) copy.places = new Map(this.places);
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
  let place = cursor === 0 ? list.length : Math.min(cursor, list.length);
  for (let visited = 0; visited < count && place > 0; visited++) {
    place--;
    visit(list[place] as Item);
  }
  return place;
};
