/**
 * The files of a running process, in its data directory on the machine's disk. Writes reach the page cache immediately,
 * and only fsync waits for the disk.
 */
import { firstGrain, sizeOf } from '../../../engine/core/ballast.ts';
import type { Bytes } from '../../../engine/core/bytes.ts';
import type { File, FileError, Files } from '../../../engine/host.ts';
import { type SimDirectory, fileError } from '../disk/simDirectory.ts';
import type { Disk } from '../disk/disk.ts';
import type { Inode } from '../disk/inode.ts';
import { KIND } from '../../base/time/kinds.ts';
import { FILE_BYTE_NANOS } from './costs.ts';
import { Callback, type Incarnation } from './incarnation.ts';
import type { SimBallast } from './simBallast.ts';

export class SimFiles implements Files {
  readonly running: Incarnation;
  readonly disk: Disk;
  readonly directory: SimDirectory;
  readonly ballast: SimBallast | undefined;

  constructor(running: Incarnation, ballast?: SimBallast) {
    this.ballast = ballast;
    this.running = running;
    this.disk = running.machine.disk;
    this.directory = running.process.directory;
  }

  /** Always fails, since a simulated process has only one data directory. */
  changeDirectory(path: Bytes): Bytes {
    throw fileError('notFound', path);
  }

  open(path: Bytes, mode: 'read' | 'append' | 'create'): File {
    if (mode === 'read') this.disk.checkRead(path);
    const isNew = this.directory.find(path) === null;
    if (isNew && mode !== 'read') this.disk.checkWrite(path, 0);
    const inode = this.directory.open(path, mode !== 'read');
    if (mode === 'create') inode.truncate(0);
    if (mode !== 'read') this.disk.touch(inode);
    return new SimFile(this, path, inode, mode !== 'read');
  }

  exists(path: Bytes): boolean {
    return this.directory.exists(path);
  }

  list(directory: Bytes): readonly Bytes[] {
    return this.directory.list(directory);
  }

  makeDirectory(path: Bytes): void {
    this.disk.checkWrite(path, 0);
    this.directory.makeDirectory(path);
  }

  rename(from: Bytes, to: Bytes): void {
    this.directory.rename(from, to);
    this.disk.touch(null);
  }

  remove(path: Bytes): void {
    this.directory.remove(path);
    this.disk.touch(null);
  }

  syncDirectory(path: Bytes): void {
    if (!this.directory.exists(path)) throw fileError('notFound', path);
    this.holdForSync(path, null);
  }

  /** Blocks the process before a write until the running fsyncs of the file have finished. */
  holdForWrite(inode: Inode): void {
    if (inode.syncsRunning === 0) return;
    const { running } = this;
    const from = running.currentMicros();
    const until = this.disk.writableFrom(inode, from, () => running.release());
    if (until === 'stuck') running.hold();
    else if (until > from) running.costExact((until - from) * 1000);
  }

  /** Performs an fsync that blocks the process. Throws if the disk reports an error. */
  holdForSync(path: Bytes, inode: Inode | null): void {
    const { running } = this;
    const from = running.currentMicros();
    const { process } = running;
    const outcome = this.disk.syncNow(this.directory, inode, from, () => {
      if (running.isAlive) process.syncHungSince = null;
      running.release();
    });
    if (outcome.kind === 'stuck') {
      process.syncHungSince ??= from;
      running.hold();
      return;
    }
    running.costExact((outcome.endsAt - from) * 1000);
    if (outcome.error !== null) throw fileError(outcome.error, path);
  }
}

class SimFile implements File {
  private readonly files: SimFiles;
  private readonly path: Bytes;
  private readonly inode: Inode;
  private readonly isWritable: boolean;

  constructor(files: SimFiles, path: Bytes, inode: Inode, isWritable: boolean) {
    this.files = files;
    this.path = path;
    this.inode = inode;
    this.isWritable = isWritable;
  }

  append(chunk: Bytes): void {
    const { files, inode } = this;
    if (!this.isWritable) throw fileError('denied', this.path);
    files.holdForWrite(inode);
    // If the disk is too full for the whole chunk, write the part that fits, and then throw.
    const hasBallast = files.ballast !== undefined;
    const size = sizeOf(chunk, hasBallast);
    const room = files.disk.room(size);
    const fitting = size === chunk.length ? room : Math.min(room, firstGrain(chunk));
    const part = room >= size ? chunk : (chunk.slice(0, fitting) as Bytes);
    files.ballast?.appended(part);
    files.running.cost(part.length * FILE_BYTE_NANOS);
    if (part.length > 0) {
      inode.append(part, hasBallast);
      files.disk.touch(inode);
    }
    if (part.length === 0 || part.length < chunk.length) files.disk.checkWrite(this.path, size - part.length);
  }

  syncNow(): void {
    this.files.ballast?.waitForDisk(0);
    this.files.holdForSync(this.path, this.inode);
  }

  sync(done: (error: FileError | null) => void): void {
    const { running, disk, directory } = this.files;
    disk.sync(directory, this.inode, running.currentMicros(), (error) => {
      if (running.isAlive) running.submit(new Callback(KIND.fileSync, running, 0, () => done(error)));
    });
  }

  truncate(size: number): void {
    if (!this.isWritable) throw fileError('denied', this.path);
    this.inode.truncate(size);
    this.files.disk.touch(this.inode);
  }

  size(): number {
    return this.inode.size;
  }

  ballastBytes(): number {
    return this.inode.ballastBytes;
  }

  read(from: number, length: number): Bytes {
    this.files.disk.checkRead(this.path);
    const chunk = this.inode.read(from, length);
    this.files.running.cost(chunk.length * FILE_BYTE_NANOS);
    return chunk;
  }

  close(): void {
    // Closing loses nothing: the kernel has all writes, and running syncs continue.
  }
}
