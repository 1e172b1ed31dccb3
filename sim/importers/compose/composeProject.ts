/**
 * The files, variables and profiles that `docker compose` is given, as one tree.
 *
 * Always holds: lines of later files are counted on (`FILE_LINES`), so that `ComposeReader` can name the file that says
 * something.
 * Source: compose-spec, "Merge"; Docker's documentation of several Compose files: paths in all of them begin at the
 * first one.
 */
import { said } from '../../../engine/core/said.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import type { ReadText } from '../../topology/topology.ts';
import { type YamlMap, type YamlValue, readYaml } from '../yamlTree.ts';
import { withIncluded } from './composeInclude.ts';
import { mergeMaps } from './composeMerge.ts';
import { ComposeReader, FILE_LINES } from './composeReader.ts';

export interface ComposeProject {
  /** One at least; later ones change what earlier ones say. */
  readonly files: readonly DeploymentFile[];
  /** Values of variables, which count before those in `.env`. */
  readonly variables: Readonly<Record<string, string>>;
  /** Services of these profiles are started too. */
  readonly profiles: readonly string[];
}

export interface ReadProject {
  readonly reader: ComposeReader;
  readonly tree: YamlMap;
}

/** Throws `ScenarioError` if the input is invalid. */
export const readProject = ({ files, variables }: ComposeProject, read: ReadText): ReadProject => {
  const reader = new ComposeReader(
    files.map(({ file }) => file),
    read,
    variables,
  );
  const trees = files.map(({ file, text }, index): YamlMap => {
    const tree = movedBy(readYaml(text, file), index * FILE_LINES);
    if (tree.kind !== 'map') throw reader.error(tree.line, 'file', said`must be a map that contains services`);
    return withIncluded(reader, tree, file, read);
  });
  return { reader, tree: trees.reduce((before, tree) => ({ ...mergeMaps(before, tree), line: before.line })) };
};

/** With its lines so much further down. */
export const movedBy = <Value extends YamlValue>(value: Value, lines: number): Value => moved(value, lines) as Value;

const moved = (value: YamlValue, lines: number): YamlValue => {
  if (lines === 0) return value;
  const line = value.line + lines;
  if (value.kind === 'scalar') return { ...value, line };
  if (value.kind === 'list') return { ...value, line, items: value.items.map((item) => moved(item, lines)) };
  return {
    ...value,
    line,
    entries: new Map(
      [...value.entries].map(([name, entry]) => [
        name,
        { ...entry, line: entry.line + lines, value: moved(entry.value, lines) },
      ]),
    ),
  };
};
