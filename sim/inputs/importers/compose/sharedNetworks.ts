/**
 * Compose projects that share a named network. Their containers reach each other by name and address, as those of one
 * project do, so the projects are joined into one tree.
 *
 * Invariant: containers share a network in the joined tree only if they do in Docker.
 * Source: compose-spec, "Networks": a network is called `PROJECT_KEY` unless it has a `name` or is `external`.
 */
import { said } from '../../../../engine/core/said.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import { type YamlEntry, type YamlMap, type YamlValue, entryAt, textAt } from '../yamlTree.ts';
import { withExtended } from './composeExtends.ts';
import { readHostPorts } from './composePorts.ts';
import type { ComposeReader } from './composeReader.ts';
import { withRebasedPaths } from './otherFile.ts';

export interface ProjectTree {
  /** The project's first file. */
  readonly file: string;
  readonly tree: YamlMap;
}

type ReadTree = ProjectTree & { readonly reader: ComposeReader };

const DEFAULT = 'default';

const entriesAt = (tree: YamlValue, key: string): ReadonlyMap<string, YamlEntry> => {
  const value = entryAt(tree, key)?.value;
  return value?.kind === 'map' ? value.entries : new Map();
};

/** Returns the global name of a named or external network, or null if Docker prefixes the key with the project name. */
const statedName = ({ reader, tree }: ReadTree, key: string): string | null => {
  const network = entryAt(tree, 'networks', key)?.value;
  const name = entryAt(network, 'name') ?? entryAt(network, 'external', 'name');
  if (name !== null) return reader.text(name.value, name.line, `networks.${key}.name`, false);
  return textAt(network, 'external') === 'true' ? key : null;
};

const keysOf = ({ tree }: ProjectTree): readonly string[] => [
  ...new Set([DEFAULT, ...entriesAt(tree, 'networks').keys()]),
];

/** Returns the name of a project, or '' if its file is in the current directory and has none. */
export const projectNameOf = ({ file, tree }: ProjectTree): string =>
  (textAt(tree, 'name') || (file.split('/').at(-2) ?? '')).toLowerCase().replace(/[^\w-]/g, '');

/** Docker's names of a project's networks, by key. */
const networksOf = (own: ReadTree, all: readonly ReadTree[]): ReadonlyMap<string, string> => {
  const stated = all.filter((tree) => tree !== own).flatMap((tree) => keysOf(tree).map((key) => statedName(tree, key)));
  const project = projectNameOf(own);
  // Docker names a network `PROJECT_KEY`, so look for that name in the other projects. If this project's name is
  // unknown, as for a file in the current directory, accept any prefix before `_KEY`.
  const prefixed = (key: string): string =>
    stated.find((name) => (project === '' ? name?.endsWith(`_${key}`) === true : name === `${project}_${key}`)) ??
    `${own.file}: ${key}`;
  return new Map(keysOf(own).map((key) => [key, statedName(own, key) ?? prefixed(key)]));
};

/**
 * Returns the project's service names, container names and published ports, which must be unique on one host and
 * network.
 */
const claimsOf = ({ reader, tree }: ReadTree): readonly string[] => [
  ...new Set(
    [...entriesAt(tree, 'services')].flatMap(([name, { value }]) => [
      name,
      textAt(value, 'container_name') || name,
      ...(value.kind === 'map' && /redis|valkey/.test(textAt(value, 'image'))
        ? readHostPorts(reader, value, `services.${name}`).map(({ text }) => text)
        : []),
    ]),
  ),
];

/**
 * Whether several Compose projects run on one Docker host. They do if shared networks connect them all, and no names or
 * ports clash. Projects that clash are probably copies of one file for different hosts, although they use the same
 * network name.
 */
export const shareHost = (projects: readonly ReadTree[]): boolean => {
  const networks = projects.map((project) => [...networksOf(project, projects).values()]);
  const reached = new Set(networks.slice(0, 1));
  for (const known of reached)
    for (const other of networks) if (other.some((name) => known.includes(name))) reached.add(other);
  if (reached.size < projects.length) return false;
  const claims = projects.flatMap(claimsOf);
  return new Set(claims).size === claims.length;
};

/**
 * Merges the projects into one tree, with Docker's network names and paths relative to the first project. Throws
 * `ScenarioError`.
 */
export const joinProjects = (reader: ComposeReader, given: readonly ProjectTree[], read: ReadText): YamlMap => {
  const projects = given.map((project) => ({ ...project, reader }));
  const line = projects[0]?.tree.line ?? 1;
  const sections = new Map(
    ['services', 'networks', 'volumes', 'configs', 'secrets'].map((key) => [key, new Map<string, YamlEntry>()]),
  );
  for (const project of projects) {
    const { file, tree } = project;
    const networks = networksOf(project, projects);
    for (const [key, name] of networks)
      sections.get('networks')?.set(name, entryAt(tree, 'networks', key) ?? nothingAt(tree.line));
    for (const [name, entry] of entriesAt(tree, 'services')) {
      const service = withRebasedPaths(withExtended(reader, tree, file, name, entry, read), file, reader.file);
      sections.get('services')?.set(name, { ...entry, value: inNetworks(service, networks) });
    }
    for (const section of ['volumes', 'configs', 'secrets'])
      for (const [name, entry] of entriesAt(tree, section)) {
        const value = entry.value.kind === 'map' ? withRebasedPaths(entry.value, file, reader.file) : entry.value;
        const other = sections.get(section)?.get(name)?.value;
        if (other !== undefined && sourceOf(other) !== sourceOf(value))
          throw reader.error(entry.line, `${section}.${name}`, said`differs from that of another file; rename one`);
        sections.get(section)?.set(name, { ...entry, value });
      }
  }
  return {
    kind: 'map',
    line,
    entries: new Map([...sections].map(([key, entries]) => [key, { line, value: { kind: 'map', line, entries } }])),
  };
};

const nothingAt = (line: number): YamlEntry => ({ line, value: { kind: 'scalar', line, value: null } });

const sourceOf = (value: YamlValue): string => textAt(value, 'file').replace(/^\.\//, '') || textAt(value, 'content');

const inNetworks = (service: YamlMap, names: ReadonlyMap<string, string>): YamlMap => {
  if (service.entries.has('network_mode')) return service;
  const { line, value } = service.entries.get('networks') ?? nothingAt(service.line);
  const listed: readonly (readonly [string, YamlEntry])[] =
    value.kind === 'map'
      ? [...value.entries]
      : value.kind === 'list'
        ? value.items.map((item) => [item.kind === 'scalar' ? String(item.value) : '', nothingAt(item.line)])
        : [];
  const joined = listed.length === 0 ? [[DEFAULT, nothingAt(line)] as const] : listed;
  const entries = new Map(joined.map(([key, entry]) => [names.get(key) ?? key, entry]));
  return {
    ...service,
    entries: new Map([...service.entries, ['networks', { line, value: { kind: 'map', line, entries } }]]),
  };
};
