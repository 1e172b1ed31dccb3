/**
 * Loads files into the keyspace, in slices of `loading-process-events-interval-bytes`. Between slices clients are
 * served: most commands get -LOADING, INFO and a few others work.
 * Source: rdb.c and aof.c of Redis 7.0 (rdbLoad, loadAppendOnlyFiles, startLoading, stopLoading).
 */
import { waitFor } from '../../core/waitFor.ts';
import { type File, type Host, HostFileError } from '../../host.ts';
import type { Bytes } from '../../core/bytes.ts';
import { ms } from '../../core/units.ts';
import type { Settings } from '../../commands/settings.ts';
import type { Keyspace } from '../../keyspace/keyspace.ts';
import type { AofBugs } from '../../persistence/aof.ts';
import { type AofLoadResult, type AofReplay, loadAofFiles } from '../../persistence/aofLoader.ts';
import type { AofManifest } from '../../persistence/aofManifest.ts';
import { RdbError, RdbHeaderError, logRdbError, rdbErrorReason } from '../../persistence/rdbError.ts';
import { type RdbContents, type RdbReadOptions, logLoaded, readRdb } from '../../persistence/rdbReader.ts';
import type { LoadResult } from '../../replication/services.ts';
import type { ServerState } from '../state/serverState.ts';

/**
 * How a file is loaded. `slices` serves clients between slices. `at once`, for DEBUG, finishes before the call returns
 * unless a slow script is replayed.
 */
type LoadPace = 'slices' | 'at once';

/**
 * How loading treats existing data: `flush` removes it first, `merge` overwrites the keys and function libraries that
 * are also in the file, and `keep` treats such duplicates as an error.
 */
export type ExistingDataPolicy = 'flush' | 'merge' | 'keep';

/** Thrown when a function library in the RDB file cannot be added to those already loaded. */
class LibraryRefused extends Error {}

export const IGNORE_PROGRESS = (): void => {};

export class Loader {
  private readonly host: Host;
  private readonly keyspace: Keyspace;
  private extraMs: number;
  private readonly settings: Settings;
  private readonly state: ServerState;
  private readonly bugs: AofBugs;
  /** Called whenever loading pauses between two slices of the file. */
  progress: () => void = IGNORE_PROGRESS;

  constructor(host: Host, keyspace: Keyspace, settings: Settings, state: ServerState, bugs: AofBugs) {
    this.bugs = bugs;
    this.host = host;
    this.keyspace = keyspace;
    this.extraMs = host.extraLoadMs ?? 0;
    this.settings = settings;
    this.state = state;
  }

  /**
   * Loads an RDB file into the dataset. Keys that expired before `skipExpiredBeforeMs` are skipped, unless it is null.
   */
  load(
    path: Bytes,
    skipExpiredBeforeMs: number | null,
    done: (result: LoadResult) => void,
    pace: LoadPace = 'slices',
    before: ExistingDataPolicy = 'flush',
  ): void {
    const { host, keyspace } = this;
    if (before === 'flush') keyspace.flush(-1);
    let file: File;
    let source: { readonly size: number; readonly read: (from: number, length: number) => Bytes };
    try {
      file = host.files.open(path, 'read');
      source = { size: file.size(), read: (from: number, length: number): Bytes => file.read(from, length) };
    } catch (failure) {
      if (!(failure instanceof HostFileError)) throw failure;
      done({ ok: false, reason: failure.message, isDamaged: false });
      return;
    }
    const expired: { readonly database: number; readonly key: Bytes }[] = [];
    const slices = readRdb(source, keyspace, {
      version: this.settings.version,
      skipExpiredBeforeMs,
      merges: before === 'merge',
      checksum: this.settings.flag('rdbchecksum') && !keyspace.skipsChecksums,
      expired: (database, key) => expired.push({ database, key }),
      ...this.pace(),
      ...(before === 'flush' ? {} : { library: (code) => this.addLibrary(code, before === 'merge') }),
    });
    this.run<RdbContents>(
      slices,
      (outcome) => {
        file.close();
        if ('failure' in outcome) {
          const { failure } = outcome;
          if (failure instanceof LibraryRefused) {
            done({ ok: false, reason: failure.message, isDamaged: false });
            return;
          }
          if (!(failure instanceof RdbError) && !(failure instanceof HostFileError)) throw failure;
          if (failure instanceof RdbError) logRdbError(host, failure);
          done({
            ok: false,
            reason: failure instanceof RdbError ? rdbErrorReason(failure) : failure.message,
            isDamaged: failure instanceof RdbError && !(failure instanceof RdbHeaderError),
          });
          return;
        }
        const { keys, auxiliary, libraries } = outcome.result;
        const problem = before === 'flush' ? keyspace.libraries.replaceAll(libraries) : null;
        if (problem !== null) {
          done({ ok: false, reason: `Failed loading functions: ${problem}`, isDamaged: true });
          return;
        }
        this.countKeys(keys, outcome.result.expired);
        logLoaded(host, outcome.result);
        done({ ok: true, auxiliary, expired });
      },
      pace,
    );
  }

  private addLibrary(code: Bytes, replaces: boolean): void {
    const problem = this.keyspace.libraries.add(code, replaces);
    if (problem !== null) throw new LibraryRefused(`Failed loading functions: ${problem}`);
  }

  /** Replaces the dataset with the contents of the AOF. */
  loadAof(
    directory: Bytes,
    manifest: AofManifest,
    replay: AofReplay,
    done: (result: AofLoadResult) => void,
    pace: LoadPace = 'slices',
  ): void {
    const { host, keyspace, settings } = this;
    keyspace.flush(-1);
    const parts = {
      host,
      keyspace,
      settings,
      replay,
      bugs: this.bugs,
      pace: this.pace(),
      countKeys: (loaded: number, expired: number): void => this.countKeys(loaded, expired),
    };
    this.run(
      loadAofFiles(parts, directory, manifest),
      (outcome) => {
        if ('failure' in outcome) throw outcome.failure;
        done(outcome.result);
      },
      pace,
      () => replay.isBusy,
      (result) => (result.ok ? result.totalBytes : 0),
    );
  }

  private pace(): Pick<RdbReadOptions, 'sliceBytes' | 'spend'> {
    const { host, settings } = this;
    // `key-load-delay` slows loading for tests. Negative values mean fractions of a microsecond, and count as 0.
    const delayMicros = Math.max(0, settings.number('key-load-delay'));
    return {
      sliceBytes: settings.number('loading-process-events-interval-bytes'),
      spend: (keys) => {
        host.cost('keyLoaded', keys);
        if (delayMicros > 0) host.block(ms((delayMicros * keys) / 1000));
      },
    };
  }

  private run<Result>(
    slices: Generator<void, Result>,
    done: (outcome: { readonly result: Result } | { readonly failure: unknown }) => void,
    pace: LoadPace,
    isBusy: () => boolean = () => false,
    logBytes: (result: Result) => number = () => 0,
  ): void {
    const { host, state } = this;
    state.loading = true;
    state.loadingStartedMs = host.wallMs();
    const slice = (): void => {
      let next: IteratorResult<void, Result>;
      try {
        next = slices.next();
        if (pace === 'at once') while (next.done !== true && !isBusy()) next = slices.next();
      } catch (failure) {
        state.loading = false;
        done({ failure });
        return;
      }
      if (next.done === true) {
        const result = next.value;
        const waitMs = pace === 'at once' ? 0 : this.beginBallast(logBytes(result)) + this.extraMs;
        this.extraMs = 0;
        waitFor(host, waitMs, this.progress, () => {
          state.loading = false;
          done({ result });
        });
        return;
      }
      this.progress();
      host.setTimer(ms(0), slice);
    };
    slice();
  }

  /**
   * Returns the milliseconds to wait for the ballast (simulated bulk data) that was just loaded instantly. The part of
   * an AOF's `logBytes` that exceeds the dataset is charged as replayed writes.
   */
  private beginBallast(logBytes: number): number {
    const { ballast, ballastBytes } = this.keyspace;
    if (ballast === undefined) return 0;
    return ballast.begin('load', ballastBytes) + ballast.begin('write', Math.max(0, logBytes - ballastBytes));
  }

  /** Enters the loading state for a load done elsewhere. With `isAsync`, the old data is served instead of LOADING. */
  begin(isAsync: boolean): void {
    this.state.loading = true;
    this.state.asyncLoading = isAsync;
    this.state.loadingStartedMs = this.host.wallMs();
  }

  end(): void {
    this.state.loading = false;
    this.state.asyncLoading = false;
  }

  countKeys(loaded: number, expired: number): void {
    this.state.stats.keysLoaded = loaded;
    this.state.stats.keysLoadExpired = expired;
  }
}
