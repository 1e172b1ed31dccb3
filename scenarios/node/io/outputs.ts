/**
 * Writes the CLI's output files atomically.
 *
 * Invariant: no partial file is ever visible or left behind, because text goes to an unlinked temporary file until it
 * is complete. Symbolic links and file permissions are preserved. Devices and pipes are written directly.
 */
import {
  accessSync,
  chmodSync,
  closeSync,
  constants,
  openSync,
  readSync,
  readlinkSync,
  renameSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import { codeOf, reasonOf } from './files.ts';
import { localize } from './language.ts';

const CHUNK = 256 * 1024;
const LINKS_MAX = 40;
const RETRY_MS = 5;

interface OutputTarget {
  /** The absolute path of the output, with symbolic links resolved. */
  readonly path: string;
  /** The mode of the existing file, or null if there is none yet. */
  readonly mode: number | null;
  /**
   * Whether the output is a device or a pipe. Also true for any path under `/dev` or `/proc`, such as `/dev/stdout`,
   * even if it leads to a regular file.
   */
  readonly isStream: boolean;
}

const outputTargetOf = (given: string): OutputTarget => {
  let path = resolve(given);
  const isOpened = /^\/(?:dev|proc)\//.test(path);
  if (!isOpened) path = resolveLinks(path);
  try {
    const stats = statSync(path);
    if (stats.isDirectory()) throw new ScenarioError(said`${given}: is a directory`);
    return { path, mode: stats.mode, isStream: isOpened || !stats.isFile() };
  } catch (error) {
    if (codeOf(error) !== 'ENOENT') throw error;
    return { path, mode: null, isStream: false };
  }
};

/** Follows symbolic links to the final path, even if no file exists there yet. */
const resolveLinks = (path: string, links: number = 0): string => {
  try {
    return links === LINKS_MAX ? path : resolveLinks(resolve(dirname(path), readlinkSync(path)), links + 1);
  } catch {
    return path;
  }
};

/** Checks that an output file is writable, before the work starts. Throws a `ConfigError` that names the flag. */
export const checkOutput = (flag: string, path: string | null | undefined): void => {
  if (path === null || path === undefined) return;
  try {
    const target = outputTargetOf(path);
    if (target.mode !== null) accessSync(target.path, constants.W_OK);
    if (!target.isStream) accessSync(dirname(target.path), constants.W_OK);
  } catch (error) {
    throw new ConfigError(
      said`${flag}: ${error instanceof ScenarioError ? error.said : said`${path}: ${reasonOf(error)}`}`,
    );
  }
};

/** Checks that an output directory is writable or can be created. Throws a `ConfigError` that names the flag. */
export const checkOutputDirectory = (flag: string, path: string): void => {
  let there = resolve(path);
  while (!isThere(there) && dirname(there) !== there) there = dirname(there);
  try {
    if (!statSync(there).isDirectory()) throw new ScenarioError(said`${path}: not a directory`);
    accessSync(there, constants.W_OK);
  } catch (error) {
    throw new ConfigError(
      said`${flag}: ${error instanceof ScenarioError ? error.said : said`${path}: ${reasonOf(error)}`}`,
    );
  }
};

const isThere = (path: string): boolean => {
  try {
    statSync(path);
    return true;
  } catch {
    return false;
  }
};

/** Writes an output file line by line. Call exactly one of `commit` and `abandon` to finish. */
export class FileWriter {
  private readonly given: string;
  private readonly target: OutputTarget;
  private readonly descriptor: number;
  private pending: string[] = [];
  private pendingLength = 0;
  /** The first write error, or null. It is thrown only by `check` or `commit`, so the command can finish its work. */
  private problem: unknown = null;

  /** Opens the output. Throws `ScenarioError` if it cannot be written. */
  constructor(path: string) {
    this.given = path;
    try {
      this.target = outputTargetOf(path);
      this.descriptor = this.target.isStream ? openSync(this.target.path, 'a') : openSync(this.temporary, 'wx+', 0o600);
      if (!this.target.isStream) rmSync(this.temporary, { force: true });
    } catch (error) {
      throw this.errorOf(error);
    }
  }

  line(text: string): void {
    this.pending.push(text, '\n');
    this.pendingLength += text.length + 1;
    if (this.pendingLength >= CHUNK) this.flush();
  }

  /** Flushes the buffered lines. Throws `ScenarioError` if any write has failed. */
  check(): void {
    this.flush();
    if (this.problem !== null) throw this.errorOf(this.problem);
  }

  /** Completes the file and moves it into place. Throws `ScenarioError` if it could not be written. */
  commit(): void {
    try {
      this.check();
      if (!this.target.isStream) this.moveIntoPlace();
    } catch (error) {
      throw this.errorOf(error);
    } finally {
      closeSync(this.descriptor);
    }
  }

  abandon(): void {
    closeSync(this.descriptor);
  }

  private get temporary(): string {
    return join(dirname(this.target.path), `.${basename(this.target.path)}.${process.pid}.tmp`);
  }

  private errorOf(error: unknown): ScenarioError {
    return error instanceof ScenarioError ? error : new ScenarioError(said`${this.given}: ${reasonOf(error)}`);
  }

  private flush(): void {
    const bytes = Buffer.from(this.pending.join(''), 'utf8');
    this.pending = [];
    this.pendingLength = 0;
    try {
      if (this.problem === null) writeAll(this.descriptor, bytes);
    } catch (error) {
      this.problem = error;
    }
  }

  /** Copies the complete text to a named temporary file, and renames that over the destination. */
  private moveIntoPlace(): void {
    const { path, mode } = this.target;
    const named = openSync(this.temporary, 'wx', 0o666);
    try {
      const chunk = Buffer.alloc(CHUNK);
      for (let at = 0, count = -1; count !== 0; at += count) {
        count = readSync(this.descriptor, chunk, 0, CHUNK, at);
        writeAll(named, chunk.subarray(0, count));
      }
      closeSync(named);
      if (mode !== null) chmodSync(this.temporary, mode);
      renameSync(this.temporary, path);
    } catch (error) {
      rmSync(this.temporary, { force: true });
      throw error;
    }
  }
}

/** Writes all the bytes, retrying while a non-blocking pipe is full. */
const writeAll = (descriptor: number, bytes: Uint8Array): void => {
  for (let written = 0; written < bytes.length;) {
    try {
      written += writeSync(descriptor, bytes, written);
    } catch (error) {
      // The reader has closed the pipe, which is not an error.
      if (codeOf(error) === 'EPIPE') return;
      if (codeOf(error) !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS);
    }
  }
};

/** Writes a whole file at once. Throws `ScenarioError`. */
export const writeTextFile = (path: string, text: string): void => writeTextFiles([{ path, text }]);

/** Writes all the files, or none if one cannot be written. Throws `ScenarioError`. */
export const writeTextFiles = (files: readonly { readonly path: string; readonly text: string }[]): void => {
  const writers = files.map(({ path, text }) => {
    const writer = new FileWriter(path);
    writer.line(text);
    return writer;
  });
  for (const writer of writers) writer.check();
  for (const writer of writers) writer.commit();
};

/**
 * Writes the files that accompany a report. Write errors are collected and printed at the end, so the report still
 * appears.
 */
export class Outputs {
  /** The write errors, deduplicated by their English text. */
  private readonly problems: Map<string, Sentence> = new Map();

  write(path: string, text: () => string): void {
    this.attempt(() => writeTextFile(path, text()));
  }

  attempt(write: () => void): void {
    try {
      write();
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      this.problems.set(error.message, error.said);
    }
  }

  /**
   * Prints any write errors; call it after the report. Returns exit status 2 if there were any, and otherwise `status`.
   */
  finish(status: number): number {
    for (const problem of this.problems.values())
      process.stderr.write(`faultline: ${localize(said`could not write output: ${problem}`)}\n`);
    return this.problems.size > 0 ? 2 : status;
  }
}
