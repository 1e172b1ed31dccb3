/**
 * Checks that Compose services are consistent with each other in dependencies, host ports, volumes, networks and names.
 * Compose itself rejects most of these errors.
 */
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { type ProcessSpec, isClusterNode } from '../../../model/topology/topology.ts';
import type { YamlMap } from '../yamlTree.ts';
import type { ComposeNode } from './composeNode.ts';
import { containerNames, namesOf } from './composeNode.ts';
import type { ComposeReader } from './composeReader.ts';
import type { ComposeService } from './composeService.ts';

/**
 * Validates the services' dependencies, host ports, volumes and networks. `others` names the services that do not run
 * Redis.
 */
export const checkAgainstEachOther = (
  reader: ComposeReader,
  tree: YamlMap,
  services: readonly ComposeService[],
  others: readonly string[],
): void => {
  const ports = new Map<string, string>();
  for (const service of services) {
    for (const dependency of service.dependsOn) {
      if (!others.includes(dependency.text) && !services.some(({ name }) => name === dependency.text)) {
        throw reader.errorAt(dependency, said`'${dependency.text}' is not a service in this file`);
      }
    }
    for (const port of service.hostPorts) {
      const other = ports.get(port.text);
      if (other !== undefined && other !== service.name)
        throw reader.errorAt(port, said`${port.text} is already published by ${other}`);
      ports.set(port.text, service.name);
    }
    for (const { volume, line } of service.mounts) {
      if (volume !== null) checkDeclared(reader, tree, 'volumes', volume, line, service.path);
    }
    for (const network of service.networks) {
      if (network.text !== 'default') {
        checkDeclared(reader, tree, 'networks', network.text, network.line, service.path);
      }
    }
  }
  checkOrder(reader, services, others);
};

const checkDeclared = (
  reader: ComposeReader,
  tree: YamlMap,
  section: string,
  name: string,
  line: number,
  path: string,
): void => {
  const declared = tree.entries.get(section)?.value;
  if (declared?.kind === 'map' && declared.entries.has(name)) return;
  throw reader.error(line, `${path}.${section}`, said`'${name}' is not declared in the file's top-level ${section}`);
};

/** Throws if `depends_on` has a cycle, because Compose then starts nothing. */
const checkOrder = (reader: ComposeReader, services: readonly ComposeService[], others: readonly string[]): void => {
  const started = new Set<string>(others);
  let waiting = [...services];
  while (waiting.length > 0) {
    const ready = waiting.filter(({ dependsOn }) => dependsOn.every((name) => started.has(name.text)));
    const stuck = waiting[0];
    if (ready.length === 0 && stuck !== undefined) {
      throw reader.error(stuck.line, `${stuck.path}.depends_on`, said`circular dependency between services`);
    }
    for (const { name } of ready) started.add(name);
    waiting = waiting.filter((service) => !ready.includes(service));
  }
};

/** Throws if two services share a host name, because a client could then reach either service. */
export const checkNames = (reader: ComposeReader, nodes: readonly ComposeNode[]): void => {
  const owners = new Map<string, string>();
  for (const { service } of nodes) {
    for (const name of new Set(containerNames(service).flatMap((container) => namesOf(service, container)))) {
      const owner = owners.get(name);
      if (owner !== undefined) {
        throw reader.error(
          service.line,
          service.path,
          said`uses the name '${name}', which services.${owner} also uses`,
        );
      }
      owners.set(name, service.name);
    }
  }
};

/**
 * Returns a warning if ports are published but no address is announced. Sentinels and cluster nodes then give clients
 * container addresses, which are unreachable from outside Docker. A run cannot show this problem, because simulated
 * clients are inside the Docker network.
 */
export const announceNotes = (
  nodes: readonly ComposeNode[],
  processes: readonly ProcessSpec[],
): readonly Sentence[] => {
  const tells = processes.some((process) => process.kind === 'sentinel' || isClusterNode(process));
  const isPublished = nodes.some(({ service }) => service.hostPorts.length > 0);
  const announces = processes.some(({ directives }) =>
    directives.some((words) =>
      words.some((word) => /^(?:(?:replica|slave|cluster)-)?announce-(?:ip|hostname)$/.test(word)),
    ),
  );
  return tells && isPublished && !announces
    ? [
        said`ports are published but no address is announced: clients outside the container network will be given internal addresses that they cannot reach (replica-announce-ip, sentinel announce-ip, cluster-announce-ip); this was not tested, because simulated clients are inside the network`,
      ]
    : [];
};
