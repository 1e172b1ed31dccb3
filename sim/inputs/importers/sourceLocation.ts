/** Source locations, and the common format of importer messages: `file:line: key: message`. */
import { ScenarioError } from '../../../engine/core/errors.ts';
import type { Phrase } from '../../../engine/core/message.ts';
import { type Sentence, Said, said } from '../../../engine/core/said.ts';

export interface SourceLocation {
  /** The file name. Defaults to the file that is being imported. */
  readonly file?: string;
  readonly line: number;
  readonly key: string;
  /** The script line that generated this text, if a start script wrote the file. Errors then cite the script. */
  readonly writtenBy?: ScriptLine | undefined;
}

/** The source location of a container's command, and a line number in its script. */
export interface ScriptLine {
  readonly at: SourceLocation;
  readonly line: number;
}

/** Returns the script line that wrote a line of a file, or undefined if no script wrote it. */
export type WrittenBy = (text: string) => ScriptLine | undefined;

/** A string with its source location. */
export interface LocatedText extends SourceLocation {
  readonly text: string;
}

export const formatLocation = ({ file, line, key }: SourceLocation, mainFile: string): string =>
  `${file ?? mainFile}:${line}: ${key}`;

export const locatedError = (placed: SourceLocation, mainFile: string, message: Sentence): ScenarioError =>
  placed.writtenBy === undefined
    ? new ScenarioError(asLine(said`${formatLocation(placed, mainFile)}: ${message}`))
    : locatedError(
        placed.writtenBy.at,
        mainFile,
        said`line ${placed.writtenBy.line} of the script: ${placed.key === placed.writtenBy.at.key ? message : said`${placed.key}: ${message}`}`,
      );

/** Returns the error for a file that cannot be combined with `whole`, which already describes a complete deployment. */
export const cannotCombineError = (
  { file }: { readonly file: string },
  whole: { readonly file: string },
): ScenarioError =>
  new ScenarioError(said`${file}:1: file: cannot be combined with ${whole.file}, which describes a whole deployment`);

/** The maximum length of a message, in characters. */
const MESSAGE_MAX = 380;

/** The length below which a value in a message is not shortened. */
const VALUE_MIN = 32;

const withoutControls = (text: string): string => text.replace(/[\u0000-\u001f\u007f]+/g, ' ');

/** Returns the values of a message without control characters, and cut to `length`. Locations are kept whole. */
const shortValues = ({ values }: Phrase, length: number): Phrase['values'] =>
  Object.fromEntries(
    Object.entries(values).map(([name, value]) => {
      if (typeof value === 'number') return [name, value];
      if (value instanceof Said) return [name, new Said(value.code, shortValues(value, length))];
      if (typeof value === 'object') return [name, { ...value, values: shortValues(value, length) }];
      const line = withoutControls(value);
      return [name, line.length <= length || /:\d+: \S+$/.test(line) ? line : `${line.slice(0, length - 1)}…`];
    }),
  );

/**
 * Makes a message fit on one line. Its longest values are shortened, so that its own words remain. If that is not
 * enough, it is truncated, and no longer translated.
 */
export const asLine = (sentence: Sentence): Sentence => {
  const fits = (text: string): boolean => text.length <= MESSAGE_MAX && withoutControls(text) === text;
  if (fits(String(sentence))) return sentence;
  let short = sentence;
  for (let length = MESSAGE_MAX; length >= VALUE_MIN && typeof short !== 'string'; length -= 4) {
    short = new Said(short.code, shortValues(short, length));
    if (fits(String(short))) return short;
  }
  const line = withoutControls(String(short));
  return line.length > MESSAGE_MAX ? `${line.slice(0, MESSAGE_MAX)}…` : line;
};

/**
 * Pads embedded text with empty lines, so that its line numbers match the enclosing file. A block starts on the line
 * after its key.
 */
export const padToLine = (text: string, line: number): string =>
  '\n'.repeat(text.trimEnd().includes('\n') ? line : Math.max(0, line - 1)) + text;

const isAbsolute = (path: string): boolean => /^(?:[A-Za-z]:)?\//.test(path);

/** Returns `path` relative to the directory of `file`. This is the inverse of `resolveFromFile`. */
export const pathFrom = (file: string, path: string): string => {
  if (isAbsolute(path)) return path;
  const directory = file.split('/').slice(0, -1);
  const parts = path.split('/');
  let shared = 0;
  while (shared < directory.length && directory[shared] === parts[shared]) shared++;
  return ['.', ...directory.slice(shared).map(() => '..'), ...parts.slice(shared)].join('/');
};

/** Resolves `path` against the directory of `file`. */
export const resolveFromFile = (file: string, path: string): string => {
  if (isAbsolute(path)) return path;
  const parts: string[] = [];
  for (const [index, part] of [...file.split('/').slice(0, -1), ...path.split('/')].entries()) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..' && parts.at(-1) !== '') parts.pop();
    else if (part !== '.' && (part !== '' || index === 0)) parts.push(part);
  }
  return parts.join('/');
};
