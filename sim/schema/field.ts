/**
 * The description of a field of a scenario: what it means, what may stand there, what holds where it is missing. A
 * single value is a `Parameter`, as faults have them; here are the forms that hold others.
 */
import type { Sentence } from '../../engine/core/said.ts';
import type { Parameter, Standing } from './parameters.ts';
import type { Problems } from './problems.ts';

export type Field = Parameter | ListField | MapField | ObjectField | EitherField | MadeField;

export type Fields = Readonly<Record<string, Field>>;

export interface ListField extends Standing {
  readonly type: 'list';
  readonly of: Field;
  readonly min: number;
  readonly max: number;
}

/** An object whose names its author chooses. */
export interface MapField extends Standing {
  readonly type: 'map';
  readonly of: Field;
  readonly max: number;
  /** Names that mean something, and what. */
  readonly known: Readonly<Record<string, string>>;
  /** Its names may be any text. Problems then name an entry by its index. */
  readonly isOpen?: true;
}

export interface ObjectField extends Standing {
  readonly type: 'object';
  /** Of its type, and of its part of the reference. */
  readonly name: string;
  /** What such an object is, wherever it stands. */
  readonly is: string;
  readonly fields: Fields;
  /** What else must be so, and what comes of it. Called only where each of its fields is valid. */
  readonly finish?: (value: never, place: Place) => unknown;
  readonly variants?: Variants;
  /** Other fields are allowed, and kept unchecked. */
  readonly isOpen?: true;
}

/** One of several forms. */
export interface EitherField extends Standing {
  readonly type: 'either';
  readonly forms: readonly Field[];
  /** The form that this value is meant to have. */
  readonly formOf: (value: unknown) => Field;
}

/** What Faultline writes itself, and nobody else. `read` throws `ScenarioError` with the place. */
export interface MadeField extends Standing {
  readonly type: 'made';
  readonly read: (value: unknown, path: string) => unknown;
}

/** A field of an object that decides about others: `do` in a plan, `kind` of a client. */
export interface Variants {
  readonly by: string;
  readonly rows: readonly Variant[];
}

export interface Variant {
  readonly name: string;
  readonly says: string;
  readonly needs: readonly string[];
  readonly refuses: readonly string[];
  /** Fields that are another thing here than elsewhere. */
  readonly fields: Fields;
}

/** Where an object is, for those who look at it as a whole. */
export interface Place {
  readonly path: string;
  readonly problems: Problems;
  /** It was saved by an earlier build, and means what it meant then. */
  readonly isSaved: boolean;
  /** `name`: the field that is wrong, as `clients[1].name`. */
  wrong(name: string, what: Sentence): void;
}

/** A description for every field of a type: one that is forgotten does not compile. */
export type Described<Type> = { readonly [Name in keyof Type]-?: Field };

export const list = (says: string, max: number, of: Field, min: number = 0): ListField => ({
  type: 'list',
  says,
  of,
  min,
  max,
});

export const map = (says: string, max: number, of: Field, known: MapField['known'] = {}): MapField => ({
  type: 'map',
  says,
  of,
  max,
  known,
});

export const object = <Type>(
  name: string,
  says: string,
  fields: Described<Type>,
  finish?: (value: Type, place: Place) => unknown,
  variants?: Variants,
): ObjectField => ({
  type: 'object',
  name,
  is: says,
  says,
  fields: fields as Fields,
  ...(finish === undefined ? {} : { finish }),
  ...(variants === undefined ? {} : { variants }),
});

export const either = (says: string, forms: readonly Field[], formOf: EitherField['formOf']): EitherField => ({
  type: 'either',
  says,
  forms,
  formOf,
});

export const made = (says: string, read: MadeField['read']): MadeField => ({ type: 'made', says, read });

/** The same field, where a scenario without it is wrong. */
export const needed = <Kind extends Field>(field: Kind): Kind => ({ ...field, isNeeded: true });

/** The same field, where a missing one is taken to be `otherwise`. */
export const or = <Kind extends Field>(otherwise: unknown, field: Kind): Kind => ({ ...field, otherwise });

export const orNull = <Kind extends Field>(field: Kind): Kind => ({ ...field, orNull: true });

/** Whether the value is an object with that field: what tells forms apart. */
export const hasField = (value: unknown, name: string): boolean =>
  typeof value === 'object' &&
  value !== null &&
  Object.hasOwn(value, name) &&
  (value as Readonly<Record<string, unknown>>)[name] !== undefined;
