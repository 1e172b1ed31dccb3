/**
 * Experiments on placement: processes leave shared machines, machines spread over zones, and sentinels are added.
 *
 * Invariant: no machine is added if the plan has a network partition, since a new machine would be on neither side of
 * the partition.
 */
import { said } from '../../../engine/core/said.ts';
import { costOfFix } from '../../inputs/importers/fix/fix.ts';
import { groupBy } from '../../base/groupBy.ts';
import type { ExpandedScenario } from '../../model/scenario.ts';
import { freeAddress } from '../../model/topology/proxies.ts';
import { type MachineSpec, type ProcessSpec, type Topology, directiveOf } from '../../model/topology/topology.ts';
import { type Change, editTopology, namesOf } from './change.ts';
import { sentinelsOf } from '../../inputs/importers/roles.ts';

const SENTINELS = 3;
const ZONES = 3;

export const placementChanges = ({ topology, plan }: ExpandedScenario): readonly Change[] => {
  const mayAddMachines =
    plan.every((step) => step.do !== 'partition') && topology.machines.every(({ pod }) => pod === undefined);
  return [
    ...(mayAddMachines ? [...separateMachinesFix(topology), ...addSentinelsFix(topology)] : []),
    ...(plan.some(({ target }) => target?.startsWith('zone ') === true) ? spreadZonesFix(topology) : []),
  ];
};

const withMachine = (machines: readonly MachineSpec[], name: string, beside: string): readonly MachineSpec[] => [
  ...machines,
  { name, zone: machines.find((machine) => machine.name === beside)?.zone ?? '', address: freeAddress(machines) },
];

/**
 * Returns a fix that moves processes that share a machine to machines of their own. A primary is the last to be moved,
 * because other processes refer to its address.
 */
const separateMachinesFix = (topology: Topology): readonly Change[] => {
  const rankOf = (process: ProcessSpec): number =>
    process.kind === 'sentinel' ? 2 : Number(directiveOf(process, 'replicaof') !== null);
  const moved = groupBy(topology.processes, ({ machine }) => machine).flatMap((same) =>
    [...same].sort((left, right) => rankOf(left) - rankOf(right)).slice(1),
  );
  if (moved.length === 0) return [];
  return [
    {
      id: 'apart',
      kind: 'fix',
      label: said`with a machine of its own for each of ${namesOf(moved)}`,
      cost: costOfFix({ kind: 'place', machines: {}, zones: {} }),
      apply: (scenario) => moved.reduce(moveOut, scenario),
    },
  ];
};

/** Moves a process to a new machine, and makes clients address it by its process name. */
const moveOut = (scenario: ExpandedScenario, { name, machine, port }: ProcessSpec): ExpandedScenario => {
  const { topology, workload } = scenario;
  const newMachine = `${name}-machine`;
  const address = topology.machines.find((candidate) => candidate.name === machine)?.address ?? machine;
  const neighbours = topology.processes.filter((process) => process.machine === machine);
  const endpoints = [machine, address, ...neighbours.map((neighbour) => neighbour.name)].map(
    (host) => `${host}:${port}`,
  );
  const redirect = (_: string, value: unknown): unknown =>
    typeof value === 'string' && endpoints.includes(value) ? `${name}:${port}` : value;
  const redirected = <Clients>(clients: Clients): Clients => JSON.parse(JSON.stringify(clients), redirect) as Clients;
  return {
    ...scenario,
    topology: {
      ...topology,
      machines: withMachine(topology.machines, newMachine, machine),
      processes: topology.processes.map((process) =>
        process.name === name ? { ...process, machine: newMachine } : process,
      ),
    },
    workload: { ...workload, clients: redirected(workload.clients), probes: redirected(workload.probes) },
  };
};

/** Returns a fix that adds sentinels up to three: copies of the last sentinel, without its identifying directives. */
const addSentinelsFix = (topology: Topology): readonly Change[] => {
  const sentinels = sentinelsOf(topology);
  const model = sentinels.at(-1);
  if (model === undefined || sentinels.length >= SENTINELS) return [];
  const { entrypoint: _entrypoint, next: _next, ...plain } = model;
  const directives = model.directives.filter(
    (words) => !/^(?:bind|sentinel (?:myid|announce-ip)) /.test(words.join(' ')),
  );
  const names = Array.from({ length: SENTINELS - sentinels.length }, (_, index) => `added-sentinel-${index + 1}`);
  const add = editTopology((one) => ({
    ...one,
    machines: names.reduce((machines, name) => withMachine(machines, name, model.machine), one.machines),
    processes: [...one.processes, ...names.map((name) => ({ ...plain, name, machine: name, aliases: [], directives }))],
  }));
  const known = <Client extends { readonly sentinel?: { readonly sentinels: readonly string[] } }>(client: Client) =>
    client.sentinel === undefined
      ? client
      : {
          ...client,
          sentinel: {
            ...client.sentinel,
            sentinels: [...client.sentinel.sentinels, ...names.map((name) => `${name}:${model.port}`)],
          },
        };
  return [
    {
      id: `sentinels=${SENTINELS}`,
      kind: 'fix',
      label: said`with ${SENTINELS} sentinels in place of ${sentinels.length}`,
      cost: costOfFix({ kind: 'sentinels', count: SENTINELS, quorum: 2 }),
      fits: ({ hasStep }) => hasStep(/^(?:noQuorum|notElected|noSentinel|leaderLost)/),
      apply: ({ workload, ...scenario }) =>
        add({
          ...scenario,
          workload: { ...workload, clients: workload.clients.map(known), probes: workload.probes.map(known) },
        }),
    },
  ];
};

/**
 * Returns a fix that spreads data nodes, and separately sentinels, over the zones in turn. Each round is shifted by one
 * zone, to separate a cluster's replicas from their primaries.
 */
const spreadZonesFix = (topology: Topology): readonly Change[] => {
  const names = [...new Set([...topology.machines.map(({ zone }) => zone), 'added-zone-1', 'added-zone-2'])];
  const zoneOf = new Map<string, string>();
  for (const same of groupBy(topology.processes, ({ kind }) => kind))
    for (const [index, { machine }] of same.entries())
      if (!zoneOf.has(machine)) zoneOf.set(machine, names[(index + Math.floor(index / ZONES)) % ZONES] ?? '');
  if (topology.machines.every(({ name, zone }) => (zoneOf.get(name) ?? zone) === zone)) return [];
  return [
    {
      id: 'zones',
      kind: 'fix',
      label: said`with the servers spread evenly over ${ZONES} zones`,
      cost: costOfFix({ kind: 'place', machines: {}, zones: {} }),
      apply: editTopology((one) => ({
        ...one,
        machines: one.machines.map((machine) => ({ ...machine, zone: zoneOf.get(machine.name) ?? machine.zone })),
      })),
    },
  ];
};
