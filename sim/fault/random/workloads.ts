/**
 * Generates the clients of `random` scenarios. Some have their writes checked for loss, and others send commands from a
 * few command families. In one run in three, all these clients pause for a while, and the availability probes leave no
 * keys behind.
 */
import type { VersionName } from '../../../engine/index.ts';
import { CLIENT_DEFAULTS, clusterClients, locatorOf } from '../../world/client/defaultClients.ts';
import type { RandomStream } from '../../base/random/streams.ts';
import type { ClientSpec, WorkloadSpec } from '../../model/scenario.ts';
import type { Locator } from '../../model/topology/serviceLocator.ts';
import { type Topology, directiveOf } from '../../model/topology/topology.ts';
import { randomTimeMs, topologyTraitsOf } from '../generate/planContext.ts';
import { type Burst } from './bursts.ts';
import { isAvailable, oneIn, since, subsetOf } from './choices.ts';
import { BLOCKING, type CommandFamily, FAMILIES, STANDALONE } from './commands.ts';
import { FOCUS_TAG, SERVICE } from './deployments.ts';
import type { GeneratedClientWork } from './focusedWork.ts';

/** The timeout of blocking clients, which is longer than any command in `BLOCKING` blocks. */
const BLOCKED_MS_MAX = 3000;

export interface WorkloadNeeds {
  readonly bursts: readonly Burst[];
  readonly durationMs: number;
  readonly versions: readonly VersionName[];
  /** Further commands, which every run sends. */
  readonly commands: readonly string[];
  /** Additional clients to include in the workload. */
  readonly more: readonly GeneratedClientWork[];
}

const ledgerWork = (
  random: RandomStream,
  topology: Topology,
  { versions }: WorkloadNeeds,
): readonly GeneratedClientWork[] => {
  const hasAof = topology.processes.some((process) => directiveOf(process, 'appendonly')?.[0] === 'yes');
  const onDisk = oneIn(random, 2) && hasAof && isAvailable(since('redis-7.2'), versions);
  const wait = { replicas: random.pick([1, 1, 2]), timeoutMs: onDisk ? 1500 : 200, ...(onDisk ? { onDisk } : {}) };
  return [
    { kind: 'setAdd', keys: random.pick([1, 4]), hashTag: FOCUS_TAG, operationsPerSecond: random.pick([5, 10, 20]) },
    { kind: 'register', keys: 6, operationsPerSecond: 5 },
    ...(oneIn(random, 3)
      ? [{ kind: 'setAdd', hashTag: FOCUS_TAG, loop: 'closed', timeoutMs: 2000, wait } as const]
      : []),
  ];
};

const commandWork = (
  random: RandomStream,
  isCluster: boolean,
  needs: WorkloadNeeds,
): readonly GeneratedClientWork[] => {
  const commandsOf = (families: readonly CommandFamily[]): readonly string[] =>
    families.flatMap((family) => (isAvailable(family, needs.versions) ? family.commands : []));
  const blocking = BLOCKING.filter(() => oneIn(random, 4));
  const families = [
    ...subsetOf(random, isCluster ? FAMILIES : [...FAMILIES, STANDALONE]),
    ...blocking.map(({ wakes }) => wakes),
  ];
  const commands = [...new Set([...commandsOf(families), ...needs.commands])];
  const valueBytes = random.pick([0, 0, 0, 100, 100, 20_000]);
  const common = { kind: 'commands', hashTag: FOCUS_TAG, keys: random.pick([1, 2, 3]) } as const;
  const operationsPerSecond = valueBytes > 1000 ? 5 : random.pick([5, 20, 50]);
  return [
    ...(commands.length === 0
      ? []
      : [{ ...common, commands, operationsPerSecond, ...(valueBytes === 0 ? {} : { valueBytes }) }]),
    ...blocking.map(({ waits }): GeneratedClientWork => ({
      ...common,
      commands: waits.commands,
      loop: 'closed',
      timeoutMs: BLOCKED_MS_MAX,
    })),
  ];
};

export const generateWorkload = (random: RandomStream, topology: Topology, needs: WorkloadNeeds): WorkloadSpec => {
  const { deployment } = topologyTraitsOf(topology);
  const locator: Locator = deployment === 'replication' ? { server: SERVICE } : locatorOf(topology);
  const idleMs = oneIn(random, 3) ? randomTimeMs(random, random.pick(needs.bursts)) : null;
  const resumesMs = (idleMs ?? 0) + random.pick([3000, 10_000, 60_000]);
  const works: readonly GeneratedClientWork[] = [
    ...[
      ...ledgerWork(random, topology, needs),
      ...commandWork(random, deployment === 'cluster', needs),
      ...needs.more,
    ].map((work) => (idleMs === null ? work : { ...work, untilMs: idleMs })),
    ...(idleMs === null || resumesMs >= needs.durationMs
      ? []
      : [{ kind: 'setAdd', hashTag: FOCUS_TAG, fromMs: resumesMs } as const]),
  ];
  const probes =
    deployment === 'cluster'
      ? clusterClients(topology).probes
      : [{ name: 'P1', zone: CLIENT_DEFAULTS.zone, ...locator }];
  return {
    clients: works.map((work, index): ClientSpec => ({
      ...CLIENT_DEFAULTS,
      name: `C${index + 1}`,
      ...work,
      ...locator,
    })),
    probes: probes.map((probe) => (idleMs === null ? probe : { ...probe, leavesNoKey: true })),
  };
};
