/**
 * Reads unknown JSON by the description of its fields. Everything that is wrong is kept, with its place, what was found
 * there and what may stand there.
 *
 * Always holds: the result is built anew of what was described, so nothing unchecked travels along except in an open
 * object; a value with a problem in it is `undefined`.
 */
import { type Sentence, said } from '../../engine/core/said.ts';
import { describeParameter, misfit } from './parameters.ts';
import { unknownName } from '../text/nearest.ts';
import type { Field, ListField, MapField, ObjectField, Place } from './field.ts';
import { Problems } from './problems.ts';

export type Reading = Pick<Place, 'problems' | 'isSaved'>;

const SHOWN_MAX = 60;
/** Fields of one object that nobody knows: further ones are not told. */
const UNKNOWN_MAX = 5;
const NAME = /^[A-Za-z][A-Za-z0-9._-]{0,62}$/;

const placeIn = (path: string, name: string): string => (path === '' ? name : `${path}.${name}`);

/** What may stand there, in words. */
export const describeField = (field: Field): Sentence => {
  const what = describeForm(field);
  return field.orNull === true ? said`${what} or null` : what;
};

const describeForm = (field: Field): Sentence => {
  switch (field.type) {
    case 'list':
      return said`a list`;
    case 'map':
    case 'object':
      return said`an object`;
    case 'either':
      return [
        ...new Map(field.forms.map((form) => [String(describeField(form)), describeField(form)])).values(),
      ].reduce((before, next) => said`${before} or ${next}`);
    case 'made':
      return said`what Faultline has written itself`;
    default:
      return describeParameter(field);
  }
};

/** A value as it was found, if it is short. */
export const shownValue = (value: unknown): Sentence => {
  if (Array.isArray(value)) return value.length === 0 ? said`an empty list` : said`a list`;
  if (typeof value === 'object' && value !== null) return said`an object`;
  const text = typeof value === 'string' ? JSON.stringify(value.slice(0, SHOWN_MAX + 1)) : String(value);
  return text.length > SHOWN_MAX ? `${text.slice(0, SHOWN_MAX)}…` : text;
};

const wrong = (
  problems: Problems,
  path: string,
  field: Field,
  value: unknown,
  what: Sentence = describeField(field),
): undefined => problems.add(path, said`must be ${what}, not ${shownValue(value)}`) as undefined;

/** Reads a whole value. Throws one `ScenarioError` with everything that is wrong. */
export const readAs = <Value>(field: Field, value: unknown, path: string): Value => {
  const problems = new Problems();
  const read = readField(field, value, path, { problems, isSaved: false });
  problems.throwAll();
  return read as Value;
};

export const readField = (field: Field, value: unknown, path: string, reading: Reading): unknown => {
  const { problems } = reading;
  if (value === null && field.orNull === true) return null;
  switch (field.type) {
    case 'list':
      return readList(field, value, path, reading);
    case 'map':
      return readMap(field, value, path, reading);
    case 'object':
      return readObject(field, value, path, reading);
    case 'either':
      return readField(field.formOf(value), value, path, reading);
    case 'made': {
      let read: unknown;
      problems.during(() => {
        read = field.read(value, path);
      });
      return read;
    }
    default: {
      const what = misfit(field, value);
      return what === null
        ? value
        : wrong(problems, path, field, value, field.orNull === true ? said`${what} or null` : what);
    }
  }
};

const readList = (field: ListField, value: unknown, path: string, reading: Reading): unknown => {
  const { problems } = reading;
  if (!Array.isArray(value)) return wrong(problems, path, field, value);
  if (value.length > field.max) return problems.add(path, said`must have at most ${field.max} entries`) as undefined;
  if (value.length < field.min) return problems.add(path, said`must not be empty`) as undefined;
  const before = problems.count;
  const items = value.map((item: unknown, index) => readField(field.of, item, `${path}[${index}]`, reading));
  return problems.count === before ? items : undefined;
};

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const readMap = (field: MapField, value: unknown, path: string, reading: Reading): unknown => {
  const { problems } = reading;
  if (!isObject(value)) return wrong(problems, path, field, value);
  const names = Object.keys(value);
  if (names.length > field.max) return problems.add(path, said`must have at most ${field.max} entries`) as undefined;
  const before = problems.count;
  const entries = names.map((name, index) => {
    if (field.isOpen === true) return [name, readField(field.of, value[name], `${path}[${index}]`, reading)] as const;
    if (!NAME.test(name)) problems.add(path, said`'${name.slice(0, SHOWN_MAX)}' is not a name`);
    return [name, readField(field.of, value[name], placeIn(path, name), reading)] as const;
  });
  return problems.count === before ? Object.fromEntries(entries) : undefined;
};

const readObject = (field: ObjectField, value: unknown, path: string, reading: Reading): unknown => {
  const { problems } = reading;
  const before = problems.count;
  const described = readFields(field, value, path, reading);
  const values = field.isOpen === true ? { ...(value as object), ...described } : described;
  if (problems.count > before || field.finish === undefined) return problems.count > before ? undefined : values;
  const done = field.finish(values as never, {
    ...reading,
    path,
    wrong: (name, what) => problems.add(placeIn(path, name), what),
  });
  return problems.count === before ? done : undefined;
};

/** The fields of an object that are valid, with what stands for missing ones. */
export const readFields = (
  field: ObjectField,
  value: unknown,
  path: string,
  reading: Reading,
): Readonly<Record<string, unknown>> => {
  const { problems } = reading;
  const { fields } = field;
  if (!isObject(value)) return wrong(problems, path, field, value) ?? {};
  for (const name of (field.isOpen === true ? [] : Object.keys(value))
    .filter((one) => !Object.hasOwn(fields, one))
    .slice(0, UNKNOWN_MAX)) {
    const shown = name.slice(0, SHOWN_MAX);
    problems.add(placeIn(path, shown), unknownName(said`field`, shown, Object.keys(fields)));
  }
  return Object.fromEntries(
    Object.entries(fields).flatMap(([name, one]) => {
      const found = Object.hasOwn(value, name) ? value[name] : undefined;
      const read =
        found === undefined
          ? missing(one, placeIn(path, name), problems)
          : readField(one, found, placeIn(path, name), reading);
      return read === undefined ? [] : [[name, read] as const];
    }),
  );
};

const missing = (field: Field, path: string, problems: Problems): unknown => {
  if (field.isNeeded === true) problems.add(path, said`is missing: it must be ${describeField(field)}`);
  return field.otherwise;
};
