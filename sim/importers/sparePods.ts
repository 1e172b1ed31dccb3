/**
 * A deployment whose set of pods can be scaled up: pods that are not there yet, like the last one of the set, with
 * names, addresses and IDs of their own.
 *
 * Source: Kubernetes, "StatefulSets: ordinal index" and "Scale a StatefulSet".
 */
import { toHex, utf8 } from '../../engine/core/bytes.ts';
import { sha1 } from '../../engine/core/sha1.ts';
import { addressAt, isAddress } from '../topology/addresses.ts';
import type { MachineSpec, ProcessSpec, Topology } from '../topology/topology.ts';

/** The topology itself if the set has no pods, or their names no ordinals. */
export const withSparePods = (topology: Topology, set: string, count: number): Topology => {
  const pods = topology.machines.filter(({ pod }) => pod?.set === set);
  const last = pods.at(-1);
  const [, stem, ordinal] = /^(.*-)(\d{1,4})$/.exec(last?.name ?? '') ?? [];
  if (last === undefined || stem === undefined) return topology;
  const taken = new Set(topology.machines.map(({ address }) => address));
  const spares = Array.from({ length: count }, (_, index): Spare => {
    let next = topology.machines.length;
    while (taken.has(addressAt(next))) next++;
    taken.add(addressAt(next));
    const name = `${stem}${Number(ordinal) + index + 1}`;
    const machine = { ...last, name, address: addressAt(next), pod: { set, graceMs: 0, ...last.pod, isSpare: true } };
    return {
      machine,
      processes: topology.processes
        .filter((process) => process.machine === last.name)
        .map((process) => likeness(process, last, machine)),
    };
  });
  return {
    ...topology,
    machines: [...topology.machines, ...spares.map(({ machine }) => machine)],
    processes: [...topology.processes, ...spares.flatMap(({ processes }) => processes)],
  };
};

interface Spare {
  readonly machine: MachineSpec;
  readonly processes: readonly ProcessSpec[];
}

/** The same process in another pod. */
const likeness = (process: ProcessSpec, from: MachineSpec, to: MachineSpec): ProcessSpec => {
  const own = new RegExp(`(?<![\\w.-])${from.name.replaceAll('.', '\\.')}(?![\\w])`, 'g');
  const renamed = (word: string): string => (word === from.address ? to.address : word.replace(own, to.name));
  const { entrypoint, aliases, directives } = process;
  const ask = entrypoint?.ask ?? null;
  return {
    ...process,
    name: renamed(process.name),
    machine: to.name,
    aliases: aliases.map(renamed),
    origin: renamed(process.origin),
    directives: directives.map((words) =>
      words[0] === 'sentinel' && words[1] === 'myid'
        ? ['sentinel', 'myid', toHex(sha1(utf8(to.name)))]
        : words.map(renamed),
    ),
    // It asks the one whose likeness it is, too.
    ...(entrypoint === undefined || ask === null
      ? {}
      : {
          entrypoint: { ...entrypoint, ask: { ...ask, sentinels: [...ask.sentinels, placeIn(from, ask.sentinels)] } },
        }),
  };
};

/** Where the others of the set ask this pod: a name in their domain, or its address. */
const placeIn = ({ name, address }: MachineSpec, [other = '']: readonly string[]): string => {
  const [host = '', port = ''] = other.split(':');
  return `${isAddress(host) ? address : name + host.slice(host.indexOf('.'))}:${port}`;
};
