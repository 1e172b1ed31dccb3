/**
 * Records the keys and values of each data node over time. They are read from the simulated server after each instant
 * in which they changed. Once a node has had many changes, only a summary is recorded: the number of keys, and the keys
 * that expire, such as locks.
 */
import type { DataPreview, KeyPreview } from '../../../engine/keyspace/preview.ts';
import type { DataGauge } from '../../../sim/base/time/traceEvent.ts';
import { StatusReader, type Statuses } from './statuses.ts';

export interface Content extends DataPreview {
  /** The simulated time from which this content applies, in microseconds. */
  readonly at: number;
  /** Whether this is a summary that lists only expiring keys. */
  readonly isSummary: boolean;
  /** Whether the data was replaced by a start or a snapshot load, rather than changed by commands. */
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

/** The maximum number of expiring keys in a summary. A node with more is assumed to be a cache, and lists none. */
const EXPIRING_MAX = 4;

export const isSameKey = (one: KeyPreview, other: KeyPreview): boolean =>
  one.key === other.key && one.database === other.database;

export const isSameValue = (one: KeyPreview, other: KeyPreview): boolean =>
  isSameKey(one, other) && one.size === other.size && one.items.join() === other.items.join();

/**
 * Returns whether any node's data changed too often for all its keys to be recorded. If so, the diagram lists no
 * ordinary keys for any node.
 */
export const isSummarised = (contents: readonly NodeContents[]): boolean =>
  contents.some(({ changes }) => changes.at(-1)?.isSummary === true);

export class Contents {
  /** The number of changes per node that are recorded with all keys. Later changes are summarised. */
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

  /** Marks a node as about to change, so that its data is read once time advances. */
  touch(at: number, node: string, isReplacing: boolean): void {
    if (at > this.touchedAt) this.read();
    this.touchedAt = at;
    const watched = this.watched.get(node);
    if (watched === undefined) return;
    watched.isReplaced ||= isReplacing;
    if (!this.touched.includes(watched)) this.touched.push(watched);
  }

  /** Marks all nodes as about to change, since a fault may affect any node's disk. */
  touchAll(at: number): void {
    for (const node of this.watched.keys()) this.touch(at, node, false);
  }

  readLog(at: number, node: string, message: string): void {
    this.watched.get(node)?.reader.readLog(at, message);
  }

  /** Returns the recorded contents of all nodes that have run a data server. */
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

/**
 * Returns whether two summaries of a node's data have the same expiring keys, and agree on whether the node is empty.
 */
const isSameSummary = (one: Content, other: Content): boolean =>
  one.isSummary &&
  Math.sign(one.count) === Math.sign(other.count) &&
  one.keys.length === other.keys.length &&
  one.keys.every((key, index) => isSameValue(key, other.keys[index] as KeyPreview));
