/**
 * Reads `commandMetadata.ts`: categories, tips and key specifications of a command. From the key specifications it finds
 * the keys in a request and what the command does to them. Source: getKeysUsingKeySpecs in db.c of Redis 7.0, for
 * behaviour.
 */
import { type Bytes, lower } from '../../core/bytes.ts';
import type { FlaggedKey } from '../../commands/actingUser.ts';
import { isKeyword } from '../../commands/arguments.ts';
import { comparisonKeyword } from '../../commands/strings/valueConditions.ts';
import { COMMAND_METADATA } from './commandMetadata.ts';
import { keysOf } from './commandKeys.ts';
import { laterMetadataLineOf } from './laterCommands.ts';
import type { Command } from './commandTable.ts';

/**
 * One of the two steps of a key specification: where to begin the search, or how to find the keys from there. Holds the
 * kind (`index`, `keyword`, `range`, `keynum` or `unknown`) and its numeric parameters.
 */
export interface SpecStep {
  readonly type: string;
  readonly values: readonly (readonly [name: string, value: number | string])[];
}

export interface KeySpec {
  readonly flags: readonly string[];
  readonly begin: SpecStep;
  readonly find: SpecStep;
}

export interface CommandMetadata {
  readonly categories: readonly string[];
  readonly tips: readonly string[];
  readonly keySpecs: readonly KeySpec[];
}

const NO_METADATA: CommandMetadata = Object.freeze({ categories: [], tips: [], keySpecs: [] });

const STEP_PARAMETERS: Readonly<Record<string, readonly string[]>> = {
  index: ['index'],
  keyword: ['keyword', 'startfrom'],
  range: ['lastkey', 'keystep', 'limit'],
  keynum: ['keynumidx', 'firstkey', 'keystep'],
  unknown: [],
};

const readWords = (text: string): readonly string[] => text.split(' ').filter((word) => word !== '');

const readStep = (text: string): SpecStep => {
  const [type = '', ...words] = readWords(text);
  const names = STEP_PARAMETERS[type] ?? [];
  return {
    type,
    values: names.map((name, index) => [name, name === 'keyword' ? (words[index] as string) : Number(words[index])]),
  };
};

const readSpec = (text: string): KeySpec => {
  const [flags = '', begin = '', find = ''] = text.split(' > ');
  return { flags: readWords(flags), begin: readStep(begin), find: readStep(find) };
};

const readLine = (line: string): CommandMetadata => {
  const [, categories = '', tips = '', specs = ''] = line.split(';');
  return {
    categories: readWords(categories),
    tips: readWords(tips),
    keySpecs: specs.trim() === '' ? [] : specs.split('|').map((spec) => readSpec(spec.trim())),
  };
};

/** Looks up a command's metadata by binary search. The result is empty for a command that no Redis version has. */
export const factOf = (name: string): CommandMetadata => {
  let low = 0;
  let high = COMMAND_METADATA.length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (nameOf(middle) < name) low = middle + 1;
    else high = middle;
  }
  return low < COMMAND_METADATA.length && nameOf(low) === name
    ? readLine(COMMAND_METADATA[low] as string)
    : laterMetadata(name);
};

const laterMetadata = (name: string): CommandMetadata => {
  const line = laterMetadataLineOf(name);
  return line === undefined ? NO_METADATA : readLine(line);
};

const nameOf = (position: number): string => {
  const line = COMMAND_METADATA[position] as string;
  return line.slice(0, line.indexOf(';'));
};

/**
 * Returns a request's keys with their access flags. Falls back to `keysOf` if the key specifications are incomplete.
 */
export const keysAndFlags = (command: Command, argv: readonly Bytes[]): readonly FlaggedKey[] => {
  const { keySpecs } = (command.fact ??= factOf(command.name));
  const flagsOf = (spec: KeySpec | undefined): readonly string[] =>
    spec === undefined ? [] : shownFlags(command, spec, argv);
  const byRow = (): readonly FlaggedKey[] =>
    keysOf(command, argv).map((key, index) => ({ key, flags: flagsOf(index === 0 ? keySpecs[0] : keySpecs.at(-1)) }));
  if (keySpecs.some(({ flags, begin }) => begin.type === 'unknown' || flags.includes('incomplete'))) return byRow();
  const found: FlaggedKey[] = [];
  for (const spec of keySpecs) {
    const positions = placesOf(spec, argv);
    // An invalid request has no keys, unless the command finds its keys itself.
    if (positions === null) return command.movableKeys === undefined ? [] : byRow();
    for (const position of positions) found.push({ key: argv[position] as Bytes, flags: flagsOf(spec) });
  }
  return found;
};

/** Returns a key's access flags, without `variable_flags` and `incomplete`. Some commands' flags depend on `argv`. */
const shownFlags = ({ name }: Command, { flags }: KeySpec, argv: readonly Bytes[]): readonly string[] => {
  if (flags.includes('variable_flags')) {
    if (name === 'set') {
      if (argv.slice(3).some((word) => isKeyword(word, 'get'))) return ['RW', 'access', 'update'];
      return argv.slice(3).some((word) => comparisonKeyword(word) !== undefined) ? ['RW', 'update'] : ['OW', 'update'];
    }
    if (name === 'delex') return [comparisonKeyword(argv[2]) === undefined ? 'RM' : 'RW', 'delete'];
    if (name === 'bitfield') return isOnlyReading(argv) ? ['RO', 'access'] : ['RW', 'access', 'update'];
  }
  return flags.filter((flag) => flag !== 'variable_flags' && flag !== 'incomplete');
};

/** Returns whether a BITFIELD request only reads. An invalid request counts as a write. */
const isOnlyReading = (argv: readonly Bytes[]): boolean => {
  for (let at = 2; at < argv.length;) {
    const behind = argv.length - at - 1;
    if (isKeyword(argv[at], 'get') && behind >= 2) at += 3;
    else if (isKeyword(argv[at], 'overflow') && behind >= 1) at += 2;
    else return false;
  }
  return true;
};

const stepParameter = (step: SpecStep, name: string): number =>
  Number(step.values.find(([one]) => one === name)?.[1] ?? 0);

/** Returns the indices in `argv` of the keys that a key specification selects, or null if the request is invalid. */
export const placesOf = ({ begin, find }: KeySpec, argv: readonly Bytes[]): readonly number[] | null => {
  const first = beginning(begin, argv);
  if (first === null) return [];
  const step = stepParameter(find, 'keystep');
  const [from, last] = find.type === 'range' ? [first, lastOf(find, first, argv.length)] : counted(find, first, argv);
  if (from >= argv.length || last >= argv.length || last < from) return null;
  const positions: number[] = [];
  for (let position = from; position <= last; position += step) positions.push(position);
  return positions;
};

const beginning = (begin: SpecStep, argv: readonly Bytes[]): number | null => {
  if (begin.type !== 'keyword') return stepParameter(begin, 'index');
  const start = stepParameter(begin, 'startfrom');
  const isBackward = start < 0;
  for (let at = isBackward ? argv.length + start : start; at > 0 && at < argv.length; at += isBackward ? -1 : 1) {
    if (isKeyword(argv[at], lower(String(begin.values[0]?.[1]) as Bytes))) return at + 1;
  }
  return null;
};

/**
 * Returns the index of a range's last key. If `lastkey` is negative, only 1/`limit` of the remaining arguments are
 * keys.
 */
const lastOf = (find: SpecStep, first: number, count: number): number => {
  const last = stepParameter(find, 'lastkey');
  if (last >= 0) return first + last;
  const limit = stepParameter(find, 'limit');
  return limit <= 1 ? count + last : first + Math.floor((count - first) / limit) + last;
};

const counted = (find: SpecStep, first: number, argv: readonly Bytes[]): readonly [from: number, last: number] => {
  const count = Number(argv[first + stepParameter(find, 'keynumidx')]);
  const from = first + stepParameter(find, 'firstkey');
  return Number.isSafeInteger(count) && count > 0
    ? [from, from + (count - 1) * stepParameter(find, 'keystep')]
    : [from, from - 1];
};
