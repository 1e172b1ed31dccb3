/**
 * Loads an AOF directory in slices: the base file, then the incremental files, command by command.
 *
 *     file ends inside a command, or between MULTI and EXEC -> with aof-load-truncated, the incomplete part is removed;
 *                                                              otherwise the file is rejected and left unchanged
 *     the same, in a file that is not the last              -> rejected, but still truncated: as in Redis 7.0.15,
 *                                                              the next start loads it, with a gap in the data
 *     any other invalid content                             -> rejected, and its offset is logged
 *
 * A position annotation becomes valid when the unit after it has been run.
 * Source: aof.c of Redis 7.0 (loadAppendOnlyFiles, loadSingleAppendOnlyFile), for order, recovery and messages.
 */
import { type File, type Host, HostFileError } from '../host.ts';
import { type Bytes, bytes, lower } from '../core/bytes.ts';
import { mark } from '../core/marks.ts';
import type { Settings } from '../commands/settings.ts';
import type { Keyspace } from '../keyspace/keyspace.ts';
import { parsePosition } from './aofAnnotations.ts';
import type { AofBugs } from './aof.ts';
import { type AofFile, type AofManifest, filesToLoad, isEmptyManifest } from './aofManifest.ts';
import { AofReader } from './aofReader.ts';
import { AUX_NOTE_ID, AUX_NOTE_POSITION, SIGNATURE_BYTES } from './rdbFormat.ts';
import { RdbError, logRdbError } from './rdbError.ts';
import type { RdbSource } from './rdbInput.ts';
import { type RdbReadOptions, logLoaded, readRdb } from './rdbReader.ts';
import type { NotePosition } from './snapshotSaver.ts';

/** Runs the commands of a file, without checks and without replicating them. */
export interface AofReplay {
  /** Runs a command, or queues it inside MULTI. Returns null on success, or the reason why it cannot run. */
  run(argv: readonly Bytes[]): 'unknown' | 'arity' | null;
  /** Whether the replay is between MULTI and EXEC. */
  readonly inTransaction: boolean;
  /** Whether the last command is a slow script that is still running. */
  readonly isBusy: boolean;
  /** Called at the start of a file (selects database 0), and to discard an unfinished MULTI. */
  begin(): void;
}

export interface AofLoadDependencies {
  readonly host: Host;
  readonly settings: Settings;
  readonly keyspace: Keyspace;
  readonly replay: AofReplay;
  readonly bugs: AofBugs;
  /** The slice size and the cost callback for reading an RDB base file. */
  readonly pace: Pick<RdbReadOptions, 'sliceBytes' | 'spend'>;
  /** Counts the keys of an RDB base. */
  countKeys(loaded: number, expired: number): void;
}

export type AofLoadResult =
  | {
      readonly ok: true;
      /** Whether the manifest names any files. */
      readonly exists: boolean;
      /** The last replication position recorded in the files, or null if they record none. */
      readonly position: NotePosition | null;
      readonly totalBytes: number;
      readonly baseBytes: number;
    }
  /** Loading failed. The reason has been logged. */
  | { readonly ok: false };

const COMMANDS_PER_SLICE = 1024;

/** Loads all AOF files. Each `next()` performs one slice of the work. */
export function* loadAofFiles(
  deps: AofLoadDependencies,
  directory: Bytes,
  manifest: AofManifest,
): Generator<void, AofLoadResult> {
  const loading = new AofLoading(deps, directory);
  const files = filesToLoad(manifest);
  if (isEmptyManifest(manifest)) return { ok: true, exists: false, position: null, totalBytes: 0, baseBytes: 0 };
  let totalBytes = 0;
  let baseBytes = 0;
  for (const file of files) {
    const size = loading.size(file);
    if (size === null) return { ok: false };
    totalBytes += size;
    if (file === manifest.base) baseBytes = size;
  }
  const filled = totalBytes === 0 ? [] : deps.bugs.incrementNotLoaded ? files.slice(0, -1) : files;
  for (const [index, file] of filled.entries()) {
    const isBase = file === manifest.base;
    const startedMicros = deps.host.monotonicMicros();
    const outcome = yield* loading.load(file, isBase, index === files.length - 1);
    if (outcome === 'failed') return { ok: false };
    const seconds = (deps.host.monotonicMicros() - startedMicros) / 1_000_000;
    if (outcome !== 'empty' && deps.settings.version.behaviour.splitsAof) {
      deps.host.log(
        'notice',
        `DB loaded from ${isBase ? 'base' : 'incr'} file ${file.name}: ${seconds.toFixed(3)} seconds`,
      );
    }
  }
  return { ok: true, exists: true, position: loading.position, totalBytes, baseBytes };
}

type FileOutcome = 'loaded' | 'empty' | 'failed';

const badFormat = ({ name }: AofFile): string =>
  `Bad file format reading the append only file ${name}: make a backup of your AOF file, then use ./redis-check-aof ` +
  '--fix <filename.manifest>';

class AofLoading {
  position: NotePosition | null = null;
  private readonly deps: AofLoadDependencies;
  private readonly directory: Bytes;

  constructor(deps: AofLoadDependencies, directory: Bytes) {
    this.deps = deps;
    this.directory = directory;
  }

  size(info: AofFile): number | null {
    try {
      const file = this.open(info, 'read');
      const size = file.size() + (file.ballastBytes?.() ?? 0);
      file.close();
      return size;
    } catch (failure) {
      this.deps.host.log('warning', `Unable to obtain the AOF file ${info.name} length. stat: ${fileProblem(failure)}`);
      return null;
    }
  }

  *load(info: AofFile, isBase: boolean, isLast: boolean): Generator<void, FileOutcome> {
    const { host } = this.deps;
    let file: File;
    try {
      file = this.open(info, 'read');
    } catch (failure) {
      host.log(
        'warning',
        `Fatal error: can't open the append log file ${info.name} for reading: ${fileProblem(failure)}`,
      );
      return 'failed';
    }
    try {
      if (file.size() === 0) return 'empty';
      const source = { size: file.size(), read: (from: number, length: number): Bytes => file.read(from, length) };
      const start = /^(?:REDIS|VALKEY)/.test(source.read(0, SIGNATURE_BYTES))
        ? yield* this.loadPreamble(info, source)
        : 0;
      return start === null ? 'failed' : yield* this.loadCommands(info, source, start, isBase, isLast);
    } catch (failure) {
      host.log('warning', `Unrecoverable error reading the append only file ${info.name}: ${fileProblem(failure)}`);
      return 'failed';
    } finally {
      file.close();
    }
  }

  /** Loads the RDB part of a file. Returns the offset after it, or null if it cannot be read. */
  private *loadPreamble(info: AofFile, source: RdbSource): Generator<void, number | null> {
    const { host, keyspace, settings } = this.deps;
    const isOld = info.name === settings.text('appendfilename');
    host.log('notice', isOld ? 'Reading RDB preamble from AOF file...' : 'Reading RDB base file on AOF loading...');
    try {
      const contents = yield* readRdb(source, keyspace, {
        version: settings.version,
        skipExpiredBeforeMs: null,
        checksum: settings.flag('rdbchecksum'),
        ...this.deps.pace,
      });
      this.deps.countKeys(contents.keys, contents.expired);
      const problem = keyspace.libraries.replaceAll(contents.libraries);
      if (problem !== null) throw new RdbError(`Failed loading functions: ${problem}`, contents.end);
      const id = contents.auxiliary.get(bytes(AUX_NOTE_ID));
      if (id !== undefined) {
        this.position = { id, position: Number(contents.auxiliary.get(bytes(AUX_NOTE_POSITION))) };
      }
      logLoaded(host, contents);
      if (isOld) host.log('notice', 'Reading the remaining AOF tail...');
      return contents.end;
    } catch (failure) {
      if (!(failure instanceof RdbError)) throw failure;
      logRdbError(host, failure);
      host.log(
        'warning',
        isOld
          ? `Error reading the RDB preamble of the AOF file ${info.name}, AOF loading aborted`
          : `Error reading the RDB base file ${info.name}, AOF loading aborted`,
      );
      return null;
    }
  }

  private *loadCommands(
    info: AofFile,
    source: RdbSource,
    start: number,
    isBase: boolean,
    isLast: boolean,
  ): Generator<void, FileOutcome> {
    const { replay, host } = this.deps;
    const reader = new AofReader(source, start);
    replay.begin();
    let validUpTo = start;
    let validBeforeMulti = start;
    let announced: NotePosition | null = null;
    // Only commands count towards a slice, so that annotations do not change where loading yields.
    for (let commands = 0; ;) {
      const item = reader.next();
      if (item.kind === 'annotation') {
        announced = parsePosition(item.text) ?? announced;
        continue;
      }
      if (item.kind === 'bad') return this.refuse(info, item.offset);
      if (item.kind === 'short') return this.truncateFile(info, validUpTo, isLast);
      if (item.kind === 'end') {
        if (replay.inTransaction) {
          host.log('warning', `Revert incomplete MULTI/EXEC transaction in AOF file ${info.name}`);
          mark(host, 'aofTransactionReverted');
          replay.begin();
          return this.truncateFile(info, validBeforeMulti, isLast);
        }
        // A base is always complete, so its position is valid even if it contains no commands.
        if (isBase) this.position = announced ?? this.position;
        return 'loaded';
      }
      const wasInTransaction = replay.inTransaction;
      const problem = replay.run(item.argv);
      while (replay.isBusy) yield;
      if (problem === 'unknown') {
        const reason = `Unknown command '${item.argv[0] as Bytes}' reading the append only file ${info.name}`;
        return this.refuse(info, validUpTo, reason);
      }
      if (problem === 'arity') return this.refuse(info, validUpTo);
      if (!wasInTransaction && replay.inTransaction) validBeforeMulti = validUpTo;
      validUpTo = item.end;
      if (announced !== null && !replay.inTransaction && !isBase && lower(item.argv[0] as Bytes) !== 'select') {
        this.position = announced;
        announced = null;
      }
      commands += 1;
      if (commands % COMMANDS_PER_SLICE === 0) yield;
    }
  }

  /** Logs that a file is invalid. The reason is logged last, where tools that read Redis's log expect it. */
  private refuse(info: AofFile, offset: number, reason: string = badFormat(info)): 'failed' {
    this.deps.host.log('warning', `AOF ${info.name}: the command that cannot be used begins at offset ${offset}`);
    this.deps.host.log('warning', reason);
    return 'failed';
  }

  private truncateFile(info: AofFile, validUpTo: number, isLast: boolean): FileOutcome {
    const { host, settings } = this.deps;
    if (!settings.flag('aof-load-truncated')) {
      mark(host, 'aofTailRefused');
      host.log(
        'warning',
        `Unexpected end of file reading the append only file ${info.name}. You can: 1) Make a backup of ` +
          'your AOF file, then use ./redis-check-aof --fix <filename.manifest>. 2) Alternatively you can set the ' +
          "'aof-load-truncated' configuration option to yes and restart the server.",
      );
      return 'failed';
    }
    this.deps.replay.begin();
    host.log('warning', `!!! Warning: short read while loading the AOF file ${info.name}!!!`);
    host.log('warning', `!!! Truncating the AOF ${info.name} at offset ${validUpTo} !!!`);
    try {
      const file = this.open(info, 'append');
      file.truncate(validUpTo);
      file.close();
    } catch (failure) {
      host.log('warning', `Error truncating the AOF file ${info.name}: ${fileProblem(failure)}`);
      return 'failed';
    }
    host.log('warning', `AOF ${info.name} loaded anyway because aof-load-truncated is enabled`);
    if (isLast) {
      mark(host, 'aofTailCut');
      return 'loaded';
    }
    host.log('warning', 'Fatal error: the truncated file is not the last file');
    return 'failed';
  }

  private open(info: AofFile, mode: 'read' | 'append'): File {
    return this.deps.host.files.open(
      this.directory === '.' ? info.name : bytes(`${this.directory}/${info.name}`),
      mode,
    );
  }
}

/** Returns the strerror text for a `HostFileError`. Any other exception is a bug, and is rethrown. */
export const fileProblem = (failure: unknown): string => {
  if (!(failure instanceof HostFileError)) throw failure;
  switch (failure.code) {
    case 'notFound':
      return 'No such file or directory';
    case 'exists':
      return 'File exists';
    case 'full':
      return 'No space left on device';
    case 'io':
      return 'Input/output error';
    case 'denied':
      return 'Permission denied';
    case 'isDirectory':
      return 'Is a directory';
  }
};
