/**
 * Shrinks the workload and deployment: a shorter run, fewer clients and probes, lower rates, fewer nodes.
 *
 * The remaining nodes and clients keep their names. Random values for links, clocks and clients are derived from names,
 * so those values stay the same.
 */
import type { ClientSpec, ExpandedScenario, PlanEntry } from '../../model/scenario.ts';
import type { Locator } from '../../model/topology/serviceLocator.ts';
import type { PlanValue } from '../../base/schema/parameters.ts';
import { type Entrypoint, type Topology, isClusterNode, type ClusterSetup } from '../../model/topology/topology.ts';
import { minimise } from './minimise.ts';
import { rounderBelow, rounderMsBelow } from './roundNumbers.ts';
import type { Attempts, ShrinkContext } from './shrink.ts';
import { allProcesses, isProxied } from '../../model/topology/proxies.ts';

const RECOVERY_PHASES_MS: readonly number[] = [0, 1000, 5000, 10_000, 20_000, 30_000];

/**
 * Shortens the part of the run in which faults are injected (`durationMs`), but not below the time of the last step.
 */
export function* shorterRun(shrinking: ShrinkContext): Attempts {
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
 * Shortens the time that the nodes get to recover after the faults (`settlingMs`). It does nothing if the failure
 * concerns the final state, since the nodes need that time to converge.
 */
export function* shorterRecovery(shrinking: ShrinkContext): Attempts {
  if (!shrinking.isOnline) return;
  for (const settlingMs of RECOVERY_PHASES_MS) {
    if (settlingMs < shrinking.scenario.settlingMs && (yield* shrinking.attempt({ ...shrinking.scenario, settlingMs })))
      break;
  }
}

export function* fewerClients(shrinking: ShrinkContext): Attempts {
  const base = shrinking.scenario;
  yield* minimise(base.workload.probes, (probes) =>
    shrinking.attempt(
      withoutNames({ ...base, workload: { ...base.workload, probes } }, removedNames(base.workload.probes, probes)),
    ),
  );
  const now = shrinking.scenario;
  yield* minimise(now.workload.clients, (clients) =>
    shrinking.attempt(
      withoutNames({ ...now, workload: { ...now.workload, clients } }, removedNames(now.workload.clients, clients)),
    ),
  );
}

const removedNames = (
  before: readonly { readonly name: string }[],
  after: readonly { readonly name: string }[],
): readonly string[] => before.filter((one) => !after.includes(one)).map(({ name }) => name);

/** Simplifies each client: removes optional settings, and lowers the number of keys and the request rate. */
export function* simplerClients(shrinking: ShrinkContext): Attempts {
  for (let clientIndex = 0; clientIndex < shrinking.scenario.workload.clients.length; clientIndex++) {
    const { operationsPerSecond, keys } = shrinking.scenario.workload.clients[clientIndex] as ClientSpec;
    const change = (changed: (client: ClientSpec) => ClientSpec): Attempts<boolean> => {
      const { workload } = shrinking.scenario;
      const clients = workload.clients.map((client, index) => (index === clientIndex ? changed(client) : client));
      return shrinking.attempt({ ...shrinking.scenario, workload: { ...workload, clients } });
    };
    for (const field of ['wait', 'valueBytes', 'keys', 'rates', 'countsChanges'] as const) {
      if ((shrinking.scenario.workload.clients[clientIndex] as ClientSpec)[field] === undefined) continue;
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

/** Tries removing all removable nodes together, and if that fails, one group at a time. */
export function* fewerNodes(shrinking: ShrinkContext): Attempts {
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
 * Returns the groups of processes that shrinking may try to remove. These are single sentinels, replicas without
 * sub-replicas and spare nodes, and a group with one replica of each cluster primary.
 *
 * One sentinel is always kept if clients query sentinels, or if the failure concerns the final state (`isOnline` is
 * false). Without a sentinel no primary could be found, and that could be mistaken for the original failure.
 */
const removable = ({ topology, workload }: ExpandedScenario, isOnline: boolean): readonly (readonly string[])[] => {
  const { cluster, processes } = topology;
  // No pod can be removed under an operator: its pod hooks and expected counts refer to every pod.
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
  // Keep the servers behind a proxy, because the proxy does not start if one of their names cannot be resolved.
  const sets = single.filter((process) => !isProxied(topology, process)).map(({ name }) => [name]);
  if (cluster?.parts !== undefined)
    return [
      ...sets,
      ...cluster.create.flatMap((name, index) => (cluster.parts?.[index]?.kind === 'replica' ? [[name]] : [])),
    ];
  if (cluster === undefined || cluster.replicas === 0) return sets;
  // redis-cli assigns roles by node count. Removing one replica of each primary leaves the primaries' slots unchanged.
  const primaries = Math.floor(cluster.create.length / (cluster.replicas + 1));
  return [...sets, cluster.create.slice(primaries * cluster.replicas)];
};

/** Whether another process replicates from or monitors the named process, by name, alias or machine address. */
const isMentioned = ({ machines, processes }: Topology, name: string): boolean => {
  const process = processes.find((candidate) => candidate.name === name);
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

/** Returns the cluster setup without the nodes in `names`, which must be replicas or non-members. */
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

const locatorWithout = <Whoever extends Locator>(locator: Whoever, hosts: readonly string[]): Whoever => {
  const { sentinel, sentinelOnce, cluster } = locator;
  if (sentinel !== undefined)
    return { ...locator, sentinel: { ...sentinel, sentinels: without(sentinel.sentinels, hosts) } };
  if (sentinelOnce !== undefined) {
    return { ...locator, sentinelOnce: { ...sentinelOnce, sentinels: without(sentinelOnce.sentinels, hosts) } };
  }
  return cluster === undefined
    ? locator
    : { ...locator, cluster: { ...cluster, nodes: without(cluster.nodes, hosts) } };
};

/** Removes the given nodes or clients from the groups in plan steps, such as the sides of a partition. */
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
