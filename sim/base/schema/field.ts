/**
 * Describes the fields of a scenario: their meaning, allowed values and defaults. A scalar is a `Parameter`, like the
 * parameters of faults. This file defines the composite types.
 */
import type { Sentence } from '../../../engine/core/said.ts';
import type { FieldBase, Parameter } from './parameters.ts';
import type { Problems } from './problems.ts';

export type Field = Parameter | ListField | MapField | ObjectField | EitherField | GeneratedField;

export type SchemaFields = Readonly<Record<string, Field>>;

export interface ListField extends FieldBase {
  readonly type: 'list';
  readonly of: Field;
  readonly min: number;
  readonly max: number;
}

/** An object whose keys the scenario's author chooses. */
export interface MapField extends FieldBase {
  readonly type: 'map';
  readonly of: Field;
  readonly max: number;
  /** The keys that have a predefined meaning, with their descriptions. */
  readonly known: Readonly<Record<string, string>>;
  /** Set if the keys may be any text. Error messages then identify an entry by its index. */
  readonly isOpen?: true;
}

export interface ObjectField extends FieldBase {
  readonly type: 'object';
  /** The name of the object's type, and of its section in the generated scenario reference. */
  readonly name: string;
  /** A general description of this type of object, independent of the field that holds it. */
  readonly is: string;
  readonly fields: SchemaFields;
  /** Validates the object as a whole, and returns its final value. Called only if each of its fields is valid. */
  readonly finish?: (value: never, context: ValidationContext) => unknown;
  readonly variants?: Variants;
  /** Set if unknown fields are allowed. They are kept without validation. */
  readonly isOpen?: true;
}

/** A field that accepts one of several forms. */
export interface EitherField extends FieldBase {
  readonly type: 'either';
  readonly forms: readonly Field[];
  /** Returns the form against which a value should be validated. */
  readonly formOf: (value: unknown) => Field;
}

/** A field that only Faultline generates. `read` validates it, and throws `ScenarioError` with the field's path. */
export interface GeneratedField extends FieldBase {
  readonly type: 'made';
  readonly read: (value: unknown, path: string) => unknown;
}

/** The variants of an object, selected by a discriminator field such as a plan step's `do` or a client's `kind`. */
export interface Variants {
  readonly by: string;
  readonly rows: readonly Variant[];
}

export interface Variant {
  readonly name: string;
  readonly says: string;
  readonly needs: readonly string[];
  readonly refuses: readonly string[];
  /** The field definitions that this variant overrides, such as the parameters of one kind of plan step. */
  readonly fields: SchemaFields;
}

/** The context for validating an object as a whole: its path, and where to report problems. */
export interface ValidationContext {
  readonly path: string;
  readonly problems: Problems;
  /** Whether the scenario was saved by an earlier build, and so must keep the meaning that it had then. */
  readonly isSaved: boolean;
  /** Reports a problem with the field `name`, which is a relative path such as `clients[1].name`. */
  reject(name: string, what: Sentence): void;
}

/** Maps every property of `Type` to its schema (`Field`). Omitting a property is a compile error. */
export type FieldDescriptions<Type> = { readonly [Name in keyof Type]-?: Field };

export const list = (description: string, max: number, of: Field, min: number = 0): ListField => ({
  type: 'list',
  says: description,
  of,
  min,
  max,
});

export const map = (description: string, max: number, of: Field, known: MapField['known'] = {}): MapField => ({
  type: 'map',
  says: description,
  of,
  max,
  known,
});

export const object = <Type>(
  name: string,
  description: string,
  fields: FieldDescriptions<Type>,
  finish?: (value: Type, context: ValidationContext) => unknown,
  variants?: Variants,
): ObjectField => ({
  type: 'object',
  name,
  is: description,
  says: description,
  fields: fields as SchemaFields,
  ...(finish === undefined ? {} : { finish }),
  ...(variants === undefined ? {} : { variants }),
});

export const either = (description: string, forms: readonly Field[], formOf: EitherField['formOf']): EitherField => ({
  type: 'either',
  says: description,
  forms,
  formOf,
});

export const generated = (description: string, read: GeneratedField['read']): GeneratedField => ({
  type: 'made',
  says: description,
  read,
});

/** Marks a field as required. */
export const needed = <Kind extends Field>(field: Kind): Kind => ({ ...field, isNeeded: true });

/** Gives a field the default value `otherwise`. */
export const or = <Kind extends Field>(otherwise: unknown, field: Kind): Kind => ({ ...field, otherwise });

export const orNull = <Kind extends Field>(field: Kind): Kind => ({ ...field, orNull: true });

/** Returns whether the value is an object with the named field. Used to distinguish the forms of a field. */
export const hasField = (value: unknown, name: string): boolean =>
  typeof value === 'object' &&
  value !== null &&
  Object.hasOwn(value, name) &&
  (value as Readonly<Record<string, unknown>>)[name] !== undefined;
