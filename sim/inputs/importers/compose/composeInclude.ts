/**
 * Resolves Compose's `include`, which adds the declarations of other files. Included files may include further files.
 *
 * Source: compose-spec, "include". An item is a path, or lists one or more paths under `path`, with later files merged
 * over earlier ones. It is an error for two files to declare the same name.
 */
import { said } from '../../../../engine/core/said.ts';
import { type LocatedText, resolveFromFile } from '../sourceLocation.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import type { YamlEntry, YamlMap, YamlValue } from '../yamlTree.ts';
import { mergeMaps } from './composeMerge.ts';
import type { ComposeReader } from './composeReader.ts';
import { treeOf, withLineNumber, withRebasedPaths } from './otherFile.ts';

const INCLUDES_MAX = 16;
/** The top-level sections that are copied from an included file. */
const SECTIONS: readonly string[] = ['services', 'networks', 'volumes', 'configs', 'secrets'];

/**
 * Returns `tree`, the parsed `file`, with its includes merged in. `open` is the chain of including files, to detect
 * cycles.
 */
export const withIncluded = (
  reader: ComposeReader,
  tree: YamlMap,
  file: string,
  read: ReadText,
  open: readonly string[] = [],
): YamlMap => {
  const include = tree.entries.get('include');
  if (include === undefined) return tree;
  let all: YamlMap = { ...tree, entries: new Map([...tree.entries].filter(([key]) => key !== 'include')) };
  for (const item of reader.list(include, 'include')) {
    const others = pathsOf(reader, item).map((place) => {
      const path = resolveFromFile(file, place.text);
      if (path === file || open.includes(path)) throw reader.errorAt(place, said`circular include between files`);
      if (open.length === INCLUDES_MAX)
        throw reader.errorAt(place, said`includes are nested more than ${INCLUDES_MAX} levels deep`);
      const other = withIncluded(reader, treeOf(reader, path, read, place), path, read, [...open, file]);
      return includedSections(other, path, file, place.line);
    });
    all = joined(reader, all, others.reduce(mergeMaps), item.line);
  }
  return all;
};

const pathsOf = (reader: ComposeReader, item: YamlValue): readonly LocatedText[] => {
  const path = item.kind === 'map' ? item.entries.get('path') : undefined;
  if (item.kind === 'map' && path === undefined) throw reader.error(item.line, 'include.path', said`is missing`);
  const value = path?.value ?? item;
  const found = value.kind === 'list' ? value.items : [value];
  return found.map((one) => ({ line: one.line, key: 'include', text: reader.text(one, one.line, 'include') }));
};

/** Returns the sections of the included file `from`, with paths made relative to the including file `to`. */
const includedSections = (tree: YamlMap, from: string, to: string, line: number): YamlMap => {
  const entries = new Map<string, YamlEntry>();
  for (const [section, entry] of tree.entries) {
    if (!SECTIONS.includes(section) || entry.value.kind !== 'map') continue;
    const items = [...entry.value.entries].map(([name, item]): [string, YamlEntry] => {
      const { value } = item;
      return [
        name,
        withLineNumber(value.kind === 'map' ? { ...item, value: withRebasedPaths(value, from, to) } : item, line),
      ];
    });
    entries.set(section, { line, value: { kind: 'map', line, entries: new Map(items) } });
  }
  return { kind: 'map', line, entries };
};

const joined = (reader: ComposeReader, tree: YamlMap, other: YamlMap, line: number): YamlMap => {
  for (const [section, { value }] of other.entries) {
    const own = tree.entries.get(section)?.value;
    if (own?.kind !== 'map' || value.kind !== 'map') continue;
    const twice = [...value.entries.keys()].find((name) => own.entries.has(name));
    if (twice !== undefined)
      throw reader.error(line, 'include', said`${section}.${twice} is declared twice; remove one of them`);
  }
  return mergeMaps(other, tree);
};
