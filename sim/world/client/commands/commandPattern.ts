/** Patterns such as `SET order:*`: a command, and a glob for one of its keys or its channel. */
import { type Bytes, type KeySpec, factOf, globMatch, placesOf, utf8 } from '../../../../engine/index.ts';
import { type Said, said } from '../../../../engine/core/said.ts';
import { bytesText } from '../../../base/text/bytesText.ts';
import { unifiedName } from './appCommands.ts';

export const PATTERN_LENGTH_MAX = 200;
/** The maximum number of command names whose key positions are remembered. */
const NAMES_MAX = 1000;

export interface CommandPattern {
  /** The lower-case command name. EVALSHA is normalised to `eval`, and PSUBSCRIBE and SSUBSCRIBE to `subscribe`. */
  readonly name: string;
  /** The glob for a key or channel, or null to match the command with any keys or none. */
  readonly glob: Bytes | null;
}

const partsOf = (text: string): readonly string[] =>
  /^\s*([A-Za-z][\w.-]*)(?:\s+(\S+))?\s*$/.exec(text)?.slice(1) ?? [];

/** Returns the name by which patterns know a command. */
export const patternName = (name: string): string => unifiedName(name).replace(/^[ps]subscribe$/, 'subscribe');

export const patternOf = (text: string): CommandPattern => {
  const [command = '', glob] = partsOf(text);
  return { name: patternName(command.toLowerCase()), glob: glob === undefined ? null : utf8(glob) };
};

/** Returns why the text does not have the form of a pattern, or null if it does. */
export const patternFormProblem = (text: string): Said | null =>
  patternOf(text).name === '' || text.length > PATTERN_LENGTH_MAX || /\p{Cc}/u.test(text)
    ? said`expected a command and at most one key pattern, such as 'SET order:*', in at most ${PATTERN_LENGTH_MAX} characters`
    : null;

/** Finds the keys or channels of commands. */
export class KeyFinder {
  private readonly specs: Map<string, readonly KeySpec[]> = new Map();

  keysOf(argv: readonly Bytes[]): readonly Bytes[] {
    const name = (argv[0] ?? '').toLowerCase();
    if (name === 'publish') return argv.slice(1, 2);
    if (name.endsWith('subscribe')) return argv.slice(1);
    const specs = this.specs.get(name) ?? factOf(name).keySpecs;
    if (this.specs.size < NAMES_MAX) this.specs.set(name, specs);
    const keys: Bytes[] = [];
    for (const spec of specs)
      for (const position of placesOf(spec, argv) ?? [])
        if (position >= 0 && position < argv.length) keys.push(argv[position] as Bytes);
    return keys;
  }
}

/**
 * Returns the command's first key that matches the pattern, '' for a match without a key, or undefined for no match.
 */
export const matchedKey = (
  { name, glob }: CommandPattern,
  command: string,
  keys: readonly Bytes[],
): Bytes | undefined => {
  if (command !== name) return undefined;
  return glob === null ? (keys[0] ?? ('' as Bytes)) : keys.find((key) => globMatch(glob, key));
};

/** Matches the parts of a key to replace with `*`: IDs, random tokens, numbers and characters invalid in a pattern. */
const VARYING =
  /(?:[\da-f-]{8,}|(?<=:)(?:[^:\d]*\d|(?=[^:]{16})(?:[^:A-Z]*[A-Z]){5})[^:]*|\d+|[\s\p{Cc}\p{Cf}\p{Cs}\uFFFD*?[\]\\'"])+/gu;
const SHAPE_LENGTH_MAX = 60;

/** Generalises a command to a pattern: `SET order:17` becomes `SET order:*`. `key` is a byte string, and the pattern is text. */
export const patternLike = (name: string, key: string | undefined): string => {
  if (key === undefined) return name.toUpperCase();
  const start = key.length > SHAPE_LENGTH_MAX ? `${key.slice(0, SHAPE_LENGTH_MAX)}*` : key;
  const shape = bytesText(start, Infinity, () => '*');
  return `${name.toUpperCase()} ${shape.replaceAll(VARYING, '*')}`.trim();
};
