/**
 * Coordinates a server's persistence: loading at start-up, save points, the AOF, restarting the AOF after a full sync,
 * and the final save before exit.
 * Source: server.c of Redis 7.0 (loadDataFromDisk, serverCron, finishShutdown), replication.c (restartAOFAfterSYNC).
 */
import type { Host } from '../../host.ts';
import { type Bytes, bytes } from '../../core/bytes.ts';
import { mark } from '../../core/marks.ts';
import { ms, replOffset, MS_PER_SECOND } from '../../core/units.ts';
import type { Keyspace } from '../../keyspace/keyspace.ts';
import { withAbsoluteExpiry } from '../../persistence/absoluteExpiry.ts';
import { Aof, type AofBugs } from '../../persistence/aof.ts';
import { type AofReplay, fileProblem } from '../../persistence/aofLoader.ts';
import { AUX_NOTE_ID, AUX_NOTE_POSITION } from '../../persistence/rdbFormat.ts';
import { SingleFileAof } from '../../persistence/singleFileAof.ts';
import type { NotePosition } from '../../persistence/snapshotSaver.ts';
import type { StreamUnit } from '../../protocol/streamUnit.ts';
import { type ErrorReply, error } from '../../protocol/reply.ts';
import { NO_ID, REPLICATION_ID_LENGTH } from '../../replication/history.ts';
import type { PrimarySide } from '../../replication/primarySide.ts';
import type { LoadResult } from '../../replication/services.ts';
import type { Config } from '../config/config.ts';
import { productErrors } from '../state/productErrors.ts';
import { type ExistingDataPolicy, IGNORE_PROGRESS, Loader } from './loader.ts';
import { type SavePoint, mayRetry, parseSavePoints, savePointReached } from './savePoints.ts';
import type { ServerState } from '../state/serverState.ts';

export interface PersistenceDependencies {
  readonly host: Host;
  readonly config: Config;
  readonly keyspace: Keyspace;
  readonly state: ServerState;
  readonly primarySide: PrimarySide;
  readonly replay: AofReplay;
  readonly bugs: AofBugs;
  /** Called for each key of the snapshot that was skipped because it had expired. */
  expired(database: number, key: Bytes): void;
  isReplica(): boolean;
  /** Whether EXEC is running the commands of a transaction. */
  isInTransaction(): boolean;
}

/** The number of attempts, one per second, to re-enable the AOF after a full sync. */
const RESTART_TRIES_MAX = 10;
/** The exit status that a shell shows for a process killed by SIGABRT. Used where Redis calls abort(). */
const ABORTED = 134;
const LOG_INTERVAL_MS = 10_000;

export class Persistence {
  readonly aof: Aof;
  /** Whether a BGSAVE has been postponed until no other child process is running. */
  isSaveScheduled = false;
  private readonly deps: PersistenceDependencies;
  private readonly loader: Loader;
  private savePoints: readonly SavePoint[];
  private lastIgnoredErrorMs = 0;
  private restartTries = 0;
  /** The path of the primary's snapshot immediately after it has been loaded, or null at other times. */
  private received: Bytes | null = null;
  /** Whether loading has begun. Before that, a save at exit would replace the snapshot with an empty one. */
  private hasStarted = false;

  constructor(deps: PersistenceDependencies) {
    const { host, config, keyspace, state } = deps;
    this.deps = deps;
    this.loader = new Loader(host, keyspace, config, state, deps.bugs);
    this.aof = new (config.version.behaviour.splitsAof ? Aof : SingleFileAof)({
      host,
      settings: config,
      saver: state.saver,
      annotates: keyspace.keepsDigest,
      bugs: deps.bugs,
      position: () => this.position(),
      offset: () => state.history.logOffset,
    });
    this.savePoints = parseSavePoints(config.text('save'));
    config.onChange('save', () => {
      this.savePoints = parseSavePoints(config.text('save'));
      return null;
    });
    config.onChange('appendonly', () => this.switchAof());
    config.onChange('aof-disable-auto-gc', () => {
      this.aof.removeHistory();
      return null;
    });
  }

  /**
   * Loads the data at start-up. `ready` receives whether the data has a known replication ID and offset, and which
   * database the stream had selected there.
   */
  start(ready: (continues: boolean, database: number) => void): void {
    const { config } = this.deps;
    this.hasStarted = true;
    if (!this.readManifest()) return;
    if (config.flag('appendonly')) this.startFromAof(() => ready(false, 0));
    else {
      this.startFromSnapshot((continues, database) => {
        this.aof.removeHistory();
        ready(continues, database);
      });
    }
  }

  /** Appends an execution unit (a command, transaction or script) to the AOF, if it changed data. */
  propagate(unit: StreamUnit): void {
    const kept = unit.forFile();
    if (kept === null || this.aof.state === 'off') return;
    const { config, keyspace } = this.deps;
    if (config.version.behaviour.replicatesAbsoluteExpiry) this.aof.feed(kept);
    else this.aof.feed(kept.rewritten((argv) => withAbsoluteExpiry(argv, keyspace.nowMs)));
  }

  /** Tags the writes last appended to the AOF with the node's current replication position. */
  seal(): void {
    if (this.aof.state !== 'off') this.aof.writer.seal(this.position());
  }

  /** Whether a fatal error is terminating the process. No further work may be done, and no replies sent. */
  get hasFailed(): boolean {
    return this.aof.writer.hasFailed;
  }

  /** Flushes the AOF before replies are sent. Returns false if the process is exiting and must not send them. */
  endOfTurn(): boolean {
    const {
      aof,
      deps: { host, state },
    } = this;
    if (aof.state !== 'off' && state.aofFlushSleepMicros > 0 && aof.writer.isWaiting)
      host.block(ms(state.aofFlushSleepMicros / 1000));
    if (aof.state !== 'off') aof.writer.flush(false);
    return !this.hasFailed;
  }

  /** Starts the saves and AOF rewrites that are due. Called `hz` times a second, with `isSecond` true once a second. */
  cron(isSecond: boolean): void {
    const { state, host } = this.deps;
    const { saver } = state;
    const { aof } = this;
    if (state.loading) return;
    if (saver.activeKind === null && aof.isRewriteScheduled && !aof.limit.isReached()) aof.rewrite();
    if (saver.activeKind === null) this.saveWhenDue();
    const growth = aof.dueGrowth();
    if (growth !== null && !aof.limit.isReached()) {
      host.log('notice', `Starting automatic rewriting of AOF on ${growth}% growth`);
      aof.rewrite();
    }
    if (aof.state !== 'off' && (aof.writer.isPostponed || (isSecond && aof.writer.hasWriteError)))
      aof.writer.flush(false);
    if (saver.activeKind === null && this.isSaveScheduled && mayRetry(saver.stats, this.unixSeconds())) {
      this.isSaveScheduled = false;
      saver.saveToFile(() => {});
    }
    // A failed full sync leaves the AOF off. Re-enable it if this node has since become a primary.
    if (isSecond && aof.state === 'off' && this.deps.config.flag('appendonly') && !this.deps.isReplica()) {
      this.restartAof();
    }
  }

  /**
   * Returns the MISCONF error with which writes and PING are refused after a disk error, or null if they are allowed.
   */
  denial(): ErrorReply | null {
    const { state, config } = this.deps;
    if (!config.version.behaviour.stopsReplicaOnDiskError && this.deps.isReplica()) return null;
    if (!state.saver.stats.lastOk && this.savePoints.length > 0 && config.flag('stop-writes-on-bgsave-error')) {
      return productErrors(config.version).notSaved;
    }
    const problem = this.aof.state === 'off' ? null : this.aof.writer.problem;
    return problem === null ? null : error(`MISCONF Errors writing to the AOF file: ${problem}`);
  }

  /** Whether a command of our primary may run during disk errors. If not, the process exits. */
  toleratesStream(isPing: boolean): boolean {
    const { host, config } = this.deps;
    if (!config.flag('replica-ignore-disk-write-errors') && !isPing) {
      mark(host, 'replicaEndedByDisk');
      this.abort('Replica was unable to write command to disk.');
      return false;
    }
    if (host.wallMs() > this.lastIgnoredErrorMs + LOG_INTERVAL_MS) {
      this.lastIgnoredErrorMs = host.wallMs();
      host.log('warning', 'Replica is applying a command even though it is unable to write to disk.');
    }
    return true;
  }

  /** Terminates the process immediately, without further work or replies. */
  abort(reason: string): void {
    if (this.hasFailed) return;
    this.deps.host.log('warning', reason);
    this.deps.host.obstacle?.({ kind: 'crashed', reason });
    this.aof.writer.hasFailed = true;
    this.deps.host.exit(ABORTED);
  }

  /** Whether there are save points or an append-only file. */
  get keepsFiles(): boolean {
    return this.savePoints.length > 0 || this.aof.state !== 'off';
  }

  /** Called before our primary's snapshot replaces the data: stops the append-only file and running saves. */
  stopSaving(from: 'a file' | 'the socket'): void {
    const {
      host,
      state: { saver },
    } = this.deps;
    if (this.aof.state !== 'off') this.aof.stop();
    else this.aof.abandonRewrite();
    if (saver.activeKind === 'socket') saver.kill();
    if (saver.activeKind !== 'disk') return;
    if (from === 'a file') {
      host.log(
        'notice',
        'Replica is about to load the RDB file received from the master, but there is a pending RDB child ' +
          `running. Killing process ${saver.child?.pid ?? 0} and removing its temp file to avoid any race`,
      );
    }
    saver.abandon('disk');
  }

  loadFromPrimary(path: Bytes, progress: () => void, done: (result: LoadResult) => void): void {
    this.loader.progress = progress;
    this.loader.load(path, null, (result) => {
      this.loader.progress = IGNORE_PROGRESS;
      this.received = result.ok ? path : null;
      done(result);
      this.received = null;
      if (result.ok) this.synchronised();
    });
  }

  /** Called when the primary's snapshot starts loading from the socket. */
  startLoading(isAsync: boolean): void {
    this.loader.begin(isAsync);
  }

  abortLoading(): void {
    this.loader.end();
  }

  /**
   * Called when a snapshot from the socket has become the dataset, which is not on disk yet. `adopt` sets the
   * replication position.
   */
  finishLoading(loaded: { readonly keys: number; readonly expired: number }, adopt: () => void): void {
    this.loader.end();
    this.loader.countKeys(loaded.keys, loaded.expired);
    this.deps.state.dirty(1);
    adopt();
    this.synchronised();
  }

  /**
   * Called after FLUSHALL. Cancels any running save of the old dataset, and returns whether the empty one was saved.
   */
  saveEmptied(): boolean {
    const { saver } = this.deps.state;
    if (saver.activeKind !== 'rewrite') saver.kill();
    return this.saveIfConfigured();
  }

  /** Saves a snapshot if there are save points. Returns whether it did. */
  saveIfConfigured(): boolean {
    const {
      host,
      state: { saver },
    } = this.deps;
    if (this.savePoints.length === 0) return false;
    try {
      saver.saveNow();
      return true;
    } catch (failure) {
      host.log('warning', `Error saving DB on disk: ${fileProblem(failure)}`);
      return false;
    }
  }

  /** DEBUG RELOAD: saves the data set and loads it again; expired keys are skipped. Returns null, or the error. */
  reload(saves: boolean, before: ExistingDataPolicy): string | null {
    const {
      host,
      config,
      state: { saver },
    } = this.deps;
    try {
      if (saves) saver.saveNow();
    } catch (failure) {
      host.log('warning', `Error saving DB on disk: ${fileProblem(failure)}`);
      return 'ERR';
    }
    let problem: string | null = null;
    const isThere = host.files.exists(config.text('dbfilename'));
    this.loader.load(
      config.text('dbfilename'),
      this.deps.isReplica() ? null : host.wallMs(),
      (result) => {
        problem = result.ok ? null : 'ERR Error trying to load the RDB dump';
        host.log('warning', result.ok ? 'DB reloaded by DEBUG RELOAD' : result.reason);
        // Redis panics if it meets a duplicate key partway through the file.
        if (!result.ok && isThere && before === 'keep' && result.isDamaged) host.exit(1);
      },
      'at once',
      before,
    );
    return problem;
  }

  /** Reads the AOF manifest. If it is damaged, exits the process and returns false. */
  private readManifest(): boolean {
    const { host } = this.deps;
    const problems = this.aof.readManifest();
    for (const line of problems ?? []) host.log('warning', line);
    if (problems !== null) host.exit(1);
    return problems === null;
  }

  /**
   * Handles DEBUG LOADAOF: loads the existing AOF files, even if the AOF is off. If there are none or loading fails,
   * the process exits and `loaded` is not called.
   */
  reloadAof(loaded: () => void): void {
    const { host, replay, state } = this.deps;
    const { aof } = this;
    if (aof.state !== 'off') aof.writer.flush(true);
    if (!this.readManifest()) return;
    aof.removeHistory();
    this.loader.loadAof(
      aof.directory,
      aof.files,
      replay,
      (result) => {
        if (!result.ok || !result.exists) {
          host.log('warning', 'Error trying to load the AOF files, check server logs.');
          host.exit(1);
          return;
        }
        state.saver.stats.dirty = 0;
        host.log('warning', 'Append Only File loaded by DEBUG LOADAOF');
        loaded();
      },
      'at once',
    );
  }

  private synchronised(): void {
    if (this.deps.config.flag('appendonly')) this.restartAof();
  }

  /**
   * Starts the final save of the ballast (simulated bulk data), and returns its duration. `saveBeforeExit` runs after
   * that time, so that a process killed meanwhile leaves no new snapshot.
   */
  beginFinalSave(save: boolean | null): number {
    const { host, keyspace, state } = this.deps;
    if (host.ballast === undefined || !this.savesAtExit(save)) return 0;
    state.saver.abandon('disk');
    return host.ballast.begin('save', keyspace.ballastBytes);
  }

  private savesAtExit(save: boolean | null): boolean {
    return this.hasStarted && !this.deps.state.loading && (save ?? this.savePoints.length > 0);
  }

  /** Saves before exit, and returns whether the process may exit. A null `save` saves only if there are save points. */
  saveBeforeExit(save: boolean | null, isForced: boolean): boolean {
    const { host, state } = this.deps;
    const { saver } = state;
    const { aof } = this;
    const saves = this.savesAtExit(save);
    if (saver.activeKind === 'disk') {
      host.log('warning', 'There is a child saving an .rdb. Killing it!');
      saver.abandon('disk');
    }
    if (aof.state !== 'off') {
      if (saver.activeKind === 'rewrite') {
        if (aof.state === 'waitRewrite') {
          host.log('warning', `Writing initial AOF${isForced ? '. Exit anyway.' : ", can't exit."}`);
          if (!isForced) return false;
        }
        host.log('warning', 'There is a child rewriting the AOF. Killing it!');
        aof.abandonRewrite();
      }
      host.log('notice', 'Calling fsync() on the AOF file.');
      aof.writer.finish();
    }
    if (!saves) return true;
    host.log('notice', 'Saving the final RDB snapshot before exiting.');
    try {
      saver.abandon('rewrite');
      saver.abandon('socket');
      saver.saveNow();
    } catch (failure) {
      host.log('warning', `Error saving DB on disk: ${fileProblem(failure)}`);
      host.log('warning', `Error trying to save the DB${isForced ? '. Exit anyway.' : ", can't exit."}`);
      if (!isForced) return false;
    }
    return true;
  }

  private startFromAof(ready: () => void): void {
    const { host, primarySide, replay, state } = this.deps;
    const { aof } = this;
    const startedMicros = host.monotonicMicros();
    const fails = (failure: unknown): void => {
      host.log('warning', `Can't open or create append-only dir ${aof.directory}: ${fileProblem(failure)}`);
      host.exit(1);
    };
    try {
      aof.upgradeOldFile();
    } catch (failure) {
      fails(failure);
      return;
    }
    this.loader.loadAof(aof.directory, aof.files, replay, (result) => {
      if (!result.ok) {
        host.exit(1);
        return;
      }
      if (result.exists) {
        const seconds = (host.monotonicMicros() - startedMicros) / 1_000_000;
        host.log('notice', `DB loaded from append only file: ${seconds.toFixed(3)} seconds`);
      }
      const { position } = result;
      if (result.exists) primarySide.noteHistory('load', position?.id ?? null, position?.position ?? 0);
      else primarySide.noteHistory('start', null, 0);
      try {
        aof.openAtStart(result.totalBytes, result.baseBytes);
      } catch (failure) {
        fails(failure);
        return;
      }
      state.loading = false;
      ready();
    });
  }

  private startFromSnapshot(ready: (continues: boolean, database: number) => void): void {
    const { host, config, primarySide, state } = this.deps;
    const path = config.text('dbfilename');
    const isReplica = this.deps.isReplica() || config.text('replicaof') !== '';
    if (!host.files.exists(path)) {
      primarySide.noteHistory('start', null, 0);
      ready(false, 0);
      return;
    }
    const startedMicros = host.monotonicMicros();
    this.loader.load(path, isReplica ? null : host.wallMs(), (result) => {
      if (!result.ok) {
        host.log('warning', `Fatal error loading the DB: ${result.reason}. Exiting.`);
        host.exit(1);
        return;
      }
      const seconds = (host.monotonicMicros() - startedMicros) / 1_000_000;
      host.log('notice', `DB loaded from disk: ${seconds.toFixed(3)} seconds`);
      const { auxiliary } = result;
      const continues = this.adoptLoadedHistory(auxiliary, isReplica);
      const noteId = auxiliary.get(bytes(AUX_NOTE_ID)) ?? null;
      primarySide.noteHistory(
        'load',
        noteId ?? (continues ? state.history.secondId : null),
        Number(auxiliary.get(bytes(AUX_NOTE_POSITION)) ?? state.history.offset),
      );
      // Replicas that continue from this snapshot still have the keys that we skipped as expired.
      if (continues && !isReplica) for (const { database, key } of result.expired) this.deps.expired(database, key);
      ready(continues, Number(auxiliary.get(bytes('repl-stream-db')) ?? 0));
    });
  }

  /**
   * Restores the replication ID and offset from a snapshot, so that a partial resync is possible after the restart.
   * Returns whether it did.
   */
  private adoptLoadedHistory(auxiliary: ReadonlyMap<Bytes, Bytes>, isReplica: boolean): boolean {
    if (!isReplica && !this.deps.config.version.behaviour.resumesAfterRestart) return false;
    const id = auxiliary.get(bytes('repl-id'));
    const offsetText = auxiliary.get(bytes('repl-offset'));
    if (
      id === undefined ||
      id.length !== REPLICATION_ID_LENGTH ||
      offsetText === undefined ||
      !/^[0-9]{1,15}$/.test(offsetText)
    )
      return false;
    const { history } = this.deps.state;
    const offset = replOffset(Number(offsetText));
    mark(this.deps.host, 'historyTakenFromSnapshot');
    if (isReplica) {
      history.adopt(id, offset);
      return true;
    }
    history.offset = offset;
    history.secondId = id;
    history.secondOffset = offset + 1;
    history.createBacklog();
    return true;
  }

  /** Starts or stops the AOF after CONFIG SET `appendonly`. Returns null on success, or an error message. */
  private switchAof(): string | null {
    const { aof, deps } = this;
    const wanted = deps.config.flag('appendonly');
    if (wanted === (aof.state !== 'off')) return null;
    if (!wanted) {
      aof.stop();
      return null;
    }
    return aof.start(deps.isInTransaction()) ? null : 'Unable to turn on AOF. Check server logs.';
  }

  /** Makes the snapshot that our primary sent the base of the AOF. No command of the stream may have been applied yet. */
  reuseAsBase(): void {
    const { host, config } = this.deps;
    const path = this.received;
    const isWanted =
      config.version.behaviour.reusesSnapshotAsBase && config.flag('appendonly') && config.flag('aof-use-rdb-preamble');
    if (isWanted && path !== null && this.aof.state === 'off' && host.files.exists(path))
      this.aof.startFrom(path, () => host.note({ kind: 'saved', id: NO_ID, offset: replOffset(0) }));
  }

  private restartAof(): void {
    const { host } = this.deps;
    if (this.aof.state !== 'off') return;
    if (this.aof.start(false)) {
      this.restartTries = 0;
      return;
    }
    this.restartTries++;
    if (this.restartTries === RESTART_TRIES_MAX) {
      host.log(
        'warning',
        "FATAL: this replica instance finished the synchronization with its master, but the AOF can't be " +
          'turned on. Exiting now.',
      );
      host.exit(1);
      return;
    }
    host.log(
      'warning',
      'Failed enabling the AOF after successful master synchronization! Trying it again in one second.',
    );
    host.setTimer(ms(MS_PER_SECOND), () => this.restartAof());
  }

  /** Whether a save or a rewrite is due within `withinMs`, given this many more changes and bytes of the AOF. */
  forksWithin(withinMs: number, changes: number, aofBytes: number): boolean {
    const { stats } = this.deps.state.saver;
    const later = { ...stats, dirty: stats.dirty + changes };
    const atSeconds = this.unixSeconds() + Math.ceil(withinMs / MS_PER_SECOND);
    return (
      this.aof.dueGrowth(aofBytes) !== null ||
      this.savePoints.some((point) => savePointReached(point, later, atSeconds))
    );
  }

  private saveWhenDue(): void {
    const {
      host,
      state: { saver },
    } = this.deps;
    const due = this.savePoints.find((point) => savePointReached(point, saver.stats, this.unixSeconds()));
    if (due === undefined) return;
    host.log('notice', `${due.changes} changes in ${due.seconds} seconds. Saving...`);
    saver.saveToFile(() => {});
  }

  private position(): NotePosition {
    const { history } = this.deps.state;
    return { id: history.id, position: history.position };
  }

  private unixSeconds(): number {
    return Math.floor(this.deps.host.wallMs() / MS_PER_SECOND);
  }
}
