/**
 * Earlier releases imported the resources of operators as pods alone: without a reconcile loop, hooks, readiness probes
 * or a Service for the primary. A search that one of them began resumes with that deployment.
 *
 * Always holds: fields have the order that those releases gave them, which the digest includes.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import { omitted } from '../../../sim/importers/omitted.ts';
import { ANY_ANSWER } from '../../../sim/importers/ownProbes.ts';
import { told, withoutWarnings } from '../../../sim/importers/warnings.ts';
import type { Locator } from '../../../sim/scenario.ts';
import { type OperatedResource, failoverProbes } from '../../../sim/topology/kubeOperator.ts';
import type { HealthProbes } from '../../../sim/topology/platform.ts';
import { sentinelServices } from '../../../sim/topology/sentinelService.ts';
import { type MachineSpec, type ProcessSpec, type Topology, passwordOf } from '../../../sim/topology/topology.ts';
import type { Input } from '../options/inputs.ts';

const FAILOVER_NOTE = said`spotahome's redis-operator reconciles every 30 s and promotes the oldest pod when the sentinels cannot elect a primary: this is not modelled, nor is the failover that it triggers before a pod terminates`;
const REPLICATION_NOTE = said`OT-CONTAINER-KIT's redis-operator reconciles every 30 s, reattaches nodes that have lost their primary, and resets the sentinels when pods change: this is not modelled`;
const NOTES: Readonly<Record<OperatedResource, Said>> = {
  RedisFailover: FAILOVER_NOTE,
  RedisReplication: REPLICATION_NOTE,
  RedisSentinel: REPLICATION_NOTE,
  RedisCluster: said`OT-CONTAINER-KIT's redis-operator re-adds nodes that the cluster has lost: this is not modelled`,
};

/** The input itself, and as those releases imported it, if it is the resource of an operator. */
export const withoutOperator = (input: Input): readonly Input[] => {
  const { scenario } = input;
  const { operator, ...current } = scenario.topology;
  const resource = operator?.resource ?? (isStandalone(current) ? 'RedisReplication' : null);
  if (resource === null) return [input];
  const isService = (alias: string): boolean => alias.split('.')[0] === operator?.primaryService;
  const processes = current.processes.map((process) =>
    asEarlier({ ...process, aliases: process.aliases.filter((alias) => !isService(alias)) }, resource, current),
  );
  const topology = {
    ...withEarlierProse(current, NOTES[resource]),
    machines: resource === 'RedisFailover' ? current.machines.map(withoutController) : current.machines,
    processes,
  };
  // Clients without sentinels used the first name of the primary, which is now that of the Service.
  const [now, then] = [current.processes, processes].map(([first]) => `${first?.aliases[0]}:${first?.port}`);
  const located = <Client extends Locator>(client: Client): Client =>
    client.server === now ? { ...client, server: then } : client;
  const { clients, probes } = scenario.workload;
  const workload = { ...scenario.workload, clients: clients.map(located), probes: probes.map(located) };
  return [input, { ...input, scenario: { ...scenario, topology, workload } }];
};

/** The kind `Redis` of OT-CONTAINER-KIT has no reconcile loop, so only its configuration identifies it. */
const isStandalone = ({ machines, processes: [only, other] }: Topology): boolean =>
  other === undefined &&
  machines[0]?.pod !== undefined &&
  only?.configFile === 'rewritten' &&
  only.directives[0]?.join(' ') === 'tcp-keepalive 60';

const withoutController = (machine: MachineSpec): MachineSpec => {
  if (machine.pod === undefined) return machine;
  const { update: _update, inDeployment: _inDeployment, ...pod } = machine.pod;
  return { ...machine, pod };
};

const POD = [
  'name',
  'machine',
  'aliases',
  'restart',
  'restartDelays',
  'isContainer',
  'origin',
  'kind',
  'port',
] as const;
const FIELDS = {
  redis: [...POD, 'memoryBytesMax', 'directives', 'configFile', 'persistentData', 'entrypoint', 'probes', 'version'],
  failover: [...POD, 'memoryBytesMax', 'directives', 'configFile', 'entrypoint', 'persistentData', 'probes', 'version'],
  cluster: [...POD, 'configFile', 'persistentData', 'memoryBytesMax', 'directives', 'version'],
} as const;

const asEarlier = (process: ProcessSpec, resource: OperatedResource, topology: Topology): ProcessSpec => {
  const only = (
    fields: readonly (keyof ProcessSpec)[],
    changes: Partial<Record<keyof ProcessSpec, unknown>>,
  ): ProcessSpec => {
    const all = { ...process, ...changes };
    return Object.fromEntries(
      fields.filter((field) => all[field] !== undefined).map((field) => [field, all[field]]),
    ) as unknown as ProcessSpec;
  };
  if (resource === 'RedisCluster') {
    // The first is the operator's; later ones are the user's.
    const place = process.directives.findIndex(([name]) => name === 'cluster-node-timeout');
    const directives = process.directives.map((line, at) => (at === place ? ['cluster-node-timeout', '15000'] : line));
    return only(FIELDS.cluster, { directives });
  }
  const probes = resource === 'RedisFailover' ? earlierProbes(process) : undefined;
  if (process.kind === 'sentinel') return only(FIELDS.redis, { probes, entrypoint: askingOthers(process, topology) });
  if (resource === 'RedisFailover') return only(FIELDS.failover, { probes });
  const isWatchedReplica = process.name !== topology.processes[0]?.name && sentinelServices(topology).length > 0;
  return only(FIELDS.redis, { probes, entrypoint: isWatchedReplica ? process.entrypoint : undefined });
};

/** A RedisFailover had only the operator's liveness probe, and none if the resource replaced it. */
const earlierProbes = ({ kind, probes }: ProcessSpec): HealthProbes | undefined => {
  if (JSON.stringify(probes?.liveness) !== JSON.stringify(failoverProbes(kind, '').liveness)) return undefined;
  const timing = { delayMs: 30_000, timeoutMs: 5000, successes: 1 };
  return {
    liveness:
      kind === 'redis'
        ? { ...timing, everyMs: 15_000, failures: 6, asks: [{ command: ['PING'], wants: ['PONG', 'NOAUTH'] }] }
        : { ...timing, everyMs: 10_000, failures: 3, asks: [{ command: ['PING'], wants: ANY_ANSWER }] },
  };
};

/** In place of the operator, the other sentinels told a recreated one the primary. */
const askingOthers = (sentinel: ProcessSpec, topology: Topology): ProcessSpec['entrypoint'] => {
  const [service] = sentinelServices(topology);
  const sentinels = topology.processes
    .filter(({ kind, name }) => kind === 'sentinel' && name !== sentinel.name)
    .map(({ name, port }) => `${name}:${port}`);
  if (service === undefined || sentinels.length === 0) return undefined;
  const password = passwordOf(sentinel);
  return {
    ask: { primaryName: service.name, sentinels, password, tries: 1, pauseMs: 0, otherwise: 'directives' },
    waitForPrimaryMs: 0,
  };
};

/** With the note about the operator, and without warnings about its probes, hooks and host names. */
const withEarlierProse = (topology: Topology, note: Said): Topology => {
  const scripts = (topology.omissions ?? []).filter(({ name }) => name === 'script').map(({ text }) => text);
  const silent = withoutWarnings(
    topology,
    (text) => scripts.includes(text) || text.includes(': makes the operator use the host name '),
  );
  const { phrases, omissions = [] } = told([], [omitted('operator', note)]);
  return {
    ...silent,
    notes: [...(silent.notes ?? []), String(note)],
    phrases: { ...silent.phrases, ...phrases },
    omissions: [...(silent.omissions ?? []), ...omissions],
  };
};
