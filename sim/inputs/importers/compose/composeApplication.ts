/**
 * Reads a Compose service that runs a user's application: its variables, its number of containers, and their placement.
 * The image is not needed, and only the variables of a Dockerfile are read.
 *
 * Source: compose-spec, "environment". A variable listed without a value is unset in the container unless the outer
 * environment sets it.
 */
import { said } from '../../../../engine/core/said.ts';
import { type DeployedApplication, unknownServiceError } from '../application.ts';
import { knownImage } from '../images/images.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import type { YamlMap } from '../yamlTree.ts';
import { imageOf, plainText } from './composeBuild.ts';
import { readPlacement, readReplicas, readRestart } from './composeDeploy.ts';
import { readEnvironment } from './composeEnvironment.ts';
import { withExtended } from './composeExtends.ts';
import { interpolate } from '../shell/interpolation.ts';
import { type ComposeProject, readProject } from './composeProject.ts';
import type { ComposeReader } from './composeReader.ts';
import type { ComposeNode } from './composeNode.ts';

/** Reads the named service as an application. Throws `ScenarioError` if the service is invalid or missing. */
export const composeApplication = (project: ComposeProject, service: string, read: ReadText): DeployedApplication => {
  const { reader, tree } = readProject(project, read);
  const { file } = reader;
  const services = tree.entries.get('services')?.value;
  const known = services?.kind === 'map' ? services.entries : new Map<string, never>();
  const entry = known.get(service);
  if (entry === undefined) throw unknownServiceError(service, file, [...known.keys()]);
  return readApplication(reader, tree, service, withExtended(reader, tree, file, service, entry, read), read);
};

/** Reads an application's container settings from `map`, the service definition with `extends` resolved. */
const readApplication = (
  reader: ComposeReader,
  tree: YamlMap,
  name: string,
  map: YamlMap,
  read: ReadText,
): DeployedApplication => {
  const path = `services.${name}`;
  const image = plainText(map, 'image');
  if (!map.entries.has('build') && knownImage(interpolate(image, reader.valueOf).text) !== null) {
    throw reader.error(map.line, path, said`runs ${image}, so it cannot be replaced by an application`);
  }
  const replicas = readReplicas(reader, map, path);
  if (replicas === 0) throw reader.error(map.line, path, said`has no replicas, so the application would not run`);
  const { machine, zone, isOnHost, beside } = readPlacement(reader, map, path);
  const environment = [...readEnvironment(reader, map, path, read)].filter(
    ([variable]) => !isUnset(reader, map, variable),
  );
  return {
    environment: {
      ...imageVariables(reader, map, path, read),
      ...Object.fromEntries(environment.map(([variable, placed]) => [variable, placed.text])),
    },
    replicas,
    restart: readRestart(reader, tree, map, path),
    zone,
    host: machine ?? (isOnHost ? 'host' : (beside?.text ?? null)),
  };
};

/** Whether `environment` only names the variable, and nothing gives it a value. */
const isUnset = (reader: ComposeReader, map: YamlMap, variable: string): boolean => {
  const environment = map.entries.get('environment')?.value;
  if (environment?.kind === 'scalar' || environment === undefined || reader.valueOf(variable) !== undefined)
    return false;
  if (environment.kind === 'list')
    return environment.items.some((item) => item.kind === 'scalar' && item.value === variable);
  const value = environment.entries.get(variable)?.value;
  return value?.kind === 'scalar' && value.value === null;
};

const imageVariables = (
  reader: ComposeReader,
  map: YamlMap,
  path: string,
  read: ReadText,
): Readonly<Record<string, string>> => {
  const build = map.entries.get('build')?.value;
  return Object.fromEntries((build && imageOf(reader, build, path, read))?.environment ?? []);
};

/**
 * Throws `ScenarioError` if the application shares no network with any node. In Compose, only containers on the same
 * network can reach each other.
 */
export const checkReached = (
  reader: ComposeReader,
  tree: YamlMap,
  name: string,
  nodes: readonly ComposeNode[],
  read: ReadText,
): void => {
  const services = tree.entries.get('services')?.value;
  const entry = services?.kind === 'map' ? services.entries.get(name) : undefined;
  if (entry === undefined) return;
  const map = withExtended(reader, tree, reader.file, name, entry, read);
  const path = `services.${name}`;
  if (
    map.entries.has('network_mode') ||
    nodes.some(({ service: { place } }) => place.isOnHost || place.beside !== null)
  )
    return;
  const networksOf = (networks: readonly { readonly text: string }[]): readonly string[] =>
    networks.length === 0 ? ['default'] : networks.map(({ text }) => text);
  const own = networksOf(reader.names(map, 'networks', path));
  if (nodes.some(({ service }) => networksOf(service.networks).some((network) => own.includes(network)))) return;
  throw reader.error(
    map.entries.get('networks')?.line ?? entry.line,
    `${path}.networks`,
    said`shares no network with ${nodes.map(({ service }) => service.name).join(', ')}`,
  );
};
