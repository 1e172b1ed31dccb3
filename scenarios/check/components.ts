/**
 * Lists the components of a deployment that fail or are updated as a unit: sets of pods, processes, machines, zones,
 * and the links between machines or zones.
 *
 * Invariant: no two components fail in the same way. Even a machine's only process is listed separately from the
 * machine: a killed process can restart automatically, but not while its machine is down.
 */
import { groupBy } from '../../sim/base/groupBy.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import { allProcesses } from '../../sim/model/topology/proxies.ts';

export type ComponentKind = 'set' | 'process' | 'machine' | 'zone' | 'links';

export const COMPONENT_KINDS: readonly ComponentKind[] = ['set', 'process', 'machine', 'zone', 'links'];

export interface Component {
  readonly kind: ComponentKind;
  /** Display name: the process, machine or zone. For links, `a - b`, or `a` together with its co-located clients. */
  readonly name: string;
  /** For links, the names of the two machines or zones. */
  readonly ends?: readonly [string, string];
  /** The machines in this component. For links, the machines on one side. */
  readonly machines: readonly string[];
  /** For links, the machines on the other side. Empty means all other machines. */
  readonly others: readonly string[];
  /** Processes that go down with this component. Empty for links. */
  readonly processes: readonly string[];
  /**
   * Set if this is the Docker host that the containers of a Compose project are assumed to share. Its kind is
   * `machine`.
   */
  readonly isSharedHost?: true;
}

/** Links between pairs of machines are tested only up to this many machines, since their number grows quadratically. */
const LINKED_MACHINES_MAX = 6;

/** Returns the components of a topology, in the order in which tables show them. */
export const componentsOf = (topology: Topology): readonly Component[] => {
  const { machines } = topology;
  const processes = allProcesses(topology);
  const on = (names: readonly string[]): readonly string[] =>
    processes.filter(({ machine }) => names.includes(machine)).map(({ name }) => name);
  const zones = [...new Set(machines.map(({ zone }) => zone))];
  const inZone = (zone: string): readonly string[] =>
    machines.filter((machine) => machine.zone === zone).map(({ name }) => name);
  const used = machines.filter(({ name }) => on([name]).length > 0);
  // Containers of one host lose power together.
  const hosts = [...new Set(used.map(({ name, host }) => host ?? name))].map((name) => ({
    name,
    machines: used.filter((machine) => (machine.host ?? machine.name) === name).map((machine) => machine.name),
  }));
  const sets = [...new Set(used.flatMap(({ pod }) => pod?.set ?? []))];
  const inSet = (set: string): readonly string[] => used.filter(({ pod }) => pod?.set === set).map(({ name }) => name);
  return [
    ...sets.map((name): Component => ({
      kind: 'set',
      name,
      machines: inSet(name),
      others: [],
      processes: on(inSet(name)),
    })),
    ...processes.map(({ name, machine }): Component => ({
      kind: 'process',
      name,
      machines: [machine],
      others: [],
      processes: [name],
    })),
    ...hosts.map((host): Component => ({
      kind: 'machine',
      name: host.name,
      machines: host.machines,
      others: [],
      processes: on(host.machines),
    })),
    ...sharedHosts(topology),
    ...(zones.length < 2
      ? []
      : zones.map((zone): Component => ({
          kind: 'zone',
          name: zone,
          machines: inZone(zone),
          others: [],
          processes: on(inZone(zone)),
        }))),
    ...links(zones, inZone, hosts),
  ];
};

/** Returns an assumed shared Docker host for each zone that has several containers without a specified host. */
export const sharedHosts = (topology: Topology): readonly Component[] => {
  const { machines, unplaced = [] } = topology;
  const processes = allProcesses(topology);
  const zones = groupBy(
    machines.filter(({ name }) => unplaced.includes(name)),
    ({ zone }) => zone,
  );
  return zones
    .filter((here) => here.length > 1)
    .map((here) => {
      const names = here.map(({ name }) => name);
      let name = zones.length === 1 ? SHARED_HOST : `${SHARED_HOST}-${here[0].zone}`;
      while (machines.some((machine) => [machine.name, machine.host, machine.zone].includes(name)))
        name = `shared-${name}`;
      const inside = processes.filter(({ machine }) => names.includes(machine)).map((process) => process.name);
      return { kind: 'machine', name, machines: names, others: [], processes: inside, isSharedHost: true };
    });
};

const SHARED_HOST = 'docker-host';

const links = (
  zones: readonly string[],
  inZone: (zone: string) => readonly string[],
  hosts: readonly Pick<Component, 'name' | 'machines'>[],
): readonly Component[] => {
  const component = (
    ends: readonly [string, string],
    side: readonly string[],
    others: readonly string[],
  ): Component => ({ kind: 'links', name: ends.join(' - '), ends, machines: side, others, processes: [] });
  const zonePairs =
    zones.length < 3
      ? []
      : pairsOf(zones).map(([left, right]) => component([left, right], inZone(left), inZone(right)));
  const machinePairs =
    hosts.length < 2 || hosts.length > LINKED_MACHINES_MAX
      ? []
      : pairsOf(hosts).map(([left, right]) => component([left.name, right.name], left.machines, right.machines));
  return [...zonePairs, ...machinePairs];
};

/** Returns all unordered pairs of a list's items, in list order. */
export const pairsOf = <Item>(items: readonly Item[]): readonly (readonly [Item, Item])[] =>
  items.flatMap((left, index) => items.slice(index + 1).map((right) => [left, right] as const));
