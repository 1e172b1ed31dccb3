/**
 * Lists every single fault of a deployment and every pair of faults, and converts them to plan steps. Routine pod
 * maintenance counts as a fault, since updates are more frequent than any failure.
 *
 * Invariant: a fault lasts until all faults are cleared near the end of the run. Restart policies still apply, so a
 * killed process may restart sooner. Each fault case has a unique name, by which `faultCaseNamed` finds it.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { GRACE_MS } from '../../sim/fault/containerKinds.ts';
import { unknownName } from '../../sim/base/text/nearest.ts';
import type { PlanEntry } from '../../sim/model/scenario.ts';
import { type Topology, directiveOf } from '../../sim/model/topology/topology.ts';
import { at } from '../authoring/plan.ts';
import { type Component, componentsOf, pairsOf } from './components.ts';
import { type Replication, replicationsOf } from './replications.ts';
import { allProcesses } from '../../sim/model/topology/proxies.ts';

export type FailureFault =
  | 'rolling update'
  | 'drain'
  | 'kill'
  | 'pause'
  | 'restart'
  | 'replace'
  | 'power'
  | 'lag then crash'
  | 'partition'
  | 'partition with clients';

/** A component and the fault injected into it. */
export interface Failure {
  readonly component: Component;
  readonly fault: FailureFault;
}

/** One row of the results table: a single fault, or two simultaneous faults. */
export interface FaultCase {
  /** A name such as `redis-main/kill`, or two such names joined by ` + `. */
  readonly name: string;
  readonly failures: readonly Failure[];
}

/**
 * The clients that a fault can affect. In a `partition with clients` fault, a zone is cut off together with all its
 * clients, and a machine together with one client.
 */
export interface AffectedClients {
  /** Returns the names of the clients and availability probes in a zone. */
  readonly inZone: (zone: string) => readonly string[];
  /** The clients that stay on a machine's side in a `partition with clients` fault. */
  readonly beside: readonly string[];
  /** All clients and probes. */
  readonly all?: readonly string[];
  /** The application instances, which fail together with their host or zone. */
  readonly apps?: readonly PlacedApp[];
}

export interface PlacedApp {
  readonly name: string;
  readonly zone: string;
  /** The host that the application shares with others, or `null` if it has a dedicated host. */
  readonly host: string | null;
  /** The application's file, for use in messages. */
  readonly file?: string;
}

const FAULTS_OF: Readonly<Record<Component['kind'], readonly FailureFault[]>> = {
  set: ['rolling update'],
  process: ['kill', 'pause', 'restart', 'replace'],
  machine: ['drain', 'power', 'lag then crash', 'partition', 'partition with clients'],
  zone: ['power', 'partition', 'partition with clients'],
  links: ['partition'],
};

/** Returns the name of one fault, such as `n1/lag-then-crash`. */
export const failureName = (component: string, fault: FailureFault): string =>
  `${component}/${fault.replaceAll(' ', '-')}`;

const faultCaseOf = (failures: readonly Failure[]): FaultCase => ({
  name: failures.map(({ component, fault }) => failureName(component.name, fault)).join(' + '),
  failures,
});

/**
 * Returns every single fault. Machines without a data node get no `partition with clients`, as it shows nothing new.
 */
export const singleFailures = (topology: Topology): readonly FaultCase[] =>
  componentsOf(topology).flatMap((component) =>
    faultsOf(component, topology).map((fault) => faultCaseOf([{ component, fault }])),
  );

/** Returns the fault cases in which the Kubernetes operator is down: alone, and while the first primary fails. */
export const operatorFailures = (topology: Topology): readonly FaultCase[] => {
  const { operator, processes, cluster } = topology;
  if (operator === undefined) return [];
  const { name } = operator;
  const down: Failure = {
    component: { kind: 'machine', name, machines: [name], others: [], processes: [name] },
    fault: 'power',
  };
  const primary =
    cluster?.create[0] ??
    processes.find((process) => process.kind === 'redis' && directiveOf(process, 'replicaof') === null)?.name;
  const others = singleFailures(topology)
    .flatMap(({ failures }) => failures)
    .filter(
      ({ component: { kind, processes: hit }, fault }) =>
        kind !== 'zone' && hit.includes(primary ?? '') && ['kill', 'replace', 'power'].includes(fault),
    );
  return [faultCaseOf([down]), ...others.map((other) => faultCaseOf([down, other]))];
};

const faultsOf = (component: Component, topology: Topology): readonly FailureFault[] =>
  component.isSharedHost === true
    ? ['power']
    : FAULTS_OF[component.kind].filter((fault) => isPossible(fault, component, topology));

const isPossible = (fault: FailureFault, component: Component, topology: Topology): boolean => {
  const nodes = topology.processes.filter(({ kind, name }) => kind === 'redis' && component.processes.includes(name));
  const proxies = (topology.proxies ?? []).filter(({ name }) => component.processes.includes(name));
  switch (fault) {
    case 'partition with clients':
      return nodes.length > 0;
    case 'drain':
      return topology.machines.some(
        ({ name, pod }) => pod !== undefined && pod.isPinned !== true && component.machines.includes(name),
      );
    case 'replace':
      return [...nodes, ...proxies].some(({ isContainer }) => isContainer === true);
    case 'restart':
      return replicationsOf(topology).some(({ primary }) => nodes.includes(primary));
    case 'lag then crash':
      return laggingOf(component, topology).length > 0;
    default:
      return true;
  }
};

/** The replication links that lead from a primary in the component to a replica outside. */
const laggingOf = ({ machines }: Component, topology: Topology): readonly Replication[] =>
  replicationsOf(topology).filter(
    ({ primary, replica }) => machines.includes(primary.machine) && !machines.includes(replica.machine),
  );

/** How far replicas are behind in `lag then crash`. */
export const LAG_MS = 500;
/** How long a server is down in `restart` and `replace`: too short for a failover. */
export const RESTART_MS = 500;

/**
 * Whether a fault is also tested together with a second fault. Only kills, pauses, power losses and partitions are
 * paired. A fault of the Docker host that all containers share is never paired.
 */
const isPaired = ({ component, fault }: Failure): boolean =>
  component.isSharedHost !== true && ['kill', 'pause', 'power', 'partition', 'partition with clients'].includes(fault);

/** Whether a fault is planned maintenance, after which the platform restores the servers automatically. */
export const isMaintenance = ({ fault }: Failure): boolean =>
  fault === 'rolling update' || fault === 'drain' || fault === 'replace';

/** Returns every pair of faults that can occur simultaneously and do not overlap. */
export const pairedFailures = (topology: Topology): readonly FaultCase[] =>
  pairsOf(
    singleFailures(topology)
      .flatMap(({ failures }) => failures)
      .filter(isPaired),
  )
    .filter(([left, right]) => !overlap(left, right))
    .map((failures) => faultCaseOf(failures));

const overlap = (left: Failure, right: Failure): boolean => {
  const shares = left.component.machines.some((machine) => right.component.machines.includes(machine));
  if (left.component.kind === 'links' || right.component.kind === 'links') {
    // Cutting a link adds nothing if the other fault already powers off or partitions a machine at either end.
    const ends = (failure: Failure): readonly string[] => [...failure.component.machines, ...failure.component.others];
    const [links, other] = left.component.kind === 'links' ? [left, right] : [right, left];
    if (other.component.kind === 'links') return false;
    return (
      other.component.kind !== 'process' && ends(links).some((machine) => other.component.machines.includes(machine))
    );
  }
  if (left.component.kind === 'process' && right.component.kind === 'process')
    return left.component.name === right.component.name;
  return shares;
};

/** Returns the fault case with the given name. Throws `ScenarioError` if there is none. */
export const faultCaseNamed = (topology: Topology, name: string): FaultCase => {
  const singles = [...singleFailures(topology), ...operatorFailures(topology).slice(0, 1)];
  const failures = name
    .split('+')
    .map((part) => part.trim())
    .map((part) => {
      const known = singles.find((faultCase) => faultCase.name === part)?.failures[0];
      if (known === undefined) {
        throw new ScenarioError(
          unknownName(
            said`fault`,
            part,
            singles.map((faultCase) => faultCase.name),
          ),
        );
      }
      return known;
    });
  if (failures.length > FAILURES_MAX)
    throw new ScenarioError(said`'${name}': at most ${FAILURES_MAX} faults can be combined`);
  return faultCaseOf(failures);
};

const FAILURES_MAX = 2;

/** Returns the steps that inject a case's faults at `atMs`. Any replication lag begins earlier. */
export const planOf = (
  { failures }: FaultCase,
  atMs: number,
  bystanders: AffectedClients,
  topology: Topology,
): readonly PlanEntry[] =>
  failures.flatMap(({ component, fault }) => [
    ...(fault === 'lag then crash' ? laggingOf(component, topology) : []).map(({ primary, replica }): PlanEntry => ({
      when: at(atMs - LAG_MS),
      do: 'lossy',
      with: { from: primary.machine, to: replica.machine, percent: 100 },
      forMs: LAG_MS,
    })),
    ...stepsOf(component, fault, bystanders, topology).map((entry) => ({ when: at(atMs), ...entry })),
  ]);

type Strike = Pick<PlanEntry, 'do' | 'target' | 'with' | 'forMs'>;

const stepsOf = (
  component: Component,
  fault: FailureFault,
  bystanders: AffectedClients,
  topology: Topology,
): readonly Strike[] => {
  const { machines, others, name } = component;
  if (fault === 'rolling update' || fault === 'drain')
    return machines.slice(0, 1).map((target) => ({ do: fault === 'drain' ? 'drain' : 'rollingUpdate', target }));
  if (fault === 'kill' || fault === 'pause') return [{ do: fault, target: name }];
  if (fault === 'restart') return [{ do: 'kill', target: name, forMs: RESTART_MS }];
  if (fault === 'replace') {
    const isPod = topology.machines.some((machine) => machine.pod !== undefined && machines.includes(machine.name));
    const graceMs = allProcesses(topology).find((process) => process.name === name)?.graceMs ?? GRACE_MS;
    return [
      isPod
        ? { do: 'deletePod', target: name }
        : { do: 'recreate', target: name, with: { graceMs }, forMs: RESTART_MS },
    ];
  }
  const along = (side: readonly string[]): readonly string[] =>
    appsOn(side, component, bystanders.apps ?? [], topology);
  if (fault === 'power' || fault === 'lag then crash')
    return [...machines, ...along(machines)].map((target) => ({ do: 'power', target }));
  const zones = new Set(topology.machines.filter((machine) => machines.includes(machine.name)).map(({ zone }) => zone));
  const beside = isLocalTo(machines, topology)
    ? [...(bystanders.all ?? []), ...(bystanders.apps ?? []).map((app) => app.name)]
    : fault === 'partition'
      ? []
      : component.kind === 'zone'
        ? [...zones].flatMap((zone) => bystanders.inZone(zone))
        : bystanders.beside;
  return [
    {
      do: 'partition',
      with: {
        groups: [
          [...new Set([...machines, ...along(machines), ...beside])],
          others.length === 0 ? ['the others'] : [...others, ...along(others)],
        ],
      },
    },
  ];
};

/** Whether all clients are on these machines, because the servers there listen only on the loopback. */
const isLocalTo = (machines: readonly string[], { processes, proxies = [], isLocal }: Topology): boolean =>
  isLocal === true && proxies.length === 0 && processes.every(({ machine }) => machines.includes(machine));

/**
 * Returns the applications that share a host with these machines, or are in a zone that the machines cover entirely.
 */
const appsOn = (
  side: readonly string[],
  { kind }: Component,
  apps: readonly PlacedApp[],
  { machines }: Topology,
): readonly string[] => {
  const here = machines.filter(({ name }) => side.includes(name));
  const isOneZone = new Set(machines.map(({ zone }) => zone)).size === 1;
  const zones =
    kind === 'machine' || isOneZone
      ? []
      : here
          .map(({ zone }) => zone)
          .filter((zone) => machines.every((machine) => machine.zone !== zone || side.includes(machine.name)));
  return apps
    .filter(({ host, zone }) =>
      host === null ? zones.includes(zone) : here.some((machine) => machine.name === host || machine.host === host),
    )
    .map(({ name }) => name);
};
