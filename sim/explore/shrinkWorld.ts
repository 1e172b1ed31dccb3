/**
 * Makes worlds smaller: a shorter run, fewer clients and probes, lower rates, fewer nodes.
 *
 * Nobody else gets another name. Random draws about links, clocks and clients depend on names, so they stay the same
 * for all that are left.
 */
import type { ClientSpec, ExpandedScenario, Locator, PlanEntry, PlanValue } from '../scenario.ts';
import { type Entrypoint, type Topology, isClusterNode, type ClusterSetup } from '../topology/topology.ts';
import { minimise } from './minimise.ts';
import { rounderBelow, rounderMsBelow } from './roundNumbers.ts';
import type { Attempts, Shrinking } from './shrink.ts';
import { allProcesses, isProxied } from '../topology/proxies.ts';

const SETTLINGS_MS: readonly number[] = [0, 1000, 5000, 10_000, 20_000, 30_000];

/** Shortens the phase of faults, but not below the time of the last entry. */
export function* shorterRun(shrinking: Shrinking): Attempts {
  const { plan, durationMs } = shrinking.scenario;
  const last = Math.max(
    0,
    ...plan.map(({ when }) => ('atMs' in when ? when.atMs : 'atMicros' in when ? when.atMicros / 1000 : 0)),
  );
  for (const shorter of rounderMsBelow(durationMs)) {
    if (shorter > last && (yield* shrinking.attempt({ ...shrinking.scenario, durationMs: shorter }))) break;
  }
}

/**
 * Shortens settling only if the failure has an event during the run. If it is about the state at the end, nodes need
 * the time to get there.
 */
export function* shorterSettling(shrinking: Shrinking): Attempts {
  if (!shrinking.isOnline) return;
  for (const settlingMs of SETTLINGS_MS) {
    if (settlingMs < shrinking.scenario.settlingMs && (yield* shrinking.attempt({ ...shrinking.scenario, settlingMs })))
      break;
  }
}

export function* fewerClients(shrinking: Shrinking): Attempts {
  const base = shrinking.scenario;
  yield* minimise(base.workload.probes, (probes) =>
    shrinking.attempt(
      withoutNames({ ...base, workload: { ...base.workload, probes } }, namesLeft(base.workload.probes, probes)),
    ),
  );
  const now = shrinking.scenario;
  yield* minimise(now.workload.clients, (clients) =>
    shrinking.attempt(
      withoutNames({ ...now, workload: { ...now.workload, clients } }, namesLeft(now.workload.clients, clients)),
    ),
  );
}

const namesLeft = (
  before: readonly { readonly name: string }[],
  after: readonly { readonly name: string }[],
): readonly string[] => before.filter((one) => !after.includes(one)).map(({ name }) => name);

/** Lower rates, fewer keys, and no optional settings of clients. */
export function* plainerClients(shrinking: Shrinking): Attempts {
  for (let place = 0; place < shrinking.scenario.workload.clients.length; place++) {
    const { operationsPerSecond, keys } = shrinking.scenario.workload.clients[place] as ClientSpec;
    const change = (changed: (client: ClientSpec) => ClientSpec): Attempts<boolean> => {
      const { workload } = shrinking.scenario;
      const clients = workload.clients.map((client, index) => (index === place ? changed(client) : client));
      return shrinking.attempt({ ...shrinking.scenario, workload: { ...workload, clients } });
    };
    for (const field of ['wait', 'valueBytes', 'keys', 'rates', 'countsChanges'] as const) {
      if ((shrinking.scenario.workload.clients[place] as ClientSpec)[field] === undefined) continue;
      yield* change((client) => {
        const { [field]: _, ...rest } = client;
        return rest as ClientSpec;
      });
    }
    for (const fewer of keys === undefined ? [] : rounderBelow(keys))
      if (yield* change((client) => ({ ...client, keys: fewer }))) break;
    for (const rate of rounderBelow(operationsPerSecond))
      if (yield* change((client) => ({ ...client, operationsPerSecond: rate }))) break;
  }
}

/** First removes everything that can go at once, then one after the other. */
export function* fewerNodes(shrinking: Shrinking): Attempts {
  const base = shrinking.scenario;
  const groups = removable(base, shrinking.isOnline);
  const all = groups.flat();
  if (all.length > 0 && (yield* shrinking.attempt(withoutNodes(base, all)))) return;
  for (const names of groups) {
    if (names.every((name) => shrinking.scenario.topology.processes.some((process) => process.name === name))) {
      yield* shrinking.attempt(withoutNodes(shrinking.scenario, names));
    }
  }
}

/**
 * Groups of processes to remove together: sentinels, replicas without followers, spare nodes, one replica of each
 * primary in a cluster. One sentinel stays if clients ask it, or if the failure is about the state at the end: without
 * any there is no primary to find, which looks like many a failure and is none of them.
 */
const removable = ({ topology, workload }: ExpandedScenario, isOnline: boolean): readonly (readonly string[])[] => {
  const { cluster, processes } = topology;
  // The hooks of an operator's pods, and the counts that it expects, refer to all of them.
  if (topology.operator !== undefined || topology.managed !== undefined) return [];
  const asksSentinels = [...workload.clients, ...workload.probes].some(
    ({ sentinel, sentinelOnce }) => (sentinel ?? sentinelOnce) !== undefined,
  );
  const asked = asksSentinels || !isOnline ? processes.find(({ kind }) => kind === 'sentinel') : undefined;
  const spare = processes.filter((process) => process !== asked && cluster?.create.includes(process.name) !== true);
  const single = spare.filter(
    (process) =>
      process.kind === 'sentinel' ||
      isClusterNode(process) ||
      (process.directives.some(([word]) => word === 'replicaof') && !isMentioned(topology, process.name)),
  );
  // A proxy does not start if the name of one of its servers is unknown.
  const sets = single.filter((process) => !isProxied(topology, process)).map(({ name }) => [name]);
  if (cluster?.parts !== undefined)
    return [
      ...sets,
      ...cluster.create.flatMap((name, index) => (cluster.parts?.[index]?.kind === 'replica' ? [[name]] : [])),
    ];
  if (cluster === undefined || cluster.replicas === 0) return sets;
  // redis-cli assigns roles by the number of nodes. If one replica of each primary goes, the primaries keep their
  // slots.
  const primaries = Math.floor(cluster.create.length / (cluster.replicas + 1));
  return [...sets, cluster.create.slice(primaries * cluster.replicas)];
};

/** Whether another process is configured to follow or monitor it, by its name, an alias, or its machine's address. */
const isMentioned = ({ machines, processes }: Topology, name: string): boolean => {
  const process = processes.find((one) => one.name === name);
  const address = machines.find((machine) => machine.name === process?.machine)?.address;
  const names = [name, ...(process?.aliases ?? []), process?.machine ?? name, address ?? name];
  return processes.some(
    (other) =>
      other.name !== name &&
      other.directives.some(
        ([word, ...rest]) => (word === 'replicaof' || word === 'sentinel') && rest.some((each) => names.includes(each)),
      ),
  );
};

/** Removes processes, the machines that become empty, and all references to them. */
const withoutNodes = (scenario: ExpandedScenario, names: readonly string[]): ExpandedScenario => {
  const { topology, workload } = scenario;
  const processes = topology.processes.filter(({ name }) => !names.includes(name));
  const gone = topology.processes.filter(({ name }) => names.includes(name));
  const machines = topology.machines.filter(({ name }) =>
    allProcesses({ ...topology, processes }).some(({ machine }) => machine === name),
  );
  const goneMachines = topology.machines.filter((machine) => !machines.includes(machine)).map(({ name }) => name);
  const hosts = gone.flatMap(({ name, machine, aliases, port }) =>
    [name, machine, ...aliases].map((host) => `${host}:${port}`),
  );
  const sentinels = processes.filter(({ kind }) => kind === 'sentinel').length;
  const { cluster, ...others } = topology;
  return withoutNames(
    {
      ...scenario,
      topology: {
        ...others,
        machines,
        processes: processes.map((process) => ({
          ...process,
          directives: process.directives.map((words) => withQuorum(words, sentinels)),
          ...(process.entrypoint === undefined ? {} : { entrypoint: entrypointWithout(process.entrypoint, hosts) }),
        })),
        ...(cluster === undefined ? {} : { cluster: clusterWithout(cluster, names) }),
      },
      workload: {
        clients: workload.clients.map((client) =>
          locatorWithout(
            client.servers === undefined ? client : { ...client, servers: without(client.servers, hosts) },
            hosts,
          ),
        ),
        probes: workload.probes.map((probe) => locatorWithout(probe, hosts)),
      },
    },
    [...names, ...goneMachines],
  );
};

/** `names`: replicas, or nodes that are no members. */
const clusterWithout = (cluster: ClusterSetup, names: readonly string[]): ClusterSetup => {
  const create = cluster.create.filter((name) => !names.includes(name));
  if (cluster.parts === undefined)
    return { ...cluster, create, replicas: cluster.replicas - (create.length === cluster.create.length ? 0 : 1) };
  const parts = cluster.parts
    .filter((_, index) => create.includes(cluster.create[index] ?? ''))
    .map((part) =>
      part.kind === 'primary' ? part : { ...part, primary: create.indexOf(cluster.create[part.primary] ?? '') },
    );
  return { ...cluster, create, parts };
};

const entrypointWithout = ({ ask, nodes, ...others }: Entrypoint, hosts: readonly string[]): Entrypoint => ({
  ...others,
  ask: ask === null ? null : { ...ask, sentinels: without(ask.sentinels, hosts) },
  ...(nodes === undefined
    ? {}
    : { nodes: { ...nodes, names: nodes.names.filter((name) => !hosts.some((host) => host.startsWith(`${name}:`))) } }),
});

/** Lowers quorums to the number of sentinels. */
const withQuorum = (words: readonly string[], sentinels: number): readonly string[] => {
  if (words[0] !== 'sentinel' || words[1] !== 'monitor' || Number(words[5]) <= sentinels) return words;
  return [...words.slice(0, 5), String(Math.max(1, sentinels))];
};

const without = (list: readonly string[], gone: readonly string[]): readonly string[] => {
  const left = list.filter((each) => !gone.includes(each));
  return left.length === 0 ? list : left;
};

const locatorWithout = <Whoever extends Locator>(whoever: Whoever, hosts: readonly string[]): Whoever => {
  const { sentinel, sentinelOnce, cluster } = whoever;
  if (sentinel !== undefined)
    return { ...whoever, sentinel: { ...sentinel, sentinels: without(sentinel.sentinels, hosts) } };
  if (sentinelOnce !== undefined) {
    return { ...whoever, sentinelOnce: { ...sentinelOnce, sentinels: without(sentinelOnce.sentinels, hosts) } };
  }
  return cluster === undefined
    ? whoever
    : { ...whoever, cluster: { ...cluster, nodes: without(cluster.nodes, hosts) } };
};

/** Removes the names from lists in the plan. */
const withoutNames = (scenario: ExpandedScenario, names: readonly string[]): ExpandedScenario => ({
  ...scenario,
  plan: scenario.plan.map((entry): PlanEntry =>
    entry.with === undefined
      ? entry
      : {
          ...entry,
          with: Object.fromEntries(
            Object.entries(entry.with).map(([name, value]) => [name, listWithout(value, names)]),
          ),
        },
  ),
});

const listWithout = (value: PlanValue, names: readonly string[]): PlanValue => {
  if (!Array.isArray(value) || value.length === 0 || !value.every((group) => Array.isArray(group))) return value;
  return (value as readonly (readonly string[])[]).map((group) => group.filter((name) => !names.includes(name)));
};
