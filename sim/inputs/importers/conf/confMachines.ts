/**
 * Determines which servers in a set of configuration files share a machine, and which server each address refers to. It
 * uses bound and announced addresses first, then the addresses by which other servers refer to them.
 *
 * Invariant: two servers share a machine if one refers to the other by a loopback address, or if they have the same
 * address. An address that no file declares resolves, with a warning, to the only possible server; otherwise it is an
 * error.
 */
import { type Sentence, oneOf, said } from '../../../../engine/core/said.ts';
import { addressAt, isAddress, isLoopback } from '../../../model/topology/addresses.ts';
import { formatLocation, locatedError } from '../sourceLocation.ts';
import type { MachineSpec } from '../../../model/topology/topology.ts';
import type { ConfServer, Reference } from './confServer.ts';
import { isLocal } from './oneMachine.ts';
import { lastValue } from './redisConf.ts';

const ZONE = 'zone-a';

export interface ConfMachines {
  readonly machines: readonly MachineSpec[];
  readonly machineOf: ReadonlyMap<ConfServer, MachineSpec>;
  /** The host names by which other servers may refer to each server. */
  readonly aliasesOf: ReadonlyMap<ConfServer, readonly string[]>;
  /**
   * The server that each address in a `replicaof` or `sentinel` directive refers to, or null if its file was not given.
   */
  readonly meantBy: ReadonlyMap<Reference, ConfServer | null>;
}

/** The servers on one machine, and all known addresses of that machine. */
interface Group {
  readonly servers: ConfServer[];
  readonly addresses: Set<string>;
}

export const placeServers = (servers: readonly ConfServer[], warn: (warning: Sentence) => void): ConfMachines => {
  const groups = groupByAddress(servers);
  joinByLoopback(servers, groups);
  // Cluster nodes that all use loopback addresses could only reach each other on one machine, so put them together.
  if (servers.every((server) => isLocal(server) && lastValue(server.lines, 'cluster-enabled')?.text === 'yes'))
    for (const group of groups.slice(1)) join(groups, groups[0] ?? group, group);
  const inferred = new Map<string, ConfServer>();
  const meantBy = new Map<Reference, ConfServer | null>();
  for (const server of servers) {
    for (const reference of server.references) {
      const target = resolveReference(server, reference, servers, groups, inferred, warn);
      if (target === null && reference.kind !== 'peer') {
        throw locatedError(
          reference.at,
          server.file,
          said`${reference.host}:${reference.port} matches none of the given files (${listOf(servers)})`,
        );
      }
      if (target === server)
        throw locatedError(reference.at, server.file, said`${reference.host}:${reference.port} is the server itself`);
      meantBy.set(reference, target);
    }
  }
  const aliasesOf = new Map(
    servers.map((server) => [
      server,
      [
        ...server.names,
        ...[...inferred].filter(([host, other]) => other === server && !isAddress(host)).map(([host]) => host),
      ],
    ]),
  );
  return { ...machinesOf(groups), aliasesOf, meantBy };
};

const listOf = (servers: readonly ConfServer[]): string =>
  servers.map(({ name, port }) => `${name} on port ${port}`).join(', ');

/** Each server gets a machine of its own, unless two have the same address. */
const groupByAddress = (servers: readonly ConfServer[]): Group[] => {
  const groups: Group[] = [];
  for (const server of servers) {
    const group = groups.find(
      ({ servers: [other], addresses }) =>
        server.addresses.some((address) => addresses.has(address)) ||
        (server.container !== null && server.container.machine === other?.container?.machine),
    );
    if (group === undefined) groups.push({ servers: [server], addresses: new Set(server.addresses) });
    else {
      group.servers.push(server);
      for (const address of server.addresses) group.addresses.add(address);
    }
  }
  return groups;
};

const groupOf = (groups: readonly Group[], server: ConfServer): Group => {
  const group = groups.find(({ servers }) => servers.includes(server));
  if (group === undefined)
    throw locatedError({ line: 1, key: 'file' }, server.file, said`is not assigned to any machine`);
  return group;
};

/**
 * Handles references to a loopback address, such as `replicaof 127.0.0.1 6380`. If exactly one other server listens on
 * that port, the two servers are put on the same machine.
 */
const joinByLoopback = (servers: readonly ConfServer[], groups: Group[]): void => {
  for (const server of servers) {
    for (const { host, port } of server.references) {
      if (!isLoopback(host)) continue;
      const own = groupOf(groups, server);
      if (own.servers.some((other) => other !== server && other.port === port)) continue;
      // Exclude servers that are known to be at a different address.
      const [other, second] = servers.filter(
        (candidate) =>
          candidate !== server &&
          candidate.port === port &&
          (own.addresses.size === 0 || groupOf(groups, candidate).addresses.size === 0),
      );
      if (other === undefined || second !== undefined) continue;
      join(groups, own, groupOf(groups, other));
    }
  }
};

const join = (groups: Group[], own: Group, other: Group): void => {
  if (own === other) return;
  own.servers.push(...other.servers);
  for (const address of other.addresses) own.addresses.add(address);
  groups.splice(groups.indexOf(other), 1);
};

const resolveReference = (
  server: ConfServer,
  reference: Reference,
  servers: readonly ConfServer[],
  groups: readonly Group[],
  inferred: Map<string, ConfServer>,
  warn: (warning: Sentence) => void,
): ConfServer | null => {
  const { host, port, at, kind } = reference;
  if (isLoopback(host)) return groupOf(groups, server).servers.find((other) => other.port === port) ?? null;
  const stated =
    servers.find(
      (other) =>
        other.port === port &&
        (groupOf(groups, other).addresses.has(host) || other.names.includes(host) || other.name === host),
    ) ?? null;
  if (stated !== null) return stated;
  const known = inferred.get(host);
  if (known !== undefined) return groupOf(groups, known).servers.find((other) => other.port === port) ?? null;
  // No file declares this address, so it must belong to a server whose address is still unknown.
  const open = servers.filter(
    (other) =>
      other !== server &&
      other.port === port &&
      other.kind === wantedKind(reference) &&
      (groupOf(groups, other).addresses.size === 0 || !isAddress(host)) &&
      ![...inferred.values()].includes(other),
  );
  const primaries = open.filter(({ references }) => !references.some((candidate) => candidate.kind === 'follows'));
  const candidates = kind === 'peer' || open.length === 1 ? open : primaries;
  const [target, second] = candidates;
  if (target === undefined) return null;
  if (second !== undefined) {
    if (kind === 'peer') return null;
    throw locatedError(
      at,
      server.file,
      said`${host}:${port} is ambiguous and could be ${oneOf(candidates.map(({ name }) => name))}: set bind or replica-announce-ip in their files`,
    );
  }
  inferred.set(host, target);
  if (isAddress(host)) groupOf(groups, target).addresses.add(host);
  warn(
    said`${formatLocation(at, server.file)}: assuming that ${host}:${port} is ${target.name} (${target.file}), which does not specify its address`,
  );
  return target;
};

const wantedKind = ({ kind, at }: Reference): ConfServer['kind'] =>
  kind === 'peer' && /known-sentinel/i.test(at.text) ? 'sentinel' : 'redis';

/** Creates a machine for each group of servers, with the group's first known address or else the next free address. */
const machinesOf = (groups: readonly Group[]): Pick<ConfMachines, 'machines' | 'machineOf'> => {
  const taken = new Set(groups.flatMap(({ addresses }) => [...addresses]));
  let index = 0;
  const next = (): string => {
    while (taken.has(addressAt(index))) index++;
    return addressAt(index++);
  };
  const machineOf = new Map<ConfServer, MachineSpec>();
  const machines = groups.map(({ servers, addresses }) => {
    const [first] = servers;
    const [given] = addresses;
    const address = given ?? next();
    const name =
      first?.container?.machine ??
      (servers.length === 1 && first !== undefined ? first.name : groups.length === 1 ? 'localhost' : address);
    const machine: MachineSpec = { name, zone: ZONE, address };
    for (const server of servers) machineOf.set(server, machine);
    return machine;
  });
  return { machines, machineOf };
};
