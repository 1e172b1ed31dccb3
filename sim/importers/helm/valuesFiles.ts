/**
 * The values of a release as Helm takes them from several files (`-f a.yaml -f b.yaml`).
 *
 * Always holds: maps are merged key by key; everything else is replaced as a whole by what a later file says. A `null`
 * stays, since it takes the chart's own value away.
 * Source: Helm's documentation, "Values Files"; MergeMaps of its loader, read for its behaviour.
 */
import { said } from '../../../engine/core/said.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { type YamlEntry, type YamlMap, readYaml, yamlError } from '../yamlTree.ts';

export interface Values {
  /** The first file: the name of the whole. */
  readonly file: string;
  readonly tree: YamlMap;
  /** The name of the release; missing: it is not known. */
  readonly release?: string;
  /** The file of an entry; null: that of the map in which it stands. */
  fileOf(entry: YamlEntry): string | null;
}

/** Values of one file, or merged ones. */
export interface Part {
  readonly tree: YamlMap;
  readonly file: string;
}

/** Later files win. Throws `ScenarioError`. */
export const readValues = (files: readonly DeploymentFile[]): Values =>
  mergeValues(
    files.map(({ file, text }) => {
      const tree = readYaml(isAllComments(text) ? '{}' : text, file);
      if (tree.kind !== 'map') throw yamlError(file, tree.line, 'file', said`must be a map of values`);
      return { file, tree };
    }),
  );

/** Whoever leaves all values as they are often has them there as comments. */
const isAllComments = (text: string): boolean => /^\s*#/m.test(text) && !/^(?!\s*(?:#|---|$))/m.test(text);

/** The same for trees that are read already; there must be one at least. */
export const mergeValues = (parts: readonly Part[]): Values => {
  const [first, ...others] = parts;
  if (first === undefined) throw new RangeError('no values to merge');
  const origins = new Map<YamlEntry, string>();
  const tree = others.reduce((before, part) => merged({ tree: before, file: first.file }, part, origins), first.tree);
  return { file: first.file, tree, fileOf: (entry) => origins.get(entry) ?? null };
};

const merged = (base: Part, own: Part, origins: Map<YamlEntry, string>): YamlMap => {
  const entries = new Map(base.tree.entries);
  for (const entry of entries.values()) if (!origins.has(entry)) origins.set(entry, base.file);
  for (const [name, entry] of own.tree.entries) {
    const before = entries.get(name);
    const both =
      before?.value.kind === 'map' && entry.value.kind === 'map'
        ? {
            ...entry,
            value: merged(
              { tree: before.value, file: origins.get(before) ?? base.file },
              { tree: entry.value, file: own.file },
              origins,
            ),
          }
        : entry;
    origins.set(both, own.file);
    entries.set(name, both);
  }
  return { kind: 'map', line: base.tree.line, entries };
};
