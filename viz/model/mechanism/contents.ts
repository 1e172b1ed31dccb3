/**
 * The keys and values of each data node over time, read from the node itself after each instant in which they changed.
 * Once a node has had many changes, only its number of keys and its expiring keys, such as locks, are kept.
 */
import type { DataPreview, KeyPreview } from '../../../engine/keyspace/preview.ts';
import type { DataGauge } from '../../../sim/trace/traceEvent.ts';
import { StatusReader, type Statuses } from './statuses.ts';

export interface Content extends DataPreview {
  /** The simulated time from which it applies, in microseconds. */
  readonly at: number;
  /** Only expiring keys are listed. */
  readonly isSummary: boolean;
  /** The node started or loaded a snapshot, so no command removed what it had before. */
  readonly isReplaced: boolean;
}

export interface NodeContents {
  readonly node: string;
  readonly changes: readonly Content[];
  readonly statuses: Statuses;
}

interface Watched {
  readonly reader: StatusReader;
  readonly gauge: DataGauge;
  readonly changes: Content[];
  digest: number | null;
  reads: number;
  isReplaced: boolean;
}

/** A summary with many expiring keys is that of a cache, and lists none. */
const EXPIRING_MAX = 4;

export const isSameKey = (one: KeyPreview, other: KeyPreview): boolean =>
  one.key === other.key && one.database === other.database;

export const isSameValue = (one: KeyPreview, other: KeyPreview): boolean =>
  isSameKey(one, other) && one.size === other.size && one.items.join() === other.items.join();

/** Either all cards of a run list their keys, or none does. */
export const isSummarised = (contents: readonly NodeContents[]): boolean =>
  contents.some(({ changes }) => changes.at(-1)?.isSummary === true);

export class Contents {
  /** The number of changes of a node that are kept with all their keys. */
  detailedMax = 60;
  private readonly watched: Map<string, Watched> = new Map();
  private readonly touched: Watched[] = [];
  private touchedAt = 0;

  add(gauge: DataGauge): void {
    this.watched.set(gauge.name, {
      reader: new StatusReader(),
      gauge,
      changes: [],
      digest: null,
      reads: 0,
      isReplaced: false,
    });
  }

  /** Something is about to happen at a node. */
  touch(at: number, node: string, isReplacing: boolean): void {
    if (at > this.touchedAt) this.read();
    this.touchedAt = at;
    const watched = this.watched.get(node);
    if (watched === undefined) return;
    watched.isReplaced ||= isReplacing;
    if (!this.touched.includes(watched)) this.touched.push(watched);
  }

  /** A fault may change the disk of any node. */
  touchAll(at: number): void {
    for (const node of this.watched.keys()) this.touch(at, node, false);
  }

  readLog(at: number, node: string, message: string): void {
    this.watched.get(node)?.reader.readLog(at, message);
  }

  /** Of the nodes that have run a data server. */
  all(): readonly NodeContents[] {
    this.read();
    return [...this.watched].flatMap(
      ([
        node,
        {
          changes,
          reader: { statuses },
        },
      ]) => (changes.length === 0 ? [] : [{ node, changes, statuses }]),
    );
  }

  private read(): void {
    for (let watched = this.touched.pop(); watched !== undefined; watched = this.touched.pop()) {
      const { gauge, changes, isReplaced } = watched;
      watched.reader.read(this.touchedAt, gauge);
      const digest = gauge.digest();
      if (digest === watched.digest && !isReplaced) continue;
      watched.digest = digest;
      const isSummary = ++watched.reads > this.detailedMax;
      const preview = gauge.read(isSummary);
      if (preview === null) continue;
      watched.isReplaced = false;
      const keys = isSummary && preview.keys.length > EXPIRING_MAX ? [] : preview.keys;
      const content = { at: this.touchedAt, count: preview.count, keys, isSummary, isReplaced };
      const last = changes.at(-1);
      if (last === undefined || !isSummary || isReplaced || !isSameSummary(last, content)) changes.push(content);
    }
  }
}

/** Of the number of keys, a summary tells only whether it is zero. */
const isSameSummary = (one: Content, other: Content): boolean =>
  one.isSummary &&
  Math.sign(one.count) === Math.sign(other.count) &&
  one.keys.length === other.keys.length &&
  one.keys.every((key, index) => isSameValue(key, other.keys[index] as KeyPreview));
