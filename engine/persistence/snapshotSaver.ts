/**
 * The server's child process: it writes a snapshot to a file, to replicas, or to the base of an append-only file. As in
 * Redis, there is at most one.
 * Source: rdb.c of Redis 7.0 (rdbSaveBackground, rdbSaveToSlavesSockets, backgroundSaveDoneHandler), for behaviour.
 */
import { type Child, type ChildTarget, type Host, HostFileError } from '../host.ts';
import { type Bytes, EMPTY, bytes, concat } from '../core/bytes.ts';
import { assert } from '../core/errors.ts';
import { mark } from '../core/marks.ts';
import { ms, replOffset } from '../core/units.ts';
import type { Settings } from '../commands/settings.ts';
import type { Keyspace } from '../keyspace/keyspace.ts';
import type { Snapshot } from '../keyspace/snapshot.ts';
import { positionAnnotation, timestampAnnotation } from './aofAnnotations.ts';
import { writeAofBase } from './aofRewrite.ts';
import { type ReplicationInfo, type SnapshotParts, WHOLE_SNAPSHOT } from './rdbFormat.ts';
import { valueFormats } from './rdbValueWriter.ts';
import { type RdbWriteOptions, writeRdb } from './rdbWriter.ts';

/** The destination of a child's snapshot: an RDB file, the replicas' sockets, or the base file of an AOF rewrite. */
export type SaveKind = 'disk' | 'socket' | 'rewrite';

export interface SaveStats {
  /** Changes since the last successful save. */
  dirty: number;
  lastSaveUnixSeconds: number;
  lastAttemptUnixSeconds: number;
  lastOk: boolean;
  lastDurationSeconds: number;
  saves: number;
  forks: number;
}

/** A position in the replication history, as instrumentation events report it. */
export interface NotePosition {
  readonly id: Bytes;
  readonly position: number;
}

/** The position that a snapshot records, taken when it is opened. */
export interface SnapshotPosition extends NotePosition {
  /** The replication ID and offset to store in the file. Null until the first replica has connected. */
  readonly replication: ReplicationInfo | null;
}

/** The child writes to `temporaryPath` and renames the complete file to `path`. */
export interface FileTarget {
  readonly temporaryPath: Bytes;
  readonly path: Bytes;
  readonly skipsDirectorySync?: boolean;
}

interface RunningChild {
  readonly child: Child;
  readonly kind: SaveKind;
  readonly snapshot: Snapshot;
  readonly startedUnixSeconds: number;
  /** The number of unsaved changes when the child started. */
  readonly dirtyBefore: number;
  /** Whether the child was abandoned, so that its exit is not reported. */
  isAbandoned: boolean;
  /** Whether the child was killed deliberately, which does not count as a failure. */
  isKilled: boolean;
}

const USED_MEMORY_BYTES = 1048576;
/** The number of SIGUSR1, with which Redis kills a child that it no longer needs. It appears in the log. */
const KILLED_BY = 10;

export class SnapshotSaver {
  readonly stats: SaveStats;
  private readonly host: Host;
  private readonly keyspace: Keyspace;
  private readonly settings: Settings;
  private readonly position: () => SnapshotPosition;
  private running: RunningChild | null = null;
  /** Whether a child has exited since the last cron run. */
  private hasEnded = false;

  constructor(host: Host, keyspace: Keyspace, settings: Settings, position: () => SnapshotPosition) {
    this.host = host;
    this.keyspace = keyspace;
    this.settings = settings;
    this.position = position;
    this.stats = {
      dirty: 0,
      lastSaveUnixSeconds: this.unixSeconds(),
      lastAttemptUnixSeconds: 0,
      lastOk: true,
      lastDurationSeconds: -1,
      saves: 0,
      forks: 0,
    };
  }

  get activeKind(): SaveKind | null {
    return this.running === null ? null : this.running.kind;
  }

  /** Whether a child for replicas cannot start yet: another child is running, or has exited but was not reaped. */
  get isBusy(): boolean {
    return this.running !== null || this.hasEnded;
  }

  /**
   * Returns whether a child has exited since the last call. Called from cron, the only time that Redis reaps children.
   */
  reap(): boolean {
    const { hasEnded } = this;
    this.hasEnded = false;
    return hasEnded;
  }

  get startedUnixSeconds(): number {
    return this.running === null ? -1 : this.running.startedUnixSeconds;
  }

  /** The number of keys that the child has written, and its total. Both are 0 if there is no child. */
  get progress(): { readonly processed: number; readonly total: number } {
    if (this.running === null) return { processed: 0, total: 0 };
    const { snapshot } = this.running;
    return { processed: snapshot.taken, total: keysOf(snapshot) };
  }

  /** The number of changes since the child started, or 0 if there is no child. */
  get changesSinceFork(): number {
    return this.running === null ? 0 : Math.max(0, this.stats.dirty - this.running.dirtyBefore);
  }

  get child(): Child | null {
    return this.running === null ? null : this.running.child;
  }

  /**
   * Starts a BGSAVE, and calls `done` with whether it succeeded. `signature` overrides the RDB version, for replicas.
   */
  saveToFile(done: (ok: boolean) => void, signature: string = this.settings.version.snapshots.signature): void {
    const target = this.rdbTarget();
    const dirtyBefore = this.stats.dirty;
    this.stats.saves++;
    const at = this.position();
    this.stats.lastAttemptUnixSeconds = this.unixSeconds();
    const startedUnixSeconds = this.unixSeconds();
    this.start(
      'disk',
      { kind: 'file', ...target },
      (snapshot) => writeRdb(snapshot, { ...this.rdbOptions(at, false), signature }),
      (ok, wasKilled) => {
        if (ok || !wasKilled) this.stats.lastOk = ok;
        this.stats.lastDurationSeconds = this.unixSeconds() - startedUnixSeconds;
        if (ok) {
          this.stats.dirty -= dirtyBefore;
          this.stats.lastSaveUnixSeconds = this.unixSeconds();
          this.host.note({ kind: 'saved', id: at.id, offset: replOffset(at.position) });
        } else {
          if (!wasKilled) mark(this.host, 'snapshotFailed');
          this.removeQuietly(target.temporaryPath);
        }
        done(ok);
      },
    );
    this.host.log('notice', `Background saving started by pid ${this.child?.pid ?? 0}`);
  }

  /** Starts a diskless sync. `onChunk` receives the bytes to send to the replicas, in order. */
  saveToSockets(
    parts: SnapshotParts,
    signature: string,
    onChunk: (chunk: Bytes) => void,
    done: (ok: boolean) => void,
  ): void {
    const at = this.position();
    const options = { ...this.rdbOptions(at, false), signature, parts };
    this.start('socket', { kind: 'pipe', onChunk }, (snapshot) => writeRdb(snapshot, options), done);
    this.host.log('notice', `Background RDB transfer started by pid ${this.child?.pid ?? 0}`);
  }

  /**
   * Starts a child that writes the current data as an AOF base file. `done` receives whether the file is complete at
   * `target.path`, and its replication position.
   */
  writeBase(target: FileTarget, done: (ok: boolean, at: NotePosition) => void): void {
    const at = this.position();
    const write = this.baseWriter(at);
    this.start('rewrite', { kind: 'file', ...target }, write, (ok) => {
      if (!ok) this.removeQuietly(target.temporaryPath);
      done(ok, at);
    });
    this.host.log('notice', `Background append only file rewriting started by pid ${this.child?.pid ?? 0}`);
  }

  /** Like `writeBase`, but synchronous. Throws `HostFileError`. */
  writeBaseNow(target: FileTarget): void {
    this.writeNow(target, this.baseWriter(this.position()));
  }

  /** Saves the RDB file synchronously, as SAVE does. Throws `HostFileError`. */
  saveNow(): void {
    const at = this.position();
    this.writeNow(this.rdbTarget(), (snapshot) => writeRdb(snapshot, this.rdbOptions(at, false)));
    this.stats.dirty = 0;
    this.stats.lastSaveUnixSeconds = this.unixSeconds();
    this.stats.lastOk = true;
    this.host.note({ kind: 'saved', id: at.id, offset: replOffset(at.position) });
    this.host.log('notice', 'DB saved on disk');
  }

  /** Blocks the process for the time that saving or forking takes at the simulated dataset size. */
  spend(work: 'save' | 'fork'): void {
    this.host.ballast?.spend(work, this.keyspace.ballastBytes);
  }

  /** Kills the child. Its `done` is called with false once it has exited, and no new child can start before then. */
  kill(): void {
    const { running } = this;
    if (running === null) return;
    running.isKilled = true;
    running.snapshot.close();
    running.child.kill();
  }

  /** Kills the child if it is of this kind, without calling `done`. A new child can start immediately. */
  abandon(kind: SaveKind): void {
    const { running } = this;
    if (running === null || running.kind !== kind) return;
    running.isAbandoned = true;
    running.snapshot.close();
    this.running = null;
    running.child.kill();
  }

  private start(
    kind: SaveKind,
    target: ChildTarget,
    write: (snapshot: Snapshot) => Iterator<Bytes, void>,
    done: (ok: boolean, wasKilled: boolean) => void,
  ): void {
    assert(this.running === null, 'there must be only one child at a time');
    const snapshot = this.keyspace.openSnapshot();
    this.spend('fork');
    const gapMicros = this.keyDelayMicros();
    const holdsConnections = !this.settings.version.behaviour.closesBesideChild;
    const child = this.host.startChild(write(snapshot), { ...target, holdsConnections, gapMicros }, (result) => {
      if (running.isAbandoned) {
        if (target.kind === 'file') this.removeQuietly(target.temporaryPath);
        return;
      }
      snapshot.close();
      this.running = null;
      this.hasEnded = true;
      if (result.ok && kind !== 'socket') assertComplete(snapshot);
      const { title, error } = LOG_TEXTS[kind];
      if (result.ok) this.host.log('notice', `${title} terminated with success`);
      else if (running.isKilled) this.host.log('warning', `${title} terminated by signal ${KILLED_BY}`);
      else if (result.reason.startsWith('terminated by signal')) this.host.log('warning', `${title} ${result.reason}`);
      else this.host.log('warning', `${error}: ${result.reason}`);
      done(result.ok, running.isKilled);
    });
    this.stats.forks++;
    const running: RunningChild = {
      child,
      kind,
      snapshot,
      startedUnixSeconds: this.unixSeconds(),
      dirtyBefore: this.stats.dirty,
      isAbandoned: false,
      isKilled: false,
    };
    this.running = running;
  }

  private writeNow(target: FileTarget, write: (snapshot: Snapshot) => Iterator<Bytes, void>): void {
    const file = this.host.files.open(target.temporaryPath, 'create');
    const snapshot = this.keyspace.stillSnapshot();
    try {
      if (this.keyDelayMicros() > 0) this.host.block(ms((this.keyDelayMicros() * keysOf(snapshot)) / 1000));
      const chunks = write(snapshot);
      for (let next = chunks.next(); next.done !== true; next = chunks.next()) {
        this.host.cost('byte', next.value.length);
        file.append(next.value);
      }
      assertComplete(snapshot);
      file.syncNow();
      this.host.files.rename(target.temporaryPath, target.path);
      if (target.skipsDirectorySync !== true) this.host.files.syncDirectory(directoryOf(target.path));
    } catch (failure) {
      this.removeQuietly(target.temporaryPath);
      throw failure;
    } finally {
      file.close();
    }
  }

  private removeQuietly(path: Bytes): void {
    try {
      if (this.host.files.exists(path)) this.host.files.remove(path);
    } catch (failure) {
      // A file that is left behind does no harm: the next save overwrites it.
      if (!(failure instanceof HostFileError)) throw failure;
    }
  }

  private rdbTarget(): FileTarget {
    // A running child may be using the usual temporary name, so add a suffix in that case.
    return {
      temporaryPath: bytes(`temp-${this.host.pid}${this.running === null ? '' : '-beside'}.rdb`),
      path: this.settings.text('dbfilename'),
      skipsDirectorySync: !this.settings.version.behaviour.syncsSnapshotName,
    };
  }

  private baseWriter(at: SnapshotPosition): (snapshot: Snapshot) => Iterator<Bytes, void> {
    if (this.settings.flag('aof-use-rdb-preamble')) {
      return (snapshot) => writeRdb(snapshot, { ...this.rdbOptions(at, true), replication: null });
    }
    const stamp = this.settings.flag('aof-timestamp-enabled') ? timestampAnnotation(this.unixSeconds()) : EMPTY;
    const head = this.keyspace.keepsDigest ? concat(stamp, positionAnnotation(at)) : stamp;
    return (snapshot) => writeAofBase(snapshot, head, this.settings.version.behaviour.countsEntriesRead);
  }

  private rdbOptions(at: SnapshotPosition, isAofBase: boolean): RdbWriteOptions {
    return {
      signature: this.settings.version.snapshots.signature,
      redisVersion: this.settings.version.compatible,
      createdUnixSeconds: this.unixSeconds(),
      usedMemory: USED_MEMORY_BYTES,
      replication: at.replication,
      checksum: this.settings.flag('rdbchecksum'),
      isAofBase,
      parts: WHOLE_SNAPSHOT,
      compression: this.settings.flag('rdbcompression'),
      ...valueFormats(this.settings.version),
      listMaxListpackSize: this.keyspace.limits.listMaxListpackSize,
      chunkForEachKey: this.keyDelayMicros() > 0 || this.host.ballast !== undefined,
      notePosition: this.keyspace.keepsDigest ? { id: at.id, position: at.position } : null,
    };
  }

  /** Returns `rdb-key-save-delay`, with which tests slow a save. Negative values (fractions of 1 µs) count as 0. */
  private keyDelayMicros(): number {
    return Math.max(0, this.settings.number('rdb-key-save-delay'));
  }

  private unixSeconds(): number {
    return Math.floor(this.host.wallMs() / 1000);
  }
}

/** The log texts for the exit of each kind of child. */
const LOG_TEXTS: Readonly<Record<SaveKind, { readonly title: string; readonly error: string }>> = {
  disk: { title: 'Background saving', error: 'Background saving error' },
  socket: { title: 'Background transfer', error: 'Background transfer error' },
  rewrite: { title: 'Background AOF rewrite', error: 'Background AOF rewrite terminated with error' },
};

const keysOf = ({ sizes }: Snapshot): number => sizes.reduce((sum, { keys }) => sum + keys, 0);

const assertComplete = (snapshot: Snapshot): void => {
  assert(
    snapshot.taken === keysOf(snapshot),
    'a snapshot must contain exactly the keys that existed when it was opened',
  );
};

const directoryOf = (path: Bytes): Bytes => {
  const slash = path.lastIndexOf('/');
  return bytes(slash < 0 ? '.' : path.slice(0, slash));
};
