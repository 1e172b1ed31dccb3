/**
 * Checks that clients are in existing zones and connect to existing hosts. Saved runs skip this check, so that they
 * can always be replayed.
 */
import { said } from '../../../engine/core/said.ts';
import type { Problems } from '../../base/schema/problems.ts';
import { unknownName } from '../../base/text/nearest.ts';
import type { ClientSpec, ProbeSpec, ResolvedScenario } from '../../model/scenario.ts';
import { isAddress } from '../../model/topology/addresses.ts';
import type { ProcessSpec } from '../../model/topology/topology.ts';

/** Adds each unknown zone or host to `problems`, and reports clients that use more than one monitored primary. */
export const checkClientLocations = (
  {
    topology: { machines, processes, proxies = [], distances = [], managed },
    workload,
    plan,
  }: Pick<ResolvedScenario, 'topology' | 'workload' | 'plan'>,
  problems: Problems,
): void => {
  // A zone exists if it contains a machine or an availability probe (a client that measures downtime).
  const zones = [...new Set([...machines, ...workload.probes].map(({ zone }) => zone))];
  // Plan steps may create DNS names during the run.
  const namesFromPlan = Array.isArray(plan)
    ? plan.flatMap((entry) => (typeof entry.with?.['name'] === 'string' ? [entry.with['name']] : []))
    : [];
  const hosts = [
    ...new Set([
      ...[...processes, ...proxies].flatMap(({ name, aliases }) => [name, ...aliases]),
      ...machines.map(({ name }) => name),
      ...(managed === undefined ? [] : [managed.endpoint]),
      ...namesFromPlan,
    ]),
  ];
  for (const [index, distance] of distances.entries()) {
    for (const zone of distance.zones)
      if (!zones.includes(zone))
        problems.add(`topology.distances[${index}].zones`, unknownName(said`zone`, zone, zones));
  }
  const used = primariesAskedFor(processes, [...workload.clients, ...workload.probes]);
  if (used.length > 1)
    problems.add(
      'workload',
      said`uses ${used.length} monitored primaries, but a run follows the data of only one; write a scenario for each`,
    );
  for (const section of ['clients', 'probes'] as const) {
    for (const [index, spec] of workload[section].entries()) {
      const path = `workload.${section}[${index}]`;
      if (!zones.includes(spec.zone)) problems.add(`${path}.zone`, unknownName(said`zone`, spec.zone, zones));
      const unknown = endpointsOf(spec)
        .map((place) => place.replace(/:\d+$/, ''))
        .find((host) => !isAddress(host) && !hosts.includes(host));
      if (unknown !== undefined) problems.add(path, unknownName(said`host`, unknown, hosts));
    }
  }
};

/** Returns the distinct primaries that these clients look up through sentinels, as `host port`. */
const primariesAskedFor = (
  processes: readonly ProcessSpec[],
  specs: readonly (ClientSpec | ProbeSpec)[],
): readonly string[] => {
  const monitors = processes
    .flatMap(({ directives }) => directives)
    .filter(([word, option]) => word === 'sentinel' && option === 'monitor');
  const names = specs.map(({ sentinel, sentinelOnce }) => (sentinel ?? sentinelOnce)?.name);
  return [
    ...new Set(
      names.flatMap(
        (name) =>
          monitors
            .find((words) => words[2] === name)
            ?.slice(3, 5)
            .join(' ') ?? [],
      ),
    ),
  ];
};

/** Returns every `host:port` in a client's connection settings. */
const endpointsOf = ({ server, sentinel, sentinelOnce, cluster }: ClientSpec | ProbeSpec): readonly string[] => [
  ...(server === undefined ? [] : [server]),
  ...((sentinel ?? sentinelOnce)?.sentinels ?? []),
  ...(cluster?.nodes ?? []),
];
