/**
 * Validates the targets of plan steps in a simulated run, and resolves them to processes and machines at the instant of
 * injection, using `roles.ts`. The targets `redis-cli` and `redis-cli-N` are the first and the Nth redis-cli process
 * that an action has started. If a step needs one target and several match, the first is used.
 */
import { said } from '../../engine/core/said.ts';
import type { NodeView } from '../verify/views/nodeView.ts';
import type { SentinelView } from '../verify/views/sentinelView.ts';
import type { Machine } from '../world/machine/machine.ts';
import type { SimProcess } from '../world/machine/simProcess.ts';
import { unknownName } from '../base/text/nearest.ts';
import { NODE_STATES, isNodeState, nodesInState } from './nodeStates.ts';
import { PlanError } from './planError.ts';
import { CLUSTER_ROWS, GROUP_ROWS, PROXY_ROLES, ROLES, SENTINEL_ROLES } from './targetRows.ts';
import type { FaultDependencies } from './faultDependencies.ts';
import {
  BELIEF,
  OF_KEY,
  OF_SLOT,
  PRIMARIES,
  type Roster,
  type RosterMember,
  ZONE,
  fullRole,
  machineNames,
  processNames,
} from './roles.ts';
import { SLOTS, isBytes } from '../../engine/index.ts';

const TOOL = /^redis-cli(?:-[1-9][0-9]{0,2})?$/;

/** Whether this is the name of a redis-cli process that an action has started or may start. */
export const isTool = (name: string): boolean => TOOL.test(name);

const memberOf = ({ process, isAlive }: NodeView | SentinelView): RosterMember => ({
  name: process.name,
  machine: process.machine.name,
  isAlive,
});

const rosterOf = (deps: FaultDependencies): Roster => {
  const { views, sentinels, beliefs, processes, machines, clients, cluster, groups, proxies = [] } = deps;
  const zones = new Map([...machines].map(([name, { zone }]) => [name, zone]));
  return {
    nodes: views.map((view) => ({
      ...memberOf(view),
      role: view.role,
      offset: view.offset,
      promotedAt: view.promotedAt,
      place: `${view.process.machine.address}:${view.port}`,
      primary: view.primary,
      hasRoles: groups?.of(view.name) === groups?.main,
    })),
    sentinels: sentinels.map(memberOf),
    proxies: proxies.map(({ name, machine, state }) => ({ name, machine: machine.name, isAlive: state !== 'dead' })),
    leader: deps.sentinelLeader()?.process.name ?? null,
    beliefs,
    zones,
    processes: new Map([...processes].map(([name, { machine }]) => [name, machine.name])),
    machines: new Map([...machines].map(([name, machine]) => [name, machine.processes.map((process) => process.name)])),
    clients: new Map([...clients].map((name) => [name, zones.get(name) ?? ''])),
    inState: (state) => {
      if (!isNodeState(state)) throw new PlanError(unknownName(said`state`, state, Object.keys(NODE_STATES)));
      return nodesInState(deps, state);
    },
    slots: {
      owner: (slot) => cluster.owner(slot)?.node.process.name ?? null,
      owners: () => cluster.owners().map(({ node }) => node.process.name),
    },
  };
};

/** Whether a process or machine has this name. Names take precedence over roles. */
const isNamed = (deps: FaultDependencies, target: string): boolean =>
  deps.processes.has(target) || deps.machines.has(target);

/** Returns the error for an unknown target, with the names and roles that are valid in this deployment. */
const unknownTarget = (deps: FaultDependencies, target: string): PlanError => {
  const names = new Set([...deps.processes.keys(), ...deps.machines.keys()]);
  return new PlanError(
    unknownName(said`process, machine or role`, target, [
      ...names,
      ...[
        ...ROLES,
        ...(deps.sentinels.length === 0 ? [] : SENTINEL_ROLES),
        ...(deps.cluster.nodes.length === 0 ? [] : CLUSTER_ROWS),
        ...((deps.proxies ?? []).length === 0 ? [] : PROXY_ROLES),
        ...GROUP_ROWS,
      ].map(({ name }) => name),
    ]),
  );
};

/** Throws `PlanError` for an unknown process name. The name of a redis-cli that the plan may start later is allowed. */
export const checkProcess = ({ processes }: FaultDependencies, name: string): void => {
  if (!processes.has(name) && !isTool(name))
    throw new PlanError(unknownName(said`process`, name, [...processes.keys()]));
};

/** Throws `PlanError` if the target can never match anything. A redis-cli that the plan starts later is allowed. */
export const checkTarget = (deps: FaultDependencies, target: string): void => {
  if (isNamed(deps, target)) return;
  resolveProcesses(deps, target);
  const believer = BELIEF.exec(target)?.[1];
  if (believer !== undefined && !deps.processes.has(believer)) {
    throw new PlanError(
      said`'${target}': ${unknownName(said`client or sentinel`, believer, [...deps.clients, ...deps.sentinels.map(({ name }) => name)])}`,
    );
  }
  const zone = ZONE.exec(target)?.[2];
  const zones = new Set([...deps.machines.values()].map((machine) => machine.zone));
  if (zone !== undefined && !zones.has(zone))
    throw new PlanError(said`'${target}': ${unknownName(said`zone`, zone, [...zones])}`);
};

/** Throws `PlanError` for a cluster role that no node can ever have, such as `the primary of slot 99999`. */
const checkClusterRole = ({ cluster }: FaultDependencies, target: string): void => {
  const slot = OF_SLOT.exec(target)?.[2];
  const key = OF_KEY.exec(target)?.[1];
  if (slot === undefined && key === undefined && !PRIMARIES.test(target)) return;
  if (cluster.nodes.length === 0)
    throw new PlanError(said`'${target}' requires a cluster, but the deployment has none`);
  if (slot !== undefined && Number(slot) >= SLOTS) {
    throw new PlanError(said`'${target}': slot ${slot} does not exist; the last slot is ${SLOTS - 1}`);
  }
  if (key !== undefined && !isBytes(key))
    throw new PlanError(said`'${target}': the key must contain only single-byte characters`);
};

/** Throws `PlanError` if the target can never match a cluster node. */
export const checkClusterNode = (deps: FaultDependencies, target: string): void => {
  checkTarget(deps, target);
  const { nodes } = deps.cluster;
  const named = deps.processes.get(target);
  if (nodes.length === 0 || (named !== undefined && nodes.every(({ node }) => node.process !== named))) {
    throw new PlanError(said`'${target}' is not a cluster node, so it has no node ID`);
  }
};

const resolved = <Found>(
  deps: FaultDependencies,
  target: string,
  namesOf: typeof processNames,
  all: ReadonlyMap<string, Found>,
): readonly Found[] => {
  if (!isNamed(deps, target)) checkClusterRole(deps, fullRole(target));
  const names = namesOf(rosterOf(deps), target);
  if (names === null && !isTool(target)) throw unknownTarget(deps, target);
  return (names ?? []).flatMap((name) => all.get(name) ?? []);
};

/** Returns the processes that currently match `target`, if any. Throws `PlanError` for an unknown name. */
export const resolveProcesses = (deps: FaultDependencies, target: string): readonly SimProcess[] =>
  resolved(deps, target, processNames, deps.processes);

/** Returns the first process that currently matches `target`, or null. Throws `PlanError` for an unknown name. */
export const resolveProcess = (deps: FaultDependencies, target: string): SimProcess | null =>
  resolveProcesses(deps, target)[0] ?? null;

/** Returns the distinct machines that currently match `target`, if any. */
export const resolveMachines = (deps: FaultDependencies, target: string): readonly Machine[] =>
  resolved(deps, target, machineNames, deps.machines);

/** Returns the first machine that currently matches `target`, or null if there is none. */
export const resolveMachine = (deps: FaultDependencies, target: string): Machine | null =>
  resolveMachines(deps, target)[0] ?? null;
