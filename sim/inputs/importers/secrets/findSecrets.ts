/**
 * Finds secrets in variables and in the raw text of deployment files. The topology's passwords are not enough: a file
 * that cannot be imported has no topology, and a file may hold secrets that no server uses.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { fromBase64 } from '../../../base/text/base64.ts';
import { type YamlEntry, type YamlValue, entryAt, readYamlDocuments, textAt } from '../yamlTree.ts';
import { isSecretCommand } from '../../../model/secrets/mapPasswords.ts';
import { URL_PASSWORD } from '../../../model/secrets/redactor.ts';
import { isSecretName } from '../../../model/secrets/secretNames.ts';

/** A pattern for one argument, with or without quotes. */
const VALUE = String.raw`(?:"((?:\\.|[^"\\\n]){1,400})"|'([^'\n]{1,400})'|["']?([^\s"']{1,400}))`;
/** A pattern for the separator between two command arguments, which may be items of a YAML list. */
const GAP = String.raw`["']?(?:,[ \t]*|[ \t]*\r?\n[ \t]*-[ \t]+|[ \t]+)`;
/** A pattern for password directives. It also matches misspelt ones, because error messages quote misspelt lines. */
const DIRECTIVE = String.raw`\b(?:requ[\w-]{0,8}pas\w{0,8}|(?:mast|prim)\w{1,4}-?auth|key-file-pass|sentinel-pass)`;

const AFTER_WORD = new RegExp(
  String.raw`(?:${DIRECTIVE}|auth-pass${GAP}\S{1,200}?|--pass(?:word)?|-cli\b[^\n]{0,200}?[\s"']-a)(?:${GAP}|=)${VALUE}`,
  'gi',
);
const NEW_NAME = new RegExp(
  String.raw`(?:sentinel${GAP}["']?rename-command${GAP}\S{1,200}?|rename-command)${GAP}["']?[a-z]{1,40}${GAP}${VALUE}`,
  'gi',
);
const REST_OF_LINE = new RegExp(
  String.raw`^[ \t]*(?:${DIRECTIVE}|sentinel[ \t]+(?:sentinel-pass|auth-pass(?:[ \t]+\S{1,200}(?=[ \t]+\S))?))[ \t]+(.{1,400})`,
  'gim',
);
const ASSIGNED = new RegExp(
  String.raw`(?<![\w.-])([\w.-]{1,100})["']?(?:=|:-|:[ \t]+|["']?\r?\n[ \t]*value:[ \t]+)(?=${VALUE})`,
  'g',
);
const USER_LINE = /\buser["',]*[ \t]+\S.{0,4000}/gi;
const USER_RULE = /[ \t]["']?(?:[<>](?![/>&$])([^\s"']{1,400})|[#!]([0-9a-f]{64}))/g;
/** Matches a variable reference: `$NAME`, `$(NAME)`, `${NAME}` or `${NAME:-default}`. */
const REFERENCE = /\$[{(]?(\w+)(?::?-([^}]+))?/g;
const ONLY_REFERENCE = /^\$+(?:[{(]|[A-Z_][A-Z0-9_]*$)/;

const valueIn = (groups: readonly (string | undefined)[]): string => groups.find((group) => group !== undefined) ?? '';

const valuesAfter = (pattern: RegExp, text: string): readonly string[] =>
  [...text.matchAll(pattern)].map((match) => valueIn(match.slice(1)));

const unescaped = (text: string): string => {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
};

/** Returns the passwords in a text's URLs, both as written and percent-decoded. */
const urlPasswords = (text: string): readonly string[] =>
  [...text.matchAll(URL_PASSWORD)].flatMap(([, , password = '']) => [password, unescaped(password)]);

/** Returns the passwords that appear in a text's directives, command lines and URLs. */
export const passwordsInText = (text: string): readonly string[] => [
  ...valuesAfter(AFTER_WORD, text).filter((value) => !/^(?:--|\\+$)/.test(value)),
  ...urlPasswords(text),
  ...[...text.matchAll(USER_LINE)].flatMap(([line]) =>
    [...line.matchAll(USER_RULE)].map((match) => valueIn(match.slice(1))),
  ),
];

/** Returns the secret names that a text's `rename-command` directives give to commands. */
export const commandNamesInText = (text: string): readonly string[] =>
  valuesAfter(NEW_NAME, text).filter(isSecretCommand);

/** The secrets in one variable. */
export const secretsInVariable = (name: string, value: string): readonly string[] =>
  value === ''
    ? []
    : [
        ...(isSecretName(name) ? [value] : []),
        ...passwordsInText(value),
        ...assignedIn(value).flatMap(([key, text]) => (isSecretName(key) ? [text.split(/[&;,]/, 1)[0] ?? text] : [])),
      ];

const assignedIn = (text: string): readonly (readonly [name: string, value: string])[] =>
  [...text.matchAll(ASSIGNED)].map(([, name = '', ...groups]) => [name, valueIn(groups)]);

/**
 * Returns a YAML entry's value and, if its key is repeated, the earlier values too. An overridden password is still in
 * the file.
 */
const valuesOf = (entry: YamlEntry | null): readonly YamlValue[] =>
  entry === null ? [] : [...(entry.replaced ?? []), entry.value];

/** The values of the Kubernetes Secrets in a file. */
export const secretValues = (text: string): readonly string[] => {
  if (!/\bkind["']?:\s*["']?Secret\b/.test(text)) return [];
  try {
    return readYamlDocuments(text, '')
      .filter((tree) => textAt(tree, 'kind') === 'Secret')
      .flatMap((tree) =>
        ['data', 'stringData'].flatMap((section) =>
          valuesOf(entryAt(tree, section))
            .flatMap((map) => (map.kind === 'map' ? [...map.entries.values()].flatMap(valuesOf) : []))
            .map((value) => (value.kind === 'scalar' ? String(value.value ?? '') : ''))
            .map((value) => (section === 'data' ? fromBase64(value) : null) ?? value),
        ),
      );
  } catch (error) {
    // Invalid YAML is safe to skip: the importer reports it without quoting its content.
    if (error instanceof ScenarioError) return [];
    throw error;
  }
};

/** Returns the secrets in a deployment's files. The shell's `variables` are included only if a file refers to them. */
export const secretsInFiles = (
  texts: readonly string[],
  variables: Readonly<Record<string, string>> = {},
): readonly string[] => {
  const held = texts.flatMap(secretValues).map((value) => value.trim());
  const all = [...texts, ...held].map((text) => text.replace(/^[ \t]*#.*/gm, ''));
  const used = new Set(all.flatMap((text) => text.match(/\w+/g) ?? []));
  const given = Object.entries(variables).filter(([name]) => used.has(name));
  const assigned = all.flatMap(assignedIn);
  const written = [
    ...all.flatMap((text) => [
      ...passwordsInText(text),
      ...[...text.matchAll(REST_OF_LINE)].map(([, rest = '']) => rest.trim()),
    ]),
    // Lower-case YAML keys such as `secret` and `auth` usually name other objects. So unless a key contains "pass", its
    // value counts as a secret only if the key is in upper case.
    ...assigned
      .filter(([name]) => isSecretName(name) && (/pass/i.test(name) ? !/key$/i.test(name) : !/[a-z]/.test(name)))
      .map(([, value]) => value),
  ];
  const references = written.flatMap((value) => [...value.matchAll(REFERENCE)]);
  const referred = new Set(references.map(([, name]) => name));
  return [
    ...written,
    ...references.flatMap(([, , otherwise]) => otherwise ?? []),
    ...held.filter((value) => !value.includes('\n')),
    ...given.flatMap(([name, value]) => secretsInVariable(name, value)),
    ...[...given, ...assigned].filter(([name]) => referred.has(name)).map(([, value]) => value),
    // An unquoted value may have been matched with trailing punctuation, so add it without the punctuation too.
  ]
    .filter((value) => !ONLY_REFERENCE.test(value))
    .flatMap((value) => [value, value.replace(/[,;}\]]{1,8}$/, '')]);
};

/**
 * Returns the YAML keys and `name:` values in deployment files. Redaction needs them, because a password such as
 * `redis` cannot be told from the same word used as a name.
 */
export const namesInFiles = (texts: readonly string[]): readonly string[] =>
  texts.flatMap((text) =>
    [...text.matchAll(/^[ \t]*(?:(?:- )?name:[ \t]+["']?([\w.-]+)|([\w.-]+):(?=\s))/gm)].map((match) =>
      valueIn(match.slice(1)),
    ),
  );
