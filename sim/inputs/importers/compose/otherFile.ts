/**
 * Reads definitions that a Compose file takes from another file. Their paths become relative to the referring file, and
 * they get the line number of the reference, because messages refer to the imported file.
 */
import { said } from '../../../../engine/core/said.ts';
import { readOrRefuse } from '../images/mounts.ts';
import { type LocatedText, pathFrom, resolveFromFile } from '../sourceLocation.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import { type YamlEntry, type YamlMap, type YamlValue, readStrictYaml, leafAt } from '../yamlTree.ts';
import type { ComposeReader } from './composeReader.ts';

export const treeOf = (reader: ComposeReader, file: string, read: ReadText, place: LocatedText): YamlMap => {
  const tree = readStrictYaml(readOrRefuse(reader, file, read, place), file);
  if (tree.kind !== 'map') throw reader.errorAt(place, said`${file} is not a map that contains services`);
  return tree;
};

/** Converts the paths in a service, config or secret of the file `from` to paths relative to the file `to`. */
export const withRebasedPaths = (map: YamlMap, from: string, to: string): YamlMap => {
  if (from === to) return map;
  const moved = (path: string): string => pathFrom(to, resolveFromFile(from, path));
  const inText = (value: YamlValue, pattern: RegExp): YamlValue =>
    value.kind !== 'scalar' || typeof value.value !== 'string'
      ? value
      : { kind: 'scalar', line: value.line, value: value.value.replace(pattern, moved) };
  const inItem = (value: YamlValue, pattern: RegExp, key: string): YamlValue => {
    const entry = value.kind === 'map' ? value.entries.get(key) : undefined;
    if (value.kind !== 'map' || entry === undefined) return inText(value, pattern);
    return { ...value, entries: new Map([...value.entries, [key, { ...entry, value: inText(entry.value, pattern) }]]) };
  };
  const entries = new Map(map.entries);
  for (const [name, pattern, key] of REFERENCES) {
    const entry = entries.get(name);
    if (entry === undefined) continue;
    const { value } = entry;
    entries.set(name, {
      ...entry,
      value:
        value.kind === 'list'
          ? { ...value, items: value.items.map((item) => inItem(item, pattern, key)) }
          : inItem(value, pattern, key),
    });
  }
  return { ...map, entries };
};

/** Keys that hold relative paths, each with a pattern for the path and the sub-key that holds it in the long syntax. */
const REFERENCES: readonly (readonly [string, RegExp, string])[] = [
  // In a short volume, text that does not begin with a dot is a volume's name or an absolute path.
  ['volumes', /^\.[^:]*/, 'source'],
  ['env_file', /^[^/$].*$/, 'path'],
  // A build context may be a repository URL, which must not be rewritten.
  ['build', /^(?!\w+:\/\/|git@)[^/$].*$/, 'context'],
  // `file` is the source of a config or secret.
  ['file', /^[^/$].*$/, ''],
];

/** Sets the line number of an entry and all its nested values. Does nothing if `line` is null. */
export const withLineNumber = (entry: YamlEntry, line: number | null): YamlEntry =>
  line === null ? entry : { line, value: movedValue(entry.value, line) };

const movedValue = (value: YamlValue, line: number): YamlValue => {
  if (value.kind === 'scalar') return leafAt(value, line);
  if (value.kind === 'list') return { kind: 'list', line, items: value.items.map((item) => movedValue(item, line)) };
  return {
    kind: 'map',
    line,
    entries: new Map([...value.entries].map(([name, entry]) => [name, withLineNumber(entry, line)])),
  };
};
