/** What the card of a data node lists at one time: the write that is followed, its keys, and what has just been erased. */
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

/** A lost write, which can be followed through the run. */
export interface FollowedWrite {
  readonly command: string;
  /** When it was acknowledged. Null if a person typed it, who knows it by its command. */
  readonly acknowledgedMs: number | null;
  /** The row of its acknowledgement. */
  readonly row: number;
  readonly position: Position;
}

export interface Datum {
  /** A key with its value, or the followed write. */
  readonly what: KeyPreview | FollowedWrite;
  /** `erased`: by a crash, a restart or a full sync. `deleted`: by a command or its expiry. */
  readonly state: 'held' | 'erased' | 'deleted';
  readonly isOnDisk: boolean;
}

export interface Card {
  /** The most important first. */
  readonly data: readonly Datum[];
  /** The keys in memory; null if the card does not list them. */
  readonly keys: number | null;
  readonly isEmpty: boolean;
  /** The node has had keys by this time. */
  readonly hasHadKeys: boolean;
}

export interface StoredFile {
  readonly bytes: number;
  /** Null if the cards do not list keys. */
  readonly keys: readonly KeyPreview[] | null;
  /** The acknowledged writes in it. */
  readonly writes: number;
  /** Its end was not fsynced when the power failed, so it may hold more than `keys` and `writes`. */
  readonly isTorn: boolean;
  /** How long it took to load, if the running process started from it. */
  readonly loadMs: number | null;
}

export const isKey = (what: Datum['what']): what is KeyPreview => 'key' in what;

export interface CardSource {
  readonly statuses: Statuses;
  /** The run has too many writes for a list of keys. */
  readonly isSummary: boolean;
  readonly tree: WriteTree;
  readonly node: string;
  readonly changes: readonly Content[];
  readonly lockKeys: ReadonlySet<string>;
  readonly followed: FollowedWrite | null;
}

/** What has left a running node stays on its card for this long, in simulated microseconds. */
const LINGER_MICROS = 5_000_000;

export class Cards {
  private readonly source: CardSource;
  private readonly tracks: NodeTracks | undefined;
  /** When the node first had the followed write. */
  private readonly hadFrom: number;
  private readonly filledFrom: number;

  constructor(source: CardSource) {
    const { tree, node, followed } = source;
    this.source = source;
    this.filledFrom = source.changes.find(({ count }) => count > 0)?.at ?? Infinity;
    this.tracks = tree.nodes.find((one) => one.node === node);
    const { at = [], branch = [], count = [] } = followed === null ? {} : (this.tracks?.memory ?? {});
    this.hadFrom =
      at.find((_, place) => this.hasFollowed({ branch: branch[place] as number, count: count[place] as number })) ??
      Infinity;
  }

  /** Null: its data cannot be observed. */
  cardAt(time: number, isDead: boolean, isCovered: boolean): Card | null {
    const { changes, lockKeys } = this.source;
    const place = this.placeAt(time);
    const content = changes[place];
    if (content === undefined) return null;
    const fill = { isEmpty: !isDead && content.count === 0, hasHadKeys: this.filledFrom <= time };
    if (this.source.isSummary) {
      const locks = isDead ? [] : content.keys.filter(({ key }) => lockKeys.has(key));
      const followed = isCovered ? [] : this.followedAt(time, isDead);
      return { data: [...locks.map((what) => held(what, false)), ...followed], keys: null, ...fill };
    }
    const stored = this.keysIn('disk', time);
    const isStored = (key: KeyPreview): boolean => stored.some((one) => isSameValue(one, key));
    if (isDead) {
      // What was written to the AOF may survive without an fsync.
      const written = [...stored, ...this.keysIn('aof', time)];
      const erased = content.keys.filter((key) => !written.some((one) => isSameValue(one, key)));
      const data = [...erased.map((what) => gone(what, true)), ...stored.map((what) => held(what, true))];
      return { data, keys: null, ...fill };
    }
    const dated = content.keys.map((key) => ({ datum: held(key, isStored(key)), at: this.changedAt(key, place) }));
    const data = [...this.goneAt(time, place), ...dated].sort((one, other) => other.at - one.at);
    return { data: data.map(({ datum }) => datum), keys: content.count, ...fill };
  }

  /** Null: there is no such file. `isOff`: its machine has no power. */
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

  private placeAt(time: number): number {
    return firstNot(this.source.changes, ({ at }) => at <= time) - 1;
  }

  private hasFollowed(position: Position): boolean {
    const { tree, followed } = this.source;
    return followed !== null && includesWrite(tree.branches, position, followed.position);
  }

  private followedAt(time: number, isDead: boolean): readonly Datum[] {
    const { tracks, source } = this;
    if (source.followed === null || tracks === undefined || time < this.hadFrom) return [];
    const what = source.followed;
    const isOnDisk = this.hasFollowed(positionAt(tracks.disk, time));
    const isHeld = isDead ? isOnDisk : this.hasFollowed(positionAt(tracks.memory, time));
    return [isHeld ? held(what, isOnDisk) : gone(what, true)];
  }

  /** The keys on its disk: those that it had in memory when it was at the position of its files. */
  private keysIn(track: FileKind | 'disk', time: number): readonly KeyPreview[] {
    if (this.tracks === undefined) return [];
    const { at, branch, count } = this.tracks.memory;
    const disk = positionAt(this.tracks[track], time);
    const reachedAt = at.find((_, place) => branch[place] === disk.branch && count[place] === disk.count);
    return disk.count === 0 || reachedAt === undefined
      ? []
      : (this.source.changes[this.placeAt(reachedAt)]?.keys ?? []);
  }

  private changedAt(key: KeyPreview, place: number): number {
    const { changes } = this.source;
    let first = place;
    while (changes[first - 1]?.keys.some((one) => isSameValue(one, key)) === true) first--;
    return changes[first]?.at ?? 0;
  }

  /** A node that was only behind loses nothing when its data is replaced. */
  private hasLostNothing(from: number, to: number): boolean {
    if (this.tracks === undefined) return false;
    const before = positionAt(this.tracks.memory, from);
    return before.count > 0 && includesWrite(this.source.tree.branches, positionAt(this.tracks.memory, to), before);
  }

  /** Keys that have just gone, and values that a restart or a full sync has just replaced. */
  private goneAt(time: number, place: number): readonly { readonly datum: Datum; readonly at: number }[] {
    const { changes } = this.source;
    const now = changes[place] as Content;
    const found: { readonly datum: Datum; readonly at: number }[] = [];
    const seen: KeyPreview[] = [];
    // A key that is not listed may still exist.
    for (let back = now.count > now.keys.length ? 0 : place; back > 0; back--) {
      const { at, isReplaced } = changes[back] as Content;
      if (time - at >= LINGER_MICROS) break;
      if (isReplaced && this.hasLostNothing(at - 1, time)) continue;
      // A node is empty between its start and the end of its loading.
      const loaded =
        isReplaced && back < place && changes[back + 1]?.isReplaced === true ? (changes[back + 1]?.keys ?? []) : [];
      for (const key of changes[back - 1]?.keys ?? []) {
        const isKept = isReplaced ? hasAllOf : isSameKey;
        if ([...now.keys, ...loaded, ...(changes[back]?.keys ?? [])].some((one) => isKept(one, key))) continue;
        if (seen.some((one) => isSameKey(one, key))) continue;
        seen.push(key);
        found.push({ datum: gone(key, isReplaced), at: now.at + 1 });
      }
    }
    return found;
  }
}

/** A collection that has only grown has lost nothing. */
const hasAllOf = (one: KeyPreview, former: KeyPreview): boolean =>
  isSameValue(one, former) ||
  (isSameKey(one, former) &&
    one.type !== 'string' &&
    (one.items.length > 0
      ? former.size <= one.size && former.items.every((item) => one.items.includes(item))
      : one.size >= former.size));

const held = (what: Datum['what'], isOnDisk: boolean): Datum => ({ what, state: 'held', isOnDisk });

const gone = (what: Datum['what'], isErased: boolean): Datum => ({
  what,
  state: isErased ? 'erased' : 'deleted',
  isOnDisk: false,
});
