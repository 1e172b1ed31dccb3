/**
 * The disk of one machine: its data directories, the time that syncs take, the kernel's write-back, and faults.
 *
 * Only one sync runs at a time. A write to a file that is being synced waits for the end of the sync, as the kernel
 * locks those pages. Faults are plain fields that a plan sets and clears (`sim/fault/diskKinds.ts`). While the disk
 * hangs, no sync completes. Waiting syncs complete in order when it recovers.
 */
import type { Bytes } from '../../../engine/core/bytes.ts';
import { hashText, mix32 } from '../../../engine/core/hash.ts';
import { type Micros, micros } from '../../../engine/core/units.ts';
import type { FileError } from '../../../engine/host.ts';
import { SYNC_LATENCY_MICROS } from '../../base/random/quantiles.ts';
import { drawHash } from '../../base/random/drawHash.ts';
import type { Kernel } from '../../base/time/kernel.ts';
import { KIND } from '../../base/time/kinds.ts';
import { ClosureEvent, type SimEvent } from '../../base/time/simEvent.ts';
import { SimDirectory, fileError } from './simDirectory.ts';
import type { Inode } from './inode.ts';

/** Linux writes a file back once it has been dirty for this long: `vm.dirty_expire_centisecs`. */
const DIRTY_EXPIRE_MICROS = 30_000_000;
/** The interval at which Linux looks for dirty files to write back: `vm.dirty_writeback_centisecs`. */
const WRITE_BACK_PERIOD_MICROS = 5_000_000;
/** Syncs write at 500 MB/s. */
const WRITTEN_BYTES_PER_MICRO = 500;

/** The result of a blocking sync. */
export type SyncOutcome =
  | { readonly kind: 'done'; readonly error: FileError | null; readonly endsAt: Micros }
  /**
   * The fsync cannot complete because the disk hangs. The caller's `whenUnstuck` callback runs when the disk recovers.
   */
  | { readonly kind: 'stuck' };

/** All problems that this disk has had, used to explain data loss. */
export interface DiskTrouble {
  /** Whether an fsync has reported success without writing anything. */
  lied: boolean;
  /** Whether an fsync has failed. The kernel discards the affected pages, so later syncs do not write them either. */
  failedSync: boolean;
  rotted: boolean;
  /** Whether a power loss may have torn a write, keeping later sectors but not earlier ones. */
  tore: boolean;
}

export class Disk {
  /** Whether the disk is full. */
  isFull = false;
  /** Total capacity in bytes. Writes beyond it fail. */
  capacityBytes: number = Infinity;
  failsReads = false;
  failsWrites = false;
  /** For each fault, the number of upcoming syncs that it will still fail. The oldest fault's are used first. */
  failingSyncs: readonly { left: number }[] = [];
  /** Delays that faults add to every sync. If several overlap, the longest applies. */
  readonly syncDelays: Set<{ readonly micros: number }> = new Set();
  /** Whether syncs report success without writing. The data remains at risk until write-back. */
  isLying = false;
  /** Whether any subset of the non-durable sectors may survive a power loss, rather than only a prefix. */
  losesOutOfOrder = false;
  /**
   * Whether a power loss reverts all unsynced directory changes. Without this fault, it reverts only a random number of
   * the most recent ones.
   */
  undoesNames = false;
  readonly trouble: DiskTrouble = { lied: false, failedSync: false, rotted: false, tore: false };
  private isStuck = false;
  private stuckSince = 0;
  private slowest = 0;
  private readonly kernel: Kernel;
  private readonly node: number;
  private readonly name: string;
  private readonly hash: number;
  private readonly directories: Map<string, SimDirectory> = new Map();
  /** The files that wait for write-back, oldest first. */
  private dirty: { readonly inode: Inode; readonly since: number }[] = [];
  private writeBack: ClosureEvent | null = null;
  /** Sequence number of the last write. */
  private writes = 0;
  private freeAt = 0;
  private stuckSyncs: SimEvent[] = [];
  private stuckWaiters: (() => void)[] = [];
  /** Number of power losses. Syncs started before the last power loss never complete. */
  boot = 0;

  constructor(kernel: Kernel, node: number, name: string) {
    this.kernel = kernel;
    this.node = node;
    this.name = name;
    this.hash = hashText(name);
  }

  /** Whether a fault may have changed the contents of the disk's files. */
  get isDamaged(): boolean {
    return Object.values(this.trouble).includes(true);
  }

  /** Returns the data directory with the given name, creating it on first use. */
  directory(name: string): SimDirectory {
    let directory = this.directories.get(name);
    if (directory === undefined) {
      directory = new SimDirectory(name);
      this.directories.set(name, directory);
    }
    return directory;
  }

  /** Returns the path and size of each file of a data directory, without creating it. */
  sizesIn(name: string): readonly (readonly [path: string, bytes: number])[] {
    return this.directories.get(name)?.sizes() ?? [];
  }

  /** Deletes the data directory with the given name, or only some of its files. */
  erase(name: string, isLost: (path: string) => boolean = () => true): void {
    const directory = this.directory(name);
    if (directory.paths().every(isLost)) this.directories.delete(name);
    else directory.forget(isLost);
  }

  checkRead(path: string): void {
    if (this.failsReads) throw fileError('io', path);
  }

  /** Throws unless there is space for `size` more bytes. */
  checkWrite(path: string, size: number): void {
    if (this.failsWrites) throw fileError('io', path);
    if (this.isFull || this.room(size) < size) throw fileError('full', path);
  }

  /** Returns how many of `size` bytes fit on the disk. */
  room(size: number): number {
    if (this.isFull || this.failsWrites) return 0;
    return this.capacityBytes === Infinity ? size : Math.max(0, Math.min(size, this.capacityBytes - this.usedBytes()));
  }

  /**
   * Returns the earliest time, not before `from`, at which the file can be written, since writes wait for a running
   * fsync. Returns `stuck` if that fsync hangs, and calls `whenUnstuck` when the disk recovers.
   */
  writableFrom(inode: Inode, from: Micros, whenUnstuck: () => void): Micros | 'stuck' {
    if (inode.syncsRunning === 0) return from;
    if (!this.isStuck) return micros(Math.max(from, inode.syncEndsAt));
    this.stuckWaiters.push(whenUnstuck);
    return 'stuck';
  }

  /** Returns the duration of the slowest sync, including the one in progress. */
  slowestSyncMicros(): number {
    return Math.max(this.slowest, this.isStuck ? this.kernel.now - this.stuckSince : 0);
  }

  /** Records the start or end of a fault in the trace. `value` is 0 at the end. */
  observe(fault: string, value: number): void {
    this.kernel.observe(KIND.disk, this.node, value, hashText(fault), this.kernel.tracing ? { fault, value } : null);
  }

  /** Schedules kernel write-back after a write to `inode` or a directory change. */
  touch(inode: Inode | null): void {
    inode?.stamp(++this.writes);
    if (inode !== null && !inode.isDirty) {
      inode.isDirty = true;
      this.dirty.push({ inode, since: this.kernel.now });
    }
    if (this.writeBack === null) this.writeBackFrom(this.kernel.now + DIRTY_EXPIRE_MICROS);
  }

  /**
   * Starts a sync of the current contents of `inode`, or of directory entries only, at time `from`. Calls `done` on
   * completion, unless power is lost first.
   */
  sync(directory: SimDirectory, inode: Inode | null, from: Micros, done: (error: FileError | null) => void): void {
    const endsAt = this.takeTurn(directory, inode === null ? 0 : inode.size - inode.durable, from);
    if (inode !== null) {
      inode.syncsRunning++;
      inode.syncEndsAt = endsAt;
    }
    const { boot } = this;
    const target = inode === null ? 0 : inode.size;
    const sync: SimEvent = new ClosureEvent(KIND.fileSync, this.node, directory.hash, target, () => {
      if (boot !== this.boot) return;
      if (this.isStuck) {
        this.stuckSyncs.push(sync);
        return;
      }
      if (inode !== null) inode.syncsRunning--;
      done(this.settle(directory, inode, target));
    });
    this.kernel.schedule(sync, endsAt);
  }

  /** Performs a blocking sync of a file, or of directory entries only, starting at `from`. */
  syncNow(directory: SimDirectory, inode: Inode | null, from: Micros, whenUnstuck: () => void): SyncOutcome {
    const endsAt = this.takeTurn(directory, inode === null ? 0 : inode.size - inode.durable, from);
    if (this.isStuck) {
      const target = inode === null ? 0 : inode.size;
      this.stuckWaiters.push(() => {
        this.settle(directory, inode, target);
        whenUnstuck();
      });
      return { kind: 'stuck' };
    }
    return { kind: 'done', error: this.settle(directory, inode, inode === null ? 0 : inode.size), endsAt };
  }

  /** Sets whether the disk hangs. No sync completes while it does. */
  setStuck(isStuck: boolean): void {
    if (this.isStuck === isStuck) return;
    this.isStuck = isStuck;
    this.observe('stuck', isStuck ? 1 : 0);
    if (isStuck) {
      this.stuckSince = this.kernel.now;
      return;
    }
    this.slowest = Math.max(this.slowest, this.kernel.now - this.stuckSince);
    const syncs = this.stuckSyncs;
    const waiters = this.stuckWaiters;
    this.stuckSyncs = [];
    this.stuckWaiters = [];
    for (const sync of syncs) this.kernel.schedule(sync, this.kernel.now);
    for (const waiter of waiters) waiter();
  }

  /** Called when the machine loses power. */
  losePower(): void {
    this.boot++;
    const random = this.kernel.streams.named(`disk/${this.name}`);
    if (this.losesOutOfOrder) this.trouble.tore = true;
    for (const directory of this.directories.values())
      directory.losePower(random, this.losesOutOfOrder, this.undoesNames, this.isLying);
    this.dirty = [];
    this.stuckSyncs = [];
    this.stuckWaiters = [];
    this.freeAt = 0;
    if (this.writeBack !== null) this.kernel.cancel(this.writeBack);
    this.writeBack = null;
  }

  /** Flips one random bit of a file. Returns `false` if the file does not exist or is empty. */
  rot(directoryName: string, path: Bytes): boolean {
    const inode = this.directory(directoryName).find(path);
    if (inode === null || inode.size === 0) return false;
    const random = this.kernel.streams.named(`rot/${this.name}`);
    const position = random.below(inode.size);
    inode.rot(position, random.below(8));
    this.trouble.rotted = true;
    this.kernel.observe(
      KIND.disk,
      this.node,
      position,
      hashText('rot'),
      this.kernel.tracing ? { fault: 'rot', file: path, position } : null,
    );
    return true;
  }

  /**
   * Schedules the first periodic write-back at or after `from`. The period's offset is random, and changes with each
   * boot.
   */
  private writeBackFrom(from: number): void {
    const phase = mix32(drawHash(this.kernel.seedLanes, this.hash, 0, this.boot)) >>> 0;
    const wait = (WRITE_BACK_PERIOD_MICROS - ((from + phase) % WRITE_BACK_PERIOD_MICROS)) % WRITE_BACK_PERIOD_MICROS;
    this.writeBack = new ClosureEvent(KIND.writeBack, this.node, 0, 0, () => this.finishWriteBack());
    this.kernel.schedule(this.writeBack, micros(from + wait));
  }

  private finishWriteBack(): void {
    const { now } = this.kernel;
    if (this.isStuck || this.failsWrites) return this.writeBackFrom(now + 1);
    const expired = this.dirty.filter(({ since }) => since + DIRTY_EXPIRE_MICROS <= now);
    for (const { inode } of this.dirty.splice(0, expired.length)) {
      inode.synced(inode.size);
      inode.isDirty = false;
    }
    for (const directory of this.directories.values()) directory.syncNames();
    this.writeBack = null;
    const [next] = this.dirty;
    if (next !== undefined) this.writeBackFrom(next.since + DIRTY_EXPIRE_MICROS);
  }

  usedBytes(): number {
    let total = 0;
    for (const directory of this.directories.values()) total += directory.size();
    return total;
  }

  /** Completes an fsync: makes the data durable, unless an injected fault makes the fsync fail or do nothing. */
  private settle(directory: SimDirectory, inode: Inode | null, target: number): FileError | null {
    const failing = this.failingSyncs.find(({ left }) => left > 0);
    if (failing !== undefined) {
      this.trouble.failedSync = true;
      this.observe(
        'syncFailed',
        this.failingSyncs.reduce((sum, { left }) => sum + left, 0),
      );
      failing.left--;
      inode?.syncFailed(target);
      return 'io';
    }
    if (this.isLying) {
      this.trouble.lied = true;
      return null;
    }
    if (inode === null) directory.syncNames();
    else {
      inode.synced(target);
      directory.syncNameOf(inode);
    }
    return null;
  }

  private get extraSyncMicros(): number {
    let longest = 0;
    for (const { micros } of this.syncDelays) longest = Math.max(longest, micros);
    return longest;
  }

  /**
   * Queues an fsync of `size` bytes, requested at `from`, behind the disk's earlier fsyncs. Returns its completion
   * time.
   */
  private takeTurn(directory: SimDirectory, size: number, from: Micros): Micros {
    const draw = drawHash(this.kernel.seedLanes, this.hash, directory.hash, ++directory.syncs);
    const length = SYNC_LATENCY_MICROS.at(draw) + this.extraSyncMicros + Math.floor(size / WRITTEN_BYTES_PER_MICRO);
    this.freeAt = Math.max(this.freeAt, from) + length;
    this.slowest = Math.max(this.slowest, this.freeAt - from);
    return micros(this.freeAt);
  }
}
