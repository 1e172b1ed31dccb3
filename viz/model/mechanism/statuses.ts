/** Records a data node's replication position, cluster view and file sizes over time, as read from the node. */
import type { ClusterStatus, ReplicationStatus, ServerStatus } from '../../../engine/server/observe/status.ts';
import type { DataGauge } from '../../../sim/base/time/traceEvent.ts';
import { firstNot } from '../sorted.ts';

export type FileKind = 'rdb' | 'aof';

/** A value over time. It is stored in columns, because an offset changes with every write. */
interface Series<Value> {
  /** The times of the changes, in ascending simulated microseconds. */
  readonly at: number[];
  readonly values: (Value | null)[];
}

export interface Statuses {
  readonly id: Series<string>;
  readonly offset: Series<number>;
  readonly backlogFrom: Series<number>;
  readonly cluster: Series<ClusterStatus>;
  /** The sizes of the files, in bytes. */
  readonly rdb: Series<number>;
  readonly aof: Series<number>;
  /** The file that the node loaded at its last start and how long that took, according to its log. */
  readonly load: Series<{ readonly file: FileKind; readonly ms: number }>;
}

const LOADED = /^DB loaded from (disk|append only file): ([\d.]+) seconds/;

const newSeries = <Value>(): Series<Value> => ({ at: [], values: [] });

const extend = <Value>(series: Series<Value>, at: number, value: Value | null): void => {
  if (value === (series.values.at(-1) ?? null)) return;
  series.at.push(at);
  series.values.push(value);
};

export const seriesAt = <Value>({ at, values }: Series<Value>, time: number): Value | null =>
  values[firstNot(at, (one) => one <= time) - 1] ?? null;

export const replicationAt = (statuses: Statuses, time: number): ReplicationStatus | undefined => {
  const [id, offset] = [seriesAt(statuses.id, time), seriesAt(statuses.offset, time) ?? 0];
  return id === null ? undefined : { id, offset, backlogFrom: seriesAt(statuses.backlogFrom, time) };
};

const isSameList = (one: readonly unknown[], other: readonly unknown[]): boolean =>
  one.length === other.length && one.every((item, index) => item === other[index]);

const isSameView = (one: ClusterStatus, other: ClusterStatus): boolean =>
  one.isOk === other.isOk &&
  one.isAlone === other.isAlone &&
  one.busPort === other.busPort &&
  isSameList(one.suspected, other.suspected) &&
  isSameList(one.failed, other.failed) &&
  isSameList(one.migrating, other.migrating) &&
  isSameList(one.importing, other.importing);

export class StatusReader {
  readonly statuses: Statuses = {
    id: newSeries(),
    offset: newSeries(),
    backlogFrom: newSeries(),
    cluster: newSeries(),
    rdb: newSeries(),
    aof: newSeries(),
    load: newSeries(),
  };
  /** The server's last known file names, kept so that its files can be found while it is down. */
  private fileNames: ServerStatus['fileNames'] | undefined;

  read(at: number, gauge: DataGauge): void {
    const { statuses } = this;
    const { replication, cluster = null, fileNames = this.fileNames } = gauge.status?.() ?? {};
    if (fileNames === undefined) return;
    this.fileNames = fileNames;
    extend(statuses.id, at, replication?.id ?? null);
    extend(statuses.offset, at, replication?.offset ?? null);
    extend(statuses.backlogFrom, at, replication?.backlogFrom ?? null);
    if (replication === undefined) extend(statuses.load, at, null);
    const last = statuses.cluster.values.at(-1) ?? null;
    if (last === null || cluster === null || !isSameView(last, cluster)) extend(statuses.cluster, at, cluster);
    let [rdb, aof]: [number | null, number | null] = [null, null];
    for (const [path, size] of gauge.files?.() ?? []) {
      if (path === fileNames.rdb) rdb = size;
      else if (path.startsWith(fileNames.aof, path.lastIndexOf('/') + 1) && !path.endsWith('.manifest'))
        aof = (aof ?? 0) + size;
    }
    extend(statuses.rdb, at, rdb);
    extend(statuses.aof, at, aof);
  }

  readLog(at: number, message: string): void {
    const [, source, seconds] = LOADED.exec(message) ?? [];
    if (source !== undefined)
      extend(this.statuses.load, at, {
        file: source === 'disk' ? 'rdb' : 'aof',
        ms: Math.round(Number(seconds) * 1000),
      });
  }
}
