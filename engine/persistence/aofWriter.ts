/**
 * Writes the current increment. Bytes are first in the buffer, then in the file, then synced to the disk.
 *
 *     buffer --write (end of a turn)--> written --sync--> synced
 *     always:   each write is synced before replies are sent; an error ends the process
 *     everysec: a background sync once a second (before Redis 7.4: in each second of the clock); while one runs, writes are delayed for up
 *               to two seconds
 *     no:       the kernel decides when to write to the disk
 *
 * Always holds: after a failed write, the buffer begins with the first byte that the file does not contain.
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
/** A lasting error is logged again after this time. */
const ERROR_LOG_SECONDS = 30;

export interface AofWriterOptions {
  /** Write positions into the file and into notes, for readers of notes. */
  readonly annotates: boolean;
  readonly bugs: AofBugs;
  /** Whether a child is writing to the disk. */
  hasChild(): boolean;
  /** The present offset of the replication stream. */
  offset(): number;
}

export class AofWriter {
  /** Size of the open increment, whole writes only. */
  incrementBytes = 0;
  /** Bytes written since the process began. */
  totalBytes = 0;
  delayedSyncs = 0;
  pendingSyncs = 0;
  /**
   * A write could not be written or synced with `appendfsync always`. The process is exiting, and no reply may be sent.
   */
  hasFailed = false;
  /** Notes are given only while the log is valid, that is, once it has a base. */
  private isNoted = false;
  private file: File | null = null;
  private buffer: Bytes[] = [];
  private bufferBytes = 0;
  /** Index in `buffer` of the first unit whose position is not known yet; -1: none. */
  private unsealedAt = -1;
  private bufferedPosition: NotePosition | null = null;
  private writtenPosition: NotePosition | null = null;
  /** Number of writes so far. It tells which writes a finished sync covers. */
  private writes = 0;
  private syncedWrites = 0;
  private syncedBytes = 0;
  /** In ticks, as is `postponedSince`. */
  private lastSync = 0;
  private postponedSince = 0;
  private lastErrorLogSeconds = 0;
  private writeError: HostFileError | null = null;
  private syncError: string | null = null;
  /** All syncs that run in the background, also those of files that are being closed. */
  private runningSyncs = 0;
  /** What was known to be on the disk when the last sync had ended. */
  private syncedOffset = 0;
  /** A sync has ended since `takeSynced` was last called. */
  hasNewlySynced = false;
  /** Of the clock for syncs. */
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

  /** Everything up to this offset of the replication stream is on the disk, as far as it goes into the file. */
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

  /** `incrementBytes` plus the ballast in the increment. */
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

  /** Sets the position after the units that were appended since the last call. */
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

  /** Writes the buffer, and syncs as `appendfsync` says. `force`: write even if a sync is running. */
  flush(force: boolean): void {
    const { file, settings } = this;
    // Most turns write nothing.
    if (file === null || this.hasFailed || (this.bufferBytes === 0 && this.syncedBytes === this.incrementBytes)) return;
    const policy = settings.text('appendfsync') as string as LoggedNote['policy'];
    if (this.bufferBytes === 0) {
      // The last write may still need its sync, even if nothing was written since.
      if (policy === 'everysec' && this.pendingSyncs === 0) this.syncByPolicy(file, policy, this.ticks());
      return;
    }
    if (policy === 'everysec' && !force && this.pendingSyncs > 0 && this.postpone()) return;
    this.postponedSince = 0;
    // Redis reads its clock before the write, which can block for long.
    const now = this.ticks();
    if (!this.write(file, policy)) {
      if (policy === 'always') {
        this.fail("Can't recover from AOF write error when the AOF fsync policy is 'always'. Exiting...");
      }
      return;
    }
    this.syncByPolicy(file, policy, now);
  }

  /** Writes and syncs everything before it returns, whatever `appendfsync` says. Errors are only logged. */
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

  /** Clears errors of the old log, because a new one begins. */
  forgetErrors(): void {
    this.lastSync = this.ticks();
    if (this.syncError !== null) this.host.log('warning', 'AOF reopen, just ignore the AOF fsync error in bio job');
    if (this.writeError !== null) this.host.log('warning', 'AOF reopen, just ignore the last error.');
    this.clearSyncError();
    this.writeError = null;
  }

  /**
   * From now on the log is valid: its base holds everything up to `at`, and the increment what follows. `isSynced`: all
   * of it is known to be on the disk. That is not so at a start, because the kernel may not have written yet what a
   * killed process left.
   */
  markValid(at: NotePosition, isSynced: boolean): void {
    assert(this.file !== null, 'a log is valid only while its increment is open');
    this.isNoted = true;
    this.writtenPosition ??= at;
    this.note('written', this.writtenPosition);
    // Earlier syncs count only from now on.
    this.hasNewlySynced ||= isSynced;
    if (isSynced) this.note('synced', at);
  }

  /** From now on nothing is logged, so later writes would be lost in a crash. */
  markStopped(at: NotePosition): void {
    if (this.isNoted) this.note('stopped', at);
    this.isNoted = false;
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

  /** Returns false if it failed; the buffer then holds what is missing in the file. */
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

  /** Cuts off a partial write. If that fails too, removes the written part from the buffer instead. */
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
    this.reached(this.options.offset());
    this.noteSynced(this.writes, this.writtenPosition);
  }

  /**
   * `counts`: an error of this sync makes the server refuse writes. That of closing an old file does not, as in Redis
   * (BIO_CLOSE_FILE).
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
        if (this.file !== null) this.reached(offset);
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

  private reached(offset: number): void {
    this.syncedOffset = Math.max(this.syncedOffset, offset);
    this.hasNewlySynced = true;
  }

  takeSynced(): boolean {
    const { hasNewlySynced } = this;
    this.hasNewlySynced = false;
    return hasNewlySynced;
  }

  /** Syncs work again, so writes are accepted again. */
  private clearSyncError(): void {
    if (this.syncError === null) return;
    this.syncError = null;
    mark(this.host, 'aofSyncMended');
  }

  /** A sync has finished; it covers the first `writes` writes. */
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
    if (!this.isNoted) return;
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

  /** `no-appendfsync-on-rewrite`: no syncs while a child writes to the disk. */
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
