/**
 * Merges the files of a Compose project into one YAML tree, given the variables and profiles of `docker compose`.
 *
 * Invariant: each later file's line numbers are offset by a multiple of `FILE_LINES`, so that `ComposeReader` can find
 * the file from a line number.
 * Source: compose-spec, "Merge", and Docker's documentation of multiple Compose files. Paths in all files are relative
 * to the first file.
 */
import { said } from '../../../../engine/core/said.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import { type YamlMap, type YamlValue, readStrictYaml, leafAt } from '../yamlTree.ts';
import { withSharedBuilds } from './builtImages.ts';
import { withExtended } from './composeExtends.ts';
import { withIncluded } from './composeInclude.ts';
import { checkComposeKeys } from '../unread/composeKeys.ts';
import { mergeMaps } from './composeMerge.ts';
import { ComposeReader, FILE_LINES } from './composeReader.ts';
import { joinProjects, shareHost } from './sharedNetworks.ts';

export interface ComposeProject {
  /** The project's Compose files, at least one. Later files override earlier ones. */
  readonly files: readonly DeploymentFile[];
  /** Variable values that take precedence over `.env`. */
  readonly variables: Readonly<Record<string, string>>;
  /** The active profiles, whose services are also started. */
  readonly profiles: readonly string[];
  /** The files of other projects that share a network, and therefore a Docker host, with this project. */
  readonly neighbours?: readonly (readonly DeploymentFile[])[];
}

export interface ReadProject {
  readonly reader: ComposeReader;
  readonly tree: YamlMap;
  /** The active profiles: those passed by the user, or else those in `COMPOSE_PROFILES`. */
  readonly profiles: readonly string[];
}

/** Parses and merges the files of a Compose project. Throws `ScenarioError` if the input is invalid. */
export const readProject = (project: ComposeProject, read: ReadText): ReadProject => {
  const { files, variables, neighbours = [] } = project;
  const projects = [files, ...neighbours];
  const all = projects.flat();
  const reader = new ComposeReader(
    all.map(({ file }) => file),
    read,
    variables,
    projects.flatMap((own) => own.map(() => own[0]?.file ?? '')),
  );
  const treeOf = (file: DeploymentFile): YamlMap => {
    const tree = withLineOffset(readStrictYaml(file.text, file.file), all.indexOf(file) * FILE_LINES);
    if (tree.kind !== 'map') throw reader.error(tree.line, 'file', said`must be a map that contains services`);
    return withIncluded(reader, tree, file.file, read);
  };
  const trees = projects.map((own) => ({
    file: own[0]?.file ?? '',
    tree: own.map(treeOf).reduce((before, tree) => ({ ...mergeMaps(before, tree), line: before.line })),
  }));
  for (const { file, tree } of trees)
    checkComposeKeys(reader, tree, (name, entry) =>
      withExtended(reader.scratchReader(), tree, file, name, entry, read),
    );
  const needsVariable = project.profiles.length === 0 && all.some(({ text }) => text.includes('profiles'));
  const profiles =
    (needsVariable ? reader.valueOf('COMPOSE_PROFILES')?.split(/\s*,\s*/) : undefined) ?? project.profiles;
  const [only] = neighbours.length === 0 ? trees : [];
  return { reader, tree: withSharedBuilds(reader, only?.tree ?? joinProjects(reader, trees, read), read), profiles };
};

/**
 * Merges several Compose projects into one if their networks show that they share a Docker host. Otherwise returns the
 * projects unchanged.
 */
export const joinedByNetwork = (projects: readonly ComposeProject[], read: ReadText): readonly ComposeProject[] => {
  const [first, ...others] = projects;
  if (first === undefined || others.length === 0) return projects;
  const trees = projects.map((project) => readProject(project, read));
  return shareHost(trees.map(({ reader, tree }) => ({ reader, file: reader.file, tree })))
    ? [{ ...first, neighbours: others.map(({ files }) => files) }]
    : projects;
};

/** Returns a YAML value with `lines` added to all its line numbers. */
export const withLineOffset = <Value extends YamlValue>(value: Value, lines: number): Value =>
  moved(value, lines) as Value;

const moved = (value: YamlValue, lines: number): YamlValue => {
  if (lines === 0) return value;
  const line = value.line + lines;
  if (value.kind === 'scalar') return leafAt(value, line);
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
