/**
 * Files that the command writes: where it is told to, whole or not at all.
 *
 * Always holds: nobody sees half of a file, and an interrupted command leaves nothing behind: until it is whole, a text
 * is in a file without a name. A link keeps its target, a file its permissions. Devices and pipes are written to as
 * they are.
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
import { worded } from './language.ts';

const CHUNK = 256 * 1024;
const LINKS_MAX = 40;
const RETRY_MS = 5;

interface Place {
  /** Links are followed. */
  readonly path: string;
  /** Null: there is no file yet. */
  readonly mode: number | null;
  /** A device or a pipe. What a shell has opened (`/dev/stdout`) is one too, whatever it leads to. */
  readonly isStream: boolean;
}

const placeOf = (given: string): Place => {
  let path = resolve(given);
  const isOpened = /^\/(?:dev|proc)\//.test(path);
  if (!isOpened) path = linkEnd(path);
  try {
    const stats = statSync(path);
    if (stats.isDirectory()) throw new ScenarioError(said`${given}: is a directory`);
    return { path, mode: stats.mode, isStream: isOpened || !stats.isFile() };
  } catch (error) {
    if (codeOf(error) !== 'ENOENT') throw error;
    return { path, mode: null, isStream: false };
  }
};

/** Where a link leads, also if there is nothing yet. */
const linkEnd = (path: string, links: number = 0): string => {
  try {
    return links === LINKS_MAX ? path : linkEnd(resolve(dirname(path), readlinkSync(path)), links + 1);
  } catch {
    return path;
  }
};

/**
 * Asked before the work begins, so that nobody waits for a file that cannot be written. Throws `ConfigError` that names
 * the flag.
 */
export const checkOutput = (flag: string, path: string | null | undefined): void => {
  if (path === null || path === undefined) return;
  try {
    const place = placeOf(path);
    if (place.mode !== null) accessSync(place.path, constants.W_OK);
    if (!place.isStream) accessSync(dirname(place.path), constants.W_OK);
  } catch (error) {
    throw new ConfigError(
      said`${flag}: ${error instanceof ScenarioError ? error.said : said`${path}: ${reasonOf(error)}`}`,
    );
  }
};

/** The same for a directory that is made if it is not there. */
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

/** A text that grows. Exactly one of `commit` and `abandon` ends it. */
export class FileWriter {
  private readonly given: string;
  private readonly place: Place;
  private readonly descriptor: number;
  private pending: string[] = [];
  private pendingLength = 0;
  /** Why nothing more can be written; `commit` says it, so that the work goes on until then. */
  private problem: unknown = null;

  /** Throws `ScenarioError` if the input is invalid. */
  constructor(path: string) {
    this.given = path;
    try {
      this.place = placeOf(path);
      this.descriptor = this.place.isStream ? openSync(this.place.path, 'a') : openSync(this.temporary, 'wx+', 0o600);
      if (!this.place.isStream) rmSync(this.temporary, { force: true });
    } catch (error) {
      throw this.errorOf(error);
    }
  }

  line(text: string): void {
    this.pending.push(text, '\n');
    this.pendingLength += text.length + 1;
    if (this.pendingLength >= CHUNK) this.flush();
  }

  /** Throws `ScenarioError` if something could not be written. */
  check(): void {
    this.flush();
    if (this.problem !== null) throw this.errorOf(this.problem);
  }

  /** Throws `ScenarioError` if the input is invalid. */
  commit(): void {
    try {
      this.check();
      if (!this.place.isStream) this.name();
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
    return join(dirname(this.place.path), `.${basename(this.place.path)}.${process.pid}.tmp`);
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

  /** Gives the whole text a name, in the place of the file that had it. */
  private name(): void {
    const { path, mode } = this.place;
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

/** A pipe may be full for a while. */
const writeAll = (descriptor: number, bytes: Uint8Array): void => {
  for (let written = 0; written < bytes.length;) {
    try {
      written += writeSync(descriptor, bytes, written);
    } catch (error) {
      // Whoever read it has enough.
      if (codeOf(error) === 'EPIPE') return;
      if (codeOf(error) !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS);
    }
  }
};

/** Writes a whole file at once. Throws `ScenarioError`. */
export const writeTextFile = (path: string, text: string): void => writeTextFiles([{ path, text }]);

/** Writes all of them, or none if one cannot be written. Throws `ScenarioError`. */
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
 * Files that go with a report. The report comes out whether or not they can be written; then a line says what failed.
 */
export class Outputs {
  /** Each once, by its English text. */
  private readonly problems: Map<string, Sentence> = new Map();

  write(path: string, text: () => string): void {
    this.tried(() => writeTextFile(path, text()));
  }

  tried(write: () => void): void {
    try {
      write();
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      this.problems.set(error.message, error.said);
    }
  }

  /** Behind the report. Answers with the exit status. */
  finish(status: number): number {
    for (const problem of this.problems.values())
      process.stderr.write(`faultline: ${worded(said`could not write output: ${problem}`)}\n`);
    return this.problems.size > 0 ? 2 : status;
  }
}
