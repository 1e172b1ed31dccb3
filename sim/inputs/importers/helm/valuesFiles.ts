/**
 * Merges several values files as Helm does (`-f a.yaml -f b.yaml`).
 *
 * Invariant: maps are merged key by key, and any other value is replaced by a later file's value. A `null` is kept,
 * because it removes the chart's default.
 * Source: Helm's documentation, "Values Files"; MergeMaps of its loader, read for its behaviour.
 */
import { said } from '../../../../engine/core/said.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { type YamlEntry, type YamlMap, readYaml, yamlError } from '../yamlTree.ts';

export interface Values {
  /** The first values file, whose name identifies the merged values. */
  readonly file: string;
  readonly tree: YamlMap;
  /** The name of the Helm release, if known. */
  readonly release?: string;
  /** Returns the file that an entry comes from, or null if it is the same as for the enclosing map. */
  fileOf(entry: YamlEntry): string | null;
}

/** A tree of Helm values, possibly merged, and the file that it comes from. */
export interface ValuesLayer {
  readonly tree: YamlMap;
  readonly file: string;
}

/** Parses and merges values files. Later files override earlier ones. Throws `ScenarioError`. */
export const readValues = (files: readonly DeploymentFile[]): Values =>
  mergeValues(
    files.map(({ file, text }) => {
      const tree = readYaml(isAllComments(text) ? '{}' : text, file);
      if (tree.kind !== 'map') throw yamlError(file, tree.line, 'file', said`must be a map of values`);
      return { file, tree };
    }),
  );

/** Whether a file contains only comments. Users who keep all defaults often list them as comments. */
const isAllComments = (text: string): boolean => /^\s*#/m.test(text) && !/^(?!\s*(?:#|---|$))/m.test(text);

/** Merges one or more parsed trees of values. Later trees override earlier ones. */
export const mergeValues = (parts: readonly ValuesLayer[]): Values => {
  const [first, ...others] = parts;
  if (first === undefined) throw new RangeError('no values to merge');
  const origins = new Map<YamlEntry, string>();
  const tree = others.reduce((before, part) => merged({ tree: before, file: first.file }, part, origins), first.tree);
  return { file: first.file, tree, fileOf: (entry) => origins.get(entry) ?? null };
};

const merged = (base: ValuesLayer, own: ValuesLayer, origins: Map<YamlEntry, string>): YamlMap => {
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
