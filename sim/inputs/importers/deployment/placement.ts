/**
 * Applies a placement file. It assigns processes to machines and machines to zones, which deployment files often leave
 * unspecified.
 *
 *     machines: { m1: [redis-main, redis-sentinel-1], m2: [redis-replica-1, redis-sentinel-2] }
 *     zones: { zone-a: [m1], zone-b: [m2] }
 *
 * Invariant: listed processes are placed as the file specifies, and the others do not move. No address changes, because
 * a container has its own address on any host.
 */
import { allOf, said } from '../../../../engine/core/said.ts';
import { type LocatedText, locatedError } from '../sourceLocation.ts';
import type { Topology } from '../../../model/topology/topology.ts';
import { type YamlMap, type YamlValue, readStrictYaml } from '../yamlTree.ts';
import { allProcesses } from '../../../model/topology/proxies.ts';

const NAME = /^[A-Za-z0-9._-]{1,63}$/;
const SECTIONS: readonly string[] = ['machines', 'zones'];

/** The members of each machine or zone, by its name, with their source locations. */
type Lists = ReadonlyMap<string, readonly LocatedText[]>;

/** Applies the placement in `text` to a topology. `file` is the name used in messages. Throws `ScenarioError`. */
export const applyPlacement = (topology: Topology, text: string, file: string): Topology => {
  const tree = readStrictYaml(text, file);
  if (tree.kind !== 'map')
    throw locatedError({ line: tree.line, key: 'file' }, file, said`must be a map with machines and zones`);
  for (const [key, { line }] of tree.entries) {
    if (!SECTIONS.includes(key))
      throw locatedError({ line, key }, file, said`unknown key; a placement file has ${allOf(SECTIONS)}`);
  }
  return withZones(
    withMachines(topology, readLists(tree, 'machines', file), file),
    readLists(tree, 'zones', file),
    file,
  );
};

/**
 * Reads the `machines` or `zones` section. Names may be numbers or strings, and a member may appear in only one list.
 */
const readLists = (tree: YamlMap, section: string, file: string): Lists => {
  const entry = tree.entries.get(section);
  if (entry === undefined) return new Map();
  if (entry.value.kind !== 'map')
    throw locatedError({ line: entry.line, key: section }, file, said`must be a map of lists`);
  const seen = new Map<string, string>();
  const lists = new Map<string, readonly LocatedText[]>();
  for (const [name, { line, value }] of entry.value.entries) {
    const key = `${section}.${name}`;
    if (!NAME.test(name)) throw locatedError({ line, key }, file, said`'${name}' is not a valid name`);
    const items: readonly YamlValue[] = value.kind === 'list' ? value.items : [value];
    lists.set(
      name,
      items.map((item) => {
        if (item.kind !== 'scalar' || item.value === null)
          throw locatedError({ line: item.line, key }, file, said`must be a list of names`);
        const text = String(item.value);
        const other = seen.get(text);
        if (other !== undefined)
          throw locatedError({ line: item.line, key }, file, said`'${text}' is already in ${section}.${other}`);
        seen.set(text, name);
        return { file, line: item.line, key, text };
      }),
    );
  }
  return lists;
};

/** Assigns processes to hosts. Containers keep their addresses, and share only the host and its power supply. */
const withMachines = (topology: Topology, wanted: Lists, file: string): Topology => {
  const hostOf = new Map<string, LocatedText & { readonly process: string }>();
  for (const [host, names] of wanted) {
    for (const placed of names) {
      const process = allProcesses(topology).find(({ name }) => name === placed.text);
      if (process === undefined) {
        throw locatedError(
          placed,
          file,
          said`'${placed.text}' is not a process in this deployment (available: ${namesOf(allProcesses(topology))})`,
        );
      }
      const other = hostOf.get(process.machine);
      if (other !== undefined && other.text !== host) {
        throw locatedError(
          placed,
          file,
          said`${other.process} and ${process.name} share a pod or an address, so they cannot be on different machines`,
        );
      }
      hostOf.set(process.machine, { ...placed, text: host, process: process.name });
    }
  }
  const { unplaced = [], ...rest } = topology;
  const left = unplaced.filter((machine) => !hostOf.has(machine));
  return {
    ...rest,
    ...(left.length === 0 ? {} : { unplaced: left }),
    machines: topology.machines.map((machine) => {
      const host = hostOf.get(machine.name)?.text;
      return host === undefined || host === machine.name ? machine : { ...machine, host };
    }),
  };
};

const namesOf = (named: readonly { readonly name: string }[]): string => named.map(({ name }) => name).join(', ');

/** Assigns zones. A zone may list hosts from the `machines` section, and machines that do not share a host. */
const withZones = (topology: Topology, wanted: Lists, file: string): Topology => {
  const zoneOf = new Map(topology.machines.map(({ name, host = name, zone }) => [host, zone]));
  for (const [zone, names] of wanted) {
    for (const placed of names) {
      if (!zoneOf.has(placed.text)) {
        throw locatedError(
          placed,
          file,
          said`'${placed.text}' is not a machine in this deployment (available: ${[...zoneOf.keys()].join(', ')})`,
        );
      }
      zoneOf.set(placed.text, zone);
    }
  }
  return {
    ...topology,
    machines: topology.machines.map((machine) => ({
      ...machine,
      zone: zoneOf.get(machine.host ?? machine.name) ?? machine.zone,
    })),
  };
};
