/**
 * The scenario of a fault case: the deployment with clients in every zone, the failure in mid-traffic, and as long a time
 * with it as a deployment of this configuration may need to recover by itself.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { APPS_CHECK } from '../../sim/verify/evidence/appsServed.ts';
import { POD_START_MS } from '../../sim/machine/pods.ts';
import { SERVICE_CHECK } from '../../sim/run/judge.ts';
import type { ResolvedScenario } from '../../sim/scenario.ts';
import { RECONCILE_EVERY_MS } from '../../sim/topology/kubeOperator.ts';
import { evictedAfterMs, leavesLostNode, patienceMs } from '../../sim/topology/platform.ts';
import { type ProcessSpec, type Topology, directiveOf, downAfterMsOf } from '../../sim/topology/topology.ts';
import { type FaultCase, type PlacedApp, faultCaseNamed, isUpkeep, planOf } from './failures.ts';
import { parseVariedName, varied, variantsOf, variedName } from './variants.ts';
import { onEveryShard } from './largeClusters.ts';
import { clientsFor, zonesOf } from '../../sim/client/usualClients.ts';
import { allProcesses, proxiesNoticeWithinMs } from '../../sim/topology/proxies.ts';

/** By now sentinels know each other and the replicas, and a cluster is made. */
export const FAULT_MS = 20_000;
/** Longer than repl-timeout: what was cut off is back in step by the end. */
export const SETTLING_MS = 70_000;
/** The client of a rollout that never gives up a request. */
export const WAITING_CLIENT = 'no-timeout';
/** Clients and probes hear of a switch within this. */
const NEWS_MS = 15_000;
const WITHIN_MS_MIN = 30_000;
const WITHIN_MS_MAX = 600_000;
/** Of hundreds of pods not every one is seen to be replaced. */
const UPKEEP_MS_MAX = 1_800_000;
/** From SDOWN to the switch; an election that fails is not tried again before twice failover-timeout. */
const ELECTION_MS = 30_000;
/** Until a replica stands for election: PFAIL after one node timeout, FAIL and the vote in up to two more. */
const NODE_TIMEOUTS = 3;
const NODE_TIMEOUT_MS_DEFAULT = 15_000;

/** The longest `cluster-node-timeout`, or what it is by default. */
export const nodeTimeoutMsOf = ({ processes }: Topology): number =>
  Math.max(
    0,
    ...processes.map((process) => Number(directiveOf(process, 'cluster-node-timeout')?.[0] ?? NODE_TIMEOUT_MS_DEFAULT)),
  );

const readyWithinMs = ({ probes: { startup, readiness } = {} }: ProcessSpec): number =>
  Math.max(...[startup, readiness].map((probe) => (probe ? probe.delayMs + (probe.successes + 1) * probe.everyMs : 0)));

/** From the SIGTERM of a pod until it is ready again: at most its grace period, its start, and what its probes take. */
export const replacedWithinMs = (topology: Topology, name: string): number => {
  const [machines, processes] = [topology.machines, allProcesses(topology)];
  const readyMs = processes.filter(({ machine }) => machine === name).map(readyWithinMs);
  const graceMs =
    machines.find((machine) => machine.name === name)?.pod?.graceMs ??
    Math.max(0, ...processes.map((process) => (process.machine === name ? (process.graceMs ?? 0) : 0)));
  return graceMs + POD_START_MS + Math.max(0, ...readyMs);
};

/**
 * From the last answer of a data node that hangs until its liveness probe has brought it back; 0: no probe does that.
 */
const probedWithinMs = (topology: Topology): number =>
  Math.max(
    0,
    ...allProcesses(topology).map(({ kind, machine, probes }) =>
      kind === 'sentinel' || probes?.liveness === undefined
        ? 0
        : patienceMs(probes.liveness) + probes.liveness.everyMs + replacedWithinMs(topology, machine),
    ),
  );

/** An operator may need a pass to notice a change, and another to finish its repair. */
const reconciledWithinMs = ({ operator }: Topology): number => (operator === undefined ? 0 : 2 * RECONCILE_EVERY_MS);

/** From the loss of its node until a Deployment has replaced one of these that is no replica; 0: none does. */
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

/** How long a failure stands: what a deployment of this configuration needs to recover by itself, if it ever does. */
export const withinOf = (topology: Topology): number => {
  const downAfter = downAfterMsOf(topology);
  const needed =
    topology.cluster !== undefined
      ? NODE_TIMEOUTS * nodeTimeoutMsOf(topology)
      : downAfter > 0
        ? downAfter + ELECTION_MS
        : Math.max(evictedWithinMs(topology, topology.processes), ...topology.processes.map(readyWithinMs));
  // Nothing but its Deployment replaces the only proxy.
  const { proxies = [] } = topology;
  const ofProxy = evictedWithinMs(topology, proxies.length === 1 ? proxies : []);
  const longest =
    Math.max(Math.max(needed, ofProxy) + proxiesNoticeWithinMs(topology), probedWithinMs(topology)) +
    reconciledWithinMs(topology);
  return Math.min(WITHIN_MS_MAX, Math.max(WITHIN_MS_MIN, longest + NEWS_MS));
};

/** How long the run of a fault case goes on behind the fault: an update takes its time. */
const lastingMs = (topology: Topology, { failures }: FaultCase, withinMs: number): number => {
  const upkeep = failures.filter(isUpkeep).flatMap(({ component }) => component.machines);
  const updated = failures.flatMap(({ component, fault }) => (fault === 'rolling update' ? component.machines : []));
  const pausesMs = topology.machines
    .filter(({ name }) => updated.includes(name))
    .reduce((sum, { pod }) => sum + (pod?.update?.minReadyMs ?? 0) + reconciledWithinMs(topology), 0);
  return Math.min(
    UPKEEP_MS_MAX,
    Math.max(
      withinMs,
      upkeep.reduce((sum, name) => sum + replacedWithinMs(topology, name), pausesMs) +
        (upkeep.length === 0 ? 0 : NEWS_MS),
    ),
  );
};

/** `apps` take part as workloads. Throws `ScenarioError` for a deployment whose clients would not know where to go. */
export const caseScenario = (
  topology: Topology,
  faultCase: FaultCase,
  withinMs: number,
  apps: readonly PlacedApp[] = [],
): ResolvedScenario => {
  const { workload } = whole(topology);
  const everybody = [...workload.clients, ...workload.probes];
  const [first] = workload.clients;
  const bystanders = {
    inZone: (zone: string): readonly string[] => everybody.filter((spec) => spec.zone === zone).map(({ name }) => name),
    beside: first === undefined ? [] : [first.name],
    all: everybody.map(({ name }) => name),
    apps,
  };
  return {
    ...whole(topology),
    name: `${topology.name}: ${faultCase.name}`,
    plan: planOf(faultCase, FAULT_MS, bystanders, topology),
    durationMs: FAULT_MS + lastingMs(topology, faultCase, withinMs),
    settlingMs: SETTLING_MS + reconciledWithinMs(topology),
    restartsIfDown: true,
    // Who is replaced, and whether anybody serves in the end, is what the table tells.
    expects: {
      verdicts: { [SERVICE_CHECK]: 'any', ...(apps.length === 0 ? {} : { [APPS_CHECK]: 'any' }) },
      failovers: { min: 0 },
    },
  };
};

/** The scenario of a fault by the name that `--show` takes. Throws `ScenarioError` if there is no such fault. */
export const scenarioCalled = (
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

/** The deployment with its clients and nothing broken. Throws `ScenarioError` as `caseScenario` does. */
export const wholeScenario = (topology: Topology): ResolvedScenario => ({
  ...whole(topology),
  plan: [],
  durationMs: FAULT_MS,
  settlingMs: NEWS_MS,
  expects: { verdicts: {} },
});

const whole = (topology: Topology): Pick<ResolvedScenario, 'name' | 'teaches' | 'topology' | 'workload'> => ({
  name: `${topology.name}: nothing broken`,
  teaches: '',
  topology,
  workload: onEveryShard(topology, clientsFor(topology, zonesOf(topology))),
});
