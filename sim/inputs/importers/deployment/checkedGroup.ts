/** Selects the servers that one check is about, if the files have independent ones, such as a cache and a queue. */
import { ConfigError, ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import { omitted } from '../omitted.ts';
import { withWarnings } from '../warnings.ts';
import { unknownName } from '../../../base/text/nearest.ts';
import { allProcesses } from '../../../model/topology/proxies.ts';
import { type ServerGroup, serverGroupsOf } from '../../../model/topology/serverGroups.ts';
import type { Topology } from '../../../model/topology/topology.ts';

const hasServer = ({ topology }: ServerGroup, name: string): boolean =>
  topology.processes.some((process) => process.kind === 'redis' && [process.name, ...process.aliases].includes(name));

/** Removes what refers to the servers of other groups. */
const alone = ({ topology }: ServerGroup): Topology => {
  const { machines, unplaced, published, erasures = [], ...rest } = topology;
  const names = new Set(allProcesses(topology).flatMap(({ name, machine }) => [name, machine]));
  const own = erasures.flatMap((erasure) => {
    const nodes = erasure.nodes.filter((name) => names.has(name));
    return nodes.length === 0 ? [] : { ...erasure, nodes };
  });
  return {
    ...rest,
    machines: machines.filter(({ name }) => names.has(name)),
    ...(unplaced && { unplaced: unplaced.filter((name) => names.has(name)) }),
    ...(published && { published: published.filter(({ process }) => names.has(process)) }),
    ...(own.length > 0 && { erasures: own }),
  };
};

/** Returns the groups whose primaries come from the same service or workload as that of another group. */
const copiesAmong = (groups: readonly ServerGroup[]): readonly string[] => {
  const sources = groups.map(({ name, topology: { processes, machines } }) => {
    const primary = processes.find((process) => process.name === name);
    return machines.find((machine) => machine.name === primary?.machine)?.pod?.set ?? primary?.origin;
  });
  return groups.flatMap(({ name }, index) =>
    sources.indexOf(sources[index]) === sources.lastIndexOf(sources[index]) ? [] : name,
  );
};

/** Returns the names of the groups that can be checked in turn. There are none if some are copies of one server. */
export const independentNamesOf = (topology: Topology): readonly string[] => {
  const groups = serverGroupsOf(topology);
  return copiesAmong(groups).length > 0 ? [] : groups.map(({ name }) => name);
};

/**
 * Returns the group that has the server `name`. Without a name, it returns the main group, and the others are an
 * omission. Throws `ConfigError` for an unknown name, and `ScenarioError` for unconnected copies of one server: each
 * could pass alone, although their clients probably expect the same data from all.
 */
export const checkedGroupOf = (topology: Topology, name: string | undefined): Topology => {
  const groups = serverGroupsOf(topology);
  const group = name === undefined ? groups[0] : groups.find((candidate) => hasServer(candidate, name));
  const names = groups.map((candidate) => candidate.name);
  if (group === undefined) throw new ConfigError(said`--group: ${unknownName(said`server`, name ?? '', names)}`);
  if (groups.length === 1) return topology;
  const copies = name === undefined ? copiesAmong(groups) : [];
  if (copies.length > 0)
    throw new ScenarioError(
      said`${topology.name}: ${copies.join(', ')} are copies of one server, but none replicates another, so each holds different data; if that is intended, check one with --group ${copies[0] ?? ''}`,
    );
  const others = name === undefined ? names.slice(1) : [];
  return withWarnings(
    alone(group),
    others.map((other) =>
      omitted('service', said`${other} is independent of ${group.name}, and is not checked here; use --group ${other}`),
    ),
  );
};
