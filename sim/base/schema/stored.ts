/**
 * Schema helpers for the files that Faultline writes and reads back. These files are undocumented, so their fields have
 * no descriptions.
 */
import {
  type Field,
  type ListField,
  type ObjectField,
  type SchemaFields,
  generated,
  list,
  map,
  needed,
  object,
} from './field.ts';
import { type Parameter, flag, text, whole } from './parameters.ts';

export const TEXT: Parameter = text('');
export const FREE_TEXT: Parameter = { ...TEXT, isFree: true };
export const FLAG: Parameter = flag('');
/** Any number, with or without a fraction. */
export const NUMBER: Parameter = { type: 'number', says: '' };
export const ANYTHING: Field = generated('', (value) => value);

export const count = (min: number = 0, max: number = Number.MAX_SAFE_INTEGER): Parameter => whole('', '', { min, max });

export const listOf = (item: Field, max: number = Infinity, min: number = 0): ListField => list('', max, item, min);

/** Describes an object with arbitrary keys. */
export const entries = (max: number, value: Field): Field => ({ ...map('', max, value), isOpen: true });

/** An object that must have all of `required`, may have `optional`, and has nothing else. */
export const record = (required: SchemaFields, optional: SchemaFields = {}): ObjectField =>
  object('', '', {
    ...Object.fromEntries(Object.entries(required).map(([name, field]) => [name, needed(field)])),
    ...optional,
  });

/**
 * Describes an object by example: it must have every field of `model`, with a value of the same type. `required` and
 * `optional` add fields, as in `record`. Unknown fields are allowed, and are kept.
 */
export const like = (model: object, required: SchemaFields = {}, optional: SchemaFields = {}): ObjectField => ({
  ...record(
    { ...Object.fromEntries(Object.entries(model).map(([name, value]) => [name, typeOf(value)])), ...required },
    optional,
  ),
  isOpen: true,
});

type RequiredNames<Type> = { [Name in keyof Type]-?: undefined extends Type[Name] ? never : Name }[keyof Type];

/** Describes an object of the given type. Omitting one of its fields is a compile error. Unknown fields are kept. */
export const shape = <Type>(
  required: Readonly<Record<RequiredNames<NonNullable<Type>>, Field>>,
  optional: Readonly<Record<Exclude<keyof NonNullable<Type>, RequiredNames<NonNullable<Type>>>, Field>>,
): ObjectField => like({}, required, optional);

/** Describes a union of strings, as in `choice<Timers>()('spread', 'aligned')`. Omitting one is a compile error. */
export const choice =
  <Union extends string>() =>
  <Names extends readonly Union[]>(...names: Names & ([Union] extends [Names[number]] ? unknown : never)): Parameter =>
    text('', names);

const typeOf = (model: unknown): Field => {
  if (typeof model === 'number') return count(Number.MIN_SAFE_INTEGER);
  if (typeof model === 'string') return FREE_TEXT;
  return Array.isArray(model) ? listOf(ANYTHING) : like(model as object);
};
