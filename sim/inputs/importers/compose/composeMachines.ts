/**
 * Assigns the containers of a Compose file to simulated machines. A container has its own address, so it gets its own
 * machine, unless it shares another container's network. Labels and placement constraints determine which containers
 * share a physical host.
 *
 * Invariant: containers on one machine have one address, one zone, and different ports; a file that contradicts this
 * is an error. Addresses in the file are kept, the others are numbered in the file's order.
 */
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { addressAt, isAddress, isLoopback } from '../../../model/topology/addresses.ts';
import type { LocatedText } from '../sourceLocation.ts';
import { type MachineSpec, type ProcessSpec, TOPOLOGY_MACHINES_MAX } from '../../../model/topology/topology.ts';
import { type ComposeNode, containerNames, portOf } from './composeNode.ts';
import { announcedEndpoint, servedPort } from './composeReach.ts';
import type { ComposeReader } from './composeReader.ts';

const ZONE = 'zone-a';
/** The machine of all containers with `network_mode: host`. */
const HOST = 'host';

export interface Machines {
  readonly machines: readonly MachineSpec[];
  /** The machine name of each container, by container name. */
  readonly machineOf: ReadonlyMap<string, string>;
}

interface MachineDraft {
  readonly name: string;
  host: string | null;
  zone: string | null;
  address: string | null;
  readonly ports: Map<number, string>;
}

export const placeContainers = (reader: ComposeReader, nodes: readonly ComposeNode[]): Machines => {
  const drafts = new Map<string, MachineDraft>();
  const machineOf = new Map<string, string>();
  for (const node of nodes) {
    for (const container of containerNames(node.service)) {
      const name = machineName(reader, node, container, nodes);
      const draft = drafts.get(name) ?? {
        name,
        host: null,
        zone: null,
        address: null,
        ports: new Map<number, string>(),
      };
      drafts.set(name, draft);
      if (drafts.size > TOPOLOGY_MACHINES_MAX) {
        throw reader.error(node.service.line, node.service.path, said`more than ${TOPOLOGY_MACHINES_MAX} containers`);
      }
      addContainer(reader, node, container, draft);
      machineOf.set(container, name);
    }
  }
  resolveHostZones(reader, nodes, [...drafts.values()]);
  return { machines: withAddresses([...drafts.values()]), machineOf };
};

/** Gives containers without a zone the zone of their host. Throws if a host would be in two zones. */
const resolveHostZones = (
  reader: ComposeReader,
  nodes: readonly ComposeNode[],
  drafts: readonly MachineDraft[],
): void => {
  for (const draft of drafts) {
    const { host } = draft;
    const zones = new Set(
      drafts
        .filter((candidate) => host !== null && candidate.host === host && candidate.zone !== null)
        .map(({ zone }) => zone),
    );
    const node = nodes.find(({ service }) => service.place.machine === host);
    const [zone, other] = zones;
    if (other !== undefined && node !== undefined) {
      throw reader.error(
        node.service.line,
        node.service.path,
        said`is on ${host ?? ''}, which would then be in both ${String(zone)} and ${String(other)}`,
      );
    }
    draft.zone ??= zone ?? null;
  }
};

/**
 * Returns the name of a container's machine. `network_mode: service:NAME` gives the machine of that service; as in
 * Compose, such references cannot be chained. Containers that announce the same address share a machine.
 */
const machineName = (
  reader: ComposeReader,
  node: ComposeNode,
  container: string,
  nodes: readonly ComposeNode[],
): string => {
  const { isOnHost, beside } = node.service.place;
  if (isOnHost) return HOST;
  const address = announcedEndpoint(node)?.address;
  if (address !== undefined && nodes.some((other) => other !== node && announcedEndpoint(other)?.address === address))
    return address;
  if (beside === null) return container;
  const other = nodes.find((node) => node.service.name === beside.text);
  const [first] = other === undefined ? [] : containerNames(other.service);
  if (other === undefined || first === undefined) {
    throw reader.errorAt(beside, said`'${beside.text}' is not a deployed service in this file`);
  }
  if (other.service.place.beside !== null)
    throw reader.errorAt(beside, said`'${beside.text}' itself uses another service's network`);
  return machineName(reader, other, first, nodes);
};

const addContainer = (reader: ComposeReader, node: ComposeNode, container: string, draft: MachineDraft): void => {
  const { service } = node;
  const { zone } = service.place;
  if (zone !== null && draft.zone !== null && zone !== draft.zone) {
    throw reader.error(
      service.line,
      service.path,
      said`${container} is on ${draft.name}, which is in ${draft.zone}, but its own zone is set to ${zone}`,
    );
  }
  draft.zone ??= zone;
  draft.host ??= service.place.machine;
  const own = announcedAddress(reader, node) ?? addressOf(reader, node);
  if (own !== null && draft.address !== null && own.text !== draft.address) {
    throw reader.errorAt(
      own,
      said`${draft.name} already has the address ${draft.address}: a simulated machine has only one address`,
    );
  }
  draft.address ??= own?.text ?? null;
  const port = servedPort(node);
  const other = draft.ports.get(port);
  if (other !== undefined) {
    throw reader.error(
      service.line,
      service.path,
      said`${container} and ${other} are both on ${draft.name} and listen on port ${port}: a simulated machine has only one address`,
    );
  }
  draft.ports.set(port, container);
};

const addressOf = (reader: ComposeReader, { service }: ComposeNode): LocatedText | null => {
  const [first] = service.addresses;
  if (first === undefined) return null;
  if (!isAddress(first.text)) throw reader.errorAt(first, said`'${first.text}' is not an IPv4 address`);
  if (service.replicas > 1) throw reader.errorAt(first, said`cannot be shared by ${service.replicas} replicas`);
  return first;
};

/**
 * Returns the address that a node announces, or null for a loopback. Throws if it announces a different port that is not published,
 * because Docker forwards only published ports.
 */
const announcedAddress = (reader: ComposeReader, node: ComposeNode): LocatedText | null => {
  const { service } = node;
  const announced = announcedEndpoint(node);
  if (announced === null) return null;
  const { address, port } = announced;
  const placed = { line: service.line, key: service.path, text: address };
  if (service.replicas > 1)
    throw reader.errorAt(placed, said`${address} is announced by ${service.replicas} containers`);
  const isPublished = service.hostPorts.some(({ text }) => text.endsWith(`:${port}/tcp`));
  if (port === portOf(node) || isPublished) return isLoopback(address) ? null : placed;
  throw reader.errorAt(
    placed,
    said`announces ${address}:${port} but listens on ${portOf(node)} and does not publish that port on its host, so it would be unreachable`,
  );
};

/** Builds the machine specifications, giving each machine without an address the next free address. */
const withAddresses = (drafts: readonly MachineDraft[]): readonly MachineSpec[] => {
  const taken = new Set(drafts.map(({ address }) => address));
  let index = 0;
  const next = (): string => {
    while (taken.has(addressAt(index))) index++;
    return addressAt(index++);
  };
  return drafts.map(({ name, host, zone, address }) => ({
    name,
    zone: zone ?? ZONE,
    address: address ?? next(),
    ...(host === null || host === name ? {} : { host }),
  }));
};

/** Returns the machines of containers that no label or constraint assigns to a host. */
export const unplacedMachines = (
  nodes: readonly ComposeNode[],
  processes: readonly ProcessSpec[],
): readonly string[] => {
  const placed = nodes
    .filter(({ service }) => service.place.machine !== null)
    .flatMap(({ service }) => containerNames(service));
  const named = new Set(processes.filter(({ name }) => placed.includes(name)).map(({ machine }) => machine));
  return [...new Set(processes.map(({ machine }) => machine))].filter((machine) => !named.has(machine));
};

/** Returns a message about the assumed placement, if the file has several containers and specifies no placement. */
export const placementNotes = (nodes: readonly ComposeNode[]): readonly Sentence[] => {
  const isPlaced = nodes.some(
    ({ service: { place } }) => place.machine !== null || place.zone !== null || place.isOnHost,
  );
  if (isPlaced || nodes.reduce((sum, { service }) => sum + service.replicas, 0) < 2) return [];
  return [
    said`each container fails independently, and check also fails their shared Docker host unless you separate them with the labels faultline.machine and faultline.zone, --place or --spread`,
  ];
};
