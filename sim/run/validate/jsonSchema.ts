/**
 * Generates the JSON Schema (draft 2020-12) of scenarios, for completion and validation in editors. Constraints between
 * fields are omitted.
 */
import { SLOTS } from '../../../engine/index.ts';
import { PATTERNS, type Parameter, WORDS_MAX, TEXT_MAX } from '../../base/schema/parameters.ts';
import { TARGETS } from '../../fault/targetRows.ts';
import type { Field, ObjectField, Variant, Variants } from '../../base/schema/field.ts';

export type Schema = Readonly<Record<string, unknown>>;

const NAMES = { pattern: '^[A-Za-z][A-Za-z0-9._-]{0,62}$' } as const;
/** The fault targets that need no argument: their names contain no placeholder `N`, `K` or `NAME`. */
const PLAIN_ROLES: readonly string[] = TARGETS.map(({ name }) => name).filter((name) => !/\b(?:N|K|NAME)\b/.test(name));

export const schemaOf = (field: ObjectField): Schema => {
  const parts = new Map<string, Schema>();
  const { $ref: _, ...root } = objectSchema(field, parts);
  return {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    title: `Faultline: ${field.says}`,
    ...root,
    $defs: Object.fromEntries(parts),
  };
};

const fieldSchema = (field: Field, parts: Map<string, Schema>): Schema => {
  const { says: description, otherwise } = field;
  const form = formSchema(field, parts);
  return {
    ...(field.orNull === true ? { anyOf: [form, { type: 'null' }] } : form),
    description,
    ...(otherwise === undefined || typeof otherwise === 'object' ? {} : { default: otherwise }),
  };
};

const formSchema = (field: Field, parts: Map<string, Schema>): Schema => {
  switch (field.type) {
    case 'list':
      return { type: 'array', items: fieldSchema(field.of, parts), minItems: field.min, maxItems: field.max };
    case 'map': {
      const of = fieldSchema(field.of, parts);
      const known = Object.entries(field.known).map(([name, description]) => [name, { ...of, description }]);
      return {
        type: 'object',
        propertyNames: NAMES,
        maxProperties: field.max,
        properties: Object.fromEntries(known) as Schema,
        additionalProperties: of,
      };
    }
    case 'either':
      return { anyOf: field.forms.map((form) => fieldSchema(form, parts)) };
    case 'made':
      return {};
    case 'object': {
      if (!parts.has(field.name)) {
        // Reserve the name before visiting the fields, so that the type can be recursive.
        parts.set(field.name, {});
        parts.set(field.name, objectSchema(field, parts));
      }
      return { $ref: `#/$defs/${field.name}` };
    }
    default:
      return parameterSchema(field);
  }
};

const objectSchema = ({ fields, variants }: ObjectField, parts: Map<string, Schema>): Schema => {
  const properties = Object.fromEntries(
    Object.entries(fields).map(([name, field]) => [
      name,
      name === variants?.by ? choiceSchema(field, variants) : fieldSchema(field, parts),
    ]),
  );
  const required = Object.entries(fields).flatMap(([name, { isNeeded }]) => (isNeeded === true ? [name] : []));
  return {
    type: 'object',
    properties,
    ...(required.length === 0 ? {} : { required }),
    additionalProperties: false,
    ...(variants === undefined
      ? {}
      : { allOf: variants.rows.map((variant) => variantSchema(variants.by, variant, parts)) }),
  };
};

/** Returns the schema of a discriminator field, with a description of each value for editors to show. */
const choiceSchema = ({ says, otherwise }: Field, { rows }: Variants): Schema => ({
  description: says,
  ...(otherwise === undefined ? {} : { default: otherwise }),
  oneOf: rows.map((row) => ({ const: row.name, description: row.says })),
});

const variantSchema = (by: string, { name, needs, refuses, fields }: Variant, parts: Map<string, Schema>): Schema => ({
  if: { properties: { [by]: { const: name } }, required: [by] },
  // oxlint-disable-next-line unicorn/no-thenable -- the keyword of JSON Schema
  then: {
    ...(needs.length === 0 ? {} : { required: needs }),
    properties: {
      ...Object.fromEntries(refuses.map((field) => [field, false])),
      ...Object.fromEntries(
        Object.entries(fields).map(([field, one]) => [
          field,
          one.type === 'object' ? objectSchema(one, parts) : fieldSchema(one, parts),
        ]),
      ),
    },
  },
});

const textSchema = (type: keyof typeof PATTERNS): Schema => ({
  type: 'string',
  maxLength: TEXT_MAX,
  pattern: PATTERNS[type].source,
});
const listSchema = (items: Schema, minItems: number): Schema => ({
  type: 'array',
  items,
  minItems,
  maxItems: WORDS_MAX,
});

const TARGET: Schema = { ...textSchema('text'), examples: PLAIN_ROLES };
const WORD: Schema = { type: 'string', maxLength: TEXT_MAX, pattern: '^[\\u0020-\\u007e\\u0080-\\u00ff]*$' };

const parameterSchema = ({ type, min, max, isWhole, oneOf }: Parameter): Schema => {
  switch (type) {
    case 'number':
      return {
        type: isWhole === true ? 'integer' : 'number',
        ...(min === undefined ? {} : { minimum: min }),
        ...(max === undefined ? {} : { maximum: max }),
      };
    case 'text':
      return oneOf === undefined
        ? { ...textSchema('text'), ...(min === undefined ? {} : { minLength: min }) }
        : { enum: oneOf };
    case 'flag':
      return { type: 'boolean' };
    case 'target':
      return TARGET;
    case 'groups':
      return listSchema(listSchema({ ...textSchema('text'), examples: ['the others', ...PLAIN_ROLES] }, 0), 0);
    case 'words':
      return listSchema(WORD, 1);
    case 'command':
      return listSchema(
        {
          anyOf: [
            WORD,
            { type: 'object', properties: { idOf: TARGET }, required: ['idOf'], additionalProperties: false },
          ],
        },
        1,
      );
    case 'slots':
      return {
        anyOf: [
          { type: 'integer', minimum: 1, maximum: SLOTS },
          { type: 'string', pattern: '^[0-9]{1,5}(?:-[0-9]{1,5})?$' },
        ],
      };
    default:
      return textSchema(type);
  }
};
