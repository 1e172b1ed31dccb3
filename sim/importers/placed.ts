/** Texts that know their place in a file, and the common form of importers' messages: `file:line: key: message`. */
import { ScenarioError } from '../../engine/core/errors.ts';
import { type Sentence, said } from '../../engine/core/said.ts';

export interface Place {
  /** If missing: the file that is being imported. */
  readonly file?: string;
  readonly line: number;
  readonly key: string;
  /** Present if it is in a file that a start script has written. Errors name the script instead. */
  readonly writtenBy?: ScriptLine | undefined;
}

/** The place of a container's command, and a line of its script. */
export interface ScriptLine {
  readonly at: Place;
  readonly line: number;
}

/** The origin of a line of a file; undefined if no script has written it. */
export type WrittenBy = (text: string) => ScriptLine | undefined;

/** A text with the place it stands at. */
export interface Placed extends Place {
  readonly text: string;
}

export const placeOf = ({ file, line, key }: Place, mainFile: string): string => `${file ?? mainFile}:${line}: ${key}`;

export const placedError = (placed: Place, mainFile: string, message: Sentence): ScenarioError =>
  placed.writtenBy === undefined
    ? new ScenarioError(asLine(said`${placeOf(placed, mainFile)}: ${message}`))
    : placedError(
        placed.writtenBy.at,
        mainFile,
        said`line ${placed.writtenBy.line} of the script: ${placed.key === placed.writtenBy.at.key ? message : said`${placed.key}: ${message}`}`,
      );

/** The error for a file that is not a part of the deployment in `whole`. */
export const doesNotGo = ({ file }: { readonly file: string }, whole: { readonly file: string }): ScenarioError =>
  new ScenarioError(said`${file}:1: file: cannot be combined with ${whole.file}, which describes a whole deployment`);

/** Characters of a message at most. */
const MESSAGE_MAX = 380;

/**
 * Text from a file may be long and contain anything, but a message is one line. One that has to be changed for it stays
 * English.
 */
export const asLine = (sentence: Sentence): Sentence => {
  const text = String(sentence);
  const line = text.replace(/[\u0000-\u001f\u007f]+/g, ' ');
  if (line.length > MESSAGE_MAX) return `${line.slice(0, MESSAGE_MAX)}…`;
  return line === text ? sentence : line;
};

/**
 * The text with empty lines before it, so that its lines have the numbers that they have in the file. A block begins on
 * the line after its key.
 */
export const movedToLine = (text: string, line: number): string =>
  '\n'.repeat(text.trimEnd().includes('\n') ? line : Math.max(0, line - 1)) + text;

const isAbsolute = (path: string): boolean => /^(?:[A-Za-z]:)?\//.test(path);

/** The reverse: the path by which `file` would refer to `path`. */
export const pathFrom = (file: string, path: string): string => {
  if (isAbsolute(path)) return path;
  const directory = file.split('/').slice(0, -1);
  const parts = path.split('/');
  let shared = 0;
  while (shared < directory.length && directory[shared] === parts[shared]) shared++;
  return ['.', ...directory.slice(shared).map(() => '..'), ...parts.slice(shared)].join('/');
};

/** The path of a file that another file refers to, relative to the same directory as that one's. */
export const besideFile = (file: string, path: string): string => {
  if (isAbsolute(path)) return path;
  const parts: string[] = [];
  for (const [index, part] of [...file.split('/').slice(0, -1), ...path.split('/')].entries()) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..' && parts.at(-1) !== '') parts.pop();
    else if (part !== '.' && (part !== '' || index === 0)) parts.push(part);
  }
  return parts.join('/');
};
