/**
 * The append-only file of Redis 6.2: one file in the data directory, without a manifest. A rewrite produces a new file
 * from a snapshot, adds the writes since that snapshot, and renames it over the old one.
 *
 * The writes made during the rewrite are copied from the end of the old file. The first rewrite has no old file, so
 * they wait in the writer's buffer.
 * Source: aof.c of Redis 6.2 (startAppendOnly, backgroundRewriteDoneHandler), for behaviour and messages.
 */
import { type File, HostFileError } from '../host.ts';
import { type Bytes, bytes } from '../core/bytes.ts';
import { Aof } from './aof.ts';
import { fileProblem } from './aofLoader.ts';
import { type AofManifest, EMPTY_MANIFEST } from './aofManifest.ts';
import type { NotePosition } from './snapshotSaver.ts';

const DATA_DIRECTORY = bytes('.');
const COPIED_BYTES_MAX = 1024 * 1024;

export class SingleFileAof extends Aof {
  /** The offset in the old file of the first write that the running rewrite's snapshot lacks. */
  private tailOffset = 0;
  /** The value of `writer.totalBytes` once all writes from before the running rewrite are in the file. */
  private totalBeforeTail = 0;

  /** A manifest that lists the single AOF as an incremental file, which may start with an RDB and end truncated. */
  override get files(): AofManifest {
    const name = this.fileName;
    return this.deps.host.files.exists(name)
      ? { ...EMPTY_MANIFEST, increments: [{ name, sequence: 1 }] }
      : EMPTY_MANIFEST;
  }

  override get directory(): Bytes {
    return DATA_DIRECTORY;
  }

  /** The size of the writes since the rewrite began, which Redis 6.2 and its child hold in memory until it ends. */
  override get rewriteBufferBytes(): number {
    const isRewriting = this.state === 'on' && this.deps.saver.activeKind === 'rewrite';
    return isRewriting ? Math.max(0, this.writer.totalBytes - this.totalBeforeTail) : 0;
  }

  override readManifest(): null {
    return null;
  }

  override upgradeOldFile(): void {}

  override openAtStart(): void {
    this.state = 'on';
    this.writer.open(this.deps.host.files.open(this.fileName, 'append'));
    this.measureFile();
    this.writer.markValid(this.deps.position(), false);
  }

  protected override prepareRewrite(): void {
    this.tailOffset = this.writer.incrementBytes + this.writer.bufferLength;
    this.totalBeforeTail = this.writer.totalBytes + this.writer.bufferLength;
  }

  protected override installBase(path: Bytes, at: NotePosition): void {
    const { host } = this.deps;
    const { writer } = this;
    let file: File | null = null;
    let tailBytes = 0;
    try {
      file = host.files.open(path, 'append');
      tailBytes = this.state === 'on' ? this.copyTail(file) : this.writeBuffer(file);
      file.syncNow();
      host.files.rename(path, this.fileName);
    } catch (failure) {
      file?.close();
      host.log('warning', `Error trying to flush the parent diff to the rewritten AOF: ${fileProblem(failure)}`);
      this.rewriteStats.lastOk = false;
      return;
    }
    this.syncRename();
    if (this.state === 'off') file.close();
    else {
      if (this.state === 'waitRewrite') writer.discard();
      writer.open(file);
      this.measureFile();
    }
    this.rewriteSucceeded(at, tailBytes);
  }

  /**
   * Copies the writes made during the rewrite from the old file, and returns their size. Writes that the old file
   * rejected stay buffered for the new file.
   */
  private copyTail(target: File): number {
    this.writer.flush(true);
    const end = this.writer.incrementBytes;
    if (end < this.tailOffset) throw new HostFileError('io', 'the old file lacks writes from before the rewrite');
    const old = this.deps.host.files.open(this.fileName, 'read');
    try {
      for (let from = this.tailOffset; from < end; from += COPIED_BYTES_MAX)
        target.append(old.read(from, Math.min(COPIED_BYTES_MAX, end - from)));
    } finally {
      old.close();
    }
    return end - this.tailOffset;
  }

  /** Appends the writer's buffer to `target`. Returns the number of bytes written. */
  private writeBuffer(target: File): number {
    const { buffered } = this.writer;
    if (buffered.length > 0) target.append(buffered);
    return buffered.length;
  }

  /** Fsyncs the directory after the rename. A failure is only logged, because the new file is already in place. */
  private syncRename(): void {
    const { host } = this.deps;
    try {
      host.files.syncDirectory(DATA_DIRECTORY);
    } catch (failure) {
      host.log('warning', `Fail to fsync the AOF directory: ${fileProblem(failure)}`);
    }
  }

  private measureFile(): void {
    this.baseBytes = this.writer.incrementSize;
    this.currentBytesBefore = this.baseBytes - this.writer.totalBytes;
  }
}
