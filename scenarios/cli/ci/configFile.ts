/** Finds and reads `faultline.yaml`. Every error names the file, the line and the key. */
import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join, sep } from 'node:path';
import { ConfigError } from '../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import { type YamlValue, entryAt, readStrictYaml } from '../../../sim/inputs/importers/yamlTree.ts';
import { Problems } from '../../../sim/base/schema/problems.ts';
import { readField } from '../../../sim/base/schema/readField.ts';
import { readTextFile } from '../../node/io/files.ts';
import { CONFIG, type Config } from './configFields.ts';

/** The accepted names of the configuration file. `faultline init` writes the first. */
export const CONFIG_NAMES: readonly [string, string] = ['faultline.yaml', 'faultline.yml'];

/** A valid configuration file. */
export interface ConfigFile {
  readonly file: string;
  readonly values: Config;
  /** Returns the line number of a key such as `accept.findings[0].id`, or else of its closest enclosing key. */
  readonly lineOf: (key: string) => number;
  /**
   * The `placement` map of this file, as the text of a standalone `--place` file. Each key stays on its original line,
   * so that errors cite the right line of `file`. Null if `placement` is absent or is a path.
   */
  readonly placementText: string | null;
}

/** The configuration file in the current folder, or `null`. Throws `ConfigError` if there are two. */
export const findConfigFile = (): string | null => {
  const [first = null, second] = CONFIG_NAMES.filter((name) => existsSync(name));
  if (first !== null && second !== undefined)
    throw new ConfigError(said`both ${first} and ${second} exist; delete one, or choose one with --config`);
  return first;
};

/** Resolves a path that is relative to the configuration file. Uses forward slashes, which importers expect. */
export const pathIn = ({ file }: ConfigFile, path: string): string =>
  (isAbsolute(path) ? path : join(dirname(file), path)).split(sep).join('/');

/** Parses and validates a configuration file. Throws a `ScenarioError` that lists all its problems. */
export const readConfig = (file: string, text: string = readTextFile(file)): ConfigFile => {
  const tree = readStrictYaml(text, file);
  const lines = new Map(linesIn(tree, ''));
  const lineOf = (key: string): number => {
    const outer = key.replace(/(?:^|[.[])[^.[]*$/, '');
    return lines.get(key) ?? (key === '' ? tree.line : lineOf(outer));
  };
  const problems = new LocatedProblems((key) => `${file}:${lineOf(key)}: ${key === '' ? 'file' : key}`);
  checkVariables(tree, problems);
  const values = readField(CONFIG, plainYaml(tree), '', { problems, isSaved: false }) as Config;
  problems.throwAll();
  const placement = entryAt(tree, 'placement')?.value;
  return { file, values, lineOf, placementText: placement?.kind === 'map' ? onSameLines(placement) : null };
};

class LocatedProblems extends Problems {
  private readonly placeOf: (key: string) => string;

  constructor(placeOf: (key: string) => string) {
    super();
    this.placeOf = placeOf;
  }

  override add(key: string, what: Sentence): void {
    super.add(this.placeOf(key), what);
  }
}

/**
 * Checks that all `env` values are strings, since YAML reads `7.0` as 7. The generic validator is not used, because its
 * message would quote the value, which may be a password.
 */
const checkVariables = (tree: YamlValue, problems: Problems): void => {
  const env = entryAt(tree, 'env')?.value;
  if (env?.kind === 'scalar' && env.value !== null) problems.add('env', said`must be a map of names to values`);
  for (const [name, { value }] of env?.kind === 'map' ? env.entries : []) {
    if (value.kind !== 'scalar' || typeof value.value !== 'string')
      problems.add(`env.${name}`, said`must be text; put the value in quotes`);
  }
  problems.throwAll();
};

const linesIn = (value: YamlValue, key: string): readonly (readonly [string, number])[] => {
  if (value.kind === 'scalar') return [];
  const children =
    value.kind === 'list'
      ? value.items.map((item, index) => [`${key}[${index}]`, item.line, item] as const)
      : [...value.entries].map(
          ([name, entry]) => [key === '' ? name : `${key}.${name}`, entry.line, entry.value] as const,
        );
  return children.flatMap(([inner, line, child]) => [[inner, line] as const, ...linesIn(child, inner)]);
};

/** Keys that may be empty, because a user may comment out all their items. Any other empty value is an error. */
const MAY_BE_EMPTY: readonly string[] = ['accept', 'findings', 'omissions', 'overrides', 'profiles', 'env'];

/** Returns the data of a YAML tree. */
export const plainYaml = (value: YamlValue): unknown => {
  if (value.kind === 'scalar') return value.value;
  if (value.kind === 'list') return value.items.map(plainYaml);
  return Object.fromEntries(
    [...value.entries]
      .map(([name, entry]) => [name, plainYaml(entry.value)] as const)
      .filter(([name, inner]) => inner !== null || !MAY_BE_EMPTY.includes(name)),
  );
};

/**
 * Serialises YAML as JSON with every key and item on its original line, so that importer errors cite the right line.
 */
const onSameLines = (root: YamlValue): string => {
  let reached = 1;
  const downTo = (line: number): string => {
    const count = Math.max(0, line - reached);
    reached += count;
    return '\n'.repeat(count);
  };
  const written = (value: YamlValue): string => {
    if (value.kind === 'scalar') return downTo(value.line) + JSON.stringify(value.value);
    if (value.kind === 'list') return `[${value.items.map(written).join(', ')}]`;
    const entries = [...value.entries].map(
      ([name, entry]) => `${downTo(entry.line)}${JSON.stringify(name)}: ${written(entry.value)}`,
    );
    return `{${entries.join(', ')}}`;
  };
  return written(root);
};
