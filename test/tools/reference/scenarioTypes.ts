/**
 * The types of `sim/validate/scenarioFile.ts`, made of the description of scenarios: what is wrong in a file does not
 * compile in a program.
 */
import type { Parameter } from '../../../sim/schema/parameters.ts';
import { TARGETS } from '../../../sim/fault/targetRows.ts';
import type { Field, Fields, ObjectField, Variants } from '../../../sim/schema/field.ts';
import { SCENARIO } from '../../../sim/validate/scenarioFields.ts';

const HEAD =
  '/**\n * The scenario file format as types: a parameter that a fault does not accept is a compile error. Generated from the scenario schema\n * by `FAULTLINE_GOLDEN=write npx vitest run test/golden`.\n */\n';

/** By name, in the order in which they are first needed. */
type Parts = Map<string, string>;

export const scenarioTypes = (): string => {
  const parts: Parts = new Map();
  typeOf(SCENARIO, parts);
  const roles = TARGETS.map(({ name }) => quoted(name)).filter((name) => !/\b(?:N|K|NAME)\b/.test(name));
  const target = `/** The target of a step: a role, a process name or a machine name. */\nexport type Target =\n${roles.map((role) => `  | ${role}\n`).join('')}  | (string & {});\n`;
  return [HEAD, target, ...parts.values()].join('\n');
};

const quoted = (text: string): string => `'${text}'`;

/** Names that programs use; the others are parts of these. */
const EXPORTED: Readonly<Record<string, string>> = { Scenario: 'ScenarioFile', PlanEntry: 'Strike' };

const typeOf = (field: Field, parts: Parts): string => {
  const type = formOf(field, parts);
  return field.orNull === true ? `${type} | null` : type;
};

const formOf = (field: Field, parts: Parts): string => {
  switch (field.type) {
    case 'list':
      return `readonly ${bracketed(typeOf(field.of, parts))}[]`;
    case 'map':
      return `Readonly<Record<string, ${typeOf(field.of, parts)}>>`;
    case 'either':
      return [...new Set(field.forms.map((form) => typeOf(form, parts)))].join(' | ');
    case 'made':
      return 'unknown';
    case 'object':
      return nameOf(field, parts);
    default:
      return parameterType(field);
  }
};

const bracketed = (type: string): string => (type.includes(' ') && !/^[\w<>, ]+>$/.test(type) ? `(${type})` : type);

const parameterType = ({ type, oneOf }: Parameter): string => {
  switch (type) {
    case 'number':
      return 'number';
    case 'flag':
      return 'boolean';
    case 'target':
      return 'Target';
    case 'groups':
      return 'readonly (readonly Target[])[]';
    case 'words':
      return 'readonly string[]';
    case 'command':
      return 'readonly (string | { readonly idOf: Target })[]';
    case 'slots':
      return 'number | string';
    default:
      return oneOf === undefined ? 'string' : oneOf.map(quoted).join(' | ');
  }
};

const nameOf = (field: ObjectField, parts: Parts): string => {
  const { name, is, fields, variants } = field;
  const known = EXPORTED[name] ?? name;
  if (parts.has(name)) return known;
  parts.set(name, '');
  const head = `/** ${is[0]?.toUpperCase() ?? ''}${is.slice(1)}. */\n${known === name ? '' : 'export '}`;
  // Where another field decides, each of its values has a form of its own.
  const isUnion = variants !== undefined && variants.rows.some((row) => Object.keys(row.fields).length > 0);
  parts.set(
    name,
    isUnion
      ? `${head}type ${known} =\n${unionOf(fields, variants, parts)};\n`
      : `${head}interface ${known} {\n${linesOf(fields, parts)
          .map(
            ({ says: meaning, line }) =>
              `  /** ${meaning[0]?.toUpperCase() ?? ''}${meaning.slice(1)}. */\n  ${line};\n`,
          )
          .join('')}}\n`,
  );
  return known;
};

const linesOf = (fields: Fields, parts: Parts): readonly { readonly says: string; readonly line: string }[] =>
  Object.entries(fields)
    .filter(([, field]) => field.type !== 'made')
    .map(([name, field]) => ({
      says: field.says,
      line: `readonly ${name}${field.isNeeded === true ? '' : '?'}: ${typeOf(field, parts)}`,
    }));

const unionOf = (fields: Fields, { by, rows }: Variants, parts: Parts): string =>
  rows
    .map(({ name, needs, refuses, fields: own }) => {
      const members = Object.entries(fields)
        .filter(([field]) => !refuses.includes(field))
        .map(([field, one]) => {
          const changed = own[field];
          const type =
            field === by
              ? quoted(name)
              : changed?.type === 'object'
                ? `{ ${linesOf(changed.fields, parts)
                    .map(({ line }) => line)
                    .join('; ')} }`
                : typeOf(one, parts);
          return `readonly ${field}${one.isNeeded === true || needs.includes(field) ? '' : '?'}: ${type}`;
        });
      return `  | { ${members.join('; ')} }`;
    })
    .join('\n');
