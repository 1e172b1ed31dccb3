/**
 * The default scenario for any user's deployment file: the primary's host loses power and reboots. Depending on the
 * deployment, the sentinels or the cluster elect a replica, an operator promotes one (the plan of
 * `replication/primary-power-loss`), or no server can take over.
 *
 * Invariant: the scenario expects only what the deployment can do: service is restored in the end, and a failover
 * happens if one is possible.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import type { Expectations, PlanEntry, ResolvedScenario } from '../../sim/model/scenario.ts';
import { serverGroupsOf } from '../../sim/model/topology/serverGroups.ts';
import {
  type ProcessSpec,
  type Topology,
  directiveOf,
  hostOf,
  downAfterMsOf,
} from '../../sim/model/topology/topology.ts';
import { nodeTimeoutMsOf, settlingMsOf } from './caseScenario.ts';
import { clusterClients } from '../catalog/cluster/deployment.ts';
import { serviceHolds } from '../authoring/expectations.ts';
import { at, boot, power, start, threeClientsAt } from '../authoring/plan.ts';
import { primaryPowerLoss, primaryPowerLossPlan } from '../catalog/replication/primaryPowerLoss.ts';
import { locatorOf, zonesOf } from '../../sim/world/client/defaultClients.ts';
import { omitted } from '../../sim/inputs/importers/omitted.ts';
import { withWarnings } from '../../sim/inputs/importers/warnings.ts';

/**
 * Creates the default scenario for a topology, in which the primary's host loses power. Throws `ScenarioError` if it is
 * unclear which server the clients should connect to.
 */
export const scenarioFor = (deployment: Topology): ResolvedScenario => {
  const topology = onlyMainGroup(deployment);
  const { cluster, machines, processes } = topology;
  const nodes = processes.filter(({ kind }) => kind === 'redis');
  const primary = nodes.find((process) =>
    cluster === undefined ? directiveOf(process, 'replicaof') === null : process.name === cluster.create[0],
  );
  if (primary === undefined) throw new ScenarioError(said`${topology.name}: no primary for clients to connect to`);
  // Containers on one host lose power together.
  const poweredOff = machines
    .filter(({ name, host = name }) => host === hostOf(topology, primary))
    .map(({ name }) => name);
  const zone = machines.find(({ name }) => name === primary.machine)?.zone ?? 'zone-a';
  return {
    name: topology.name,
    topology,
    workload:
      cluster === undefined ? threeClientsAt(locatorOf(topology), zone) : clusterClients(topology, zonesOf(topology)),
    ...(cluster?.replicas === 0 ||
    nodes.every(({ machine }) => poweredOff.includes(machine)) ||
    isRepairedByPlatform(topology)
      ? planWithoutFailover(topology, poweredOff)
      : cluster === undefined && nodes.length === processes.length
        ? planWithManualPromotion(topology, primary, poweredOff)
        : planWithElection(topology, poweredOff)),
  };
};

type DefaultPlan = Pick<ResolvedScenario, 'teaches' | 'plan' | 'durationMs' | 'settlingMs' | 'expects'>;

/** Returns the main group of servers. The others are an omission, so that no requirement is met without them. */
const onlyMainGroup = (deployment: Topology): Topology => {
  const [main, ...others] = serverGroupsOf(deployment);
  return withWarnings(
    main.topology,
    others.map(({ name }) =>
      omitted('service', said`${name} is independent of ${main.name}, and is not part of this run; use check`),
    ),
  );
};

const FAULT_MS = 20_000;
const SETTLING_MS = 60_000;
/** The time from the reboot to the end of the workload. */
const AFTERWARDS_MS = 30_000;

const expects: Expectations = { verdicts: serviceHolds };

/**
 * Whether the servers are pods without sentinels. Kubernetes then brings the primary back. Promoting a replica manually
 * would not work: Kubernetes would restart that replica for having lost its primary.
 */
const isRepairedByPlatform = ({ cluster, machines, processes }: Topology): boolean =>
  cluster === undefined &&
  machines.some(({ pod }) => pod !== undefined) &&
  processes.every(({ kind }) => kind === 'redis');

/**
 * Builds the plan for a deployment without failover: the host reboots, and an operator starts any server that has no
 * restart policy.
 */
const planWithoutFailover = (topology: Topology, poweredOff: readonly string[]): DefaultPlan => {
  const { processes, cluster } = topology;
  const nodes = processes.filter(({ kind }) => kind === 'redis');
  const why =
    nodes.length === 1
      ? 'No replica can replace this server'
      : isRepairedByPlatform(topology)
        ? 'No replica is promoted to replace this pod'
        : cluster === undefined || nodes.every(({ machine }) => poweredOff.includes(machine))
          ? 'All servers run on one machine'
          : 'No replica takes over the slots of this primary';
  const left = processes.filter(({ machine, restart }) => poweredOff.includes(machine) && restart === 'no');
  return {
    teaches: `${why}: the service is down until it restarts with the data on its disk.`,
    plan: [
      ...poweredOff.map((machine) => power(at(FAULT_MS), machine, POWER_OFF_MS)),
      ...left.map(({ name }) => start(at(FAULT_MS + POWER_OFF_MS + MANUAL_START_MS), name)),
    ],
    durationMs: FAULT_MS + POWER_OFF_MS + MANUAL_START_MS + AFTERWARDS_MS,
    settlingMs: settlingMsOf(topology, SETTLING_MS),
    expects,
  };
};

const POWER_OFF_MS = 20_000;
/** The time until an operator notices that a server did not restart with its host. */
const MANUAL_START_MS = 10_000;

/** Builds the plan in which sentinels or a cluster elect a replica, and the old primary later rejoins as a replica. */
const planWithElection = (topology: Topology, poweredOff: readonly string[]): DefaultPlan => {
  const isCluster = topology.cluster !== undefined;
  // The power stays off for longer than a failover takes: three node timeouts or `down-after`, plus a margin.
  const powerOffMs = isCluster
    ? Math.max(POWER_OFF_CLUSTER_MS, 3 * nodeTimeoutMsOf(topology) + 5000)
    : Math.max(POWER_OFF_SENTINEL_MS, downAfterMsOf(topology) + 20_000);
  return {
    teaches: `How this ${isCluster ? 'cluster' : 'deployment'} responds, with no operator action, when the machine of ${isCluster ? 'a' : 'its'} primary loses power and reboots.`,
    plan: [
      ...poweredOff.map((machine) => power(at(FAULT_MS), machine)),
      ...poweredOff.map((machine) => boot(at(FAULT_MS + powerOffMs), machine)),
    ],
    durationMs: FAULT_MS + powerOffMs + AFTERWARDS_MS,
    settlingMs: settlingMsOf(topology, SETTLING_MS),
    expects: { ...expects, failovers: { min: 1 } },
  };
};

/** The minimum power-off times, enough for Redis's default timeouts and for images whose sentinels wait 60 s. */
const POWER_OFF_CLUSTER_MS = 50_000;
const POWER_OFF_SENTINEL_MS = 80_000;

const planWithManualPromotion = (
  { processes }: Topology,
  primary: ProcessSpec,
  poweredOff: readonly string[],
): DefaultPlan => {
  const { teaches, durationMs, settlingMs } = primaryPowerLoss;
  const host = primary.aliases[0] ?? primary.name;
  const beside = poweredOff.filter((machine) => machine !== primary.machine);
  const plan = primaryPowerLossPlan(primary.name).flatMap((entry): readonly PlanEntry[] => {
    // If there is only one replica, drop the plan steps that delay or reconfigure a second replica.
    if (processes.length === 2 && (entry.target === 'a replica' || entry.with?.['to'] === 'replica 2')) return [];
    if (entry.do === 'point') return [{ ...entry, with: { ...entry.with, name: host } }];
    return entry.do === 'power' || entry.do === 'boot'
      ? [entry, ...beside.map((target) => ({ ...entry, target }))]
      : [entry];
  });
  return { teaches, plan, durationMs, settlingMs, expects };
};
