/** Reads the user's files and the files bundled with the package. */
import { existsSync, mkdirSync, readFileSync, statSync } from 'node:fs';
import { basename, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { encodingOf } from '../../../sim/inputs/importers/textEncoding.ts';
import { type ReadText, UnreadableFileError } from '../../../sim/model/topology/topology.ts';
import { withoutCredentials } from './credentials.ts';

/** The default limit on the size of an input file. */
export const FILE_BYTES_MAX: number = 64 * 1024 * 1024;

/** Whether a path names a deployment file, judging by its extension. */
export const isDeploymentFile = (path: string): boolean => /\.(?:ya?ml|conf)$/i.test(path);

/** Formats a path for display: relative to the current directory, with forward slashes. */
export const shownPath = (path: string): string => pathFrom('.', path);

/** Returns a path relative to `directory`, with forward slashes. */
export const pathFrom = (directory: string, path: string): string => relative(directory, path).split(sep).join('/');

/**
 * Decodes UTF-8 or UTF-16. Keeps a byte-order mark, because redis-server rejects such a file and callers must detect
 * it.
 */
export const decodeText = (bytes: Uint8Array): string =>
  new TextDecoder(encodingOf(bytes), { ignoreBOM: true }).decode(bytes);

/** Reads a text file. Throws a one-line `ScenarioError`, which is an `UnreadableFileError` if the file exists. */
export const readTextFile = (path: string, bytesMax: number = FILE_BYTES_MAX): string => {
  try {
    const stats = statSync(path);
    if (!stats.isFile()) throw new UnreadableFileError(said`${path}: not a file`);
    if (stats.size > bytesMax) throw new UnreadableFileError(said`${path}: larger than ${bytesMax} bytes`);
    return decodeText(readFileSync(path));
  } catch (error) {
    if (error instanceof ScenarioError) throw error;
    if (/^[a-z][\w+.-]+:\/\//i.test(path))
      throw new ScenarioError(said`${withoutCredentials(path)}: expected the path of a file, not a URL`);
    const message = said`${path}: ${reasonOf(error)}`;
    throw isMissing(error) ? new ScenarioError(message) : new UnreadableFileError(message);
  }
};

/**
 * Returns a reader for a scenario's deployment files, which must be in or below `directory`. A plain file name that is
 * not found there is looked up among the bundled examples.
 */
export const readerIn =
  (directory: string | null): ReadText =>
  (file) => {
    if (directory !== null && basename(file) !== file) {
      const inside = relative(directory, resolve(directory, file));
      if (isAbsolute(inside) || inside.split(sep)[0] === '..')
        throw new ScenarioError(said`${file}: a scenario reads only files in its own directory and below it`);
      return readerBeside(directory)(file);
    }
    if (basename(file) !== file) throw new ScenarioError(said`${file}: must be a file name without a directory`);
    const own = directory === null ? null : join(directory, file);
    const ours = join(packageRoot(), 'scenarios', 'seeds', file);
    if (own !== null && !existsSync(own) && !existsSync(ours))
      throw new ScenarioError(said`${own}: no such file or directory`);
    return readTextFile(own !== null && existsSync(own) ? own : ours);
  };

/** The size limit for a file that a deployment file refers to, such as a mounted configuration. */
const REFERRED_BYTES_MAX = 1024 * 1024;

/** Returns a reader for the files that a deployment refers to, resolving paths relative to `directory`. */
export const readerBeside =
  (directory: string): ReadText =>
  (file) =>
    readTextFile(resolve(directory, file), REFERRED_BYTES_MAX);

/**
 * Returns an error's `code`, or ''. Avoids `instanceof Error`, since under Jest Node's errors come from another realm.
 */
export const codeOf = (error: unknown): string =>
  typeof error === 'object' && error !== null && 'code' in error ? String(error.code) : '';

const isMissing = (error: unknown): boolean => ['ENOENT', 'ENOTDIR'].includes(codeOf(error));

/** Returns a readable reason for a failed file operation. */
export const reasonOf = (error: unknown): Sentence => {
  const code = codeOf(error);
  if (code === 'ENOENT') return said`no such file or directory`;
  if (code === 'EACCES' || code === 'EPERM') return said`permission denied`;
  if (code === 'EISDIR') return said`is a directory`;
  if (code === 'ENOSPC') return said`no space left on device`;
  return code === '' ? said`cannot be accessed` : said`cannot be accessed (${code})`;
};

/** A reader that adds each file to `found` when it is first read. */
export const recordingReader = (
  inner: ReadText,
): { readonly read: ReadText; readonly found: readonly { readonly file: string; readonly text: string }[] } => {
  const found: { readonly file: string; readonly text: string }[] = [];
  const read: ReadText = (file) => {
    const text = inner(file);
    if (found.every((one) => one.file !== file)) found.push({ file, text });
    return text;
  };
  return { read, found };
};

export const makeDirectory = (directory: string): void => {
  try {
    mkdirSync(directory, { recursive: true });
  } catch (error) {
    throw new ScenarioError(said`${directory}: not a writable directory (${codeOf(error)})`);
  }
};
