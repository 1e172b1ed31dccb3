/** The patterns of `--progress`, such as `SET order:*`: a command, and a glob for one of its keys or its channel. */
import { type Bytes, ScenarioError, factOf, globMatch, utf8 } from '../../engine/index.ts';
import { type Said, said } from '../../engine/core/said.ts';
import { type Field, generated } from '../schema/field.ts';
import { readAs } from '../schema/readField.ts';
import { FREE_TEXT, listOf } from '../schema/stored.ts';
import { isHousekeepingCommand, unifiedName } from './appCommands.ts';

export const PATTERNS_MAX = 32;
const LENGTH_MAX = 200;

export interface ProgressPattern {
  /** The lower-case command name. EVALSHA is normalised to `eval`, and PSUBSCRIBE and SSUBSCRIBE to `subscribe`. */
  readonly name: string;
  /** The glob for a key or channel, or null to match the command with any keys or none. */
  readonly glob: Bytes | null;
}

const partsOf = (text: string): readonly string[] =>
  /^\s*([A-Za-z][\w.-]*)(?:\s+(\S+))?\s*$/.exec(text)?.slice(1) ?? [];

export const patternOf = (text: string): ProgressPattern => {
  const [command = '', glob] = partsOf(text);
  const name = unifiedName(command.toLowerCase()).replace(/^[ps]subscribe$/, 'subscribe');
  return { name, glob: glob === undefined ? null : utf8(glob) };
};

/** Returns why the text is not a valid `--progress` pattern, or null if it is valid. */
export const patternProblem = (text: string): Said | null => {
  const { name } = patternOf(text);
  if (name === '' || text.length > LENGTH_MAX || /\p{Cc}/u.test(text))
    return said`expected a command and at most one key pattern, such as 'SET order:*', in at most ${LENGTH_MAX} characters`;
  if (isHousekeepingCommand(name) && name !== 'subscribe')
    return said`client libraries send ${name.toUpperCase()} themselves, so it shows no work; name a command that reads or writes data`;
  return factOf(name).categories.length === 0 ? said`${name.toUpperCase()} is not a Redis command` : null;
};

/** Validates patterns and returns them without duplicates. Throws a `ScenarioError` prefixed with `location`. */
export const checkedPatterns = (texts: readonly string[], location: string): readonly string[] => {
  for (const text of texts) {
    const problem = patternProblem(text);
    if (problem !== null) throw new ScenarioError(said`${location} '${text.slice(0, LENGTH_MAX)}': ${problem}`);
  }
  if (texts.length > PATTERNS_MAX)
    throw new ScenarioError(said`${location}: at most ${PATTERNS_MAX} patterns are allowed`);
  return [...new Set(texts.map((text) => text.trim()))];
};

export const PROGRESS: Field = generated('', (value, path) =>
  checkedPatterns(readAs<string[]>(listOf(FREE_TEXT, PATTERNS_MAX), value, path), path),
);

/**
 * Returns the command's first key that matches the pattern, '' for a match without a key, or undefined for no match.
 */
export const matchedKey = (
  { name, glob }: ProgressPattern,
  command: string,
  keys: readonly Bytes[],
): Bytes | undefined => {
  if (command !== name) return undefined;
  return glob === null ? (keys[0] ?? ('' as Bytes)) : keys.find((key) => globMatch(glob, key));
};

/** Matches the parts of a key to replace with `*`: IDs, random tokens, numbers and characters invalid in a pattern. */
const VARYING =
  /(?:[\da-f-]{8,}|(?<=:)(?:[^:\d]*\d|(?=[^:]{16})(?:[^:A-Z]*[A-Z]){5})[^:]*|\d+|[^\x21-\x7e]|[*?[\]\\'"])+/g;
const SHAPE_LENGTH_MAX = 60;

/** Generalises a command to a `--progress` pattern: `SET order:17` becomes `SET order:*`. */
export const patternLike = (name: string, key: string | undefined): string => {
  if (key === undefined) return name.toUpperCase();
  const shape = key.length > SHAPE_LENGTH_MAX ? `${key.slice(0, SHAPE_LENGTH_MAX)}*` : key;
  return `${name.toUpperCase()} ${shape.replaceAll(VARYING, '*')}`.trim();
};
