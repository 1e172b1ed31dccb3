/**
 * Adds spare pods, which do not exist at the start of a run, each with its own name, address and ID. They are used when
 * a StatefulSet or Deployment is scaled up, and when a Deployment starts a new pod while the old one still exists (in a
 * rolling update or after an eviction).
 *
 * Source: Kubernetes, "StatefulSets: ordinal index", "Scale a StatefulSet" and "Deployments: max surge".
 */
import { toHex, utf8 } from '../../../engine/core/bytes.ts';
import { sha1 } from '../../../engine/core/sha.ts';
import { addressAt, isAddress } from './addresses.ts';
import type { Pod } from './platform.ts';
import type { MachineSpec, ProcessSpec, Topology } from './topology.ts';
import { allProcesses } from './proxies.ts';
import { without } from './editProcess.ts';

/**
 * Adds `count` pods that a later scale-up of `set` can start. The existing pods must have numbered names, such as
 * `redis-2`. If they do not, or if the set has no pods, nothing is added.
 */
export const withSparePods = (topology: Topology, set: string, count: number): Topology => {
  const pods = topology.machines.filter(({ pod }) => pod?.set === set);
  const last = pods.at(-1);
  const [, stem, ordinal] = /^(.*-)(\d{1,4})$/.exec(last?.name ?? '') ?? [];
  if (last === undefined || stem === undefined) return topology;
  const spares = Array.from({ length: count }, (_, index) => ({
    like: last,
    name: `${stem}${Number(ordinal) + index + 1}`,
  }));
  return withSpares(topology, spares, copyProcess);
};

/** Adds running copies of a server, each on a machine of its own. A pod is copied with all its containers. */
export const withCopies = (topology: Topology, server: ProcessSpec, count: number): Topology => {
  const like = topology.machines.find(({ name }) => name === server.machine) as MachineSpec;
  const [, stem = `${like.name}-`, ordinal = '1'] = /^(.*\D)(\d{1,4})$/.exec(like.name) ?? [];
  const taken = new Set([...topology.machines, ...topology.processes].map(({ name }) => name));
  const names = Array.from({ length: taken.size + count }, (_, index) => stem + (Number(ordinal) + index + 1))
    .filter((name) => !taken.has(name))
    .slice(0, count);
  const copied =
    like.pod === undefined ? topology.processes.filter(({ name }) => name === server.name) : topology.processes;
  const { machines, processes } = withSpares(
    { ...topology, processes: copied },
    names.map((name) => ({ like, name })),
    (process, from, to) => {
      const copy = copyProcess(process, from, to);
      return like.pod === undefined ? { ...copy, name: to.name, aliases: [to.name] } : copy;
    },
  );
  const { unplaced = [] } = topology;
  return {
    ...topology,
    machines: machines.map((machine) =>
      names.includes(machine.name)
        ? { ...without(like, 'host'), name: machine.name, address: machine.address }
        : machine,
    ),
    processes: [...topology.processes, ...processes.slice(copied.length)],
    ...(unplaced.includes(like.name) && { unplaced: [...unplaced, ...names] }),
  };
};

const SUCCESSOR = '-new';

/**
 * For each pod that `needsOne` selects, adds a spare (not yet started) pod that can replace it. Skips sets that already
 * have spare pods.
 */
export const withSuccessors = (topology: Topology, needsOne: (pod: Pod) => boolean): Topology => {
  const { machines } = topology;
  const hasSpares = new Set(machines.flatMap(({ pod }) => (pod?.isSpare === true ? [pod.set] : [])));
  const surging = machines.filter(({ pod }) => pod !== undefined && needsOne(pod) && !hasSpares.has(pod.set));
  if (surging.length === 0) return topology;
  const taken = new Set([...machines, ...allProcesses(topology)].map(({ name }) => name));
  let suffix = SUCCESSOR;
  for (let ordinal = 2; [...taken].some((name) => taken.has(name + suffix)); ordinal++)
    suffix = `${SUCCESSOR}${ordinal}`;
  return withSpares(
    topology,
    surging.map((like) => ({ like, name: like.name + suffix })),
    (process, from, to) => ({
      ...process,
      name: process.name + suffix,
      machine: to.name,
      // A Deployment's pod is reached only by its Service names, so the replacement pod takes over these names.
      aliases: [...new Set([...process.aliases, process.name])],
      directives: directivesIn(process, to, (word) => (word === from.address ? to.address : word)),
    }),
  );
};

const withSpares = (
  topology: Topology,
  spares: readonly { readonly like: MachineSpec; readonly name: string }[],
  copy: (process: ProcessSpec, from: MachineSpec, to: MachineSpec) => ProcessSpec,
): Topology => {
  const machines = [...topology.machines];
  const all = [...allProcesses(topology)];
  const taken = new Set(machines.map(({ address }) => address));
  let next = machines.length;
  for (const { like, name } of spares) {
    while (taken.has(addressAt(next))) next++;
    const pod = { set: name, graceMs: 0, ...like.pod, isSpare: true };
    const machine = { ...like, name, address: addressAt(next++), pod };
    machines.push(machine);
    for (const process of allProcesses(topology))
      if (process.machine === like.name) all.push(copy(process, like, machine));
  }
  const proxies = all.filter(({ kind }) => kind === 'proxy');
  const processes = all.filter(({ kind }) => kind !== 'proxy');
  return { ...topology, machines, processes, ...(proxies.length === 0 ? {} : { proxies }) };
};

/** Copies a process's directives for another pod, applying `renamed` and giving a sentinel a new ID. */
const directivesIn = (
  { directives }: ProcessSpec,
  { name }: MachineSpec,
  renamed: (word: string) => string,
): ProcessSpec['directives'] =>
  directives.map((words) =>
    words[0] === 'sentinel' && words[1] === 'myid' ? ['sentinel', 'myid', toHex(sha1(utf8(name)))] : words.map(renamed),
  );

/** Copies a process into another pod, replacing the old pod's name and address. */
const copyProcess = (process: ProcessSpec, from: MachineSpec, to: MachineSpec): ProcessSpec => {
  const podNamePattern = new RegExp(`(?<![\\w.-])${from.name.replaceAll('.', '\\.')}(?![\\w])`, 'g');
  const renamed = (word: string): string =>
    word === from.address ? to.address : word.replace(podNamePattern, to.name);
  const { entrypoint, aliases } = process;
  const ask = entrypoint?.ask ?? null;
  return {
    ...process,
    name: renamed(process.name),
    machine: to.name,
    aliases: aliases.map(renamed),
    origin: renamed(process.origin),
    directives: directivesIn(process, to, renamed),
    // At startup, the new pod asks sentinels for the primary. Add the sentinel of the copied pod to that list.
    ...(entrypoint === undefined || ask === null
      ? {}
      : {
          entrypoint: {
            ...entrypoint,
            ask: { ...ask, sentinels: [...ask.sentinels, sentinelEndpointIn(from, ask.sentinels)] },
          },
        }),
  };
};

/**
 * Returns the `host:port` of this pod's sentinel. The host is a DNS name or an IP address, whichever the given list of
 * other sentinels uses.
 */
const sentinelEndpointIn = ({ name, address }: MachineSpec, [other = '']: readonly string[]): string => {
  const [host = '', port = ''] = other.split(':');
  return `${isAddress(host) ? address : host.replace(/^[^.]*/, name)}:${port}`;
};
