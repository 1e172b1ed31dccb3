/**
 * Describes the scalar values of a scenario, such as the parameters of faults. Validation and its error messages use
 * these descriptions. The web UI's menu, the JSON Schema, the TypeScript types and the scenario reference are generated
 * from them.
 */
import { isBytes } from '../../../engine/core/bytes.ts';
import { Said, type Sentence, said } from '../../../engine/core/said.ts';
import { type CommandWord, isNodeIdOf } from './commandWords.ts';
import { MS_PER_DAY } from '../../../engine/core/units.ts';

export type PlanValue =
  | string
  | number
  | boolean
  | readonly string[]
  | readonly (readonly string[])[]
  | readonly CommandWord[];

/**
 * The type of a parameter:
 *
 * - `bytes`: a string of one-byte characters.
 * - `name`: the name of a process, client or zone.
 * - `place`: `host:port`.
 * - `target`: a name or a role.
 * - `groups`: lists of targets.
 * - `words`: a directive and its arguments.
 * - `command`: a command and its arguments, any of which may be `{idOf}`.
 * - `slots`: a count or a range, parsed by the fault or action itself.
 */
export type ParameterType =
  | 'number'
  | 'text'
  | 'bytes'
  | 'name'
  | 'fileName'
  | 'place'
  | 'address'
  | 'flag'
  | 'target'
  | 'groups'
  | 'words'
  | 'command'
  | 'slots';

/** Fields common to all parameter descriptions. */
export interface FieldBase {
  // The name `says` is public, in `PLAN_KINDS` and in the output of `list --json`.
  /** A short description of the field, worded to follow the field's name in documentation. */
  readonly says: string;
  /** Set if the field is required. Required fault parameters are listed in the fault's definition instead. */
  readonly isNeeded?: true;
  /** The default value. */
  readonly otherwise?: unknown;
  /** Set if the value may be `null`. */
  readonly orNull?: true;
}

export interface Parameter extends FieldBase {
  readonly type: ParameterType;
  /** For a number, the unit. `min` and `max` bound a number; for a string, `min` is the minimum length. */
  readonly unit?: string;
  readonly min?: number;
  readonly max?: number;
  readonly isWhole?: true;
  /** For a number, the initial value shown in forms. */
  readonly initial?: number;
  /** For a string, the allowed values. */
  readonly oneOf?: readonly string[];
  /**
   * Set if schema validation accepts values that are not in `oneOf`. The code that uses the value then reports an
   * unknown one, and suggests the closest match.
   */
  readonly isLookedUp?: true;
  /** Set for text that Faultline generated, which may have any length and any characters. */
  readonly isFree?: true;
}

/** Parameters, keyed by name. */
export type Parameters = Readonly<Record<string, Parameter>>;

/** The maximum length of a text value, in characters. */
export const TEXT_MAX = 400;
/** The maximum number of items in a list of arguments or of groups. */
export const WORDS_MAX = 64;

interface Limits {
  readonly min?: number;
  readonly max: number;
  readonly initial?: number;
}

export const number = (unit: string, description: string, limits: Limits): Parameter => ({
  type: 'number',
  unit,
  says: description,
  min: 0,
  ...limits,
});
export const whole = (unit: string, description: string, limits: Limits): Parameter => ({
  ...number(unit, description, limits),
  isWhole: true,
});

/** Describes a duration parameter of at most one day. */
export const milliseconds = (description: string, initial?: number): Parameter =>
  number('ms', description, { max: MS_PER_DAY, ...(initial === undefined ? {} : { initial }) });

const plain =
  (type: ParameterType) =>
  (description: string): Parameter => ({ type, says: description });
export const flag: (description: string) => Parameter = plain('flag');
export const target: (description: string) => Parameter = plain('target');
export const groups: (description: string) => Parameter = plain('groups');
export const words: (description: string) => Parameter = plain('words');
export const command: (description: string) => Parameter = plain('command');
export const slots: (description: string) => Parameter = plain('slots');
export const name: (description: string) => Parameter = plain('name');
export const fileName: (description: string) => Parameter = plain('fileName');
export const hostPort: (description: string) => Parameter = plain('place');
export const address: (description: string) => Parameter = plain('address');
export const oneByteText: (description: string) => Parameter = plain('bytes');
export const text = (description: string, oneOf?: readonly string[]): Parameter => ({
  type: 'text',
  says: description,
  ...(oneOf === undefined ? {} : { oneOf }),
});

const PORT = '0*(?:[1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])';
const OCTET = '(?:25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])';

/** The pattern that each string parameter type must match. */
export const PATTERNS: Readonly<Record<'text' | 'bytes' | 'name' | 'fileName' | 'place' | 'address', RegExp>> = {
  text: /^[^\u0000-\u001f\u007f]*$/,
  bytes: /^[\u0020-\u007e\u0080-\u00ff]+$/,
  name: /^[A-Za-z0-9._-]{1,63}$/,
  fileName: /^[^\u0000-\u001f\u007f/\\]+$/,
  place: new RegExp(`^[^\\s:]{1,253}:${PORT}$`),
  address: new RegExp(`^${OCTET}(?:\\.${OCTET}){3}$`),
};

const isText = (value: unknown, type: keyof typeof PATTERNS = 'text'): value is string =>
  typeof value === 'string' && value.length <= TEXT_MAX && PATTERNS[type].test(value);

const isListOf = (value: unknown, isOne: (item: unknown) => boolean): boolean =>
  Array.isArray(value) && value.length <= WORDS_MAX && value.every(isOne);
const isGroups = (value: unknown): value is readonly (readonly string[])[] =>
  isListOf(value, (group) => isListOf(group, (one) => isText(one)));

const isWord = (word: unknown): boolean => isText(word) && isBytes(word);
const isCommandWord = (word: unknown): boolean => isWord(word) || (isNodeIdOf(word) && isText(word.idOf));

const FITS: Readonly<Record<ParameterType, (value: unknown, parameter: Parameter) => boolean>> = {
  number: (value, { min = -Infinity, max = Infinity, isWhole }) =>
    typeof value === 'number' && value >= min && value <= max && (isWhole !== true || Number.isSafeInteger(value)),
  text: (value, { oneOf, min = 0, isLookedUp, isFree }) =>
    typeof value === 'string' &&
    (isFree === true || isText(value)) &&
    value.length >= min &&
    (isLookedUp === true || oneOf?.includes(value) !== false),
  bytes: (value) => isText(value, 'bytes'),
  name: (value) => isText(value, 'name'),
  fileName: (value) => isText(value, 'fileName'),
  place: (value) => isText(value, 'place'),
  address: (value) => isText(value, 'address'),
  flag: (value) => typeof value === 'boolean',
  target: (value) => isText(value),
  groups: isGroups,
  words: (value) => isListOf(value, isWord) && (value as readonly unknown[]).length > 0,
  command: (value) => isListOf(value, isCommandWord) && (value as readonly unknown[]).length > 0,
  slots: (value) => typeof value === 'number' || isText(value),
};

const NAMES: Readonly<Record<Exclude<ParameterType, 'number'>, Said>> = {
  text: said`text`,
  bytes: said`a string of single-byte characters`,
  name: said`a name made of letters, digits, dots, dashes and underscores`,
  fileName: said`a file name without a directory`,
  place: said`host:port`,
  address: said`an IPv4 address`,
  flag: said`true or false`,
  target: said`a name or a role`,
  groups: said`a list of lists of names`,
  words: said`a list of strings`,
  command: said`a list of strings`,
  slots: said`a count or a range`,
};

/** Describes a parameter's allowed values, as in `a number from 0 to 100 (%)`. */
export const describeParameter = ({ type, unit = '', min = 0, max = Infinity, isWhole, oneOf }: Parameter): Said => {
  if (type !== 'number') return oneOf === undefined ? NAMES[type] : said`one of ${oneOf.join(', ')}`;
  if (unit === '' && isWhole !== true && max === Infinity) return said`a number`;
  if (unit === '') return said`an integer from ${min} to ${max}`;
  return isWhole === true
    ? said`an integer from ${min} to ${max} (${new Said(unit, {})})`
    : said`a number from ${min} to ${max} (${new Said(unit, {})})`;
};

/** Returns a description of the allowed values if `value` is invalid, or null if it is valid. */
export const unmetExpectation = (parameter: Parameter, value: unknown): Sentence | null => {
  if (FITS[parameter.type](value, parameter)) return null;
  if (
    (parameter.type === 'words' || parameter.type === 'command') &&
    isListOf(value, (word) => isText(word)) &&
    (value as readonly unknown[]).length > 0
  )
    return said`a list of strings of single-byte characters`;
  const isWrongText = parameter.type === 'text' && typeof value === 'string' && !isText(value);
  return isWrongText
    ? said`a string of up to ${TEXT_MAX} characters, without control characters`
    : describeParameter(parameter);
};

/**
 * Clamps a number to the parameter's limits. Older saved plans may have values beyond a limit, which always behaved
 * like the limit.
 */
export const withinBounds = ({ type, min = -Infinity, max = Infinity }: Parameter, value: PlanValue): PlanValue =>
  type === 'number' && typeof value === 'number' ? Math.min(max, Math.max(min, value)) : value;

/** Returns the names and roles that a parameter's value refers to. */
export const targetsIn = ({ type }: Parameter, value: PlanValue): readonly string[] => {
  if (type === 'target' && typeof value === 'string') return [value];
  return type === 'groups' && isGroups(value) ? value.flat() : [];
};
