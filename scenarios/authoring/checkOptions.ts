/**
 * Checks the arguments of library functions by name and by type, because JavaScript callers have no compiler.
 *
 * Invariant: a misspelled option is an error, so that no test passes by testing less than its author wrote. An option
 * that is `undefined` counts as absent.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { type Sentence, said } from '../../engine/core/said.ts';
import { type Field, type SchemaFields, generated } from '../../sim/base/schema/field.ts';
import { Problems, readingFile } from '../../sim/base/schema/problems.ts';
import { formatValue, readAs, readFields } from '../../sim/base/schema/readField.ts';
import { FREE_TEXT, record } from '../../sim/base/schema/stored.ts';
import { unknownName } from '../../sim/base/text/nearest.ts';
import { isThenable } from '../../sim/world/client/synchronous.ts';

export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Formats an argument for an error message. */
export const formatArgument = (value: unknown): Sentence => {
  if (isThenable(value)) return said`a promise (is an await missing?)`;
  return typeof value === 'function' ? said`a function` : formatValue(value);
};

/**
 * Returns a schema field that accepts the values for which `fits` is true. `what` completes the error message: "a
 * function" gives "must be a function, not 3".
 */
export const predicateField = (what: Sentence, fits: (value: unknown) => boolean): Field =>
  generated('', (value, path) => {
    if (fits(value)) return value;
    throw new ScenarioError(said`${path}: ${said`must be ${what}, not ${formatArgument(value)}`}`);
  });

/** Returns a field that accepts one of `names`. Its error message suggests the most similar names. */
export const oneOfNames = (what: Sentence, names: readonly string[]): Field =>
  generated('', (value, path) => {
    const name = readAs<string>(FREE_TEXT, value, path);
    if (names.includes(name)) return name;
    throw new ScenarioError(said`${path}: ${unknownName(what, name, names)}`);
  });

export const integer = (min: number): Field =>
  generated('', (value, path) => {
    if (Number.isSafeInteger(value) && (value as number) >= min) return value;
    throw new ScenarioError(said`${path}: must be an integer of at least ${min}`);
  });

export { FLAG } from '../../sim/base/schema/stored.ts';
export const FUNCTION: Field = predicateField(said`a function`, (value) => typeof value === 'function');

/** The schema of an object of environment variables. The values may be secrets, so error messages do not quote them. */
export const VARIABLES: Field = generated('', (value, path) => {
  const wrong = isObject(value) ? Object.keys(value).find((name) => typeof value[name] !== 'string') : null;
  if (wrong === undefined) return value;
  throw new ScenarioError(
    wrong === null
      ? said`${path}: must be an object that maps names to strings`
      : said`${path}.${wrong}: must be a string`,
  );
});

/** Validates an options object. Throws one `ScenarioError` that names `caller` and every invalid option. */
export const checkOptions = (caller: string, options: unknown, fields: SchemaFields): void =>
  readingFile(caller, () => {
    readAs(
      predicateField(said`an object`, (value) => isObject(value) && !isThenable(value)),
      options,
      'options',
    );
    const names = Object.keys(fields);
    const unknown = Object.keys(options as object).find((name) => !names.includes(name));
    if (unknown !== undefined) throw new ScenarioError(unknownName(said`option`, unknown, names));
    const problems = new Problems();
    readFields(record({}, fields), options, '', { problems, isSaved: false });
    problems.throwAll();
  });

/** Validates the positional argument `name`. Throws a `ScenarioError` that names `caller`. */
export const checkArgument = (caller: string, name: string, value: unknown, field: Field): void =>
  readingFile(caller, () => void readAs(field, value, name));
