/** Generates the types of scenario files from their schema, so that an invalid scenario does not compile. */
import type { Parameter } from '../../../sim/base/schema/parameters.ts';
import { TARGETS } from '../../../sim/fault/targetRows.ts';
import type { Field, ObjectField, SchemaFields, Variants } from '../../../sim/base/schema/field.ts';
import { SCENARIO } from '../../../sim/run/validate/scenarioFields.ts';

interface Module {
  /** What the module's types describe. */
  readonly subject: string;
  /** The name under which each object of the schema is exported. Other objects go to the module that uses them. */
  readonly exports: Readonly<Record<string, string>>;
}

/** The generated files in `sim/run/validate`, without their extension. */
export const MODULES: Readonly<Record<string, Module>> = {
  scenarioFile: { subject: 'a scenario file', exports: { Scenario: 'ScenarioFile' } },
  topologyInput: {
    subject: "a scenario file's topology",
    exports: { Topology: 'TopologyInput', Size: 'SizeInput', Dns: 'DnsInput' },
  },
  processInput: {
    subject: "a process in a scenario file's topology",
    exports: {
      Process: 'ProcessInput',
      DockerDns: 'DockerDnsInput',
      HealthProbes: 'HealthProbesInput',
      PreStop: 'PreStopInput',
      RestartDelays: 'RestartDelaysInput',
    },
  },
  workloadInput: { subject: "a scenario file's workload", exports: { Workload: 'WorkloadInput' } },
  planInput: {
    subject: "a scenario file's plan",
    exports: { PlanEntry: 'Strike', Chaos: 'ChaosInput', Event: 'EventInput' },
  },
};

interface Output {
  /** The module that is being written. */
  readonly module: string;
  /** The text of each declaration by its type's name, in the order of first use. */
  readonly declarations: Map<string, { readonly module: string; readonly text: string }>;
  /** Each use of a named type. */
  readonly uses: { readonly module: string; readonly name: string }[];
}

/** Returns the text of one of `MODULES`. */
export const scenarioTypes = (module: string): string => {
  const roles = TARGETS.map(({ name }) => quoted(name)).filter((name) => !/\b(?:N|K|NAME)\b/.test(name));
  const target = `/** The target of a step: a role, a process name or a machine name. */\nexport type Target =\n${roles.map((role) => `  | ${role}\n`).join('')}  | (string & {});\n`;
  const output: Output = {
    module: 'scenarioFile',
    declarations: new Map([['Target', { module: 'planInput', text: target }]]),
    uses: [],
  };
  typeOf(SCENARIO, output);
  const used = [...new Set(output.uses.filter((use) => use.module === module).map(({ name }) => name))].sort();
  const imports = Object.keys(MODULES).map((other) => {
    const names = used.filter((name) => other !== module && output.declarations.get(name)?.module === other);
    return names.length === 0 ? '' : `import type { ${names.join(', ')} } from './${other}.ts';\n`;
  });
  const header = `/**\n * The types of ${MODULES[module]?.subject}.\n * Generated from the scenario schema by \`FAULTLINE_GOLDEN=write npx vitest run test/golden\`.\n */\n`;
  const own = [...output.declarations.values()].filter((declaration) => declaration.module === module);
  return [header + imports.join(''), ...own.map(({ text }) => text)].join('\n');
};

const quoted = (text: string): string => `'${text}'`;

const typeOf = (field: Field, output: Output): string => {
  const type = formOf(field, output);
  return field.orNull === true ? `${type} | null` : type;
};

const formOf = (field: Field, output: Output): string => {
  switch (field.type) {
    case 'list':
      return `readonly ${bracketed(typeOf(field.of, output))}[]`;
    case 'map':
      return `Readonly<Record<string, ${typeOf(field.of, output)}>>`;
    case 'either':
      return [...new Set(field.forms.map((form) => typeOf(form, output)))].join(' | ');
    case 'made':
      return 'unknown';
    case 'object':
      return nameOf(field, output);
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

const nameOf = (field: ObjectField, user: Output): string => {
  const { name, is, fields, variants } = field;
  const module = Object.entries(MODULES).find(([, { exports }]) => name in exports)?.[0] ?? user.module;
  const known = MODULES[module]?.exports[name] ?? name;
  const output = { ...user, module };
  output.uses.push({ module: user.module, name: known });
  if (output.declarations.has(known)) return known;
  output.declarations.set(known, { module, text: '' });
  const head = `/** ${is[0]?.toUpperCase() ?? ''}${is.slice(1)}. */\n${known === name ? '' : 'export '}`;
  // If an object's fields depend on a discriminating field, generate a union with one member per value.
  const isUnion = variants !== undefined && variants.rows.some((row) => Object.keys(row.fields).length > 0);
  const text = isUnion
    ? `${head}type ${known} =\n${unionOf(fields, variants, output)};\n`
    : `${head}interface ${known} {\n${linesOf(fields, output)
        .map(
          ({ says: meaning, line }) => `  /** ${meaning[0]?.toUpperCase() ?? ''}${meaning.slice(1)}. */\n  ${line};\n`,
        )
        .join('')}}\n`;
  output.declarations.set(known, { module, text });
  return known;
};

const linesOf = (fields: SchemaFields, output: Output): readonly { readonly says: string; readonly line: string }[] =>
  Object.entries(fields)
    .filter(([, field]) => field.type !== 'made')
    .map(([name, field]) => ({
      says: field.says,
      line: `readonly ${name}${field.isNeeded === true ? '' : '?'}: ${typeOf(field, output)}`,
    }));

const unionOf = (fields: SchemaFields, { by, rows }: Variants, output: Output): string =>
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
                ? `{ ${linesOf(changed.fields, output)
                    .map(({ line }) => line)
                    .join('; ')} }`
                : typeOf(one, output);
          return `readonly ${field}${one.isNeeded === true || needs.includes(field) ? '' : '?'}: ${type}`;
        });
      return `  | { ${members.join('; ')} }`;
    })
    .join('\n');
