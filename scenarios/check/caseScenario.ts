/**
 * Builds the scenario of a fault case: the deployment with clients in every zone, and a fault injected under load. The
 * fault lasts as long as this configuration may need to recover automatically.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { APPS_CHECK } from '../../sim/applications/appsServed.ts';
import { POD_START_MS } from '../../sim/world/machine/pods.ts';
import { SERVICE_CHECK } from '../../sim/run/judge.ts';
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import { RECONCILE_EVERY_MS } from '../../sim/model/topology/kubeOperator.ts';
import { evictedAfterMs, leavesLostNode, probeFailureDelayMs } from '../../sim/model/topology/platform.ts';
import { type ProcessSpec, type Topology, directiveOf, downAfterMsOf } from '../../sim/model/topology/topology.ts';
import { type FaultCase, type PlacedApp, faultCaseNamed, isMaintenance, planOf } from './failures.ts';
import { parseVariedName, varied, variantsOf, variedName } from './variants.ts';
import { onEveryShard } from './largeClusters.ts';
import { clientsFor, zonesOf } from '../../sim/world/client/defaultClients.ts';
import { allProcesses, proxiesNoticeWithinMs } from '../../sim/model/topology/proxies.ts';

/** The time of the fault. By then, sentinels have discovered each other and the replicas, and a cluster has formed. */
export const FAULT_MS = 20_000;
/** The shortest recovery phase. It exceeds `repl-timeout`, so that partitioned replicas resync before the end. */
const SETTLING_MS = 70_000;
/** The name of the client without a request timeout that is added to runs that roll out a configuration change. */
export const WAITING_CLIENT = 'no-timeout';
/** The time allowed for clients and availability probes to find a new primary. */
const CLIENT_SWITCH_MS = 15_000;
const WITHIN_MS_MIN = 30_000;
const WITHIN_MS_MAX = 600_000;
/** The longest time simulated for an update or drain. With hundreds of pods, the run ends before all are replaced. */
const MAINTENANCE_MS_MAX = 1_800_000;
/**
 * The time allowed from SDOWN to the switch of primary. A failed election is retried only after twice
 * `failover-timeout`.
 */
const ELECTION_MS = 30_000;
/** The node timeouts allowed for a cluster failover: one for PFAIL, and up to two more for FAIL and the vote. */
const NODE_TIMEOUTS = 3;
const NODE_TIMEOUT_MS_DEFAULT = 15_000;

/** Returns the longest `cluster-node-timeout` of any process, using Redis's default where it is not set. */
export const nodeTimeoutMsOf = ({ processes }: Topology): number =>
  Math.max(
    0,
    ...processes.map((process) => Number(directiveOf(process, 'cluster-node-timeout')?.[0] ?? NODE_TIMEOUT_MS_DEFAULT)),
  );

const readyWithinMs = ({ probes: { startup, readiness } = {} }: ProcessSpec): number =>
  Math.max(...[startup, readiness].map((probe) => (probe ? probe.delayMs + (probe.successes + 1) * probe.everyMs : 0)));

/**
 * Returns the length of a recovery phase: `leastMs`, or more if a server that starts at the end of a fault needs longer
 * to become ready.
 */
export const settlingMsOf = (topology: Topology, leastMs: number = SETTLING_MS): number =>
  Math.max(leastMs, Math.min(WITHIN_MS_MAX, Math.max(...allProcesses(topology).map(readyWithinMs)) + CLIENT_SWITCH_MS));

/** Returns the longest time from a pod's SIGTERM until it is ready again: its grace period, start-up and probes. */
export const replacedWithinMs = (topology: Topology, name: string): number => {
  const [machines, processes] = [topology.machines, allProcesses(topology)];
  const readyMs = processes.filter(({ machine }) => machine === name).map(readyWithinMs);
  const graceMs =
    machines.find((machine) => machine.name === name)?.pod?.graceMs ??
    Math.max(0, ...processes.map((process) => (process.machine === name ? (process.graceMs ?? 0) : 0)));
  return graceMs + POD_START_MS + Math.max(0, ...readyMs);
};

/**
 * Returns the longest time that a liveness probe takes to get a hung data node or proxy replaced, or 0 without probes.
 */
const probedWithinMs = (topology: Topology): number =>
  Math.max(
    0,
    ...allProcesses(topology).map(({ kind, machine, probes }) =>
      kind === 'sentinel' || probes?.liveness === undefined
        ? 0
        : probeFailureDelayMs(probes.liveness) + probes.liveness.everyMs + replacedWithinMs(topology, machine),
    ),
  );

/**
 * Returns the time allowed for a Kubernetes operator: one reconcile pass to notice a change, and one to finish the
 * repair.
 */
const reconciledWithinMs = ({ operator }: Topology): number => (operator === undefined ? 0 : 2 * RECONCILE_EVERY_MS);

/**
 * Returns the longest time that Kubernetes takes to evict and replace the pod of any of `processes` after its node is
 * lost. Redis replicas are ignored. Returns 0 if no pod would be replaced.
 */
const evictedWithinMs = (topology: Topology, processes: readonly ProcessSpec[]): number =>
  Math.max(
    0,
    ...processes.map((process) => {
      const pod = topology.machines.find(({ name }) => name === process.machine)?.pod;
      const afterMs = leavesLostNode(pod) ? evictedAfterMs(pod) : Infinity;
      return afterMs > WITHIN_MS_MAX || directiveOf(process, 'replicaof') !== null
        ? 0
        : afterMs + replacedWithinMs(topology, process.machine);
    }),
  );

/** Returns how long a fault lasts: the time that this deployment needs to recover automatically, if it can. */
export const recoveryWindowMs = (topology: Topology): number => {
  const downAfter = downAfterMsOf(topology);
  const needed =
    topology.cluster !== undefined
      ? NODE_TIMEOUTS * nodeTimeoutMsOf(topology)
      : downAfter > 0
        ? downAfter + ELECTION_MS
        : Math.max(evictedWithinMs(topology, topology.processes), ...topology.processes.map(readyWithinMs));
  // A single proxy has no standby, so recovery has to wait until its Deployment replaces it.
  const { proxies = [] } = topology;
  const ofProxy = evictedWithinMs(topology, proxies.length === 1 ? proxies : []);
  const longest =
    Math.max(Math.max(needed, ofProxy) + proxiesNoticeWithinMs(topology), probedWithinMs(topology)) +
    reconciledWithinMs(topology);
  return Math.min(WITHIN_MS_MAX, Math.max(WITHIN_MS_MIN, longest + CLIENT_SWITCH_MS));
};

/**
 * Returns how long a run continues after its fault. That is `withinMs`, the usual length of a fault, or longer if an
 * update or drain needs more time to replace its pods.
 */
const lastingMs = (topology: Topology, { failures }: FaultCase, withinMs: number): number => {
  const upkeep = failures.filter(isMaintenance).flatMap(({ component }) => component.machines);
  const updated = failures.flatMap(({ component, fault }) => (fault === 'rolling update' ? component.machines : []));
  const pausesMs = topology.machines
    .filter(({ name }) => updated.includes(name))
    .reduce((sum, { pod }) => sum + (pod?.update?.minReadyMs ?? 0) + reconciledWithinMs(topology), 0);
  return Math.min(
    MAINTENANCE_MS_MAX,
    Math.max(
      withinMs,
      upkeep.reduce((sum, name) => sum + replacedWithinMs(topology, name), pausesMs) +
        (upkeep.length === 0 ? 0 : CLIENT_SWITCH_MS),
    ),
  );
};

/**
 * Builds the scenario of a fault case, with `apps` as extra workloads. Throws `ScenarioError` if it is unclear how
 * clients should connect.
 */
export const caseScenario = (
  topology: Topology,
  faultCase: FaultCase,
  withinMs: number,
  apps: readonly PlacedApp[] = [],
): ResolvedScenario => {
  const { workload } = baselineFields(topology);
  const clientsAndProbes = [...workload.clients, ...workload.probes];
  const [first] = workload.clients;
  const bystanders = {
    inZone: (zone: string): readonly string[] =>
      clientsAndProbes.filter((spec) => spec.zone === zone).map(({ name }) => name),
    beside: first === undefined ? [] : [first.name],
    all: clientsAndProbes.map(({ name }) => name),
    apps,
  };
  return {
    ...baselineFields(topology),
    name: `${topology.name}: ${faultCase.name}`,
    plan: planOf(faultCase, FAULT_MS, bystanders, topology),
    durationMs: FAULT_MS + lastingMs(topology, faultCase, withinMs),
    settlingMs: settlingMsOf(topology) + reconciledWithinMs(topology),
    restartsIfDown: true,
    // Any number of failovers, and even no recovery, is a result for `check` to report rather than a failed run.
    expects: {
      verdicts: { [SERVICE_CHECK]: 'any', ...(apps.length === 0 ? {} : { [APPS_CHECK]: 'any' }) },
      failovers: { min: 0 },
    },
  };
};

/** Returns the scenario of a fault, given the name that `--show` takes. Throws `ScenarioError` for an unknown fault. */
export const scenarioByFaultName = (
  topology: Topology,
  text: string,
  withinMs: number,
  apps: readonly PlacedApp[] = [],
): ResolvedScenario => {
  const { name, variant } = parseVariedName(text);
  const scenario = caseScenario(topology, faultCaseNamed(topology, name), withinMs, apps);
  if (variant !== undefined && variantsOf(scenario).length === 0)
    throw new ScenarioError(said`'${text}': only a restart, a replacement, a drain or an update has variants`);
  return { ...varied(scenario, variant), name: variedName(scenario.name, variant) };
};

/** Returns the baseline scenario: the deployment and its clients, without faults. Throws like `caseScenario`. */
export const baselineScenario = (topology: Topology): ResolvedScenario => ({
  ...baselineFields(topology),
  plan: [],
  durationMs: FAULT_MS,
  settlingMs: CLIENT_SWITCH_MS,
  expects: { verdicts: {} },
});

const baselineFields = (topology: Topology): Pick<ResolvedScenario, 'name' | 'teaches' | 'topology' | 'workload'> => ({
  name: `${topology.name}: nothing broken`,
  teaches: '',
  topology,
  workload: onEveryShard(topology, clientsFor(topology, zonesOf(topology))),
});
