/** The declared dataset size of a deployment, the speeds of its machines, and the save and sync times they imply. */
import { BYTES_PER_MIB, MS_PER_SECOND } from '../../../engine/core/units.ts';
import { copiedBytes } from '../../../engine/index.ts';
import { clusterRolesOf } from './clusterSetup.ts';
import type { Topology } from './topology.ts';

export const SPEED_NAMES = ['network', 'disk', 'save', 'load', 'write', 'flush', 'fork'] as const;

export type SpeedName = (typeof SPEED_NAMES)[number];

/**
 * The throughput of each server, in bytes per second:
 *
 * - `network`: sending over the network.
 * - `disk`: writing to or reading from its disk.
 * - `save`, `load`: saving or loading a snapshot, in bytes of memory.
 * - `write`: executing write commands.
 * - `flush`: freeing memory.
 * - `fork`: sharing memory with a forked child process.
 */
export type Speeds = Readonly<Record<SpeedName, number>>;

/** The dataset size and write rate of a deployment. In a cluster, both are divided evenly among the shards. */
export interface DatasetSize {
  /** The memory that all keys use, in bytes. */
  readonly data: number;
  /** The growth of the replication stream, in bytes a second. Writes overwrite keys, so the dataset does not grow. */
  readonly writeRate: number;
  /** The number of keys. Default: one for each KiB. */
  readonly keys?: number;
  /** The number of write commands a second. By default, each write is assumed to have the size of a key. */
  readonly writesPerSecond?: number;
  /** Speeds that differ from the defaults. */
  readonly speeds?: Partial<Speeds>;
}

/** A `DatasetSize` with all defaults filled in. */
export interface SizeModel {
  readonly shards: number;
  /** The dataset size of one shard. `writeBytesPerSecond` is also per shard. */
  readonly dataBytes: number;
  readonly writeBytesPerSecond: number;
  /** The size of a typical key. `writeBytes` is the size of a typical write. */
  readonly keyBytes: number;
  readonly writeBytes: number;
  readonly speeds: Speeds;
}

const KEY_BYTES_DEFAULT = 1024;
const NANOS_PER_SECOND = 1e9;

/**
 * The CPU time of saving, loading, writing and flushing, in nanoseconds: a cost per key or command (`each`) plus a cost
 * per byte. See docs/reference/sizes.md for how these were derived.
 */
const NANOS = {
  save: { each: 300, byte: 11 },
  load: { each: 750, byte: 4 },
  write: { each: 3000, byte: 2 },
  flush: { each: 1200, byte: 0.7 },
} as const;

const speedOf = (work: keyof typeof NANOS, eachBytes: number): number =>
  Math.floor(NANOS_PER_SECOND / (NANOS[work].each / eachBytes + NANOS[work].byte));

export const sizeModelOf = (size: DatasetSize, shards: number): SizeModel => {
  const { data, writeRate, keys, writesPerSecond } = size;
  const keyBytes = keys === undefined ? KEY_BYTES_DEFAULT : data / keys;
  const writeBytes = writesPerSecond === undefined || writeRate === 0 ? keyBytes : writeRate / writesPerSecond;
  return {
    shards,
    dataBytes: data / shards,
    writeBytesPerSecond: writeRate / shards,
    keyBytes,
    writeBytes,
    speeds: {
      network: 1_250_000_000,
      disk: 250 * BYTES_PER_MIB,
      save: speedOf('save', keyBytes),
      load: speedOf('load', keyBytes),
      write: speedOf('write', writeBytes),
      flush: speedOf('flush', keyBytes),
      fork: 80 * 1024 * BYTES_PER_MIB,
      ...size.speeds,
    },
  };
};

export const shardsOf = (topology: Topology): number =>
  Math.max(1, clusterRolesOf(topology).filter((part) => part.kind === 'primary' && part.slots.length > 0).length);

/** Returns the topology's size model, or null if it declares no size. */
export const sizeModelIn = (topology: Topology): SizeModel | null =>
  topology.size === undefined ? null : sizeModelOf(topology.size, shardsOf(topology));

/** Returns the topology with the given size, or unchanged if `size` is undefined. */
export const withSize = (topology: Topology, size: DatasetSize | undefined): Topology =>
  size === undefined ? topology : { ...topology, size };

/** Scales a dataset to another size and write rate, keeping the size of each key and each write. */
export const resized = (size: DatasetSize, data: number, writeRate: number): DatasetSize => {
  const { keys, writesPerSecond, ...others } = size;
  return {
    ...others,
    data,
    writeRate,
    ...(keys === undefined ? {} : { keys: Math.ceil((keys * data) / size.data) }),
    ...(writesPerSecond === undefined || writeRate === 0
      ? {}
      : { writesPerSecond: Math.ceil((writesPerSecond * writeRate) / size.writeRate) }),
  };
};

/** Returns `size` with every speed multiplied by `factor`. */
export const atSpeed = (size: DatasetSize, factor: number): DatasetSize => {
  const { speeds } = sizeModelOf(size, 1);
  return { ...size, speeds: Object.fromEntries(SPEED_NAMES.map((name) => [name, Math.ceil(speeds[name] * factor)])) };
};

/**
 * Estimated fork, save, load and sync durations of one shard, in ms. They are used to plan runs and propose fixes.
 * Reported results are measured in the simulation instead.
 */
export interface SizeTimes {
  readonly forkMs: number;
  readonly saveMs: number;
  readonly loadMs: number;
  /** The duration of a full sync, from the fork until the replica has loaded the snapshot. */
  readonly syncMs: number;
  /** `syncMs` plus the time that the replica needs to apply the writes made during the sync. */
  readonly inSyncMs: number;
}

/** Returns the bytes that copy-on-write adds to a server's memory during one save. */
export const copiedInSave = (
  { dataBytes, writeBytesPerSecond, writeBytes }: SizeModel,
  { saveMs }: SizeTimes,
): number => copiedBytes(dataBytes, (writeBytesPerSecond / writeBytes) * (saveMs / MS_PER_SECOND));

/**
 * Estimates fork, save, load and sync times when `replicas` replicas sync simultaneously. With `isDiskless`, the
 * snapshot is sent while it is being saved.
 */
export const sizeTimesOf = (model: SizeModel, replicas: number, isDiskless: boolean): SizeTimes => {
  const { dataBytes, writeBytesPerSecond: rate, speeds } = model;
  const at = (...limits: readonly number[]): number => (dataBytes / Math.min(...limits)) * MS_PER_SECOND;
  const sent = Math.max(speeds.network / Math.max(1, replicas) - rate, speeds.network / 100);
  const saveMs = at(speeds.save, speeds.disk);
  const loadMs = at(speeds.load, speeds.disk);
  const transferMs = isDiskless ? at(speeds.save, speeds.disk, sent) : saveMs + at(speeds.disk, sent);
  const syncMs = at(speeds.fork) + transferMs + at(speeds.flush) + loadMs;
  const drain = Math.min(speeds.write, sent + rate);
  return { forkMs: at(speeds.fork), saveMs, loadMs, syncMs, inSyncMs: (syncMs * drain) / Math.max(drain - rate, 1) };
};
