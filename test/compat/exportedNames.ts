/**
 * Generates a TypeScript program that refers to everything an entry point of the package exports: values, types, and
 * the fields of interfaces and classes. The program stops compiling or running if any is removed. The names are parsed
 * from declaration files, relying on tsc's formatting.
 */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

interface Exported {
  readonly isValue: boolean;
  readonly isGeneric: boolean;
  /** The field names of a non-generic interface or class. Empty for any other export. */
  readonly fields: readonly string[];
}

type Names = ReadonlyMap<string, Exported>;

/** Returns the source of a program that refers to every export in the `.d.ts` file `declarations`. */
export const namesProgram = (specifier: string, declarations: string): string => {
  const names = [...exportsOf(declarations)].sort(([left], [right]) => (left < right ? -1 : 1));
  const imported = names.map(([name, { isValue }]) => `${isValue ? '' : 'type '}${name}`);
  const values = names.filter(([, { isValue }]) => isValue).map(([name]) => name);
  const kept = names
    .filter(([, { fields }]) => fields.length > 0)
    .map(([name, { fields }]) => `  Has<${name}, ${fields.map((field) => `'${field}'`).join(' | ')}>,`);
  const others = names
    .filter(([, { isValue, fields }]) => !isValue && fields.length === 0)
    .map(([name, { isGeneric }]) => (isGeneric ? `${name}<never>` : name));
  return [
    `/** All that ${specifier} exports. */`,
    `import {`,
    ...wrapped(imported),
    `} from '${specifier}';`,
    '',
    ...(kept.length === 0
      ? []
      : ['type Has<Type, Field extends Type extends unknown ? keyof Type : never> = Field;', '']),
    'export type Fields = [',
    ...kept,
    '];',
    '',
    'export type Others = [',
    ...wrapped(others),
    '];',
    '',
    'export const values: readonly unknown[] = [',
    ...wrapped(values),
    '];',
    "if (values.includes(undefined)) throw new Error('a value is not there');",
    '',
  ].join('\n');
};

const LINE_MAX = 120;

const wrapped = (names: readonly string[]): readonly string[] => {
  const lines: string[] = [];
  for (const name of names) {
    const last = lines.at(-1);
    if (last === undefined || last.length + name.length + 2 > LINE_MAX) lines.push(`  ${name},`);
    else lines[lines.length - 1] = `${last} ${name},`;
  }
  return lines;
};

const DECLARED = /^(export )?(?:declare )?(?:abstract )?(interface|type|const|function|class) (\w+)(<)?.*$/gm;
const LISTED = /^export (type )?(?:\*|\{([^}]*)\})(?: from '([^']+)')?;/gm;
const FIELD = /^ {4}(?:readonly |get |set )*(\w+)\??[:(]/gm;

const exportsOf = (file: string): Names => {
  const text = readFileSync(file, 'utf8').replace(/\/\*[\s\S]*?\*\//g, '');
  const declared = new Map<string, Exported>();
  const exported = new Map<string, Exported>();
  for (const { 1: isExported, 2: kind = '', 3: name = '', 4: generic, index } of text.matchAll(DECLARED)) {
    const hasFields = (kind === 'interface' || kind === 'class') && generic === undefined;
    const found = {
      isValue: kind !== 'interface' && kind !== 'type',
      isGeneric: generic !== undefined,
      fields: hasFields ? fieldsIn(text.slice(index)) : [],
    };
    declared.set(name, found);
    if (isExported !== undefined) exported.set(name, found);
  }
  for (const [, onlyTypes, list, source] of text.matchAll(LISTED)) {
    const names = source === undefined ? declared : exportsOf(declarationsOf(join(dirname(file), source)));
    // A name that the file exports itself hides the same name in `export *`.
    if (list === undefined) for (const [name, found] of names) exported.set(name, exported.get(name) ?? found);
    else
      for (const item of list
        .split(',')
        .map((one) => one.trim())
        .filter((one) => one !== '')) {
        const [, type, own = '', other = own] = /^(type )?(\w+)(?: as (\w+))?$/.exec(item) ?? [];
        const found = names.get(own) ?? importedIn(file, text, own);
        if (found === undefined) throw new Error(`${file}: ${item} is declared nowhere`);
        exported.set(other, onlyTypes === undefined && type === undefined ? found : { ...found, isValue: false });
      }
  }
  return exported;
};

/** Looks up the declaration of a name that the file imports and re-exports. */
const importedIn = (file: string, text: string, name: string): Exported | undefined => {
  const source = new RegExp(`^import [^;]*\\b${name}\\b[^;]* from '([^']+)';`, 'm').exec(text)?.[1];
  return source === undefined ? undefined : exportsOf(declarationsOf(join(dirname(file), source))).get(name);
};

const fieldsIn = (text: string): readonly string[] => {
  const body = text.slice(0, text.indexOf('\n}'));
  return [...new Set([...body.matchAll(FIELD)].map(([, name = '']) => name))].filter((name) => name !== 'constructor');
};

const declarationsOf = (source: string): string => {
  const file = source.replace(/\.[tj]s$/, '.d.ts');
  return existsSync(file) ? file : `${source}.d.ts`;
};
