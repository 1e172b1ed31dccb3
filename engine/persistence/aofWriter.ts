/**
 * Writes the AOF's current incremental file. Data is first buffered, then written to the file, then fsynced.
 *
 *     buffer --write (end of a turn)--> written --sync--> synced
 *     always:   each write is fsynced before replies are sent; an error terminates the process
 *     everysec: a background fsync once a second (before Redis 7.4, once per wall-clock second);
 *               while it runs, writes are delayed for up to two seconds
 *     no:       the kernel decides when to write to the disk
 *
 * Invariant: after a failed write, the buffer begins with the first byte that the file does not contain.
 * Source: aof.c of Redis 7.0 (flushAppendOnlyFile), bio.c for errors of background syncs.
 */
import { sizeOf } from '../core/ballast.ts';
import { type File, type Host, HostFileError } from '../host.ts';
import { type Bytes, EMPTY, join } from '../core/bytes.ts';
import { assert } from '../core/errors.ts';
import { mark } from '../core/marks.ts';
import type { LoggedNote } from '../core/notes.ts';
import { replOffset, MS_PER_SECOND } from '../core/units.ts';
import type { Settings } from '../commands/settings.ts';
import { positionAnnotation } from './aofAnnotations.ts';
import type { AofBugs } from './aof.ts';
import { fileProblem } from './aofLoader.ts';
import type { NotePosition } from './snapshotSaver.ts';

/** How many seconds a write waits for a running sync. */
const POSTPONED_SECONDS_MAX = 2;
/** The interval at which a persistent write error is logged again. */
const ERROR_LOG_SECONDS = 30;

export interface AofWriterOptions {
  /** Whether to write replication positions into the file as annotations, for use in instrumentation events. */
  readonly annotates: boolean;
  readonly bugs: AofBugs;
  /** Whether a child is writing to the disk. */
  hasChild(): boolean;
  /** Returns the current replication offset. */
  offset(): number;
}

export class AofWriter {
  /** The size of the open incremental file, excluding partial writes that were truncated. */
  incrementBytes = 0;
  /** Bytes written since the process began. */
  totalBytes = 0;
  delayedSyncs = 0;
  pendingSyncs = 0;
  /** Whether a write or fsync failed with `appendfsync always`. The process is then exiting, and must send no reply. */
  hasFailed = false;
  /** Whether instrumentation events are emitted, which is only while the AOF is valid and has a base. */
  private emitsNotes = false;
  private file: File | null = null;
  private buffer: Bytes[] = [];
  private bufferBytes = 0;
  /** The index in `buffer` of the first unit whose replication position is not known yet, or -1 if there is none. */
  private unsealedAt = -1;
  private bufferedPosition: NotePosition | null = null;
  private writtenPosition: NotePosition | null = null;
  /** The number of writes so far, used to determine which writes a completed fsync covers. */
  private writes = 0;
  private syncedWrites = 0;
  private syncedBytes = 0;
  /** The time of the last fsync. Like `postponedSince`, it is in the unit set by `ticksPerSecond`. */
  private lastSync = 0;
  private postponedSince = 0;
  private lastErrorLogSeconds = 0;
  private writeError: HostFileError | null = null;
  private syncError: string | null = null;
  /** The number of running background fsyncs, including fsyncs of files that are being closed. */
  private runningSyncs = 0;
  /** The replication offset known to be on disk after the last completed fsync. */
  private syncedOffset = 0;
  /** Whether an fsync has completed since `takeSynced` was last called. */
  hasNewlySynced = false;
  /** The resolution of the clock that schedules fsyncs: seconds or milliseconds, depending on the version. */
  private readonly ticksPerSecond: number;
  private readonly host: Host;
  private readonly settings: Settings;
  private readonly options: AofWriterOptions;

  constructor(host: Host, settings: Settings, options: AofWriterOptions) {
    this.host = host;
    this.settings = settings;
    this.options = options;
    this.ticksPerSecond = settings.version.behaviour.syncsByMillisecond ? MS_PER_SECOND : 1;
  }

  get isOpen(): boolean {
    return this.file !== null;
  }

  get bufferLength(): number {
    return this.bufferBytes;
  }

  /** The bytes that are not in the file yet. */
  get buffered(): Bytes {
    return join(this.buffer);
  }

  get isPostponed(): boolean {
    return this.postponedSince !== 0;
  }

  get lastWriteOk(): boolean {
    return this.writeError === null && this.syncError === null;
  }

  get hasWriteError(): boolean {
    return this.writeError !== null;
  }

  /** The replication offset up to which all AOF writes have been fsynced. */
  get offsetOnDisk(): number {
    const isAllSynced =
      this.bufferBytes === 0 &&
      this.syncedBytes === this.incrementBytes &&
      this.runningSyncs === 0 &&
      this.syncError === null;
    return isAllSynced && this.settings.text('appendfsync') !== 'no' ? this.options.offset() : this.syncedOffset;
  }

  /** Why writes are refused at the moment; null if they are not. */
  get problem(): string | null {
    return this.writeError !== null ? fileProblem(this.writeError) : this.syncError;
  }

  /** Switches to another file. The old one is synced and closed in the background. */
  open(file: File): void {
    const old = this.file;
    if (old !== null) {
      this.syncInBackground(old, () => old.close(), false);
      this.lastSync = this.ticks();
    }
    this.file = file;
    this.incrementBytes = file.size();
    this.syncedBytes = this.incrementBytes;
  }

  /** The size of the incremental file, including the size that its placeholder data (ballast) represents. */
  get incrementSize(): number {
    return this.incrementBytes + (this.file?.ballastBytes?.() ?? 0);
  }

  append(text: Bytes): void {
    if (this.unsealedAt < 0) this.unsealedAt = this.buffer.length;
    // Most turns append once, and a one-element list takes less memory than a grown one.
    if (this.buffer.length === 0) this.buffer = [text];
    else this.buffer.push(text);
    this.bufferBytes += text.length;
  }

  /** Records the replication position reached by the units appended since the last call. */
  seal(at: NotePosition): void {
    if (this.unsealedAt < 0) return;
    if (this.options.annotates) {
      const annotation = positionAnnotation(at);
      this.buffer[this.unsealedAt] = (annotation + (this.buffer[this.unsealedAt] as Bytes)) as Bytes;
      this.bufferBytes += annotation.length;
    }
    this.bufferedPosition = at;
    this.unsealedAt = -1;
  }

  /** Whether there are bytes that are not in the file yet. */
  get isWaiting(): boolean {
    return this.bufferBytes > 0;
  }

  /** Writes the buffer, and fsyncs according to `appendfsync`. With `force`, writes even if an fsync is running. */
  flush(force: boolean): void {
    const { file, settings } = this;
    // Return early, because most event loop turns write nothing.
    if (file === null || this.hasFailed || (this.bufferBytes === 0 && this.syncedBytes === this.incrementBytes)) return;
    const policy = settings.text('appendfsync') as string as LoggedNote['policy'];
    if (this.bufferBytes === 0) {
      // The last write may still need its sync, even if nothing was written since.
      if (policy === 'everysec' && this.pendingSyncs === 0) this.syncByPolicy(file, policy, this.ticks());
      return;
    }
    if (policy === 'everysec' && !force && this.pendingSyncs > 0 && this.postpone()) return;
    this.postponedSince = 0;
    // Redis reads its clock before the write, which can block for a long time.
    const now = this.ticks();
    if (!this.write(file, policy)) {
      if (policy === 'always') {
        this.fail("Can't recover from AOF write error when the AOF fsync policy is 'always'. Exiting...");
      }
      return;
    }
    this.syncByPolicy(file, policy, now);
  }

  /** Writes and fsyncs everything synchronously, regardless of `appendfsync`. An fsync error is only logged. */
  finish(): void {
    this.flush(true);
    if (this.file === null || this.hasFailed) return;
    try {
      this.syncWritten(this.file);
    } catch (failure) {
      this.host.log('warning', `Fail to fsync the AOF file: ${fileProblem(failure)}.`);
    }
  }

  /** Closes the file and discards the buffer. */
  close(): void {
    this.file?.close();
    this.file = null;
    this.incrementBytes = 0;
    this.syncedBytes = 0;
    this.syncedOffset = 0;
    this.writtenPosition = null;
    this.discard();
  }

  /** Discards the buffer. */
  discard(): void {
    this.buffer = [];
    this.bufferBytes = 0;
    this.unsealedAt = -1;
    this.bufferedPosition = null;
    this.postponedSince = 0;
  }

  /** Clears the write and fsync errors of the previous AOF. Called when a new AOF starts. */
  forgetErrors(): void {
    this.lastSync = this.ticks();
    if (this.syncError !== null) this.host.log('warning', 'AOF reopen, just ignore the AOF fsync error in bio job');
    if (this.writeError !== null) this.host.log('warning', 'AOF reopen, just ignore the last error.');
    this.clearSyncError();
    this.writeError = null;
  }

  /**
   * Marks the AOF as valid: its base holds everything up to `at`, and the incremental file the rest. `isSynced` means
   * that this data is known to be on disk. It is false at start-up, because a killed process's writes may still be in
   * the kernel's cache.
   */
  markValid(at: NotePosition, isSynced: boolean): void {
    assert(this.file !== null, 'a log is valid only while its increment is open');
    this.emitsNotes = true;
    this.writtenPosition ??= at;
    this.note('written', this.writtenPosition);
    // Earlier fsyncs take effect only now that the AOF is valid.
    this.hasNewlySynced ||= isSynced;
    if (isSynced) this.note('synced', at);
  }

  /** Reports that the AOF ends at `at`, so that later writes would be lost in a crash. */
  markStopped(at: NotePosition): void {
    if (this.emitsNotes) this.note('stopped', at);
    this.emitsNotes = false;
  }

  /** Whether the write must still wait for the running sync. */
  private postpone(): boolean {
    const now = this.ticks();
    if (this.postponedSince === 0) {
      this.postponedSince = now;
      mark(this.host, 'aofWritePostponed');
      return true;
    }
    if (now - this.postponedSince < POSTPONED_SECONDS_MAX * this.ticksPerSecond) return true;
    this.delayedSyncs++;
    mark(this.host, 'aofWriteBlocked');
    this.host.log(
      'notice',
      'Asynchronous AOF fsync is taking too long (disk is busy?). Writing the AOF buffer without waiting ' +
        'for fsync to complete, this may slow down Redis.',
    );
    return false;
  }

  /** Writes the buffer to the file. On failure, returns false and keeps the unwritten bytes in the buffer. */
  private write(file: File, policy: LoggedNote['policy']): boolean {
    const chunk = this.buffer.length === 1 ? (this.buffer[0] as Bytes) : join(this.buffer);
    try {
      file.append(chunk);
    } catch (failure) {
      if (!(failure instanceof HostFileError)) throw failure;
      this.writeFailed(file, chunk, failure);
      return false;
    }
    if (this.writeError !== null) {
      this.host.log('warning', 'AOF write error looks solved, Redis can write again.');
      this.writeError = null;
    }
    this.writes++;
    this.incrementBytes += chunk.length;
    this.totalBytes += sizeOf(chunk, this.host.ballast !== undefined);
    this.buffer = [];
    this.bufferBytes = 0;
    if (this.bufferedPosition !== null) {
      this.writtenPosition = this.bufferedPosition;
      this.note('written', this.bufferedPosition, policy);
    }
    return true;
  }

  /**
   * Handles a failed write by truncating the partial data. If that fails too, drops the written part from the buffer.
   */
  private writeFailed(file: File, chunk: Bytes, failure: HostFileError): void {
    const now = this.unixSeconds();
    const logs = now - this.lastErrorLogSeconds > ERROR_LOG_SECONDS;
    if (logs) this.lastErrorLogSeconds = now;
    const written = file.size() - this.incrementBytes;
    let kept = written;
    if (written === 0) {
      if (logs) this.host.log('warning', `Error writing to the AOF file: ${fileProblem(failure)}`);
    } else {
      if (logs) {
        this.host.log(
          'warning',
          `Short write while writing to the AOF file: (nwritten=${written}, expected=${chunk.length})`,
        );
      }
      try {
        file.truncate(this.incrementBytes);
        kept = 0;
      } catch (error) {
        this.host.log(
          'warning',
          'Could not remove short write from the append-only file.  Redis may refuse to load the ' +
            `AOF the next time it starts.  ftruncate: ${fileProblem(error)}`,
        );
      }
    }
    if (this.writeError === null) {
      mark(this.host, 'aofWriteFailed');
      if (this.writtenPosition !== null) this.note('failed', this.writtenPosition);
    }
    this.writeError = failure;
    const rest = kept === 0 ? chunk : (chunk.slice(kept) as Bytes);
    this.buffer = rest === EMPTY ? [] : [rest];
    this.bufferBytes = rest.length;
    this.unsealedAt = -1;
    this.incrementBytes += kept;
    this.totalBytes += kept;
    assert(file.size() === this.incrementBytes, 'after a failed write the buffer must continue where the file ends');
  }

  private syncByPolicy(file: File, policy: LoggedNote['policy'], now: number): void {
    if (this.isSuspended) return;
    if (policy === 'always') {
      try {
        this.syncWritten(file);
      } catch (failure) {
        this.fail(
          `Can't persist AOF for fsync error when the AOF fsync policy is 'always': ${fileProblem(failure)}. ` +
            'Exiting...',
        );
      }
    } else if (policy === 'everysec' && now - this.lastSync >= this.ticksPerSecond) {
      if (this.pendingSyncs === 0) {
        this.syncedBytes = this.incrementBytes;
        this.pendingSyncs++;
        this.syncInBackground(file, () => {
          this.pendingSyncs--;
        });
      }
      this.lastSync = now;
    }
  }

  private syncWritten(file: File): void {
    if (!this.options.bugs.syncLost) file.syncNow();
    this.syncedBytes = this.incrementBytes;
    this.lastSync = this.ticks();
    this.advanceSyncedOffset(this.options.offset());
    this.noteSynced(this.writes, this.writtenPosition);
  }

  /**
   * Starts a background fsync. If `counts` is set, a failure makes the server reject writes. It is unset when closing
   * an old file, as in Redis (BIO_CLOSE_FILE).
   */
  private syncInBackground(file: File, done: () => void, counts: boolean = true): void {
    const { writes, writtenPosition } = this;
    const offset = this.bufferBytes === 0 ? this.options.offset() : this.syncedOffset;
    if (this.options.bugs.syncLost) {
      done();
      this.noteSynced(writes, writtenPosition);
      return;
    }
    this.runningSyncs++;
    file.sync((error) => {
      this.runningSyncs--;
      done();
      if (error === null) {
        if (this.file !== null) this.advanceSyncedOffset(offset);
        if (counts) this.clearSyncError();
        this.noteSynced(writes, writtenPosition);
      } else if (counts) {
        const text = fileProblem(new HostFileError(error, error));
        if (this.syncError === null) this.host.log('warning', `Fail to fsync the AOF file: ${text}`);
        mark(this.host, 'aofSyncFailed');
        this.syncError = text;
      }
    });
  }

  private advanceSyncedOffset(offset: number): void {
    this.syncedOffset = Math.max(this.syncedOffset, offset);
    this.hasNewlySynced = true;
  }

  takeSynced(): boolean {
    const { hasNewlySynced } = this;
    this.hasNewlySynced = false;
    return hasNewlySynced;
  }

  /** Clears the fsync error, so that writes are accepted again. */
  private clearSyncError(): void {
    if (this.syncError === null) return;
    this.syncError = null;
    mark(this.host, 'aofSyncMended');
  }

  /** Emits the instrumentation event for a completed fsync, which covers the first `writes` writes. */
  private noteSynced(writes: number, at: NotePosition | null): void {
    if (writes <= this.syncedWrites || at === null) return;
    this.syncedWrites = writes;
    this.note('synced', at);
  }

  private fail(message: string): void {
    this.host.log('warning', message);
    mark(this.host, 'aofSyncFatal');
    this.hasFailed = true;
    this.host.exit(1);
  }

  private note(state: LoggedNote['state'], at: NotePosition, known: LoggedNote['policy'] | null = null): void {
    if (!this.emitsNotes) return;
    const policy = known ?? (this.settings.text('appendfsync') as string as LoggedNote['policy']);
    this.host.note({
      kind: 'logged',
      state,
      id: at.id,
      offset: replOffset(at.position),
      policy,
      isSuspended: this.isSuspended,
    });
  }

  /** Whether fsync is suspended by `no-appendfsync-on-rewrite`, because a child is writing to the disk. */
  private get isSuspended(): boolean {
    return this.options.hasChild() && this.settings.flag('no-appendfsync-on-rewrite');
  }

  private ticks(): number {
    return Math.floor(this.host.wallMs() / (MS_PER_SECOND / this.ticksPerSecond));
  }

  private unixSeconds(): number {
    return Math.floor(this.host.wallMs() / 1000);
  }
}
