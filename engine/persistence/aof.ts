/**
 * A server's append-only file (AOF) directory: its manifest, the open incremental file, and rewrites.
 *
 *     off --start--> waitRewrite --(first base complete)--> on --stop--> off
 *                        |  ^
 *                        '--'  the rewrite failed: another one is scheduled
 *
 * Invariant: the manifest on disk names only files that exist, and its sequence numbers only grow. A rewrite opens a
 * new incremental file at the moment it takes the snapshot for the base, so no write is missed or repeated. Source:
 * aof.c of Redis 7.0 (startAppendOnly, stopAppendOnly, rewriteAppendOnlyFileBackground, backgroundRewriteDoneHandler,
 * aofOpenIfNeededOnServerStart), for behaviour and messages.
 */
import { type File, type Host, HostFileError } from '../host.ts';
import { type Bytes, bytes } from '../core/bytes.ts';
import { assert } from '../core/errors.ts';
import { mark } from '../core/marks.ts';
import type { Settings } from '../commands/settings.ts';
import type { StreamUnit } from '../protocol/streamUnit.ts';
import { timestampAnnotation } from './aofAnnotations.ts';
import { fileProblem } from './aofLoader.ts';
import {
  type AofFile,
  type AofManifest,
  AofManifestError,
  EMPTY_MANIFEST,
  formatManifest,
  isEmptyManifest,
  manifestName,
  parseManifest,
  temporaryIncrementName,
  withNewBase,
  withNewIncrement,
  withOldFileAsBase,
  withRewrittenIncrements,
  withoutHistory,
} from './aofManifest.ts';
import { RewriteLimit } from './aofRewriteLimit.ts';
import { AofWriter } from './aofWriter.ts';
import type { NotePosition, SnapshotSaver } from './snapshotSaver.ts';

export type AofState = 'off' | 'waitRewrite' | 'on';

export interface AofDependencies {
  readonly host: Host;
  readonly settings: Settings;
  readonly saver: SnapshotSaver;
  /** Whether to write replication positions into the AOF as annotations, for use in instrumentation events. */
  readonly annotates: boolean;
  readonly bugs: AofBugs;
  /** Returns this node's current replication position, as instrumentation events report it. */
  position(): NotePosition;
  /** Returns the current replication offset. */
  offset(): number;
}

/** Bugs that can be injected into the AOF implementation, to verify that the invariants detect them. */
export interface AofBugs {
  /** Reports the file as synced without syncing it. */
  readonly syncLost: boolean;
  /** Does not load the last incremental file. */
  readonly incrementNotLoaded: boolean;
}

export const NO_AOF_BUGS: AofBugs = { syncLost: false, incrementNotLoaded: false };

/** The AOF rewrite statistics that INFO shows. */
export interface RewriteStats {
  rewrites: number;
  lastOk: boolean;
  lastSeconds: number;
  startedUnixSeconds: number;
}

/** The maximum number of bytes that are read from a manifest. */
const MANIFEST_BYTES_MAX = 16 * 1024 * 1024;

export class Aof {
  state: AofState = 'off';
  readonly writer: AofWriter;
  readonly limit: RewriteLimit;
  readonly rewriteStats: RewriteStats = { rewrites: 0, lastOk: true, lastSeconds: -1, startedUnixSeconds: -1 };
  isRewriteScheduled = false;
  /** `currentBytes` minus `writer.totalBytes`. `baseBytes` is the AOF's base size at start-up or the last rewrite. */
  currentBytesBefore = 0;
  baseBytes = 0;
  private manifest: AofManifest = EMPTY_MANIFEST;
  private selectedDatabase = -1;
  private lastTimestamp = 0;
  protected readonly deps: AofDependencies;

  constructor(deps: AofDependencies) {
    this.deps = deps;
    this.limit = new RewriteLimit(deps.host);
    this.writer = new AofWriter(deps.host, deps.settings, {
      annotates: deps.annotates,
      bugs: deps.bugs,
      hasChild: () => deps.saver.activeKind !== null,
      offset: () => deps.offset(),
    });
  }

  get files(): AofManifest {
    return this.manifest;
  }

  get directory(): Bytes {
    return this.deps.settings.text('appenddirname');
  }

  /** The replication offset up to which the AOF is on disk, or null if the AOF is off. */
  get offsetOnDisk(): number | null {
    if (this.state === 'off') return null;
    return this.state === 'on' ? this.writer.offsetOnDisk : 0;
  }

  /** Size of all files that would be loaded. */
  get currentBytes(): number {
    return this.currentBytesBefore + this.writer.totalBytes;
  }

  /** The size of the writes buffered in memory for a running rewrite. */
  get rewriteBufferBytes(): number {
    return 0;
  }

  /** Reads the manifest if there is one. Returns null on success, or the log lines of a fatal error. */
  readManifest(): readonly string[] | null {
    const { host } = this.deps;
    const path = this.path(manifestName(this.fileName));
    this.manifest = EMPTY_MANIFEST;
    if (!host.files.exists(path)) return null;
    try {
      const file = host.files.open(path, 'read');
      const text = file.read(0, Math.min(file.size(), MANIFEST_BYTES_MAX));
      file.close();
      this.manifest = parseManifest(text);
      return null;
    } catch (failure) {
      if (!(failure instanceof AofManifestError)) {
        return [`Fatal error: can't open the AOF manifest file ${path} for reading: ${fileProblem(failure)}`];
      }
      const location =
        failure.line === 0 ? [] : [`Reading the manifest file, at line ${failure.line}\n`, `>>> '${failure.text}'\n`];
      return ['\n*** FATAL AOF MANIFEST FILE ERROR ***\n', ...location, `${failure.message}\n`];
    }
  }

  /** Moves the single file of an older Redis into the directory, as the base. Throws `HostFileError`. */
  upgradeOldFile(): void {
    const { host } = this.deps;
    const name = this.fileName;
    if (!host.files.exists(name)) return;
    const { base, increments } = this.manifest;
    const isHalfDone =
      base !== null && increments.length === 0 && base.name === name && !host.files.exists(this.path(name));
    if (!isEmptyManifest(this.manifest) && !isHalfDone) return;
    this.makeDirectory();
    if (!isHalfDone) {
      this.persist(withOldFileAsBase(this.manifest, name));
    }
    host.files.rename(name, this.path(name));
    host.log(
      'notice',
      `Successfully migrated an old-style AOF file (${name}) into the AOF directory (${this.directory}).`,
    );
  }

  /** Opens the last incremental file after loading, and creates a base for a new AOF. Throws `HostFileError`. */
  openAtStart(totalBytes: number, baseBytes: number): void {
    const { host, saver } = this.deps;
    this.state = 'on';
    this.makeDirectory();
    let next = this.manifest;
    if (isEmptyManifest(next)) {
      next = withNewBase(next, this.fileName, this.usesRdb);
      const name = (next.base as AofFile).name;
      saver.writeBaseNow({ temporaryPath: bytes(`temp-rewriteaof-${host.pid}.aof`), path: this.path(name) });
      host.log('notice', `Creating AOF base file ${name} on server start`);
    }
    const isNew = next.increments.length === 0;
    if (isNew) next = withNewIncrement(next, this.fileName);
    const name = (next.increments.at(-1) as AofFile).name;
    const file = host.files.open(this.path(name), 'append');
    if (next !== this.manifest) this.persist(next);
    this.writer.open(file);
    host.log('notice', `${isNew ? 'Creating' : 'Opening'} AOF incr file ${name} on server start`);
    this.currentBytesBefore = totalBytes;
    this.baseBytes = baseBytes;
    this.writer.markValid(this.deps.position(), false);
    this.removeHistory();
  }

  /** Appends an execution unit of the replication stream to the AOF buffer. `seal` sets its position later. */
  feed(unit: StreamUnit): void {
    const { settings, host, saver } = this.deps;
    const gathers = this.state === 'on' || (this.state === 'waitRewrite' && saver.activeKind === 'rewrite');
    if (!gathers) return;
    const { text, database } = unit.encode(this.selectedDatabase);
    this.selectedDatabase = database;
    const now = Math.floor(host.wallMs() / 1000);
    if (settings.flag('aof-timestamp-enabled') && this.lastTimestamp < now) {
      this.lastTimestamp = now;
      this.writer.append(bytes(timestampAnnotation(now) + text));
    } else this.writer.append(text);
  }

  /** Enables the AOF, for CONFIG SET appendonly yes or after a full sync. On failure, logs why and returns false. */
  start(isInTransaction: boolean): boolean {
    const { host, saver } = this.deps;
    assert(this.state === 'off', 'the append-only file must be off before it is switched on');
    this.state = 'waitRewrite';
    if (saver.activeKind !== null && saver.activeKind !== 'rewrite') {
      this.isRewriteScheduled = true;
      host.log(
        'notice',
        'AOF was enabled but there is already another background operation. An AOF background was ' +
          'scheduled to start when possible.',
      );
    } else if (isInTransaction) {
      this.isRewriteScheduled = true;
      host.log(
        'notice',
        'AOF was enabled during a transaction. An AOF background was scheduled to start when possible.',
      );
    } else {
      if (saver.activeKind === 'rewrite') {
        host.log(
          'notice',
          'AOF was enabled but there is already an AOF rewriting in background. Stopping background AOF ' +
            'and starting a rewrite now.',
        );
        this.abandonRewrite();
      }
      if (!this.rewrite()) {
        this.state = 'off';
        host.log(
          'warning',
          "Redis needs to enable the AOF but can't trigger a background AOF rewrite operation. Check the " +
            'above logs for more info about the error.',
        );
        return false;
      }
    }
    this.writer.forgetErrors();
    return true;
  }

  /**
   * Enables the AOF, using an existing snapshot file of the current data as its base. Calls `renamed` once the file has
   * been moved. Returns false on a disk error.
   */
  startFrom(snapshot: Bytes, renamed: () => void): boolean {
    const { host } = this.deps;
    assert(this.state === 'off', 'the append-only file must be off before it is switched on');
    const next = withRewrittenIncrements(
      withNewIncrement(withNewBase(this.manifest, this.fileName, true), this.fileName),
      1,
    );
    const { name } = next.base as AofFile;
    try {
      this.makeDirectory();
      const file = host.files.open(this.path((next.increments.at(-1) as AofFile).name), 'create');
      this.writer.open(file);
      host.files.rename(snapshot, this.path(name));
      renamed();
      this.persist(next);
      this.measure(name);
    } catch (failure) {
      host.log('warning', `Error trying to rename the RDB file ${snapshot} into ${name}: ${fileProblem(failure)}`);
      this.writer.close();
      return false;
    }
    this.state = 'on';
    this.writer.forgetErrors();
    this.writer.markValid(this.deps.position(), true);
    this.removeHistory();
    host.log('notice', `Reused RDB file from primary sync as AOF base file: ${name}`);
    return true;
  }

  /** Disables the AOF, for CONFIG SET appendonly no or before a full sync. */
  stop(): void {
    this.writer.finish();
    this.writer.markStopped(this.deps.position());
    this.writer.close();
    this.selectedDatabase = -1;
    this.state = 'off';
    this.isRewriteScheduled = false;
    this.abandonRewrite();
  }

  /** Starts a background rewrite. Returns false if a child is already running, or after logging a disk error. */
  rewrite(): boolean {
    const { host, saver } = this.deps;
    if (saver.activeKind !== null) return false;
    // The next write may be the first in a new incremental file, so it must start with SELECT.
    this.selectedDatabase = -1;
    this.writer.flush(true);
    try {
      this.prepareRewrite();
    } catch (failure) {
      host.log('warning', `Can't open the append-only file: ${fileProblem(failure)}`);
      this.rewriteStats.lastOk = false;
      return false;
    }
    this.rewriteStats.rewrites++;
    this.isRewriteScheduled = false;
    this.rewriteStats.startedUnixSeconds = Math.floor(host.wallMs() / 1000);
    const path = bytes(`temp-rewriteaof-bg-${host.pid}.aof`);
    saver.writeBase({ temporaryPath: bytes(`temp-rewriteaof-${host.pid}.aof`), path }, (ok, at) =>
      this.rewriteEnded(ok, path, at),
    );
    return true;
  }

  /** Ends a running rewrite whose result is not needed any more. */
  abandonRewrite(): void {
    if (this.deps.saver.activeKind !== 'rewrite') return;
    this.deps.host.log('notice', `Killing running AOF rewrite child: ${this.deps.saver.child?.pid ?? 0}`);
    this.deps.saver.abandon('rewrite');
    this.rewriteStats.startedUnixSeconds = -1;
  }

  /** Returns the AOF's growth in percent if an automatic rewrite is due after `moreBytes`, otherwise null. */
  dueGrowth(moreBytes: number = 0): number | null {
    const { settings, saver } = this.deps;
    const size = this.currentBytes + moreBytes;
    const percentage = settings.number('auto-aof-rewrite-percentage');
    if (
      this.state !== 'on' ||
      saver.activeKind !== null ||
      percentage === 0 ||
      size <= settings.number('auto-aof-rewrite-min-size')
    )
      return null;
    const growth = Math.floor((size * 100) / Math.max(1, this.baseBytes)) - 100;
    return growth >= percentage ? growth : null;
  }

  /** Opens the incremental file for the writes that follow the rewrite's snapshot. Throws `HostFileError`. */
  protected prepareRewrite(): void {
    const { host } = this.deps;
    this.makeDirectory();
    if (this.state === 'off') return;
    let name = temporaryIncrementName(this.fileName);
    let next: AofManifest | null = null;
    if (this.state === 'on') {
      next = withNewIncrement(this.manifest, this.fileName);
      name = (next.increments.at(-1) as AofFile).name;
    }
    const file = host.files.open(this.path(name), 'create');
    if (next !== null) this.persist(next);
    host.log('notice', `Creating AOF incr file ${name} on background rewrite`);
    this.writer.open(file);
  }

  private rewriteEnded(ok: boolean, path: Bytes, at: NotePosition): void {
    const { host } = this.deps;
    if (ok) this.installBase(path, at);
    else {
      mark(host, 'aofRewriteFailed');
      this.rewriteStats.lastOk = false;
      this.limit.failures++;
    }
    if (host.files.exists(path)) this.removeLogged(path);
    if (this.state === 'waitRewrite') {
      // Discard the failed rewrite's temporary incremental file. The next rewrite creates its own.
      this.writer.close();
      this.removeTemporaryIncrement();
      this.isRewriteScheduled = true;
    }
    const now = Math.floor(host.wallMs() / 1000);
    this.rewriteStats.lastSeconds = now - this.rewriteStats.startedUnixSeconds;
    this.rewriteStats.startedUnixSeconds = -1;
  }

  /** Makes a rewritten file the new base, in place of the old files that it covers. */
  protected installBase(path: Bytes, at: NotePosition): void {
    const { host } = this.deps;
    let next = withNewBase(this.manifest, this.fileName, this.usesRdb);
    const { name } = next.base as AofFile;
    try {
      host.files.rename(path, this.path(name));
      host.log('notice', `Successfully renamed the temporary AOF base file ${path} into ${name}`);
      if (this.state === 'waitRewrite') {
        const temporary = temporaryIncrementName(this.fileName);
        next = withNewIncrement(next, this.fileName);
        const increment = (next.increments.at(-1) as AofFile).name;
        host.files.rename(this.path(temporary), this.path(increment));
        host.log('notice', `Successfully renamed the temporary AOF incr file ${temporary} into ${increment}`);
      }
      this.persist(withRewrittenIncrements(next, this.state === 'off' ? 0 : 1));
      if (this.state !== 'off') this.measure(name);
    } catch (failure) {
      host.log(
        'warning',
        `Error trying to rename the temporary AOF base file ${path} into ${name}: ${fileProblem(failure)}`,
      );
      this.rewriteStats.lastOk = false;
      this.limit.failures++;
      return;
    }
    this.removeHistory();
    this.rewriteSucceeded(at, this.writer.incrementBytes);
  }

  /** Records a successful rewrite. `tailBytes` is the size of the writes that arrived during the rewrite. */
  protected rewriteSucceeded(at: NotePosition, tailBytes: number): void {
    const { host } = this.deps;
    this.rewriteStats.lastOk = true;
    this.limit.failures = 0;
    host.log('notice', 'Background AOF rewrite finished successfully');
    if (tailBytes > 0) mark(host, 'aofRewrittenUnderLoad');
    if (this.state === 'waitRewrite') {
      this.state = 'on';
      this.writer.markValid(at, true);
    }
  }

  private measure(baseName: Bytes): void {
    const file = this.deps.host.files.open(this.path(baseName), 'read');
    this.baseBytes = file.size() + (file.ballastBytes?.() ?? 0) + this.writer.incrementSize;
    file.close();
    this.currentBytesBefore = this.baseBytes - this.writer.totalBytes;
  }

  /** Removes the files that a rewrite has replaced, and takes them out of the manifest. */
  removeHistory(): void {
    const { host, settings } = this.deps;
    if (settings.flag('aof-disable-auto-gc') || this.manifest.history.length === 0) return;
    for (const { name } of this.manifest.history) {
      host.log('notice', `Removing the history file ${name} in the background`);
      this.removeLogged(this.path(name));
    }
    try {
      this.persist(withoutHistory(this.manifest));
    } catch (failure) {
      // The failure is harmless: the next removal writes the manifest again.
      host.log('warning', `Fail to persist the AOF manifest: ${fileProblem(failure)}`);
    }
  }

  private removeTemporaryIncrement(): void {
    const name = temporaryIncrementName(this.fileName);
    if (!this.deps.host.files.exists(this.path(name))) return;
    this.deps.host.log('notice', `Removing the temp incr aof file ${name} in the background`);
    this.removeLogged(this.path(name));
  }

  private removeLogged(path: Bytes): void {
    try {
      this.deps.host.files.remove(path);
    } catch (failure) {
      if (failure instanceof HostFileError && failure.code === 'notFound') return;
      this.deps.host.log('warning', `Error removing ${path}: ${fileProblem(failure)}`);
    }
  }

  /** Atomically replaces the manifest on disk. If it throws `HostFileError`, the old manifest is still valid. */
  private persist(next: AofManifest): void {
    const { host } = this.deps;
    assert(
      next.baseSequence >= this.manifest.baseSequence && next.incrementSequence >= this.manifest.incrementSequence,
      'sequence numbers of a manifest must not decrease',
    );
    const name = manifestName(this.fileName);
    const temporary = this.path(bytes(`temp-${name}`));
    let file: File | null = null;
    try {
      file = host.files.open(temporary, 'create');
      file.append(formatManifest(next));
      file.syncNow();
    } finally {
      file?.close();
    }
    host.files.rename(temporary, this.path(name));
    host.files.syncDirectory(this.directory);
    this.manifest = next;
  }

  private makeDirectory(): void {
    if (!this.deps.host.files.exists(this.directory)) this.deps.host.files.makeDirectory(this.directory);
  }

  private get usesRdb(): boolean {
    return this.deps.settings.flag('aof-use-rdb-preamble');
  }

  protected get fileName(): Bytes {
    return this.deps.settings.text('appendfilename');
  }

  private path(name: Bytes): Bytes {
    return bytes(`${this.directory}/${name}`);
  }
}
