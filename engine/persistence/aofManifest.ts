/**
 * The manifest of an append-only directory: which files make up the log, and in which order they are read.
 *
 * The base, if any, is read first, then the incremental files in sequence order. History files have been replaced by a
 * rewrite and await removal.
 *
 * Invariant: a manifest is never modified, each step returns a new one; sequence numbers only grow. In the text the
 * base comes first, then history, then increments, one line each: `file NAME seq N type b|h|i`.
 * Source: aof.c of Redis 7.0 (aofLoadManifestFromFile, getAofManifestAsString), for format, checks and messages.
 */
import { type Bytes, bytes, lower, quote } from '../core/bytes.ts';
import { assert } from '../core/errors.ts';
import { splitArguments } from '../protocol/splitArguments.ts';

export interface AofFile {
  readonly name: Bytes;
  readonly sequence: number;
}

export interface AofManifest {
  readonly base: AofFile | null;
  readonly history: readonly AofFile[];
  readonly increments: readonly AofFile[];
  /** The last sequence numbers used. */
  readonly baseSequence: number;
  readonly incrementSequence: number;
}

export const EMPTY_MANIFEST: AofManifest = {
  base: null,
  history: [],
  increments: [],
  baseSequence: 0,
  incrementSequence: 0,
};

/** Thrown for an invalid manifest. `line` is one-based, or 0 if the error concerns the whole file. */
export class AofManifestError extends Error {
  override readonly name = 'AofManifestError';
  readonly line: number;
  readonly text: string;
  constructor(message: string, line: number, text: string) {
    super(message);
    this.line = line;
    this.text = text;
  }
}

/** Longest line, including its line feed. */
const LINE_LENGTH_MAX = 1024;
const WORDS_MIN = 6;

export const manifestName = (fileName: Bytes): Bytes => bytes(`${fileName}.manifest`);
/** Returns the name of the incremental file that is written while the first rewrite runs. */
export const temporaryIncrementName = (fileName: Bytes): Bytes => bytes(`temp-${fileName}.incr`);

/** Whether there is nothing to load. */
export const isEmptyManifest = (manifest: AofManifest): boolean =>
  manifest.base === null && manifest.increments.length === 0;

/** The files in the order in which they are loaded. */
export const filesToLoad = (manifest: AofManifest): readonly AofFile[] =>
  manifest.base === null ? manifest.increments : [manifest.base, ...manifest.increments];

/** Returns the manifest with a new base file. The old base becomes a history file. */
export const withNewBase = (manifest: AofManifest, fileName: Bytes, isRdb: boolean): AofManifest => {
  const sequence = manifest.baseSequence + 1;
  const name = bytes(`${fileName}.${sequence}.base.${isRdb ? 'rdb' : 'aof'}`);
  const history = manifest.base === null ? manifest.history : [manifest.base, ...manifest.history];
  return { ...manifest, base: { name, sequence }, baseSequence: sequence, history };
};

/** Returns the manifest with a pre-7.0 single AOF as its base, under the same name. */
export const withOldFileAsBase = (manifest: AofManifest, fileName: Bytes): AofManifest => ({
  ...manifest,
  base: { name: fileName, sequence: 1 },
  baseSequence: 1,
});

export const withNewIncrement = (manifest: AofManifest, fileName: Bytes): AofManifest => {
  const sequence = manifest.incrementSequence + 1;
  const name = bytes(`${fileName}.${sequence}.incr.aof`);
  return { ...manifest, increments: [...manifest.increments, { name, sequence }], incrementSequence: sequence };
};

/** Moves all incremental files except the last `kept` to the history, because a new base covers them. */
export const withRewrittenIncrements = (manifest: AofManifest, kept: number): AofManifest => {
  const count = manifest.increments.length - kept;
  assert(count >= 0, 'a rewrite can keep only increments that exist');
  const rewritten = manifest.increments.slice(0, count);
  return { ...manifest, increments: manifest.increments.slice(count), history: [...rewritten, ...manifest.history] };
};

export const withoutHistory = (manifest: AofManifest): AofManifest => ({ ...manifest, history: [] });

export const formatManifest = (manifest: AofManifest): Bytes => {
  const line = (file: AofFile, type: string): string =>
    `file ${quoteName(file.name)} seq ${file.sequence} type ${type}\n`;
  return bytes(
    (manifest.base === null ? '' : line(manifest.base, 'b')) +
      manifest.history.map((file) => line(file, 'h')).join('') +
      manifest.increments.map((file) => line(file, 'i')).join(''),
  );
};

const quoteName = (name: Bytes): string => (/^[!#-[\]-~]+$/.test(name) ? name : quote(name));

/** Reads the text of a manifest. Throws `AofManifestError` with Redis's message. */
export const parseManifest = (text: Bytes): AofManifest => {
  let manifest = EMPTY_MANIFEST;
  let number = 0;
  for (let at = 0; at < text.length;) {
    const piece = nextPiece(text, at);
    at += piece.length;
    number++;
    if (piece.startsWith('#')) continue;
    if (!piece.endsWith('\n') || piece.includes('\0')) {
      throw new AofManifestError('The AOF manifest file contains too long line', 0, '');
    }
    const line = piece.replace(/^[ \t\r\n]+|[ \t\r\n]+$/g, '');
    manifest = withLine(manifest, bytes(line), number);
  }
  if (number === 0) throw new AofManifestError('Found an empty AOF manifest', 0, '');
  return manifest;
};

/** Returns the next line with its line feed, truncated to `LINE_LENGTH_MAX`. */
const nextPiece = (text: Bytes, at: number): string => {
  const end = text.indexOf('\n', at);
  return text.slice(at, Math.min(end < 0 ? text.length : end + 1, at + LINE_LENGTH_MAX));
};

const withLine = (manifest: AofManifest, line: Bytes, number: number): AofManifest => {
  const fail = (message: string): AofManifestError => new AofManifestError(message, number, line);
  const words = splitArguments(line);
  // A line has at least three key-value pairs. Later versions may add more.
  if (words === null || words.length < WORDS_MIN || words.length % 2 !== 0) {
    throw fail('Invalid AOF manifest file format');
  }
  let name: Bytes | null = null;
  let sequence = 0;
  let type = '';
  for (let index = 0; index < words.length; index += 2) {
    const key = lower(words[index] as Bytes) as string;
    const value = words[index + 1] as Bytes;
    if (key === 'file') {
      if (/[/\\]/.test(value)) throw fail("File can't be a path, just a filename");
      name = value;
    } else if (key === 'seq') sequence = Number(/^\s*([+-]?[0-9]{1,15})/.exec(value)?.[1] ?? 0);
    else if (key === 'type') type = value.charAt(0);
  }
  if (name === null || sequence === 0 || type === '') throw fail('Invalid AOF manifest file format');
  const file: AofFile = { name, sequence };
  if (type === 'b') {
    if (manifest.base !== null) throw fail('Found duplicate base file information');
    return { ...manifest, base: file, baseSequence: sequence };
  }
  if (type === 'h') return { ...manifest, history: [...manifest.history, file] };
  if (type !== 'i') throw fail('Unknown AOF file type');
  if (sequence <= manifest.incrementSequence) throw fail('Found a non-monotonic sequence number');
  return { ...manifest, increments: [...manifest.increments, file], incrementSequence: sequence };
};
