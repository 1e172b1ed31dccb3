/**
 * Simulates a forked child that writes a snapshot. It consumes its iterator in timed slices, in parallel with its
 * parent.
 *
 *     draining --(slice)--> draining       to a file: the slice is appended to the temporary file
 *        |                                 to a pipe: the parent reads the slice before the next one is produced
 *        +--(iterator done)--> syncing (file) --> renamed, syncing (directory) --> done
 *        +--(kill, disk error)--> failed   the temporary file stays, as it does when a real child is killed
 *
 * If the parent is killed, the child notices at its next progress report or pipe write, and exits. A file that it
 * finishes before then still gets its final name.
 */
import { type Bytes, join } from '../../../engine/core/bytes.ts';
import { sizeOf } from '../../../engine/core/ballast.ts';
import { micros } from '../../../engine/core/units.ts';
import { type Child, type ChildResult, type ChildTarget, type FileError, HostFileError } from '../../../engine/host.ts';
import type { SimDirectory } from '../disk/simDirectory.ts';
import type { SimSocket } from '../net/simSocket.ts';
import type { Inode } from '../disk/inode.ts';
import { KIND } from '../../base/time/kinds.ts';
import { ClosureEvent } from '../../base/time/simEvent.ts';
import {
  CHILD_BYTE_NANOS,
  CHILD_SLICE_BYTES_MAX,
  CHILD_SLICE_CHUNKS_MAX,
  CHILD_SLICE_NANOS_MIN,
  CHILD_START_NANOS,
} from './costs.ts';
import { Callback, type Incarnation } from './incarnation.ts';
import type { SimBallast } from './simBallast.ts';
import type { SimProcess } from './simProcess.ts';

/** A redis-server child checks the clock every 1024 keys, and reports its progress once a second. */
const REPORT_CHUNKS = 1024;
const REPORT_MICROS = 1_000_000;

export class SimChild implements Child {
  readonly pid: number;
  readonly target: ChildTarget;
  private readonly running: Incarnation;
  private readonly chunks: Iterator<Bytes, void>;
  private readonly done: (result: ChildResult) => void;
  private readonly ballast: SimBallast | undefined;
  private readonly slice: ClosureEvent;
  private readonly directory: SimDirectory;
  /**
   * Connections that were open when the child started. Those that the parent no longer holds are closed when the child
   * exits.
   */
  private readonly connections: ReadonlySet<SimSocket>;
  /** Number of chunks written. `writtenAtReport` is that number at the child's last progress report to its parent. */
  private written = 0;
  private writtenAtReport = 0;
  private reportedAt: number;
  private file: Inode | null = null;
  private isOver = false;
  private isPaused = false;
  /** Whether the child has produced all chunks of the snapshot. */
  private isDrained = false;
  /** Whether the child's next batch of output is already scheduled, or the parent has not yet read the last batch. */
  private isBusy = false;

  constructor(
    running: Incarnation,
    chunks: Iterator<Bytes, void>,
    target: ChildTarget,
    done: (result: ChildResult) => void,
    ballast?: SimBallast,
  ) {
    this.ballast = ballast;
    this.running = running;
    this.pid = running.machine.newPid();
    this.chunks = chunks;
    this.target = target;
    this.done = done;
    this.directory = running.process.directory;
    this.slice = new ClosureEvent(KIND.childSlice, running.node, this.pid, 0, () => this.drain());
    this.connections = new Set(running.machine.stack.openConnections(running));
    this.reportedAt = running.kernel.now;
    running.children.add(this);
    this.scheduleSlice(CHILD_START_NANOS);
  }

  /** Returns whether the child keeps the connection open after its parent has closed it or exited. */
  holds(connection: SimSocket): boolean {
    return (this.target.holdsConnections === true || !this.running.isAlive) && this.connections.has(connection);
  }

  isOf(process: SimProcess): boolean {
    return this.running.process === process;
  }

  kill(): void {
    if (!this.isOver) this.finish({ ok: false, reason: 'killed' });
  }

  pause(): void {
    this.isPaused = true;
  }

  resume(): void {
    this.isPaused = false;
    if (!this.isBusy && !this.isOver) this.scheduleSlice(CHILD_SLICE_NANOS_MIN);
  }

  /**
   * Called when the parent process ends. A child that writes to a file continues. One that writes to a pipe exits now,
   * since it would notice the broken pipe at its next write, which follows shortly.
   */
  outlive(): void {
    this.running.machine.orphans.add(this);
    if (this.target.kind === 'pipe') this.end();
  }

  /** Makes the child exit after it has lost its parent. */
  end(): void {
    this.vanish();
    this.releaseConnections();
  }

  /** Stops the child without notifying its parent, as when its container or machine goes down. */
  vanish(): void {
    this.isOver = true;
    this.running.machine.orphans.delete(this);
    this.running.kernel.cancel(this.slice);
    this.running.children.delete(this);
  }

  /** Writes the child's next batch of snapshot data to its file or pipe, or finishes the snapshot. */
  private drain(): void {
    this.isBusy = false;
    if (this.isOver || this.isPaused) return;
    if (this.reports() && !this.running.isAlive) return this.end();
    if (this.isDrained) return this.complete();
    const parts: Bytes[] = [];
    let nanos = this.running.measure(() => this.pull(parts));
    const chunk = join(parts);
    nanos +=
      Math.floor(chunk.length * CHILD_BYTE_NANOS * this.running.process.slowness) +
      parts.length * (this.target.gapMicros ?? 0) * 1000 +
      (this.ballast?.childNanos(chunk, this.target.kind === 'file') ?? 0);
    if (this.target.kind === 'file') {
      if (this.append(chunk)) this.scheduleSlice(nanos);
    } else if (chunk.length > 0) {
      this.isBusy = true;
      const piece = new Callback(KIND.childSlice, this.running, this.pid, () => this.deliver(chunk), chunk.length);
      this.running.kernel.schedule(piece, micros(this.running.kernel.now + Math.ceil(nanos / 1000)));
    } else {
      this.scheduleSlice(nanos);
    }
  }

  /** Returns whether the child reports to its parent now, as it does once enough keys and time have passed. */
  private reports(): boolean {
    const { now } = this.running.kernel;
    if (this.written - this.writtenAtReport < REPORT_CHUNKS || now - this.reportedAt < REPORT_MICROS) return false;
    this.writtenAtReport = this.written;
    this.reportedAt = now;
    return true;
  }

  /** Passes a chunk that the child wrote to its pipe to the parent, and schedules the child's next write. */
  private deliver(chunk: Bytes): void {
    if (this.isOver || this.target.kind !== 'pipe') return;
    this.isBusy = false;
    this.target.onChunk(chunk);
    if (!this.isPaused && !this.isBusy) this.scheduleSlice(CHILD_SLICE_NANOS_MIN);
  }

  private scheduleSlice(nanos: number): void {
    if (this.isOver || this.isBusy) return;
    this.isBusy = true;
    const { kernel } = this.running;
    const delay = Math.ceil(Math.max(nanos, CHILD_SLICE_NANOS_MIN) / 1000);
    kernel.schedule(this.slice, micros(this.running.currentMicros() + delay));
  }

  private pull(parts: Bytes[]): void {
    let size = 0;
    while (parts.length < CHILD_SLICE_CHUNKS_MAX && size < CHILD_SLICE_BYTES_MAX) {
      const next = this.chunks.next();
      if (next.done === true) {
        this.isDrained = true;
        return;
      }
      parts.push(next.value);
      this.written++;
      size += sizeOf(next.value, this.ballast !== undefined);
    }
  }

  /** Returns `false` if the disk rejected the write, in which case the child has failed. */
  private append(chunk: Bytes): boolean {
    if (this.target.kind !== 'file') return true;
    const { disk } = this.running.machine;
    const path = this.target.temporaryPath;
    try {
      disk.checkWrite(path, sizeOf(chunk, this.ballast !== undefined));
      if (this.file === null) {
        this.file = this.directory.open(path, true);
        this.file.truncate(0);
      }
    } catch (error) {
      this.failWith(error);
      return false;
    }
    this.file.append(chunk, this.ballast !== undefined);
    disk.touch(this.file);
    return true;
  }

  private complete(): void {
    if (this.target.kind === 'pipe' || this.file === null) return this.finish({ ok: true });
    this.isBusy = true;
    const { disk } = this.running.machine;
    disk.sync(this.directory, this.file, this.running.kernel.now, (error) => this.synced(error));
  }

  private synced(error: FileError | null): void {
    if (this.isOver || this.target.kind !== 'file') return;
    if (error !== null) return this.finish({ ok: false, reason: error });
    const { disk } = this.running.machine;
    try {
      this.directory.rename(this.target.temporaryPath, this.target.path);
    } catch (failure) {
      return this.failWith(failure);
    }
    disk.touch(null);
    if (this.target.skipsDirectorySync === true) return this.finish({ ok: true });
    // Until the directory is synced, a power loss may restore the old file. If the sync fails, the new file stays.
    disk.sync(this.directory, null, this.running.kernel.now, (failed) => {
      if (!this.isOver) this.finish(failed === null ? { ok: true } : { ok: false, reason: failed });
    });
  }

  private failWith(error: unknown): void {
    if (!(error instanceof HostFileError)) throw error;
    this.finish({ ok: false, reason: error.code });
  }

  private releaseConnections(): void {
    for (const connection of this.connections) connection.letGo(this.running.kernel.now);
  }

  private finish(result: ChildResult): void {
    const { running } = this;
    if (!running.isAlive) return this.end();
    this.vanish();
    this.releaseConnections();
    const callback = new Callback(KIND.childDone, running, this.pid, () => this.done(result));
    running.kernel.schedule(callback, running.currentMicros());
  }
}
