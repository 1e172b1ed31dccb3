/**
 * Computes what a data node's card (its box in the web UI's diagram) lists at a given time: its keys, recently erased
 * keys, and the lost write that the diagram is tracking.
 */
import type { KeyPreview } from '../../../engine/keyspace/preview.ts';
import { firstNot } from '../sorted.ts';
import { type Content, isSameKey, isSameValue } from './contents.ts';
import {
  type NodeTracks,
  type Position,
  type WriteTree,
  acknowledgedIn,
  includesWrite,
  positionAt,
} from './writeTree.ts';
import { type FileKind, type Statuses, seriesAt } from './statuses.ts';

/** A lost write that the diagram can track, by showing which nodes have it at each time. */
export interface FollowedWrite {
  readonly command: string;
  /**
   * The time at which the write was acknowledged. Null for a write that the user typed in a console, which the diagram
   * identifies by its command instead.
   */
  readonly acknowledgedMs: number | null;
  /** The trace row of the write's acknowledgement. */
  readonly row: number;
  readonly position: Position;
}

export interface CardItem {
  /** The item on the card: a key with its value, or the lost write that the diagram is tracking. */
  readonly what: KeyPreview | FollowedWrite;
  /**
   * Whether the node has the item. `erased` means lost in a crash, restart or full sync; `deleted` means removed by a
   * command or expiry.
   */
  readonly state: 'held' | 'erased' | 'deleted';
  readonly isOnDisk: boolean;
}

export interface Card {
  /** The items listed on the card, most important first. */
  readonly data: readonly CardItem[];
  /** The number of keys in memory, or null if the card does not list keys. */
  readonly keys: number | null;
  readonly isEmpty: boolean;
  /** Whether the node has held any key up to this time. */
  readonly hasHadKeys: boolean;
}

export interface StoredFile {
  readonly bytes: number;
  /** The keys in the file, or null if the cards do not list keys. */
  readonly keys: readonly KeyPreview[] | null;
  /** The number of acknowledged writes in the file. */
  readonly writes: number;
  /**
   * Whether the end of the file was not fsynced when the power failed. `keys` and `writes` then cover only the fsynced
   * part, and the file may hold more.
   */
  readonly isTorn: boolean;
  /** The time taken to load the file, or null if the running process did not start from it. */
  readonly loadMs: number | null;
}

export const isKey = (what: CardItem['what']): what is KeyPreview => 'key' in what;

export interface CardSource {
  readonly statuses: Statuses;
  /** Whether the run has too many writes for the cards to list keys. */
  readonly isSummary: boolean;
  readonly tree: WriteTree;
  readonly node: string;
  readonly changes: readonly Content[];
  readonly lockKeys: ReadonlySet<string>;
  readonly followed: FollowedWrite | null;
}

/** How long a removed key stays on a running node's card, in simulated microseconds. */
const LINGER_MICROS = 5_000_000;

export class Cards {
  private readonly source: CardSource;
  private readonly tracks: NodeTracks | undefined;
  /** The time at which this node first had the lost write that the diagram is tracking, or Infinity if it never did. */
  private readonly hadFrom: number;
  private readonly filledFrom: number;

  constructor(source: CardSource) {
    const { tree, node, followed } = source;
    this.source = source;
    this.filledFrom = source.changes.find(({ count }) => count > 0)?.at ?? Infinity;
    this.tracks = tree.nodes.find((tracks) => tracks.node === node);
    const { at = [], branch = [], count = [] } = followed === null ? {} : (this.tracks?.memory ?? {});
    this.hadFrom =
      at.find((_, index) => this.hasFollowed({ branch: branch[index] as number, count: count[index] as number })) ??
      Infinity;
  }

  /** Returns the node's card at a given time, or null if its data cannot be observed. */
  cardAt(time: number, isDead: boolean, isCovered: boolean): Card | null {
    const { changes, lockKeys } = this.source;
    const index = this.indexAt(time);
    const content = changes[index];
    if (content === undefined) return null;
    const fill = { isEmpty: !isDead && content.count === 0, hasHadKeys: this.filledFrom <= time };
    if (this.source.isSummary) {
      const locks = isDead ? [] : content.keys.filter(({ key }) => lockKeys.has(key));
      const followed = isCovered ? [] : this.followedAt(time, isDead);
      return { data: [...locks.map((what) => held(what, false)), ...followed], keys: null, ...fill };
    }
    const stored = this.keysIn('disk', time);
    const isStored = (key: KeyPreview): boolean => stored.some((preview) => isSameValue(preview, key));
    if (isDead) {
      // Data written to the AOF may survive without an fsync.
      const written = [...stored, ...this.keysIn('aof', time)];
      const erased = content.keys.filter((key) => !written.some((preview) => isSameValue(preview, key)));
      const data = [...erased.map((what) => gone(what, true)), ...stored.map((what) => held(what, true))];
      return { data, keys: null, ...fill };
    }
    const dated = content.keys.map((key) => ({ datum: held(key, isStored(key)), at: this.changedAt(key, index) }));
    const data = [...this.goneAt(time, index), ...dated].sort((one, other) => other.at - one.at);
    return { data: data.map(({ datum }) => datum), keys: content.count, ...fill };
  }

  /**
   * Returns the node's RDB file or AOF at a given time, or null if it does not exist. `isOff` means that the machine
   * has no power.
   */
  fileAt(file: FileKind, time: number, isOff: boolean): StoredFile | null {
    const { statuses, tree, isSummary, changes } = this.source;
    const [bytes, load] = [seriesAt(statuses[file], time), seriesAt(statuses.load, time)];
    if (bytes === null || this.tracks === undefined) return null;
    const isTorn = isOff && positionAt(this.tracks[file], time).count > positionAt(this.tracks.disk, time).count;
    const track = isTorn ? 'disk' : file;
    const isListed = !isSummary && changes.every(({ count, keys }) => count === keys.length);
    return {
      bytes,
      keys: isListed ? this.keysIn(track, time) : null,
      writes: acknowledgedIn(tree, positionAt(this.tracks[track], time)),
      isTorn,
      loadMs: load?.file === file ? load.ms : null,
    };
  }

  private indexAt(time: number): number {
    return firstNot(this.source.changes, ({ at }) => at <= time) - 1;
  }

  private hasFollowed(position: Position): boolean {
    const { tree, followed } = this.source;
    return followed !== null && includesWrite(tree.branches, position, followed.position);
  }

  private followedAt(time: number, isDead: boolean): readonly CardItem[] {
    const { tracks, source } = this;
    if (source.followed === null || tracks === undefined || time < this.hadFrom) return [];
    const what = source.followed;
    const isOnDisk = this.hasFollowed(positionAt(tracks.disk, time));
    const isHeld = isDead ? isOnDisk : this.hasFollowed(positionAt(tracks.memory, time));
    return [isHeld ? held(what, isOnDisk) : gone(what, true)];
  }

  /**
   * Returns the keys in a node's RDB file, AOF or disk. They are inferred from what the node had in memory just after
   * the last write stored there.
   */
  private keysIn(track: FileKind | 'disk', time: number): readonly KeyPreview[] {
    if (this.tracks === undefined) return [];
    const { at, branch, count } = this.tracks.memory;
    const disk = positionAt(this.tracks[track], time);
    const reachedAt = at.find((_, index) => branch[index] === disk.branch && count[index] === disk.count);
    return disk.count === 0 || reachedAt === undefined
      ? []
      : (this.source.changes[this.indexAt(reachedAt)]?.keys ?? []);
  }

  private changedAt(key: KeyPreview, index: number): number {
    const { changes } = this.source;
    let first = index;
    while (changes[first - 1]?.keys.some((preview) => isSameValue(preview, key)) === true) first--;
    return changes[first]?.at ?? 0;
  }

  /**
   * Returns whether all the writes that the node had at time `from` are still there at time `to`. This is true, for
   * example, after the full sync of a replica that was only lagging.
   */
  private hasLostNothing(from: number, to: number): boolean {
    if (this.tracks === undefined) return false;
    const before = positionAt(this.tracks.memory, from);
    return before.count > 0 && includesWrite(this.source.tree.branches, positionAt(this.tracks.memory, to), before);
  }

  /** Returns the keys that were just removed, and the values that a restart or a full sync just replaced. */
  private goneAt(time: number, index: number): readonly { readonly datum: CardItem; readonly at: number }[] {
    const { changes } = this.source;
    const now = changes[index] as Content;
    const found: { readonly datum: CardItem; readonly at: number }[] = [];
    const seen: KeyPreview[] = [];
    // Skip the search if the key list is incomplete, since an unlisted key may still exist.
    for (let back = now.count > now.keys.length ? 0 : index; back > 0; back--) {
      const { at, isReplaced } = changes[back] as Content;
      if (time - at >= LINGER_MICROS) break;
      if (isReplaced && this.hasLostNothing(at - 1, time)) continue;
      // A node is empty between its start and the end of its loading.
      const loaded =
        isReplaced && back < index && changes[back + 1]?.isReplaced === true ? (changes[back + 1]?.keys ?? []) : [];
      for (const key of changes[back - 1]?.keys ?? []) {
        const isKept = isReplaced ? hasAllOf : isSameKey;
        if ([...now.keys, ...loaded, ...(changes[back]?.keys ?? [])].some((preview) => isKept(preview, key))) continue;
        if (seen.some((preview) => isSameKey(preview, key))) continue;
        seen.push(key);
        found.push({ datum: gone(key, isReplaced), at: now.at + 1 });
      }
    }
    return found;
  }
}

/**
 * Returns whether a key still has all of its former content: it is unchanged, or is a collection that has only grown.
 */
const hasAllOf = (preview: KeyPreview, former: KeyPreview): boolean =>
  isSameValue(preview, former) ||
  (isSameKey(preview, former) &&
    preview.type !== 'string' &&
    (preview.items.length > 0
      ? former.size <= preview.size && former.items.every((item) => preview.items.includes(item))
      : preview.size >= former.size));

const held = (what: CardItem['what'], isOnDisk: boolean): CardItem => ({ what, state: 'held', isOnDisk });

const gone = (what: CardItem['what'], isErased: boolean): CardItem => ({
  what,
  state: isErased ? 'erased' : 'deleted',
  isOnDisk: false,
});
